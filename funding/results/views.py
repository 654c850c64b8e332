"""What came of the money: reviews, what worked for whom, disagreements, and what the council sees."""

from django.shortcuts import render

from clusters.models import Group, LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.exports import amount, csv_response
from common.money import pounds
from common.pages import form_page
from common.school_days import year_in_words, year_of
from funding.models import Budget, FundingRequest, Review
from funding.panel.seats import why_not_answered_by
from funding.requests.names import question_about
from funding.results import actions
from funding.results.area import Totals
from funding.results.forms import AnswerForm, DisagreeForm, ReviewForm, SearchForm
from funding.results.worked import kinds_of, readable, reviews_in

SHOWN = 25
DECIDED = FundingRequest.objects.decided().for_guard()


@requires(Permission.FUNDING_WRITE, on=FundingRequest.objects.awarded().with_own_award().for_guard())
def review(request, asks):
    """Say what came of an award."""
    there = getattr(asks, "review", None)
    return form_page(
        request,
        ReviewForm(request.POST or None, instance=there or Review(request=asks, spent_pence=asks.own_award_pence)),
        lambda form: actions.review(form.instance, seen=form.initial, by=request.user),
        title="What came of it?",
        lead=f"“{asks}”. You said that it works if: {asks.worked_if}" if asks.worked_if else f"“{asks}”.",
        check=lambda form: _check_review(asks, form),
        button="Save",
        happens=["Other schools can learn from what you write"],
        done="Thank you. Other schools can read it now.",
        back=asks,
    )


@requires(Permission.FUNDING_WRITE, on=FundingRequest.objects.awarded().for_guard())
def remove_review(request, asks):
    """Delete what was written on the wrong award."""
    there = getattr(asks, "review", None)
    return form_page(
        request,
        None,
        lambda _: actions.remove_review(asks, by=request.user),
        title="Remove what you wrote?",
        lead=f"Use this if it isn’t about “{asks}”.",
        rows=[("What you wrote", there.text)] if there else [],
        happens=["Other schools can no longer read it", "You can’t undo this, so copy it first if you need it"],
        refusal="" if there else "Nobody has said what came of this award.",
        button="Remove it",
        stops=True,
        done="It has been removed.",
        back=asks,
    )


def _check_review(asks, form):
    """Ask about names, and about an amount that may have a nought too many: other schools go by its cost per pupil."""
    question = question_about(asks.budget.group, *map(form.cleaned_data.get, ("text", "before", "after")))
    spent, planned = form.cleaned_data["spent_pence"], asks.own_award_pence + asks.own_share_pence
    if spent <= 2 * planned or spent == form.initial["spent_pence"]:
        return question
    warning = f"You entered {pounds(spent)} as spent, and the award was {pounds(asks.own_award_pence)}"
    return (question or {"title": "That’s far more than the award"}) | {"warnings": [warning]}


@requires(Permission.FUNDING_WRITE, on=DECIDED)
def disagree(request, asks):
    """Disagree with a decision."""
    return form_page(
        request,
        DisagreeForm(request.POST or None),
        lambda form: actions.disagree(asks, text=form.cleaned_data["text"], by=request.user),
        title="Do you disagree with the decision?",
        lead=f"“{asks}”: {asks.reason}",
        check=lambda form: question_about(asks.budget.group, form.cleaned_data["text"]),
        button="Send",
        happens=["Someone who didn’t record the decision answers within 10 school days", "That answer is final here"],
        refusal=actions.why_no_disagreement(asks),
        done="Your disagreement is saved. You’ll get an email when it’s answered.",
        back=asks,
    )


@requires(Permission.FUNDING_HEAR, on=FundingRequest.objects.disagreed().for_guard())
def answer_disagreement(request, asks):
    """Answer a school that disagrees."""
    disagreement = asks.disagreement
    answered = f"Answered on {dates.day(disagreement.answered_at)}." if disagreement.answered_at else ""
    return form_page(
        request,
        AnswerForm(request.POST or None, request=asks),
        lambda form: actions.answer(disagreement, **form.cleaned_data, by=request.user),
        title=f"{asks.school.short_name} disagrees",
        lead=f"“{disagreement.text}”",
        check=lambda form: question_about(asks.budget.group, form.cleaned_data["text"]),
        happens=["The school gets an email. You can’t change your answer afterwards"],
        button="Send",
        refusal=answered or why_not_answered_by(request.user, asks),
        done="We’re telling the school.",
        back=asks,
    )


@requires(Permission.FUNDING_VIEW, on=Group)
def what_worked(request, group):
    """What worked for whom, in this group and others of the council."""
    return render(request, "funding/results/worked.html", {"group": group, **_worked(request, group.authority, group)})


def _worked(request, authority, group=None):
    form = SearchForm(request.GET or None)
    wanted = form.cleaned_data if form.is_valid() else {}
    reviews = reviews_in(authority, group, **wanted)
    read = readable(reviews, group)
    # Whoever searches for words learns nothing about what they can't read.
    kinds = kinds_of(read if wanted.get("q") else reviews, group)
    return {"search": form, "kinds": kinds, "reviews": read[:SHOWN], "has_more_reviews": len(read) > SHOWN}


@requires(Permission.AREA_RUN, on=LocalAuthority)
def area(request, authority):
    """What all groups of a council did with the money of one school year."""
    year = _year(request, authority)
    totals = Totals.of_year(authority, year)
    context = {
        "authority": authority,
        "year": year,
        "years": [(each, year_in_words(each)) for each in _years()],
        "totals": totals,
        "purse": totals.purse,
        "never_asked": totals.never_asked(),
        "due": Budget.objects.with_due(Group.objects.of_authority(authority)),
        **_worked(request, authority),
    }
    return render(request, "funding/results/area.html", context)


@requires(Permission.AREA_RUN, on=LocalAuthority)
def area_csv(request, authority):
    """The same sums as a file."""
    year = _year(request, authority)
    header = ["Group", "Budget", "Given", "Paid", "Promised", "Left", "Reserve left"]
    rows = []
    for budget in Totals.of_year(authority, year).budgets:
        purse = budget.purse()
        sums = (purse.amount, purse.paid, purse.promised, purse.left, purse.reserve_left)
        rows.append([str(budget.group), str(budget), *map(amount, sums)])
    return csv_response(f"funding-{authority.code}-{year}", header, rows)


def _years():
    return [year_of() + 1, year_of(), year_of() - 1]


def _year(request, authority):
    """The school year that the address names. By default that in which the latest running budget began: one from April
    to March is still running in September."""
    if named := [year for year in _years() if str(year) == request.GET.get("year")]:
        return named[0]
    running = Budget.objects.of_authority(authority).current().order_by("first_day").last()
    return max(year_of(running and running.first_day), year_of() - 1)
