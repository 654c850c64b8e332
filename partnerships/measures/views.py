"""Pages of a partnership's impact: charts with their tables, what is measured, and the figures."""

from django.shortcuts import redirect, render
from django.urls import reverse

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from common.wording import listed
from partnerships.measures import actions
from partnerships.measures.charts import Picture
from partnerships.measures.forms import FiguresForm, MeasureForm
from partnerships.measures.models import Measure
from partnerships.models import Partnership


@requires(Permission.PARTNERSHIP_VIEW, on=Partnership)
def measures(request, partnership):
    """Every measure as a chart and a table."""
    pictures = [Picture(measure) for measure in partnership.measures.for_listing()]
    return render(request, "partnerships/measures/list.html", {"partnership": partnership, "pictures": pictures})


@requires(Permission.PARTNERSHIP_VIEW, on=Measure)
def measure(request, measure):
    return render(request, "partnerships/measures/detail.html", {"measure": measure, "picture": Picture(measure)})


@requires(Permission.PARTNERSHIP_LEAD, on=Partnership)
def new_measure(request, partnership):
    """Choose something to measure; its figures come next."""

    def choose(form):
        measure = actions.choose(form.instance, **form.lines, by=request.user)
        return redirect("partnerships:figures", pk=measure.pk)

    return form_page(
        request,
        MeasureForm(request.POST or None, instance=Measure(group=partnership)),
        choose,
        title="Choose something to measure",
        button="Choose it",
        done="Measure added. Now enter its figures.",
        adds="a measure",
        back=reverse("partnerships:measures", args=[partnership.slug]),
        back_name="Our impact",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Measure)
def change_measure(request, measure):
    return form_page(
        request,
        MeasureForm(request.POST or None, instance=measure),
        lambda form: actions.change(form.instance, **form.lines, seen=form.seen, by=request.user),
        title="Change what is measured",
        check=lambda form: _figures_at_stake(measure, form.cleaned_data["others"]),
        button="Save",
        back=measure,
    )


def _figures_at_stake(measure, others):
    """What the page says before a comparator that has figures is renamed or taken out."""
    lines = [line for line in measure.comparators.all() if not line.is_ours and line.name not in others]
    gone = [f"“{line.name}”" for line in lines if line.figures.exists()]
    if gone and (names := actions.renamed(measure, others)):
        return {
            "title": f"Rename “{names[0]}” as “{names[1]}”?",
            "happens": ["It keeps its figures. To replace it instead, take it out first and then add the new one"],
        }
    return gone and {
        "title": f"Delete the figures of {listed(gone)}?",
        "happens": ["You can’t undo this"],
        "stops": True,
    }


@requires(Permission.PARTNERSHIP_LEAD, on=Measure)
def figures(request, measure):
    """Enter the figures of every line and year. Percentages over 100 are possible, but more often mistyped."""

    def check(form):
        rows = form.over_100_percent
        return rows and {"title": "Check these figures", "lead": "They’re more than 100%.", "rows": rows}

    return form_page(
        request,
        FiguresForm(request.POST or None, instance=measure),
        lambda form: actions.enter(measure, form.figures, seen=form.seen, by=request.user),
        title=f"Figures for {measure}",
        lead="Enter a number such as −0.20, “not published” or “suppressed”. Add “provisional” to a number that may "
        "still change. Leave a box empty if you don’t know.",
        check=check,
        button="Save the figures",
        done="The figures are saved.",
        back=measure,
        template="partnerships/boxes.html",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Measure)
def remove_measure(request, measure):
    def remove(_):
        actions.remove(measure, by=request.user)
        return redirect("partnerships:measures", slug=measure.group.slug)

    return form_page(
        request,
        None,
        remove,
        title=f"Stop measuring “{measure}”?",
        happens=["All its figures are deleted for good", "Nobody gets an email"],
        button="Stop measuring it",
        stops=True,
        done=f"“{measure}” is no longer measured.",
        back=measure,
    )
