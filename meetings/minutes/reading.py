"""Notes from Word or an email: what in them belongs to which item, and what looks like a decision or an action."""

import re
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date, timedelta

from accounts.models import User
from common.forms import MONTHS
from meetings.models import AgendaItem, Followup

THEN_WHAT = r"(?: ?[:–]| -|- )(?! ?(?:none|n/a)\W*$) ?(?P<what>.+)"  # but not the hyphen of "decision-making"
DECISION = re.compile(rf"(?:agreed|decided|decision|resolved){THEN_WHAT}", re.IGNORECASE)
NOT_AFTER = "".join(rf"(?<!\b{words} )" for words in ("no", "no further", "strike", "industrial", "disciplinary"))
ACTION = re.compile(rf"(?P<before>.*?){NOT_AFTER}\baction{THEN_WHAT}", re.IGNORECASE)
WHO_AND_WHEN = re.compile(r"([Aa]ll \w+|(Mrs?|Ms|Dr)\.? [A-Z]\w+|[A-Z]\w+ (and|&) [A-Z]\w+)?(,? ?by \w+( \w+)?)?")
"""What says nothing of the task: "All heads", "Mr Jones", "Jane and Sarah by half term"."""
TITLES = {"Mr", "Mrs", "Ms", "Miss", "Mx", "Dr"}
BY = re.compile(
    r",?\s*\bby\s+(?:\w+day\s+)?(?P<day>\d{1,2})(?:st|nd|rd|th)?"
    rf"(?:\s+(?P<name>{'|'.join(f'{month[:3]}(?:{month[3:]})?' for month in MONTHS)}|sept)"
    r"|(?:/(?!2 an? )|\.(?=\d\d?\.\d))(?P<month>\d{1,2}))\b"  # but not "by 1/2 a day" or "by 1.5"
    r"(?:(?:[\s/.]+20|[/.])(?P<year>\d\d)\b)?",
    re.IGNORECASE,
)
FRACTION = re.compile(r"\bby\s+(?:1/[2-5]|2/3|3/4)$", re.IGNORECASE)
"""After a task, this may be a fraction and not a date: "Cut agency spend by 1/3"."""
JUST_PAST = timedelta(days=60)
"""A day this soon before the meeting isn't taken for next year's: "Chase the return that was due by 18 December"."""
MOST_SUGGESTIONS = 100
"""Nobody confirms more on one page. What follows stays in the notes."""
NUMBERED = re.compile(r"^[\s\d.)•*–-]+")
BULLETS = ("•", "*", "–", "-")
AROUND_A_HEADING = re.compile(r"^(?:item \d+:?|[a-z]\)) |(?::| \([A-Z]{2,3}\))$", re.IGNORECASE)
QUANTITY = re.compile(r"(?:[\s\d.)•*–-]*\s)?(?:\d+ \w|[\d.]*\d[ -]?[a-z]|\d+[,:/%])")
"""The number in "2 TAs", "1.5 days", "2nd quote" or "1,000 leaflets" belongs to the words; "3." and "4.2" don't."""
ATTENDANCE = re.compile(r"\s*(?:present|apologies|absent|attendees|in attendance)\s*(?::|$)", re.IGNORECASE)
LONGEST_ACTION = Followup._meta.get_field("text").max_length


@dataclass
class Suggestion:
    """What looks like a decision, or an action if it says so."""

    item: AgendaItem
    text: str
    is_action: bool = False
    owner: User | None = None
    due_on: date | None = None

    @property
    def as_typed(self):
        """What the form shows in which it is confirmed."""
        owner = self.owner and self.owner.pk
        return vars(self) | {"item": self.item.pk, "owner": owner, "is_wanted": True}


@dataclass
class Notes:
    """What was read: {item: the lines about it}, and the suggestions."""

    about: dict[AgendaItem, list[str]] = field(default_factory=dict)
    suggestions: list[Suggestion] = field(default_factory=list)


def read(lines, items, rows, *, day):
    """The Notes that `lines` amount to, for the agenda `items` of a meeting on `day`. `rows`: its schools, to find who
    is meant. A line that names an item begins it."""
    notes, item, last_sentences = Notes(), items[0], {}
    lines = list(filter(None, (" ".join(line.split()) for line in lines)))
    # A bullet that names an item is a heading only if most headings have bullets.
    bulleted = {_item_named(line, items) for line in lines if line.startswith(BULLETS)} - {None}
    unbulleted = {_item_named(line, items) for line in lines if not line.startswith(BULLETS)} - {None}
    bullets_are_notes = len(unbulleted) >= len(bulleted)
    for line in lines:
        plain = NUMBERED.sub("", line)
        if (heading := _item_named(line, items)) and not (bullets_are_notes and line.startswith(BULLETS)):
            item = heading
        elif len(notes.suggestions) == MOST_SUGGESTIONS:
            notes.about.setdefault(item, []).append(line)
        elif decision := DECISION.fullmatch(plain):
            notes.suggestions.append(Suggestion(item, decision["what"]))
        elif action := ACTION.fullmatch(plain):
            suggestion, has_it_all = _action(item, action, last_sentences.get(item), rows, day)
            notes.suggestions.append(suggestion)
            before = action["before"].strip(" ,(")
            if before.endswith((".", "?", "!")):  # a sentence, unlike the start of "Follow up action"
                last_sentences[item] = before
            if not has_it_all:
                notes.about.setdefault(item, []).append(line)
            elif before not in suggestion.text or (before and QUANTITY.match(line)):
                notes.about.setdefault(item, []).append(line.removesuffix(plain[action.end("before") :]).rstrip(" ,("))
        else:
            notes.about.setdefault(item, []).append(line)
            last_sentences[item] = line
    return notes


def _item_named(line, items):
    """The one of `items` that `line` names after any number of its own. An item may begin with one: "2027 budget"."""
    bare = AROUND_A_HEADING.sub("", line)
    named = [
        each
        for text in (line, bare, re.sub(r"\bAOB$", "Any other business", bare))
        for each in items
        if text.casefold().endswith(each.text.casefold()) and not NUMBERED.sub("", text[: -len(each.text)])
    ]
    return max(named, key=lambda each: len(each.text), default=None)


def _action(item, found, last_sentence, rows, day):
    """(the Suggestion, whether it holds all that follows "Action"). What is to be done stands behind the names or
    before them: "Ask for quotes. Action: Moss Bank, by 15 January"."""
    by, what = BY.search(found["what"]), BY.sub("", found["what"])
    due_on = _day_of(by, after=day) if by else None
    owner, called = _person_in(what, rows)
    name = re.escape(called).replace("'", "['’]")
    rest = re.sub(rf"\b{name}(?!\w)", "", what).strip(" ,.:–-()") if called else what.strip(" ,.")
    if len(rest.split()) > 1 and not (found["before"].strip() and WHO_AND_WHEN.fullmatch(rest)):
        due_on = None if by and FRACTION.search(by[0]) else due_on
        text = BY.sub("", found["what"], count=1) if due_on else found["what"]  # a second date stays in it
        text, has_the_words = text.strip(" ,."), True
    else:
        text = found["before"].strip(" ,(") or last_sentence or rest
        has_the_words = rest in text and len(BY.findall(found["what"])) <= 1
    has_it_all = has_the_words and len(text) <= LONGEST_ACTION and bool(due_on or not by)
    return Suggestion(item, text[:LONGEST_ACTION], True, owner, due_on), has_it_all


def _person_in(text, rows):
    """(who is meant, by which name); of the names that mean one person, the longest with which `text` begins, or else
    one that stands apart, as in "Book the hall (Moss Bank)". Whoever is only sent something isn't meant."""
    people, text = defaultdict(set), text.replace("’", "'")
    for row in (row for row in rows if row.person):
        as_shown = {name.replace("’", "'") for name in (row.school.display_name, row.school.short_name)}
        of_school = {name for name in _beginnings(row.school.plain_name) | as_shown if len(name) > 3}
        for name in _beginnings(str(row.person)) | of_school:
            people[name].add(row.person)
    for name in sorted(people, key=lambda name: (text.lstrip().startswith(name), len(name)), reverse=True):
        stands_apart = rf"(?:^|[(\[,.:;–—-]|\b(?:by|Mrs?|Ms|Dr)) *{re.escape(name)}(?!\w)"
        if len(people[name]) == 1 and re.search(stands_apart, text):
            return people[name].pop(), name
    return None, ""


def _beginnings(name):
    """What people say for short: {"Moss", "Moss Bank", "Moss Bank Primary", …}."""
    words = name.replace("’", "'").split()
    return {" ".join(words[:number]) for number in range(1, len(words) + 1)} - TITLES


def _day_of(found, *, after):
    """The day that was found; without a year, the first one from the meeting on. None if it has just passed."""
    months = [month[:3] for month in MONTHS]
    month = months.index(found["name"][:3].lower()) + 1 if found["name"] else int(found["month"])
    for year in [2000 + int(found["year"])] if found["year"] else (after.year - 1, after.year, after.year + 1):
        try:
            day = date(year, month, int(found["day"]))
        except ValueError:
            continue  # 29 February may be in the next
        if day >= after - JUST_PAST:
            return day if day >= after else None
    return None
