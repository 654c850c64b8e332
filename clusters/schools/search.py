"""What someone who looks for a school typed: a URN, a postcode or the beginning of one, or a name with its typos."""

import re
from difflib import get_close_matches

from django.contrib.postgres.search import TrigramWordSimilarity
from django.db.models import Case, F, Func, Q, TextField, Value, When
from django.db.models.functions import Greatest

CLOSE_ENOUGH = 0.45
"""Of the typed letters, in threes, so many must be in a school's names; pg_trgm's own limit forgives too little."""
NUMBER_IN_A_LIST = re.compile(r"\d{0,3}[A-Z]{0,2}[/-]?\d{4,}|\d{3}/\S+")
"""Of a school from a council's own list: EY123456, 3AB-0045 or 664/2001."""
WHOLE_POSTCODE = re.compile(r"([A-Z]{1,2}\d[A-Z\d]?)(\d[A-Z]{2})")
START_OF_POSTCODE = re.compile(r"([A-Z]{1,2}\d[A-Z\d]?)(?: (\d[A-Z]{0,2}))?")
COMMON = re.compile(
    "ACADEMY|AND|C|CATHOLIC|CE|CHURCH|COFE|COMMUNITY|E|ENGLAND|HIGH|INFANTS?|JUNIOR|OF|PRIMARY|RC|ROMAN|SAINT|SCHOOLS?"
    "|SECONDARY|ST|THE|VA|VC"
)
"""Words that the names of so many schools hold that they find none."""
EVERYWHERE = ["ACADEMY", "PRIMARY", "SCHOOL"]
BARE_NAMES = Func(
    F("names"),
    Value(rf"\m({'|'.join(EVERYWHERE)})\M"),
    Value(""),
    Value("g"),
    function="REGEXP_REPLACE",
    output_field=TextField(),
)
"""A school's names without these three, or "Mary" and "Priory" would find every primary school. It has an index, so
changing it takes a migration."""


def searchable(name):
    """`name` as the column School.names holds names: in capitals, without apostrophes."""
    return " ".join(re.sub("['’‘`\0]", "", name).upper().split())


def telling(name):
    """`name` without the words that are COMMON, and without signs such as _ and ½, which no index finds."""
    words = "".join(each if each.isalpha() or each.isdecimal() else " " for each in searchable(name)).split()
    return " ".join(word for word in words if not COMMON.fullmatch(word))


def words_to_find(name):
    """The `telling` words of `name`. Those that look like one of EVERYWHERE with a slip or cut short are left out too,
    unless no other is left: "OAK" for "Oak Primry" and "Oak Prim"."""

    def is_slip(word):
        return get_close_matches(word, EVERYWHERE, cutoff=0.85) or any(each.startswith(word) for each in EVERYWHERE)

    words = telling(name)
    return " ".join(word for word in words.split() if not is_slip(word)) or words


def name_match(typed):
    """(the condition that a school's names are like `typed`, how alike they are). Needs the alias `bare_names`."""
    whole, words = searchable(typed), words_to_find(typed)
    fits = Q(bare_names__trigram_word_similar=words) if words else Q(names__contains=whole)
    places = [(name, Q(town__iexact=town)) for name, town in _names_and_towns(typed)]
    name, _, detail = typed.rpartition("(")
    if telling(name) and telling(detail):
        places.append((searchable(name), Q(told_apart_by__iexact=detail.strip(" )"))))
    in_town = []
    for name, place in places:
        is_there = place & Q(bare_names__trigram_word_similar=words_to_find(name))
        fits |= is_there
        in_town.append(When(is_there, then=TrigramWordSimilarity(name, "names")))
    return fits, Greatest(TrigramWordSimilarity(whole, "names"), Case(*in_town, default=0.0))


def _names_and_towns(typed):
    """Each way to read `typed` as a name and then a town of up to three words: ("ST MARYS", "BOLTON")."""
    words = typed.upper().replace("’", "'").replace(",", " ").split()
    for length in range(1, min(len(words), 4)):
        name, town = searchable(" ".join(words[:-length])).removesuffix(" IN"), " ".join(words[-length:])
        if telling(name) and telling(words[-1]):
            yield name, town


def postcode(typed):
    """The postcode that is `typed`, or how it begins: "BL3 " stands for all of BL3; empty for anything else."""
    words = searchable(typed)
    if found := WHOLE_POSTCODE.fullmatch(words.replace(" ", "")):
        return f"{found[1]} {found[2]}"
    found = START_OF_POSTCODE.fullmatch(words)
    return f"{found[1]} {found[2] or ''}" if found else ""
