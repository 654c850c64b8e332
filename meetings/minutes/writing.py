"""The buttons of the page on which minutes are written, and the decision or action that is open there.

Every button is called "do". Its value says what for: "here-44" and "away-44" for a school, "decision-12" for a new
decision about an item, "decision-12-5" to change one, "action-12" and so on. A new one gets a name of its own when it
opens, such as "decision-12-new3fa9", so that Back finds it once it's saved.
"""

import re
import secrets
from dataclasses import dataclass
from time import time

from django import forms
from django.core.cache import cache, caches
from django.core.exceptions import ValidationError
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from clusters import members
from clusters.models import School
from common.pages import DAY
from common.validators import FURTHEST_AHEAD
from meetings.attendance import actions as attendance
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.minutes import actions
from meetings.minutes.forms import DecisionForm, FollowupForm
from meetings.models import AgendaItem, Decision, Followup
from meetings.terms import closures

LINE = re.compile(r"(?P<kind>decision|action)-(?P<item>\d{1,18})(-(?P<row>\d{1,18})|-new[0-9a-f]{1,16})?")
NOTE = re.compile(r"note-(\d{1,18})")
JUST_NOW = 120  # seconds


@dataclass
class DraftLine:
    """A decision or an action that is being written or changed. A new one has no `row` yet."""

    name: str
    item: AgendaItem
    row: Decision | Followup | None
    form: forms.ModelForm

    @property
    def _actions(self):
        return decisions if isinstance(self.form, DecisionForm) else followups

    @property
    def is_a_correction(self):
        """Whether it changes minutes that have gone out, or adds to them. People are told of that, so only "Save" saves
        it, on a page that says so."""
        minutes = getattr(self.item.meeting, "minutes", None)
        return bool(minutes and minutes.sent_at and self.form.has_changed())

    @property
    def has_late_warning(self):
        """Whether the page that sent it said that the minutes have gone out."""
        return "late" in self.form.data

    @property
    def was_removed(self):
        """Whether someone took it out while it was open. Only "Save" brings it back."""
        return bool(LINE.fullmatch(self.name)["row"]) and not self.row

    @cached_property
    def warning(self):
        """Why the day of a saved action may not suit; empty if it does."""
        if not isinstance(self.row, Followup):
            return ""
        return due_day_warnings([self.row], members.seated_posts(self.item.meeting.group)).get(self.row, "")

    @property
    def query_and_anchor(self):
        """Where the page opens once this is saved. An action stays open if its new day or owner needs a `warning`."""
        if {"due_on", "owner"} & set(self.form.changed_data) and self.warning:
            return f"?line=action-{self.item.pk}-{self.row.pk}#id_line-due_on"
        return f"#item-{self.item.pk}"

    def save(self, *, by):
        """Keep it, and say whether it could be; if not, its form says why."""
        if not self.form.is_valid():
            return False
        try:
            if self.row:
                self._actions.change(self.row, **self.form.cleaned_data, by=by)
            else:
                record = self._actions.add_late if self.has_late_warning else self._actions.record
                self.row = record(self.item.meeting, item=self.item, **self.form.cleaned_data, by=by)
                saved_as = f"{self.name.partition('-')[0]}-{self.item.pk}-{self.row.pk}"
                if "-new" in self.name:
                    caches["forms"].set(self.name, saved_as, DAY)
                self.name = saved_as
        except ValidationError as refusal:
            self.form.add_error(None, refusal)
        except Decision.DoesNotExist, Followup.DoesNotExist:
            self.form.add_error(None, "Someone has just removed this. To bring it back, save it again.")
        return self.form.is_valid()

    def remove(self, *, by):
        """Take it out of the minutes."""
        if self.row:
            self._actions.remove(self.row, by=by)


def line_of(meeting, name, sent=None):
    """The DraftLine that `name` says, as it was `sent`; None if there is none."""
    if not sent and "-new" in name and LINE.fullmatch(name):
        name = caches["forms"].get(name, name)
    said = LINE.fullmatch(name)
    item = said and meeting.agenda.accepted().filter(pk=said["item"]).first()
    if not item:
        return None
    item.meeting = meeting
    rows = meeting.decisions if said["kind"] == "decision" else meeting.followups
    row = rows.filter(pk=said["row"]).first() if said["row"] else None
    if said["row"] and not row and not sent:
        return None
    if said["kind"] == "decision":
        return DraftLine(name, item, row, DecisionForm(sent, instance=row))
    line = DraftLine(name, item, row, FollowupForm(sent, instance=row, people=members.who_is_told(meeting.group)))
    if not sent and line.warning:
        line.form.fields["due_on"].widget.attrs["aria-describedby"] = "line-warning"
    return line


def due_day_warnings(recorded, posts):
    """{action: sentences} of the `recorded` actions that are due at a weekend, or while their owner's school is closed.
    `posts` is {school: its posts}. If the owner is at none of them, all are checked. At most two queries."""
    today = timezone.localdate()
    due = [each for each in recorded if each.is_open and each.due_on and today <= each.due_on <= today + FURTHEST_AHEAD]
    if not due:
        return {}
    closed, found = closures.by_school(posts, today, max(each.due_on for each in due)), {}
    for followup in due:
        own = [school for school in posts if any(post.user_id == followup.owner_id for post in posts[school])]
        if warnings := closures.warnings(own or posts, followup.due_on, closed=closed):
            found[followup] = " ".join(warnings)
    return found


def note_down(meeting, user):
    """Remember for two minutes that `user` is writing the minutes of `meeting`."""
    writers = cache.get(_writers_of(meeting), {})
    cache.set(_writers_of(meeting), writers | {user.pk: (str(user), time())}, JUST_NOW)


def others(meeting, user):
    """The names of the others who are writing them."""
    writers = cache.get(_writers_of(meeting), {})
    return [name for pk, (name, at) in writers.items() if pk != user.pk and at > time() - JUST_NOW]


def _writers_of(meeting):
    return f"writing-minutes-{meeting.pk}"


def notes_in(sent):
    """{id of the agenda item: (its note when the page showed it, its note now)} of what a page `sent`. Null characters,
    which text copied from elsewhere may hold, can't be stored."""
    return {
        int(found[1]): (sent.get(f"base-{found[1]}", ""), sent[found[0]].replace("\0", ""))
        for found in filter(None, map(NOTE.fullmatch, sent))
    }


def is_typed(sent):
    """Whether a page `sent` a note that isn't as it was shown."""
    return any(shown != text for shown, text in notes_in(sent).values())


def unanswered_in(sent):
    """(id of the agenda item, text) of notes that the page sent before, where no answer has reached it since."""
    return {(pk, text.replace("\r\n", "\n")) for pk in notes_in(sent) for text in sent.getlist(f"sent-{pk}") if text}


def add_typed(meeting, sent, *, by):
    """Add the name of someone else and something else to talk about, whatever was pressed: the Enter key, for example,
    presses "Save". Return where on the page that shows: "#here", or nothing."""
    item, guest = (" ".join(sent.get(name, "").replace("\0", "").split()) for name in ("item", "guest"))
    fragment = ""
    if guest or sent["do"] == "guest":
        _add_guest(meeting, guest, sent.get("guest_of", ""), by=by)
        fragment = "#here"
    if item or sent["do"] == "item":
        fragment = f"#item-{actions.add_item(meeting, item, by=by).pk}"
    return fragment


def follow_button(meeting, sent, *, by):
    """Do what the pressed button says; the address that comes next. Raises ValidationError if it can't be done."""
    page = reverse("meetings:write_minutes", args=[meeting.pk])
    what, _, about = sent["do"].partition("-")
    address = page + add_typed(meeting, sent, by=by)
    if what == "finish":
        return reverse("meetings:send_minutes", args=[meeting.pk])
    if line := LINE.fullmatch(sent["do"]):
        name = sent["do"] if line["row"] else f"{line['kind']}-{line['item']}-new{secrets.token_hex(4)}"
        return f"{page}?line={name}#id_line-text"  # which puts the cursor there
    if what in ("here", "away") and about.isdecimal():
        attendance.record(meeting, get_object_or_404(School, pk=about[:18]), is_here=what == "here", by=by)
    elif what == "drop" and about.isdecimal():
        actions.remove_item(meeting, about[:18], by=by)
        return address
    elif what == "begin":
        actions.begin(meeting, by=by)
    elif what == "gone":
        actions.remove_guest(meeting, about, by=by)
    else:
        return address
    return f"{page}#here"


def _add_guest(meeting, name, school, *, by):
    if not name:
        raise ValidationError("Enter the person’s name.")
    if school.isdecimal():
        attendance.record(meeting, get_object_or_404(School, pk=school[:18]), is_here=True, name=name, by=by)
    else:
        actions.add_guest(meeting, name, by=by)
