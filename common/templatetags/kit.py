"""The kit: the shapes and parts that every page is made of. `/components/` shows them all; most are drawn in
templates/kit/.

A tile is a date, a square is a school, a circle is a person. A colour means one thing: "yes" is green, "wait" is amber,
"away" is plum (can't, closed, cancelled) and "info" is blue.
"""

from datetime import datetime
from functools import cache

from django import template
from django.contrib.auth.base_user import AbstractBaseUser
from django.template.loader import render_to_string
from django.templatetags.static import static
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.safestring import mark_safe

from common import dates
from common.wording import names_of

register = template.Library()

HUES = ["blue", "ochre", "clay", "green", "rose", "indigo", "gold", "plum", "teal"]
LANDSCAPES = ["brook", "field", "lark", "moss", "flame", "roofs", "gorse", "star", "book", "moor"]
SAYS = {
    "yes": ("Yes", "check"),
    "maybe": ("If need be", "equal-approximately"),
    "no": ("No", "x"),
    "wait": ("Not yet", None),
}
STATE_ICONS = {"yes": "check", "wait": "clock", "away": "x"}
ANSWER_ICONS = {"yes": "check", "maybe": "user-round-plus", "no": "x"}
FEWEST_PINS = 2
"""One school alone makes no map."""
MOST_MARKS = 12
"""More schools than these are drawn as one bar."""


def classes(name, *variants):
    """ "tile tile--l", without the variants that are empty."""
    return " ".join([name, *(f"{name}--{variant}" for variant in variants if variant)])


@cache
def icons():
    """The address of all icons. A page asks for it dozens of times."""
    return static("icons.svg")


# --- shapes -------------------------------------------------------------------------------------------


@register.simple_tag
@cache
def icon(name):
    """An icon of lucide.dev. The build puts those that template tags name into icons.svg."""
    html = '<svg class="icon" aria-hidden="true" focusable="false"><use href="{}#i-{}"/></svg>'
    return format_html(html, icons(), name)


@register.simple_tag
def disc(icon_name):
    """Something that is neither a date, a school nor a person."""
    return format_html('<span class="disc">{}</span>', icon(icon_name))


@register.simple_tag
def tile(when, size=""):
    """A day: "Thu 7 Jan", grey once it's over, and with its year if it's far from today. A list of days: "Jan 4
    dates". `size`: "l" at the top of a page."""
    if isinstance(when, list):
        html = '<span class="tile"><span>{}</span> <b>{}</b> <span>date{}</span></span>'
        return format_html(html, f"{dates.in_london(when[0]):%b}", len(when), "s" if len(when) > 1 else "")
    day = dates.in_london(when)
    day = day.date() if isinstance(day, datetime) else day
    css = classes("tile", size, "past" if day < timezone.localdate() else "")
    month = f"{day:%b}" if dates.is_near(day) else format_html("{}<br> {}", f"{day:%b}", day.year)
    html = '<time class="{}" datetime="{}"><span>{}</span> <b>{}</b> <span>{}</span></time>'
    return format_html(html, css, day.isoformat(), f"{day:%a}", day.day, month)


def _number_of(school):
    """The look of a school follows from its URN, so that it's the same on every page."""
    return int(getattr(school, "urn", None) or school.pk or 0)


def name_of(school):
    """ "Moss Bank", where a school has a short name."""
    return getattr(school, "short_name", school)


@register.simple_tag
def mark(school, size="", answer="yes", label=""):
    """A school: a square with a small landscape. `size`: "s" or "l"; `answer`: yes, maybe, no or wait.

    Screen readers hear only its `label`: without one, the school's name must be beside it.
    """
    number = _number_of(school)
    css = f"{classes('mark', size, '' if answer == 'yes' else answer)} hue-{HUES[number % len(HUES)]}"
    name = format_html('role="img" aria-label="{0}" title="{0}"', label) if label else mark_safe('aria-hidden="true"')
    html = '<span class="{}" {}><svg aria-hidden="true" focusable="false"><use href="{}#m-{}"/></svg></span>'
    return format_html(html, css, name, icons(), LANDSCAPES[number % len(LANDSCAPES)])


@register.inclusion_tag("kit/pins.html")
def pins(schools):
    """Where `schools` lie, a square each. Their names must stand below it: it is drawn only for the eye."""
    placed = [school for school in schools if school.easting and school.northing]
    if len(placed) < FEWEST_PINS:
        return {}
    east, north = [school.easting for school in placed], [school.northing for school in placed]
    middle, size = ((min(east) + max(east)) / 2, (min(north) + max(north)) / 2), 40 if len(placed) <= MOST_MARKS else 14
    metres = max((max(east) - min(east)) / 440, (max(north) - min(north)) / 260, 1)
    found = []
    for school in placed:
        number = _number_of(school)
        x, y = 260 + (school.easting - middle[0]) / metres, 170 - (school.northing - middle[1]) / metres
        found.append((HUES[number % len(HUES)], LANDSCAPES[number % len(LANDSCAPES)], x - size / 2, y - size / 2))
    return {"pins": found, "size": size, "has_marks": size > 14, "icons": icons()}


@register.simple_tag
def face(person, size="", school=None):
    """A person: a circle with their initials, in the same colour on every page. Someone of whom only the name is known
    wears the colour of their `school`. `size`: "s" or "l"."""
    names = names_of(person) or ["?"]
    initials = names[0][0] + (names[-1][0] if len(names) > 1 else "")
    hue = HUES[(getattr(person, "pk", None) or (_number_of(school) if school else len(names[-1]))) % len(HUES)]
    html = '<span class="{} hue-{}" aria-hidden="true">{}</span>'
    return format_html(html, classes("face", size), hue, initials.upper())


def shape_of(thing, size=""):
    """The shape of a day or several, a school or a person; a text is the name of an icon, and what is drawn already
    stays."""
    if not thing or isinstance(thing, str):
        return disc(thing) if thing and not thing.startswith("<") else thing
    if hasattr(thing, "isoformat") or isinstance(thing, list):
        return tile(thing, size)
    return face(thing, size) if isinstance(thing, AbstractBaseUser) else mark(thing, size)


@register.simple_tag
def who(whom, small="", size="", school=None):
    """A person or a school: shape, name and a `small` line. With their `school`, a person may be someone of whom only
    the name is known."""
    shape = face(whom, size, school) if school else shape_of(whom, size)
    below = format_html("<small>{}</small>", small) if small else ""
    return format_html('<span class="who">{}<span>{}{}</span></span>', shape, name_of(whom), below)


# --- the answers of schools ---------------------------------------------------------------------------


@register.inclusion_tag("kit/roll.html")
def roll(answers, yes="coming", maybe="if need be", no="can’t come", wait="yet to reply", with_summary=True):
    """Every school with its answer, always in the same order, and the same in words; from 13 schools on as one bar.

    `answers`: pairs of a school and "yes", "maybe", "no" or "wait". `with_summary=False` if the page says it already.
    """
    words = {"yes": yes, "maybe": maybe, "no": no, "wait": wait}
    schools = {kind: [school for school, answer in answers if answer == kind] for kind in words}
    said = [
        f"{name_of(schools[kind][0]) if len(schools[kind]) == 1 and kind == 'no' else len(schools[kind])} {words[kind]}"
        for kind in words
        if schools[kind]
    ]
    drawn = answers if len(answers) <= MOST_MARKS else []
    return {
        "marks": [mark(school, "s", answer, f"{name_of(school)}: {words[answer]}") for school, answer in drawn],
        "said": ", ".join(said) if with_summary else "",
        **_lengths(len(schools["yes"]) + len(schools["maybe"]), len(schools["no"]), len(schools["wait"])),
    }


@register.inclusion_tag("kit/tally.html")
def tally(yes, no, wait, said):
    """The answers of many schools as one bar; `said` says the same in words."""
    return {"said": said, **_lengths(yes, no, wait)}


def _lengths(yes, no, wait):
    return {"yes": yes, "no": no, "wait": wait, "yes_and_no": yes + no, "all": yes + no + wait or 1}


@register.inclusion_tag("kit/answers.html")
def answers(url, options, about, given=None, name="answer", has_focus=False):
    """A button for each answer; pressing one is enough. `about` names the thing for screen readers.

    `options`: (value, label, kind) in the order yes, maybe, no.
    """
    buttons = [(value, label, kind, ANSWER_ICONS[kind]) for value, label, kind in options]
    return {"url": url, "buttons": buttons, "about": about, "given": given, "name": name, "has_focus": has_focus}


@register.simple_tag
def says(answer):
    """What a school answers to one date, in a cell of a table: yes, maybe, no or wait."""
    text, icon_name = SAYS[answer]
    html = '<span class="says says--{}">{}<span class="hide">{}</span></span>'
    return format_html(html, "none" if answer == "wait" else answer, icon(icon_name) if icon_name else "", text)


# --- words --------------------------------------------------------------------------------------------


@register.simple_tag
def state(text, kind="none", icon_name=None):
    """A status in one or two words. `kind`: yes, wait (the reader must act), away, info or none."""
    icon_name = icon_name or STATE_ICONS.get(kind)
    return format_html('<span class="state state--{}">{}{}</span>', kind, icon(icon_name) if icon_name else "", text)


@register.simple_tag
def count(number):
    """How many things wait, beside a heading."""
    return format_html('<span class="count">{}</span>', number) if number else ""


@register.simple_block_tag
def done(content, what="Saved"):
    """What has just been done, beside what was pressed; a button to undo it may end it."""
    return format_html('<div class="done" role="status">{}{}</div>', state(what, "yes"), content)


@register.simple_block_tag
def tip(content, kind=""):
    """Something good to know; with `kind="wait"`, something with consequences."""
    sign = icon("triangle-alert") if kind else icon("info")
    return format_html('<div class="{}">{}<div>{}</div></div>', classes("tip", kind), sign, content)


@register.simple_block_tag
def quote(content, by, small="", school=None):
    """What someone wrote."""
    return render_to_string("kit/quote.html", {"content": content, "by": by, "small": small, "school": school})


@register.inclusion_tag("kit/steps.html")
def steps(*titles_and_details, at):
    """How far something has come: pairs of a title and a detail, of which number `at` (from 1) is now."""
    pairs = zip(titles_and_details[::2], titles_and_details[1::2], strict=True)
    return {"steps": list(pairs), "at": at}


@register.inclusion_tag("kit/empty.html")
def empty(text, next_url=None, next_text=None, title="", icon_name=""):
    """What takes the place of a list without rows: why it's empty, and what to do next."""
    return {"text": text, "next_url": next_url, "next_text": next_text, "title": title, "icon_name": icon_name}


# --- cards and lists ----------------------------------------------------------------------------------


@register.simple_block_tag
def box(content, title="", url=None, pale=False, level=2):
    """A card; `pale` for what helps with the page's main thing."""
    return render_to_string(
        "kit/box.html", {"content": content, "title": title, "url": url, "pale": pale, "level": level}
    )


@register.simple_block_tag
def ask(content, title, url, when, small="", group="", schools=(), level=3, id=""):
    """Something that waits for the reader's reply; inside, the buttons that answer it. `schools`: as for `roll`."""
    about = {"title": title, "url": url, "tile": shape_of(when), "small": small, "schools": schools, "level": level}
    return render_to_string("kit/ask.html", {"content": content, "id": id, "group": group, **about})


@register.simple_block_tag
def rows(content, tight=False, roomy=False):
    """A list, an `item` each. `roomy` puts buttons below the words on a phone, and wins over `tight`."""
    return format_html('<ul class="{}">{}</ul>', classes("rows", "act" if roomy else "tight" if tight else ""), content)


@register.simple_block_tag
def item(content, title, url=None, small="", shape="", level=3):
    """One of the `rows`; inside, one state or one button. `shape`: a day, a school, a person or the name of an icon."""
    # Lists have many of them, and a template for each takes several times as long.
    name = format_html('<a href="{}">{}</a>', url, title) if url else title
    below = format_html('<p class="small soft">{}</p>', small) if small else ""
    html = '<li>{} <div class="rows__text"><h{}>{}</h{}>{}</div> {}</li>'
    return format_html(html, shape_of(shape), level, name, level, below, content)


@register.simple_block_tag
def picks(content):
    """Links that narrow a list, a `pick` each."""
    return format_html('<ul class="picks">{}</ul>', content)


@register.simple_tag
def pick(text, url, number="", is_current=False):
    """One of the `picks`. `number`: how many rows one will find."""
    here = mark_safe(' aria-current="true"') if is_current else ""
    found = "" if number == "" else format_html(' <span class="small">{}</span>', number)
    return format_html('<li><a href="{}"{}>{}{}</a></li>', url, here, text, found)


@register.inclusion_tag("kit/tick.html")
def tick(text, value, small="", is_done=False, name="done"):
    """Something to tick off: a button of the form around it."""
    return {"text": text, "value": value, "small": small, "is_done": is_done, "name": name}


# --- figures ------------------------------------------------------------------------------------------


@register.simple_block_tag
def figures(content, small=False):
    """Two or three large numbers, a `figure` each."""
    return format_html('<dl class="{}">{}</dl>', classes("figures", "small" if small else ""), content)


@register.simple_tag
def figure(number, label, is_late=False, url=""):
    """One of the `figures`: "£888.70 owed by five schools". `url`: where one finds out more."""
    late = mark_safe(' class="is-late"') if is_late else ""
    about = format_html('<a href="{}">{}</a>', url, label) if url else label
    return format_html("<div{}><dt>{}</dt><dd>{}</dd></div>", late, about, number)


@register.inclusion_tag("kit/bars.html")
def bars(rows):
    """Amounts compared by length: (label, number, the number as text) each."""
    most = max((number for _, number, _ in rows), default=1) or 1
    return {"rows": [(label, round(100 * float(number) / float(most), 1), text) for label, number, text in rows]}


@register.simple_tag
def pot(of=0, **pence):
    """A pot of money as a bar: what is `gone`, being decided `now`, `left` and `kept` apart, in any order. `of`: the
    largest of several pots that stand below each other."""
    lengths, at = [], 0
    for kind, length in pence.items():
        lengths.append((kind, at, max(length, 0)))
        at += max(length, 0)
    drawn = format_html_join("", '<rect class="{}" x="{}" width="{}" height="10"/>', lengths)
    html = '<svg class="pot" viewBox="0 0 {} 10" preserveAspectRatio="none" aria-hidden="true">{}</svg>'
    return format_html(html, of or at or 1, drawn)


@register.inclusion_tag("kit/purse.html")
def purse(money, asked=0, is_reserve=False):
    """The money that is left while people decide about it: `money` has `awarded`, `left` and `reserve_left`; `asked` is
    what they are deciding about. All in pence."""
    return {"money": money, "asked": asked, "after": money.left - asked, "is_reserve": is_reserve}


@register.simple_tag
def pips(number, of):
    """ "5 of 7" as dots, for at most twelve."""
    dots = [(7 + 16 * place, "on" if place < number else "off") for place in range(of)]
    circles = format_html_join("", '<circle cx="{}" cy="7" r="6" class="{}"/>', dots)
    return format_html(
        '<p class="dots"><svg class="pips" viewBox="0 0 {} 14" preserveAspectRatio="xMinYMid" '
        'aria-hidden="true" focusable="false">{}</svg>'
        '<span>{}<span class="hide"> of {}</span></span></p>',
        16 * of,
        circles,
        number,
        of,
    )
