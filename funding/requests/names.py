"""Children have no names here. Pupil numbers and dates of birth are refused; what looks like a name is asked about."""

import re
from contextlib import suppress
from datetime import timedelta

from django.core.exceptions import ValidationError
from django.utils import timezone
from django.utils.text import slugify

from clusters import members
from clusters.models import Post
from common import dates
from common.replacing import WORD_BEGINS
from common.wording import short_school_name

UPN = re.compile(r"\b[A-HJ-NP-RT-Z]\d{11}[\dA-HJ-NP-RT-Z]\b", re.IGNORECASE)
SHORT_OR_ISO = r"\d{1,2}(?P<sign>[/. -])\d{1,2}(?P=sign)\d\d|\d{1,2}[/-][a-z]{3}[/-]\d\d|20\d\d-\d\d-\d\d"
WITH_WHOLE_YEAR = r"\d{1,2}(?:st|nd|rd|th)?(?: of)?[/. -](?:\d{1,2}|[a-z]{3,9}[.,]?)[/. -](?:19|20)\d\d"
MONTH_FIRST = r"[a-z]{3,9}\.? \d{1,2}(?:st|nd|rd|th)?,? (?:19|20)\d\d"
# It only looks ahead, so that matches can overlap: "2 03/04" mustn't hide the date in "Year 2 03/04/2019".
DAY = re.compile(rf"\b(?=(?P<day>{SHORT_OR_ISO}|{WITH_WHOLE_YEAR}|{MONTH_FIRST})\b)", re.IGNORECASE)
BORN = re.compile(
    r"\b(?:dob|d\.o\.b|date of birth)\W{0,3}"
    r"(?P<day>\d\d?(?:st|nd|rd|th)?[ /.-]*(?:\d\d?|[a-z]{3,9})[ /.'’-]*\d{2,4})",
    re.IGNORECASE,
)
BORN_ON = re.compile(
    r"\bborn(?: on)?(?: the)?\W{1,3}(?P<day>\d\d?(?:st|nd|rd|th)?(?: of)? "
    r"(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\W{1,3}\d\d)\b",
    re.IGNORECASE,
)
"""Without "born", "12 March 19" may be part of "on 12 March 19 pupils came"."""
DATED = re.compile(r"\b(?:report|letter|plan|ehcp|assessment) (?:was |is )?(?:dated|issued)(?: on)? $", re.IGNORECASE)
"""Stands before a day that is no birthday."""
PART = r"(?:Ma?c|O['’])?[A-Z][a-zà-öø-ÿŵŷł]+"
WORD = rf"{PART}(?:['’-]{PART})?"
ADULT = re.compile(rf"\b(?:Mr|Mrs|Ms|Miss|Mx|Dr|Sir|Dame|Professor)\.? (?:{WORD} )?{WORD}")
CALLED = re.compile(
    rf"\b(?:pupil|child|boy|girl|student|named|called|brother|sister|son|daughter"
    rf"|(?i:pupil|child|student|name):) ({WORD})\b"
)
# At the start of a sentence, where any word has a capital, only before such words as "is".
TWO_WORDS = re.compile(rf"(?:(?<=[a-z,;] )|\b(?={WORD} {WORD} (?:is|has|was|needs)\b))({WORD}) ({WORD})\b")
SURNAME = re.compile(rf" ({WORD})\b")
INSTEAD = "one child"

# The commonest first names of children in England and Wales, without those that are ordinary words or months.
COMMON = """
Aaliyah Aaron Abdul Abdullah Abigail Adam Adrian Ahmad Ahmed Aidan Aisha Alan Albert Albie Alex Alexander Alexandra
Alfie Alfred Ali Alice Alicia Alisha Amber Amelia Amelie Amina Amir Amy Andrew Anna Annabelle Annie Anthony Anya
Archie Aria Arlo Arthur Arya Ayesha Ayla Bailey Beatrice Bella Ben Benjamin Bethany Billy Blake Bobby Bradley Brandon
Brooke Caleb Callum Cameron Carter Charles Charlie Charlotte Chloe Christopher Clara Cody Connor Conor Corey Courtney
Daisy Daniel Danny Darcey Darcy David Declan Delilah Dexter Dominic Dylan Ebony Eddie Edith Edward Eleanor Elijah
Eliza Elizabeth Ella Ellie Elliot Elliott Elsie Emilia Emily Emma Eric Erin Esme Ethan Eva Evan Evelyn Evie Ezra
Faisal Fatima Felix Finlay Finley Finn Florence Francesca Frankie Freddie Frederick Freya Gabriel George Georgia
Georgie Grace Gracie Hallie Hamza Hannah Harley Harper Harriet Harrison Harry Harvey Hassan Heidi Henry Holly Hugo
Hussain Ian Ibrahim Imogen Iris Isaac Isabel Isabella Isabelle Isla Ismail Jack Jackson Jacob Jade Jaden Jake Jakub
James Jamie Jasmine Jason Jayden Jenson Jessica Jodie Joel John Jonathan Jordan Joseph Joshua Jude Julia Kai Kaitlyn
Kate Katie Kayden Kayleigh Keira Kian Kieran Kyle Lacey Lara Laura Layla Leah Leo Leon Lewis Lexi Liam Lilly Lily
Logan Lola Louie Louis Louisa Lucas Lucy Luke Luna Lydia Maddison Maisie Maria Mariam Martha Maryam Mason Matilda
Matthew Max Maya Megan Mia Michael Mila Millie Mohamed Mohammad Mohammed Molly Morgan Muhammad Mustafa Myles Nancy
Naomi Natalia Natasha Nathan Nathaniel Niamh Nicole Noah Nora Oliver Olivia Ollie Omar Orla Oscar Otis Owen Paige
Patrick Phoebe Poppy Priya Rachel Ralph Rebecca Reggie Reuben Rhys Riley Robert Roman Ronnie Rory Rosie Ruby Rupert
Ryan Saffron Sam Samuel Sara Sarah Scarlett Sean Sebastian Shannon Sienna Skye Sofia Sonny Sophia Sophie Spencer
Stanley Stephen Taylor Teddy Thea Theo Theodore Thomas Tobias Toby Tom Tommy Tyler Victoria Violet Willow Yasmin Yusuf
Zachary Zain Zara Zoe
"""
# First names that are ordinary words too.
ALSO_WORDS = """
amber april autumn bill chase daisy faith grace hope iris ivy jade joy lily mark max may poppy river rose ruby sky
summer violet will willow
"""
FIRST_NAMES = set(COMMON.split())
# Capitals that stand in the names of approaches, services and times.
OF_THE_FIELD = """
Academy Action Applied Asperger Attention Autism Autistic Behaviour Blank Boost Boxall British Care Centre Champion
Children Class Coach Colourful Common Communication Community Council Development Disorder Down Early Education
Educational Elklan Emotional English Equals Family Forest Foundation Friends Gypsy Health Hub Intensive Key Language
Learning Lego Level Link Literacy Local Makaton Mental Nessy Numicon Nursery Nurture Occupational Outreach Play Plan
Primary Profile Programme Psychologist Psychology Pupil Reading Reception Recovery School Secondary Semantics Sensory
Service Sign Skills Social Special Specialist Speech Stage Steps Street Stories Strategies Support Syndrome Talk
Teacher Teaching Team Therapist Therapy Thinking Thrive Time Toe Toolkit Town Traveller Trust Unit Welcomm Word Year
Zones Monday Tuesday Wednesday Thursday Friday January February March April May June July August September October
November December Autumn Spring Summer Easter Christmas Ramadan Eid Mind Young Minds Mum Dad He She They Mutism Up
"""
ORDINARY = set(OF_THE_FIELD.split())
BEGINNINGS = {"The", "Our", "Their", "His", "Her", "This", "An", "Each", "One", "If", "When", "As"}


def refuse_identifiers(text):
    """Raise ValidationError for a pupil number or a date of birth."""
    if found := UPN.search(text):
        raise ValidationError(f"Remove the pupil number {found[0]}. The council’s case reference is enough.")
    birthdays = [found for found in DAY.finditer(text) if _is_birthday(found["day"])]
    for found in [*birthdays, *BORN.finditer(text), *BORN_ON.finditer(text)]:
        if not DATED.search(text, 0, found.start()):
            raise ValidationError(f"Remove {found['day']}. It looks like a date of birth: say the school year instead.")


def _is_birthday(text):
    """Whether someone who was born on the day that `text` says would be at school, or about to be."""
    with suppress(ValueError):
        age = timezone.localdate() - dates.day_typed(text)
        return timedelta(days=2 * 365) < age < timedelta(days=20 * 365)
    return False


def possible_names(text, known=()):
    """The words of `text` that look like a child's name, in order, without what is `known`: names of schools, of places
    and of members of staff."""
    for name in sorted(filter(None, known), key=len, reverse=True):
        text = re.sub(rf"\b{re.escape(name)}\b", " . ", text)
    text = ADULT.sub(" . ", text)
    found = {
        match.start(): match[0]
        for match in re.finditer(rf"\b(?:{WORD}|[A-Z]{{4,}})\b", text)
        if _is_first_name(match[0])
    }
    found |= {match.start(1): match[1] for match in CALLED.finditer(text) if match[1] not in ORDINARY}
    for at, name in found.items():
        surname = SURNAME.match(text, at + len(name))
        found[at] = name + surname[0] if surname and surname[1] not in ORDINARY - {"Young", "Street"} else name
    found = {at: name for at, name in found.items() if not any(0 < at - start < len(found[start]) for start in found)}
    for match in TWO_WORDS.finditer(text):
        begins_sentence = not re.search(r"[a-z,;] $", text[: match.start()])
        if begins_sentence and (match[1] in BEGINNINGS or match.start(2) in found):
            continue  # "Yesterday Callum was"
        if not {match[1], match[2]} & ORDINARY:
            found.pop(match.start(1), None), found.pop(match.start(2), None)
            found[match.start()] = match[0]
    return list(dict.fromkeys(found[at] for at in sorted(found)))


def _is_first_name(word):
    """Also in capitals, with accents, or as the first half of "Ellie-Mae"."""
    return slugify(word).partition("-")[0].title() in FIRST_NAMES


def known_in(group):
    """The names that may stand in texts of `group`: its schools, where they are, and who works there. Two queries."""
    schools = list(members.member_schools(group))
    posts = Post.objects.current().filter(school__in=schools)
    places = [name for school in schools for name in (school.name, short_school_name(school.plain_name), school.town)]
    places += [school.told_apart_by for school in schools]
    return {str(group), group.short_name, *places, *posts.order_by().values_list("user__name", flat=True)}


def pattern_of(name):
    """What finds a child's `name` between any signs and in any capitals, but not "Will" in "we will", nor part of an
    email address. In doubt it finds too much: "Ann" in "Ann-Marie". Any two letters may be a word, like "An"."""
    alone = r"(?!\w|[\w.]*@)"
    if len(name) < 3 or name.lower() in ALSO_WORDS.split():
        spellings = "|".join(map(re.escape, (name, name.title(), name.upper())))
        return f"{WORD_BEGINS}(?:{spellings}){alone}"
    return f"(?i){WORD_BEGINS}{re.escape(name)}{alone}"


def without_name(text, name):
    """`text` with "one child" wherever `name` stood."""
    return re.sub(rf"\b{re.escape(name)}\b", lambda match: _in_place(match, text), text)


def _in_place(match, text):
    before = text[max(match.start() - 100, 0) : match.start()].rstrip()  # copying all of a long text is slow
    return INSTEAD.capitalize() if not before or before[-1] in ".!?" else INSTEAD


def question_about(group, *texts):
    """What a second page asks before `texts` are saved, for `form_page(check=…)`; None if nobody seems to be named."""
    names = possible_names("\n".join(filter(None, texts)), known_in(group))
    if not names:
        return None
    return {
        "title": f"Is “{'” or “'.join(names)}” a child?",
        "lead": f"Don’t name children here. If it’s a child’s name, go back and write “{INSTEAD}”.",
        "happens": [],
        "button": "It isn’t a child" if len(names) == 1 else "None of them is a child",
    }
