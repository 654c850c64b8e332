"""Plain words: lists and counts, what Django and allauth say on forms, and the names of browsers."""

import re
import unicodedata
from itertools import dropwhile

from django.core.exceptions import ValidationError

TITLES = {"mr", "mrs", "ms", "miss", "mx", "dr", "prof", "professor", "cllr", "councillor", "sir", "dame"}
TITLES |= {"revd", "rev", "fr", "father", "sister", "reverend", "canon", "the", "sr", "imam", "rabbi", "lady", "lord"}
AFTER_A_NAME = re.compile(r"\(.*?\)|,? \b(?:[OMCD]BE|PhD|JP|NPQH|NLE)\b")
LABELS = {
    "Authenticator code": "Code from your authenticator app",
    "Confirmation code": "Code",
    "Current Password": "Your current password",
    "Email": "Email address",
    "New Password": "New password",
    "New Password (again)": "New password again",
    "Password (again)": "Password again",
    "Passwordless": "Let me sign in with this key alone",
}
# A part of a hint of theirs, and what we say instead.
HINTS = {
    "<ul><li>Your password": "At least 12 characters. Three random words are easy to remember.",
    "Enabling passwordless operation": "The key must then ask for a PIN, a fingerprint or your face.",
}
# The beginning of a message of Django's own, and what we say instead.
PLAIN = {
    "This field is required.": "{enter}",
    "Enter a valid email address.": "Enter an email address like name@example.sch.uk",
    "Enter a valid date.": "Enter a real date",
    "Enter a valid time.": "Enter a time like 1:30pm or 13:30",
    "Enter a whole number.": "{subject} must be a whole number, such as 12",
    "Enter a number.": "{subject} must be a number, such as 12.5",
    "Enter a valid URL.": "Enter a full web address that begins with https://",
    "Select a valid choice.": "Choose one of the options listed",
    "No file was submitted": "Choose a file to upload",
    "The submitted file is empty.": "The file is empty. Choose one with something in it",
    "Ensure this value has at most": "{subject} must be {limit_value} characters or fewer. It has {show_value}",
    "Ensure this value has at least": "{subject} must be at least {limit_value} characters. It has {show_value}",
    "Ensure this value is less than or equal to": "{subject} must be {limit_value} or less",
    "Ensure this value is greater than or equal to": "{subject} must be {limit_value} or more",
    "Null characters are not allowed.": "Remove the characters that cannot be read",
}
# Labels that begin like this need no "the" before them.
OWN_ARTICLES = ("the ", "a ", "an ", "your ", "our ", "my ", "this ")
OWN_ARTICLES += ("who", "what", "when", "where", "which", "why", "how")
CHOOSING = {"radios", "checkboxes", "select", "file"}

# What marks a browser or a system in a User-Agent header. The first that is found wins: most browsers also claim to be
# those below them.
BROWSERS = {"Edg": "Edge", "OPR/": "Opera", "Firefox/": "Firefox", "FxiOS": "Firefox"}
BROWSERS |= {"SamsungBrowser": "Samsung Internet", "CriOS": "Chrome", "Chrome/": "Chrome", "Safari/": "Safari"}
SYSTEMS = {"iPhone": "iPhone", "iPad": "iPad", "Android": "Android", "Windows": "Windows", "CrOS": "Chromebook"}
SYSTEMS |= {"Mac OS X": "Mac", "Linux": "Linux"}


def browser(user_agent):
    """ "Chrome on Windows", from a User-Agent header."""
    name = next((name for mark, name in BROWSERS.items() if mark in user_agent), "Another browser")
    system = next((name for mark, name in SYSTEMS.items() if mark in user_agent), "")
    return f"{name} on {system}" if system else name


def listed(texts):
    """ "Moss Bank, Brook Lane and High Street"."""
    *others, last = texts
    return f"{', '.join(others)} and {last}" if others else last


def count(number, one, many=""):
    """ "1 school", "7 schools", "2 people"."""
    return f"{number:,} {one if number == 1 else many or one + 's'}"


def possessive(school):
    """ "Moss Bank’s" and "All Saints’"; "St Mary’s" stays as it is."""
    name = str(school)
    if name.endswith(("’s", "'s", "’", "'")):
        return name
    return f"{name}’" if name.endswith("s") else f"{name}’s"


def label(text):
    """The label `text`, in our words where it is one of allauth's."""
    return LABELS.get(str(text), text)


def hint(text):
    """The hint `text`, in our words where it is one of Django's or allauth's."""
    return next((ours for theirs, ours in HINTS.items() if theirs in str(text)), text)


def plain(error, field):
    """The ValidationError `error` on the bound `field`, as one sentence."""
    return " ".join(_sentence(message, error, field) for message in ValidationError([error]).messages)


def _sentence(message, error, field):
    for beginning, words in PLAIN.items():
        if message.startswith(beginning):
            subject = "Your answer" if field.label.endswith("?") else field.label
            return words.format_map(_Gaps(error.params or {}, enter=_enter(field), subject=subject))
    return message


def _enter(field):
    text = str(field.label)
    if text.endswith("?"):
        return f"Answer the question “{text}”"
    if field.kind == "checkbox":
        return f"Tick “{text}” to continue"
    article = "" if text.lower().startswith(OWN_ARTICLES) else "the "
    return f"{'Choose' if field.kind in CHOOSING else 'Enter'} {article}{lower_first(text)}"


def lower_first(text):
    """`text` without its first capital, unless its first word is an abbreviation such as URN."""
    return text if text[1:2].isupper() else text[:1].lower() + text[1:]


class _Gaps(dict):
    """Params that leave an unknown gap empty, so that a changed message never breaks a page."""

    def __missing__(self, key):
        return ""


def cut(text, longest):
    """`text` as it fits into a column of `longest` characters. Django's Truncator doesn't count some accents."""
    return text if len(text) <= longest else f"{text[: longest - 1]}…"


def without_bullet(line):
    """`line` without the number or bullet of the list that it was pasted from."""
    return re.sub(r"^(?:\d\d?[.)]|[a-z]\)|[•·*o\uf0a7\uf0b7–-]) +", "", line)


def comparable(text):
    """`text` without what people type differently: capitals, spaces and punctuation. Phones type ’ for '."""
    text = re.sub(r"[’‘'`.]", "", text.casefold().replace("&", " and "))
    return " ".join(re.sub(r"[^\w]|_", " ", text).split())


def told_apart(name, detail):
    """ "Sacred Heart (Bury)"; the `name` alone if there is no `detail`."""
    return f"{name} ({detail})" if detail else name


def short_school_name(name):
    """ "Moss Bank" for "Moss Bank Primary School". "Sharples School" stays, because there may be a primary too."""
    return name if name.partition(" ")[2] == "School" else name.removesuffix(" School").removesuffix(" Primary")


def names_of(person):
    """["Ann", "Tate"] for Mrs Ann Tate OBE."""
    names = AFTER_A_NAME.sub("", str(person)).split()
    return [*dropwhile(lambda name: name.rstrip(".").lower() in TITLES, names[:-1]), *names[-1:]]


def has_last_name(person, name):
    """Whether `name` ends in the last name of `person`, or is written like "Tate, Ann" and begins with it."""
    theirs, typed = (" ".join(names_of(each)).partition(",")[0].split() for each in (person.name, name))
    return bool(theirs and typed) and comparable(theirs[-1]) == comparable(typed[-1])


def bare_address(text):
    """The email address of `text` as it's copied from Outlook or Word: "Ann O’Neill <ann.o’neill@example.sch.uk>;"."""
    text = "".join(sign for sign in text if unicodedata.category(sign) != "Cf").strip().rstrip(".,;")
    named = re.fullmatch(r"(?P<name>[^<>]*)<(?:mailto:)?(?P<address>[^<>]+)>", text)
    if named and "@" not in named["name"].replace(named["address"], ""):  # which would be someone else's
        text = named["address"]
    return text.removeprefix("mailto:").replace("’", "'")
