"""Meetings on any page: `{% next_meeting group %}` and `{% meetings_of group %}`, empty for who may not see them;
`{% question each %}`, which asks whether a school is coming; `{% closed_days school %}`, which everyone sees; and
`{% busy_at starts_at ends_at %}`, which `meetings/calendars/busy.py` explains."""

from urllib.parse import urlencode

from django import template
from django.urls import reverse
from django.utils.html import format_html

from clusters.permissions.table import Permission
from meetings.answers.forms import SubstituteForm
from meetings.calendars import busy
from meetings.models import Meeting
from meetings.terms import closures

register = template.Library()

IN_PLACE = (
    'hx-boost:inherited="true" hx-target:inherited="#{0}" hx-select:inherited="#{0}" '
    'hx-select-oob:inherited="#coming,#reply,#dates" hx-swap:inherited="outerHTML show:none"'
)
"""Lets htmx replace a question's card, and what else says who is coming, instead of the page."""


@register.inclusion_tag("meetings/_next.html", takes_context=True)
def next_meeting(context, group):
    """When and where `group` meets next."""
    return _upcoming(context, group, 1)


@register.inclusion_tag("meetings/_of_group.html", takes_context=True)
def meetings_of(context, group):
    """The next five meetings of `group`, with the button that books another."""
    return _upcoming(context, group, 5)


@register.inclusion_tag("meetings/answers/_question.html", takes_context=True)
def question(context, question, on_its_meeting=False):
    """A card with the three answers or, once the school has answered, what it said. One press saves, and leads back to
    the card. `on_its_meeting`: the page says already which meeting it is."""
    request, meeting, answer = context["request"], question.meeting, question.answer
    asked = {"school": question.school.pk, "asked": meeting.schedule_version, "next": request.get_full_path()}
    return {
        "request": request,
        "question": question,
        "on_its_meeting": on_its_meeting,
        "url": f"{reverse('meetings:answer', args=[meeting.pk])}?{urlencode(asked)}",
        "details_url": f"{reverse('meetings:answer_details', args=[meeting.pk])}?{urlencode(asked)}",
        "views_url": f"{reverse('meetings:views', args=[meeting.pk])}?{urlencode({'school': question.school.pk})}",
        "has_focus": bool(request.htmx) and not answer,  # the "Undo" button that had it is gone
        "in_place": in_place(question.id),
        "form": SubstituteForm(instance=answer, auto_id=f"{question.id}-%s") if answer else None,
    }


@register.simple_tag
def in_place(id):
    """The attributes of a form whose answer replaces the card with this `id`."""
    return format_html(IN_PLACE, id)


@register.inclusion_tag("meetings/terms/_closed_days.html", takes_context=True)
def closed_days(context, school):
    """When `school` is closed next, with the link by which its own people change that."""
    return {"request": context["request"], "school": school, "closures": closures.coming_up(school)}


@register.simple_tag
def busy_at(starts_at, ends_at):
    """The place beside a date for what one's own calendar says. It stays as it is when htmx replaces what is around."""
    return format_html('<small class="busy" id="busy-{}" hx-preserve></small>', busy.as_text(starts_at, ends_at))


def _upcoming(context, group, number):
    request = context["request"]
    may_view = request.user.has_perm(Permission.MEETING_VIEW, group)
    meetings = Meeting.objects.of_group(group).upcoming().for_listing()[:number] if may_view else []
    return {"request": request, "group": group, "meetings": meetings, "may_view": may_view}
