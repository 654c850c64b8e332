"""How many places a school reserves, and who takes them."""

import copy

from django import forms

from common import dates
from common.editing import SharedForm
from common.forms import Choice
from common.wording import count
from training.places.models import Place

MOST_BUTTONS = 7
MOST_NEW = 2
"""How many more places a school can reserve by naming people."""
SOMEONE_ELSE = "else"


class SessionField(forms.ModelChoiceField):
    """One of the sessions that can still be chosen, with the room in each."""

    def __init__(self, queryset=None, **kwargs):
        errors = {"invalid_choice": "This session was cancelled or has begun. Choose another"}
        super().__init__(queryset, empty_label="Decide later", error_messages=errors, **kwargs)

    def label_from_instance(self, session):
        left = f"{count(session.room_left, 'place')} left" if session.room_left else "full"
        return f"{session}, {left}, {session.where}"


class ReserveForm(forms.Form):
    """`allowed` is how many places the school can have more."""

    number = forms.TypedChoiceField(
        label="How many places?",
        coerce=int,
        widget=forms.RadioSelect,
        error_messages={"required": "Choose how many places", "invalid_choice": "Choose how many places"},
    )
    session = SessionField(label="Which session?", required=False)

    def __init__(self, *args, course, allowed, **kwargs):
        super().__init__(*args, **kwargs)
        if allowed > MOST_BUTTONS:
            self.fields["number"].widget = forms.Select()
        self.fields["number"].choices = [(str(number), str(number)) for number in range(1, allowed + 1)]
        self.fields["session"].queryset = course.sessions.open().for_listing()
        # If a session was chosen and has gone since, the field stays to say so.
        if len(self.fields["session"].choices) < 3 and not self.data.get("session"):
            del self.fields["session"]


class NamesForm(SharedForm, forms.Form):
    """Who takes each place of one school on a course, and in which session. Filling in one of the last rows reserves
    another place. What a colleague reserves while the page is open stays as it is."""

    marks_optional = False

    def __init__(self, *args, course, row, sessions, **kwargs):
        self.instance, self.school = course, row.school
        super().__init__(*args, **kwargs)
        places = {str(place.pk): place for place in row.places if place.is_held and not place.why_closed}
        if self.is_bound:  # the rows that the page showed
            shown = [name.removeprefix("person_") for name in self.data if name.startswith("person_")]
            places_shown = {key: place for key, place in places.items() if key in shown}
            new = [key for key in shown if key.startswith("new")][:MOST_NEW]
            self.has_lost_some = len(places_shown) + len(new) < len(shown)
        else:
            # Empty rows get other names after each reservation, or Back would fill them with those who were just saved.
            first, number = MOST_NEW * len(row.places), min(MOST_NEW, row.allowed, course.left)
            places_shown, new = places, [f"new{each}" for each in range(first, first + number)]
        self.places = places_shown | {key: Place(course=course, school=row.school) for key in new}
        taken = {place.session_id for place in places.values()}
        self.sessions = {
            str(session.pk): session
            for session in sessions
            if not session.has_begun and (session.room_left or session.pk in taken)
        }
        self.has_several_dates = sum(not session.has_begun for session in sessions) > 1
        self._add_fields()

    def _add_fields(self):
        posts = self.school.posts.current().by_name()
        jobs, self.people = {}, {}
        for post in posts:
            jobs.setdefault(str(post.user_id), []).append(post.job_in_text)
            self.people[str(post.user_id)] = post.user
        staff = [(pk, f"{person}, {', '.join(jobs[pk])}") for pk, person in self.people.items()]
        for number, (key, place) in enumerate(self.places.items(), start=1):
            self.fields[f"person_{key}"] = forms.ChoiceField(
                label=f"Place {number}",
                choices=[("", "Nobody yet"), *staff, (SOMEONE_ELSE, "Someone else")],
                required=False,
                initial=place.person_id or (SOMEONE_ELSE if place.typed_name else ""),
                error_messages={"invalid_choice": f"Choose someone who works at {self.school}"},
            )
            self.fields[f"typed_{key}"] = forms.CharField(
                label=f"Name and job for place {number}",
                help_text="For example, Sam Fox, caretaker",
                required=False,
                max_length=80,
                initial=place.who if place.typed_name else "",
            )
            # If a session was chosen and has gone since, the field stays to say so.
            if (self.sessions and self.has_several_dates) or self.data.get(f"session_{key}"):
                self.fields[f"session_{key}"] = forms.ChoiceField(
                    label=f"Session for place {number}",
                    choices=[(pk, self._in_short(session)) for pk, session in self.sessions.items()],
                    required=False,
                    initial=place.session_id,
                    widget=forms.RadioSelect,
                    error_messages={"invalid_choice": "This session was cancelled or is full. Choose another"},
                )

    def clean(self):
        cleaned = super().clean()
        if self.has_lost_some:
            self.add_error(None, "A place was cancelled while you had this page open. Check the others, then save.")
        for key in self.places:
            if cleaned.get(f"person_{key}") == SOMEONE_ELSE and not cleaned.get(f"typed_{key}"):
                self.add_error(f"typed_{key}", "Enter who’s going")
        return cleaned

    @property
    def rows(self):
        """The boxes of each place."""
        return [
            {name: self[f"{name}_{key}"] for name in ("person", "typed", "session") if f"{name}_{key}" in self.fields}
            for key in self.places
        ]

    @property
    def changed(self):
        """The places that are filled in otherwise than before, as they are to be. A date alone, which can't be
        unticked, reserves no new place."""
        filled = [(place, self._filled(key, place)) for key, place in self.places.items()]
        if len(self.sessions) == 1:  # people go into the only session until it is full
            (session,) = self.sessions.values()
            newly_chosen = sum(place.session == session and before.session != session for before, place in filled)
            without = [place for _, place in filled if place.is_named and not place.session]
            for place in without[: max(session.room_left - newly_chosen, 0)]:
                place.session = session
        changed = [place for before, place in filled if _content(place) != _content(before)]
        return [place for place in changed if place.pk or place.is_named]

    def _filled(self, key, place):
        place, chosen = copy.copy(place), self.cleaned_data[f"person_{key}"]
        name, _, job = self.cleaned_data[f"typed_{key}"].partition(",") if chosen == SOMEONE_ELSE else ("", "", "")
        place.person, place.typed_name, place.job = self.people.get(chosen), " ".join(name.split()), job.strip()
        if session := self.sessions.get(self.cleaned_data.get(f"session_{key}", "")):
            place.session = session
        return place

    def _in_short(self, session):
        """Its day and time, and where it is if another begins then too."""
        is_ambiguous = sum(each.starts_at == session.starts_at for each in self.sessions.values()) > 1
        where = session.where if is_ambiguous else ""
        said = [dates.clock(session.starts_at), where, "" if session.room_left else "full"]
        return Choice(session.first_day, ", ".join(filter(None, said)))


def _content(place):
    return place.person, place.typed_name, place.job, place.session
