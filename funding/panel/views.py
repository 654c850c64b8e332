"""What a panel reads, and how it decides."""

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import prefetch_related_objects
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST
from django_htmx.http import HttpResponseClientRefresh

from clusters import members
from clusters.permissions.guard import gone_or_hidden, requires
from clusters.permissions.table import Permission
from common.money import pounds
from common.pages import checksum, form_page, press
from funding.models import Budget, FundingRequest, PanelMember
from funding.panel import actions
from funding.panel.forms import BACK, DecideForm, InterestForm, PanelForm, RemarkForm, TakeBackForm, VoteForm
from funding.panel.seats import (
    average_score,
    count_of_decision,
    count_votes,
    may_record,
    may_take_back,
    seats_of,
    votes_that_count,
    why_no_part,
    why_not_answered_by,
    why_not_decided_by,
)
from funding.requests.actions import send_back
from funding.requests.names import question_about
from funding.results.actions import why_no_disagreement

SENT = FundingRequest.objects.sent().for_guard()

DECIDED = "This has already been decided."
NO_PANEL_LEFT = "No other panel is planned. The school can’t send it again until you plan one"
OWN_INTEREST_STAYS = "Whoever runs the panel or awards from the reserve can’t take back their own interest"
IF_MISTAKEN = "If that was a mistake, ask the school to disagree within 10 school days."


@requires(Permission.FUNDING_VIEW, on=FundingRequest)
def request(request, asks):
    """What a school asks for. The panel votes here, and whoever runs it records what is decided."""
    if request.htmx and (asks.decided_at or (asks.panel_asks and not asks.sent_at)):
        return HttpResponseClientRefresh()  # the page that fetches the votes is out of date
    if not asks.sent_at:
        return _not_sent(request, asks)
    user, is_open = request.user, not asks.decided_at
    runs, seats = user.has_perm(Permission.FUNDING_RUN, asks), seats_of(asks)
    is_on_panel = runs or any(seat.member.person_id == user.pk for seat in seats)
    sees_votes = is_on_panel and not why_no_part(user, asks)
    records = runs and sees_votes
    counted = votes_that_count(asks, seats) if sees_votes else []
    prefetch_related_objects([asks], "lines")
    lines, is_in_group = asks.lines.all(), user.has_perm(Permission.FUNDING_VIEW, asks.budget)
    # The votes are fetched again and again, the request isn't: they are for what was read at first.
    seen = (request.htmx and request.GET.get("seen")) or (is_open and asks.fingerprint())
    context = {
        "asks": asks,
        "lines": lines,
        "per_term": sum(line.pence for line in lines),
        "remarks": asks.remarks.select_related("person"),
        "seats": seats if sees_votes and is_open else [],
        "deciding_votes": [] if is_open else counted,
        "average": average_score(counted),
        "runs": runs,
        "is_on_panel": is_on_panel,
        "records": records,
        "can_take_back": is_open and any(may_take_back(user, seat, asks, records=records) for seat in seats),
        "votes": [(seat.member.school, seat.shape) for seat in seats],
        "tally": dict(count_votes(seats) if is_open else count_of_decision(asks)),
        "purse": asks.budget.purse().of_reserve if asks.is_urgent else asks.budget.purse(),
        "more_pence": asks.asked_pence - asks.awarded_pence,
        "seen": seen,
        "form": DecideForm(request=asks, seen=seen) if is_open and not why_not_decided_by(user, asks) else None,
        "is_in_group": is_in_group,
        "others": _beside(asks) if is_open and is_in_group else [],
    }
    if asks.decided_at or asks.reason:  # the reason stays while it is decided again
        context["instalments"] = instalments = list(asks.instalments.for_listing())
        context["has_unpaid"] = not all(each.is_paid for each in instalments)
        may_copy = members.speaks_in(asks.budget.group, asks.school, user)
        context["budgets"] = asks.budget.open_to_requests() if may_copy else []
        context["review"] = getattr(asks, "review", None)
        context["disagreement"] = disagreement = getattr(asks, "disagreement", None)
        context["can_answer"] = disagreement and not (disagreement.answered_at or why_not_answered_by(user, asks))
        context["can_disagree"] = user.has_perm(Permission.FUNDING_WRITE, asks) and not why_no_disagreement(asks)
    return render(request, "funding/panel/request.html", context)


def _not_sent(request, asks):
    """Only its school reads a draft. The panel may have sent it back since the link was made."""
    if request.user.has_perm(Permission.FUNDING_WRITE, asks):
        return redirect(asks)
    if not (asks.panel_asks and request.user.has_perm(Permission.FUNDING_VIEW, asks.budget)):
        return gone_or_hidden(request)
    messages.warning(request, f"This request has been sent back to {asks.school.short_name} for more detail.")
    return redirect(asks.budget)


def _beside(asks):
    """All requests of the same panel, in order."""
    return list(asks.round.requests.sent().for_listing()) if asks.round else [asks]


@requires(Permission.FUNDING_VIEW, on=SENT)
def decide(request, asks):
    """Record what the panel decided, or whoever awards from the reserve. Then comes the next request."""

    def act(form):
        said = form.cleaned_data
        if said["outcome"] == BACK:
            send_back(asks, question=said["reason"], by=request.user)
        else:
            actions.decide(asks, **said, by=request.user)
        waiting = asks.round.requests.undecided().for_listing() if asks.round else []
        return next((each for each in waiting if not why_not_decided_by(request.user, each)), asks.budget)

    def check(form):
        said = form.cleaned_data
        pence, names = said.get("pence"), question_about(asks.budget.group, said["reason"])
        if said["outcome"] == asks.Outcome.NO and (paid := asks.instalments.paid_pence()):
            happens = [
                "Nothing more is awarded, but this stays theirs",
                f"To take it back, don’t save yet: {actions.CANCEL_FIRST}",
            ]
            page = {"title": "Check before you say no", "rows": [("Paid or being paid", pounds(paid))]}
            return page | (names or {}) | {"happens": happens}
        if said["outcome"] == BACK and asks.round and not asks.budget.rounds.open().exists():
            return {"title": "Check before you send it back"} | (names or {}) | {"happens": [NO_PANEL_LEFT]}
        if said["outcome"] not in (asks.Outcome.ALL, asks.Outcome.PART):
            return names
        pence = actions.check_award(asks, seats_of(asks), outcome=said["outcome"], pence=pence, seen=said["seen"])
        rows = [("They asked for", pounds(asks.asked_pence)), ("You award", pounds(pence))]
        return {"title": "Check the amount", "rows": rows} | (names or {}) | {"happens": [cannot_change]}

    right_to_disagree, decided = "can disagree once", f"{DECIDED} {IF_MISTAKEN}"
    if hasattr(asks, "disagreement"):
        right_to_disagree, decided = "can’t disagree again", DECIDED
    cannot_change = f"You can’t change a yes or a no afterwards. The school {right_to_disagree}"
    return form_page(
        request,
        DecideForm(request.POST or None, request=asks),
        act,
        title=str(asks),
        lead=f"{asks.asks}.",
        refusal=decided if asks.decided_at else why_not_decided_by(request.user, asks),
        happens=[cannot_change],
        check=check,
        button="Save the decision",
        done=lambda _: _what_was_decided(asks),
        back=asks,
    )


def _what_was_decided(asks):
    asks.refresh_from_db(fields=["awarded_pence", "decided_at", "outcome"])
    is_yes = asks.outcome in (asks.Outcome.ALL, asks.Outcome.PART)
    saved = f"{pounds(asks.awarded_pence)} is awarded" if is_yes and asks.awarded_pence else "Saved"
    told = asks.by_schools if asks.decided_at else asks.school.short_name
    return f"{saved}. {told} will get an email."


@requires(Permission.FUNDING_VIEW, on=SENT)
@require_POST
def vote(request, asks):
    """Vote, or record how someone in the room votes."""

    def act():
        form = VoteForm(request.POST)
        if not form.is_valid():
            raise ValidationError("That vote couldn’t be read. Please vote again.")
        person, answer, score = (form.cleaned_data[name] for name in ("person", "answer", "score"))
        actions.vote(asks, person=person, is_for=answer, score=score, seen=form.cleaned_data["seen"], by=request.user)

    if not press(request, act):
        return HttpResponseClientRefresh() if request.htmx else redirect(asks)  # the top of the page says why
    return redirect(f"{asks.get_absolute_url()}#votes")


@requires(Permission.FUNDING_VIEW, on=SENT)
def declare(request, asks):
    """Say who takes no part in deciding about a request, and why."""
    seats = [seat for seat in seats_of(asks) if not seat.interest]
    if not request.user.has_perm(Permission.FUNDING_RUN, asks):
        seats = [seat for seat in seats if seat.member.person_id == request.user.pk]
    happens = ["Any vote that they gave no longer counts", OWN_INTEREST_STAYS]

    def check(form):
        """Choosing from a list can go wrong, and their vote is lost."""
        person, interest = form.cleaned_data["person"], form.cleaned_data["interest"]
        names = question_about(asks.budget.group, interest)
        if len(seats) == 1:
            return names
        page = {"title": "Check who has an interest", "rows": [("Who", person), ("Why", interest)]}
        return page | (names or {}) | {"happens": happens}

    return form_page(
        request,
        InterestForm(request.POST or None, people=[seat.member.person for seat in seats]),
        lambda form: actions.declare(asks, **form.cleaned_data, by=request.user),
        title="Who has an interest?",
        lead=f"They take no part in deciding about “{asks}”.",
        happens=happens,
        refusal=""
        if seats and not asks.decided_at
        else "Only the people deciding it can declare an interest, and only before it’s decided.",
        check=check,
        button="Save",
        back=asks,
    )


@requires(Permission.FUNDING_VIEW, on=SENT)
def take_back(request, asks):
    """Remove a vote or an interest that was recorded by mistake."""
    records = may_record(request.user, asks)
    seats = [seat for seat in seats_of(asks) if may_take_back(request.user, seat, asks, records=records)]
    nothing = "" if seats else f"There’s no vote or interest that you can take back. {OWN_INTEREST_STAYS}."
    return form_page(
        request,
        TakeBackForm(request.POST or None, seats=seats),
        lambda form: actions.take_back(asks, **form.cleaned_data, by=request.user),
        title="Take back a vote or an interest",
        lead=f"Use this if it was recorded for “{asks}” by mistake.",
        happens=[
            "That person can take part again",
            "If it’s someone else’s, they see this in their daily summary",
            "Unless it’s your own vote, the group’s history says that you took one back",
        ],
        refusal=DECIDED if asks.decided_at else nothing,
        shows=(checksum(*(f"{seat.member.pk} {seat.vote_in_words}" for seat in seats)), "The votes have changed."),
        button="Take it back",
        stops=True,
        done="It has been taken back.",
        back=asks,
    )


@requires(Permission.FUNDING_VIEW, on=SENT)
def remark(request, asks):
    """Ask something in writing before the panel meets, or answer it."""
    return form_page(
        request,
        RemarkForm(request.POST or None),
        lambda form: actions.remark(asks, text=form.cleaned_data["text"], by=request.user),
        title=f"Ask or answer about “{asks}”",
        lead="Everyone in the group can read it.",
        check=lambda form: question_about(asks.budget.group, form.cleaned_data["text"]),
        button="Send",
        back=asks,
    )


@requires(Permission.FUNDING_RUN, on=SENT)
@require_POST
def move_request(request, asks):
    """Move a request up by one in the order of its panel."""
    if asks.round and not asks.decided_at:
        press(request, lambda: actions.move_up(asks))
    return redirect(f"{asks.get_absolute_url()}#others")


@requires(Permission.FUNDING_RUN, on=Budget)
def choose_panel(request, budget):
    """Choose who decides about a budget."""
    form, is_closed = PanelForm(request.POST or None, budget=budget), budget.group.is_closed
    happens = [
        "Everyone who is new is asked by email first",
        "Anyone whose school is asking takes no part in that decision",
    ]
    return form_page(
        request,
        form,
        lambda form: actions.choose(budget, **form.cleaned_data, seen=budget.version, by=request.user),
        title=f"Who decides about {budget}?",
        happens=["Nobody can be added while the group is closed"] if is_closed else happens,
        refusal=budget.group.why_closed if is_closed and not form.initial["posts"] else "",
        done="Saved." if is_closed else "Saved. We’re inviting anyone new.",
        back=budget,
    )


@requires(Permission.FUNDING_JOIN_PANEL, on=PanelMember)
def answer_panel(request, member):
    """Accept or decline to be on a panel."""
    budget = member.budget
    sees_budget = request.user.has_perm(Permission.FUNDING_VIEW, budget)
    amount = f" It can award {budget.amount}." if sees_budget else ""
    return form_page(
        request,
        None,
        lambda _: actions.accept(member),
        title=f"Will you join the panel for {budget}?",
        lead=f"{member.invited_by} has invited you to join the panel of {budget.group}.{amount}",
        happens=[
            "You read what schools ask for, and vote",
            "You take no part in decisions on your own school’s requests",
        ],
        warnings=[problem] if (problem := actions.why_not_joined(member)) else [],
        button="Accept",
        instead=("Decline", lambda _: actions.decline(member, by=request.user), "You’re not on the panel."),
        done="You’re on the panel.",
        back=budget,
        may_go_back=sees_budget,
    )
