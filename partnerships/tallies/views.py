"""Pages of numbers that schools count each term."""

from collections import defaultdict

from django.shortcuts import render
from django.urls import reverse

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from partnerships import years
from partnerships.tallies import actions
from partnerships.tallies.forms import USUAL, NumbersForm, TalliesForm
from partnerships.tallies.models import ENOUGH_SCHOOLS, SMALL, TermNumber


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def numbers(request, group):
    """What the schools counted this school year: school by school for the group's own people, in all for others."""
    year = years.shown(request.GET.get("year"))
    by_school = request.user.has_perm(Permission.TALLY_SEE_SCHOOLS, group)
    context = {
        "group": group,
        "year": year,
        "school_year": years.label(year),
        "picks": years.picks(year),
        "terms": TermNumber.Term.labels,
        "tables": [(tally, *_table(tally, by_school)) for tally in group.tallies.counted_in(year).with_numbers(year)],
        "own": members.schools_led_by(request.user, group),
    }
    return render(request, "partnerships/tallies/list.html", context)


def _table(tally, by_school):
    """[(school, its number in each term)] and what all have in each term. None where nobody has said."""
    rows, given = defaultdict(lambda: dict.fromkeys(TermNumber.Term.values)), {term: [] for term in TermNumber.Term}
    for each in tally.numbers.all():
        rows[each.school][each.term] = each.number
        given[each.term].append(each.number)
    if not by_school:
        return [], [_for_others(numbers) if numbers else None for numbers in given.values()]
    totals = [sum(numbers) if numbers else None for numbers in given.values()]
    return [(school, terms.values()) for school, terms in rows.items()], totals


def _for_others(numbers):
    if len(numbers) < ENOUGH_SCHOOLS:
        return "too few schools"
    if not (number := sum(numbers)):
        return number
    return f"fewer than {SMALL}" if number < SMALL else f"about {round(number / SMALL) * SMALL}"


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def enter_numbers(request, group):
    """Enter the numbers of one's own school, ?school=, for the school year ?year=: those of the summer term are often
    known in September."""
    school = members.one_of(members.schools_led_by(request.user, group), request.GET.get("school"))
    year = years.shown(request.GET.get("year"))
    tallies = group.tallies.counted_in(year)
    known = {(each.tally_id, each.term): each.number for each in TermNumber.objects.of_school(school, year)}
    earlier = TermNumber.objects.of_predecessors(school, year, tallies).select_related("school")
    return form_page(
        request,
        NumbersForm(request.POST or None, tallies=tallies, known=known),
        lambda form: actions.enter(group, school, form.numbers, year=year, by=request.user),
        title=f"Numbers of {school.short_name} for {years.label(year)}",
        lead=f"Everyone in {group} sees them. Others see only a rounded total, once three schools have entered theirs.",
        warnings=[
            f"{former} has entered numbers for this year, which still count. Don’t enter them again."
            for former in dict.fromkeys(each.school for each in earlier)
        ],
        refusal="" if tallies else "Your group doesn’t count anything yet. Its organiser chooses what.",
        back=f"{reverse('partnerships:numbers', args=[group.slug])}?year={year}",
        back_name="Numbers",
        template="partnerships/boxes.html",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def choose_tallies(request, group):
    """Choose what the schools count."""
    titles = list(group.tallies.current().values_list("title", flat=True)) or USUAL
    return form_page(
        request,
        TalliesForm(request.POST or None, initial={"titles": titles}),
        lambda form: actions.choose(group, list(dict.fromkeys(form.cleaned_data["titles"])), by=request.user),
        title="Choose what your schools count",
        lead="Each school enters its own numbers. If you remove a line, we keep its numbers in case you want it back.",
        back=reverse("partnerships:numbers", args=[group.slug]),
        back_name="Numbers",
    )
