"""Say when one is away: the meetings that one will miss, and the places on courses that stay booked."""

from django.core.exceptions import ValidationError
from django.utils import timezone
from django.utils.html import format_html

from common import dates
from common.guards import signed_in
from common.pages import form_page
from common.wording import count, listed
from home.away.forms import AwayForm
from meetings.answers import actions
from meetings.answers.models import Answer
from meetings.answers.questions import questions_between
from training.models import Place

NO_MEETINGS = "You’re not expected at any meetings on these days."


@signed_in
def away(request):
    """Answer all meetings of some days or weeks at once: can't come. A colleague's "Coming" stays."""

    def act(form):
        for each in questions_between(request.user, **form.cleaned_data):
            if not each.has_colleague_coming():
                actions.answer(each.meeting, each.school, choice=Answer.Choice.CANT_COME, by=request.user)

    def check(form):
        asked = questions_between(request.user, **form.cleaned_data)
        missed = [each for each in asked if not each.has_colleague_coming()]
        staying = [_why_it_stays(each) for each in asked if each not in missed]
        places = list(_places_between(request.user, **form.cleaned_data))
        if not asked and not places:
            raise ValidationError(f"{NO_MEETINGS} Check the dates")
        if not missed:
            return {"refusal": " ".join(staying) or NO_MEETINGS, "warnings": places}
        return {
            "title": f"You’ll miss {count(len({each.meeting for each in missed}), 'meeting')}",
            "lead": "",
            "rows": [(str(each.meeting), f"{each.meeting.when}, for {each.school.short_name}") for each in missed],
            "warnings": [*staying, *places],
            "happens": [
                "Whoever booked each meeting will see this in their daily summary",
                "You can still send someone, or your view: open the meeting",
            ],
            "button": "I can’t come",
        }

    return form_page(
        request,
        AwayForm(request.POST or None),
        act,
        title="When are you away?",
        lead="We’ll show you what you’d miss before anyone is told. Places on courses stay booked.",
        check=check,
        done="Your answers are saved.",
        back="meetings:list",
        back_name="Meetings",
    )


def _why_it_stays(question):
    given, meeting = question.answer, question.meeting
    return (
        f"{meeting}, {dates.near_day(meeting.starts_at)}: {given.given_by} has said that {given}. "
        "To change that, open the meeting."
    )


def _places_between(user, first, last):
    """A sentence about each of the person's places on those of these days that aren't over. None is cancelled here,
    because that may cost their school money."""
    for place in Place.objects.of_person(user).to_come():
        times = place.session.times if place.session else []
        days = [dates.in_london(start).date() for start, end in times if end > timezone.now()]
        if missed := [dates.near_day(day) for day in days if first <= day <= last]:
            advice = "Tell whoever booked it" if place.session.has_begun else "Cancel it, or tell whoever booked it"
            said = f"{place.course}, {listed(missed)}: your place stays booked. {advice}."
            yield format_html('{} <a href="{}">See your place</a>', said, place.get_absolute_url())
