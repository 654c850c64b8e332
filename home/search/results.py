"""One search over everything that a person may open."""

import re
import unicodedata
from difflib import get_close_matches

from django.db import connection
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join

from clusters.forms import URN
from clusters.models import Group, School
from clusters.permissions.roles import roles_of
from clusters.permissions.scope import BY_SEAT
from clusters.permissions.table import WHO_MAY, Job, Permission, job_name
from home.search.rows import FIND, OPEN, TITLES
from ledger.models import Recharge

SEEN_IN_A_GROUP = {
    "meetings": Permission.MEETING_VIEW,
    "courses": Permission.COURSE_VIEW,
    "invoices": Permission.INVOICE_VIEW,
    "stories": Permission.PARTNERSHIP_VIEW,
    "documents": Permission.DOCUMENT_VIEW,
    "people": Permission.POST_VIEW,
    "groups": Permission.GROUP_VIEW,
}
"""Which permission opens what: everything else that one may see in a group, one may only with GROUP_VIEW."""
OPENS_A_QUESTION = {"what", "when", "was", "did"}
ASKING = {*OPENS_A_QUESTION, "we", "about", "agree", "agreed", "decide", "decided", "decision", "minutes"}
"""Words of a question, which its answer needn't have."""
SAID_OTHERWISE = dict.fromkeys(["mr", "mrs", "ms", "miss", "mx", "dr"], "") | {"headteacher": "head teacher"}
WHOLE_WORD = re.compile(r"\w+(?:[-/.]\w+)*")
MOST_SCHOOLS = 100
"""So many schools are found, however many have such a name."""
START, END = "\ue000", "\ue001"
"""Stand around a word that matches until the text is escaped."""
GAP = "\x1f"
"""Stands for the slash of "English/maths" while words are marked, so that these are two."""
SHORT = 12
"""Words of the shortest quotation from a longer text."""
MARKS = f"StartSel={START}, StopSel={END}"
QUOTED = {"whole": f"{MARKS}, HighlightAll=true", "part": f"{MARKS}, MaxFragments=1, MinWords={SHORT}, MaxWords=20"}
QUOTED |= {"slash": "(?<=[[:alpha:]])/(?=[[:alpha:]])", "gap": GAP}


class Search:
    """What `user` finds who typed these words; or, if that is nothing, the words that they may have `meant`.

    `numbers` says how many of each kind there are, and `results` holds the first `show` of the kind `only`, or of all.
    In one `group`, given by its id, everything is found without words too, the latest first.
    """

    def __init__(self, user, typed, *, only="", show=10, group=0):
        self.group, self.words = group, re.findall(r"\w+", typed)
        self.numbers, self.results, self.meant = {}, [], ""
        if not self.words and not group:
            return
        self.groups, self.may_open = _open_to(user)
        self.schools = School.objects.none() if group else School.objects.all()  # a group's results hold no school
        subject = _subject_of(typed)
        self._find(subject, only, show)
        if not self.numbers and subject != typed:  # "When did we agree the minutes?" has no other subject
            self._find(typed, only, show)
        if not group:
            self._find_recharge(user, typed, only)
        if self.numbers or not self.words:
            return
        for words in self._other_words():
            self._find(" ".join(words), only, show)
            if self.numbers:
                self.meant = " ".join(words)
                break

    def _other_words(self):
        """What else may have been meant: the subject of a question, a name without "Mrs", two words as one or one as
        two, and another spelling."""
        typed = self.words
        subject = [word for word in typed if word.lower() not in ASKING] or typed
        if subject != typed and typed[0].lower() not in OPENS_A_QUESTION:  # a question's subject came first
            yield subject
        plain = [each for word in subject for each in SAID_OTHERWISE.get(word.lower(), word).split()]
        if plain and plain != subject:
            yield plain
        if len(subject) == 2:
            yield ["".join(subject)]
        if (likely := self._likely_words(subject)) != subject:
            yield likely

    def _find(self, typed, only, show):
        wanted = typed if URN.fullmatch(typed) else " ".join(re.findall(r"\w+", typed))  # a number may have a hyphen
        schools = self.schools.mentioned_in(wanted).values_list("pk", flat=True)
        self.may_open["schools"] = list(schools[:MOST_SCHOOLS])
        asked = {"query": _query(typed), "only": only, "show": show, "group": self.group}
        asked["stems"] = [f"%{word[:4]}%" for word in re.findall(r"[^\W\d_]\w*", typed.lower())]
        asked["letters"] = typed.upper() if re.fullmatch(r"[A-Za-z]{2}", typed) else ""
        for kind, number, is_shown, *about in _ask(FIND, self.may_open | asked | QUOTED):
            self.numbers[kind] = number
            if is_shown:
                self.results.append(Result(kind, *about, groups=self.groups))

    def _find_recharge(self, user, typed, only):
        """The recharge whose reference is `typed`, as it stands in the files for finance, comes first."""
        for recharge in Recharge.objects.with_reference(typed).for_listing():
            if user.has_perm(Permission.RECHARGE_VIEW, recharge):
                self.numbers["Costs"] = self.numbers.get("Costs", 0) + 1
                invoice, title = recharge.invoice, f"{recharge}: {recharge.invoice}"
                about = ("ledger:recharge", recharge.pk, invoice.group_id, invoice.posting_on, 0, title, "")
                if only in ("", "Costs"):
                    self.results.insert(0, Result("Costs", "Recharge", *about, groups=self.groups))

    def _likely_words(self, words):
        """`words`, each as it is written in a title that the person may open."""
        typed = " ".join(words)
        titles = [title for (title,) in _ask(TITLES, self.may_open | {"typed": typed})]
        titles += self.schools.named_like(typed).values_list("name", flat=True)[:MOST_SCHOOLS]
        known = {*re.findall(r"\w+", title.lower()) for title in titles}
        known |= {*re.findall(r"\w+-\w+", title.lower()) for title in titles}
        return [_closest(word, known) for word in words]


def _subject_of(typed):
    """ "spelling" for "What did we agree about spelling?". What isn't a question stays as it was typed."""
    words = WHOLE_WORD.findall(typed)
    if words and words[0].lower() in OPENS_A_QUESTION:
        return " ".join(word for word in words if word.lower() not in ASKING) or typed
    return typed


def _closest(word, known):
    """The one of `known` that is most like `word`, or else `word`. An accent is compared apart from its letter, so that
    "mor" is close to "môr". Numbers are never corrected."""
    if word.isdecimal():
        return word
    spellings = {unicodedata.normalize("NFD", each): each for each in known}
    close = get_close_matches(unicodedata.normalize("NFD", word.lower()), spellings, n=1, cutoff=0.75)
    return spellings[close[0]] if close else word


def _query(typed):
    """Every word must be there, or a longer one that begins like it. PostgreSQL keeps "2026/27" and "1.5" whole, and
    takes the dash of "INV-204" for a minus, so each is also asked for that way."""
    wanted = []
    for whole in WHOLE_WORD.findall(typed):
        words = [f"({word}:* | -{word}:*)" if word[0].isdigit() else f"{word}:*" for word in re.findall(r"\w+", whole)]
        wanted.append(f"({' & '.join(words)} | {whole}:*)" if len(words) > 1 else words[0])
    return " & ".join(wanted)


def _ask(sql, params):
    with connection.cursor() as cursor:
        cursor.execute(OPEN + sql, params)
        return cursor.fetchall()


def _open_to(user):
    """{id: name} of the groups of which `user` may see anything, and the ids that the SQL asks for."""
    groups = Group.objects.where(user, may=Permission.GROUP_VIEW).order_by()
    groups = list(groups.only("name", "authority", "kind", "managed_by"))
    held = [(school, job) for school, jobs in roles_of(user).jobs.items() for job in jobs]
    return {group.pk: group.name for group in groups}, {
        **{
            rows: [group.pk for group in groups if user.has_perm(permission, group)]
            for rows, permission in SEEN_IN_A_GROUP.items()
        },
        "colleagues": list(
            School.objects.where(user, may=Permission.POST_VIEW).order_by().values_list("pk", flat=True)
        ),
        "own": list(roles_of(user).jobs),
        "held_at": [school for school, _ in held],
        "held": [job for _, job in held],
        "budgets": roles_of(user).places_with("school", WHO_MAY[Permission.INVOICE_VIEW]),
        "seated": roles_of(user).places_with("group", WHO_MAY[Permission.COURSE_VIEW] & BY_SEAT),
        "governed": roles_of(user).places_with("group", WHO_MAY[Permission.DOCUMENT_VIEW_AS_GOVERNOR]),
        "jobs": [f"{kind} {job}" for kind in School.Kind.values for job in Job.values],
        "job_names": [job_name(job, kind) for kind in School.Kind.values for job in Job.values],
        "today": timezone.localdate(),
    }


class Result:
    """One line of the list. Drawn as a school or a person, it has their name and number."""

    def __init__(self, kind, state, page, key, group, at, drawn_by, title, text, *, groups):
        self.kind, self.state, self.at, self.pk = kind, state, at, drawn_by
        self.url = reverse(page, args=[key])
        self.group = groups.get(group, "")
        title, text = title.replace(GAP, "/"), (text or "").replace(GAP, "/")
        self.name = title.replace(START, "").replace(END, "")
        self.title = marked(title)
        self.text = marked(with_dots(text)) if START in text or kind == "People" else ""

    def __str__(self):
        return self.name


def with_dots(quoted):
    """ "…two days a week, with travel…", where it is only a part of the text."""
    goes_on = len(quoted.split()) >= SHORT and not quoted.endswith((".", "?", "!"))
    return f"{'…' if quoted.lstrip(START)[:1].islower() else ''}{quoted}{'…' if goes_on else ''}"


def marked(text):
    """`text` as HTML, with the words that match marked."""
    first, *rest = text.split(START)
    words = (part.partition(END)[::2] for part in rest)
    return format_html("{}{}", first, format_html_join("", "<mark>{}</mark>{}", words))
