"""The page on which a school says what is in its development plan."""

from django.urls import reverse

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import checksum, form_page
from common.wording import listed, possessive
from partnerships import years
from partnerships.models import PlanItem
from partnerships.plans import actions
from partnerships.plans.forms import PlanForm
from partnerships.plans.needs import Needs


@requires(Permission.AUDIT_ANSWER, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def enter_plan(request, group):
    """Enter the priorities of one's own school's development plan; for one of several, ?school= says which."""
    school = members.one_of(members.schools_answered_for(request.user, group), request.GET.get("school"))
    year = years.this_or_next(request.GET.get("year"))
    entered = [item.text for item in PlanItem.objects.of_school(school, year)]
    needs = Needs(group, year)
    # What was ticked may have become less wanted since.
    themes = [need.text for need in (needs.rows if request.method == "POST" else needs.most_wanted)]
    return form_page(
        request,
        PlanForm(request.POST or None, themes=themes, entered=entered),
        lambda form: actions.enter(school, form.texts, year=year, by=request.user),
        title=f"{possessive(school.short_name)} priorities for {years.label(year)}",
        lead="Your groups see how many schools have the same priority, so that you can work on it together.",
        shows=(checksum(*sorted(entered)), _saved_meanwhile(entered)),
        back=reverse("plan", args=[group.slug], query={"year": year}),
        back_name="Our plan",
    )


def _saved_meanwhile(entered):
    saved = listed([f"“{text}”" for text in sorted(entered)]) if entered else "an empty plan"
    return f"A colleague has just saved {saved}. Add what you want to keep, then save again."
