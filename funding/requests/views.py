"""Ask for money: write a request, save it for later, send it to the panel."""

from dataclasses import dataclass

from django.db.models import prefetch_related_objects
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import checksum, form_page
from common.pagination import id_in
from common.wording import count
from funding.models import Budget, FundingRequest
from funding.payments.sharing import describe_parts
from funding.requests import actions, removing
from funding.requests.forms import LINES, QUESTION, TEXTS, RemoveForm, RequestForm
from funding.requests.names import without_name
from funding.terms import terms_from

HAS_CHANGED = "This request has changed since you opened it. Look at it in another tab before you replace it with this."


@dataclass
class Preview:
    """What a request comes to while one writes it."""

    request: FundingRequest
    lines: list
    terms: list
    is_urgent: bool

    @property
    def per_term(self):
        return sum(line.pence for line in self.lines)

    @property
    def asked(self):
        return max(self.request.terms * self.per_term - self.request.own_share_pence, 0)

    @property
    def by_term(self):
        """ "£1,750.00 in spring, £1,750.00 in summer"."""
        is_project = self.request.kind == FundingRequest.Kind.PROJECT
        return describe_parts(self.asked, self.terms[: 1 if is_project else self.request.terms])


@requires(Permission.FUNDING_ASK, on=Budget)
def ask(request, budget):
    """Write a new request: ?school= says for which of one's schools, ?copy= which earlier one it begins as."""
    spoken_for = members.schools_spoken_for(request.user, budget.group)
    first = members.schools_answered_for(request.user, budget.group) or spoken_for
    own = list(dict.fromkeys([*first, *spoken_for]))
    asks = FundingRequest(budget=budget, school=members.one_of(own, request.GET.get("school")))
    lines, partners = [], []
    if copied := request.GET.get("copy"):
        seen = FundingRequest.objects.where(request.user, may=Permission.FUNDING_VIEW)
        theirs = seen.of_schools(first) | seen.of_schools(own).written_by(request.user)
        earlier = get_object_or_404(theirs.for_guard(), pk=id_in(copied))
        if not (earlier.sent_at or request.user.has_perm(Permission.FUNDING_WRITE, earlier)):
            raise Http404
        lines, partners = list(earlier.lines.all()), earlier.partners.all()
        for name in RequestForm.Meta.fields:
            if name != "partners":
                setattr(asks, name, getattr(earlier, name))
        asks.answers, asks.school = earlier.answers, earlier.school
    return _request_page(
        request,
        asks,
        lines=lines,
        initial={"partners": partners},
        title="Ask for money",
        adds="a request",
        schools=own,
        refusal=budget.why_closed,
        back=budget,
    )


@requires(Permission.FUNDING_WRITE, on=FundingRequest, may_see=Permission.FUNDING_WRITE)
def write(request, asks):
    """Go on with a draft, or change what was sent until the last day to ask."""
    prefetch_related_objects([asks], "lines")
    is_left_over = asks.budget.why_closed and not asks.sent_at
    may_copy = is_left_over and members.speaks_in(asks.budget.group, asks.school, request.user)
    return _request_page(
        request,
        asks,
        lines=list(asks.lines.all()),
        seen=asks.fingerprint(),
        title=str(asks),
        schools=[],
        budgets=asks.budget.open_to_requests() if may_copy else [],
        refusal=asks.why_closed,
        back=_budget_or_home(request.user, asks),
    )


def _budget_or_home(user, asks):
    """A school that has left the group still sees its own requests, but not the budget."""
    return asks.budget if user.has_perm(Permission.FUNDING_VIEW, asks.budget) else "home"


def _request_and_panel(request, saved, next_round, *, goes_there):
    """For `shows`: the checksum of what was `saved`, and the day of the next panel if the request `goes_there` now."""
    now = f"{saved} {next_round and next_round.meets_on}"
    seen = request.POST.get("shown", now)
    if not seen.startswith(saved):
        return now, HAS_CHANGED
    if not goes_there:
        return seen, ""
    if next_round:
        return now, f"The next panel that takes requests is now on {next_round.day_in_words}. Check that this suits."
    return now, "The panel takes no more requests, and no other is planned yet. You can still save this for later."


def _checksum(asks):
    """A short text that changes with anything that a colleague or the panel can change."""
    said = [getattr(asks, name) for name in RequestForm.Meta.fields if name != "partners"]
    said += [asks.asked_pence, asks.sent_at, asks.is_urgent, *asks.answers]
    said += asks.lines.order_by("pk").values_list("what", "number", "each_pence")
    said += sorted(asks.partners.values_list("pk", flat=True))
    return checksum(*said)


def _request_page(request, asks, *, lines, initial=None, seen=None, **page):
    """Only "Send" and "Save for later" (?later) save; every other button shows the page again."""
    budget, data = asks.budget, _answered(request.POST) if request.POST else None
    next_round = asks.round or budget.rounds.open().first()
    saved = _checksum(asks) if asks.pk else ""  # before the form changes it
    others = members.member_schools(budget.group).other_than(asks.school)
    form = RequestForm(data, instance=asks, others=others, lines=lines, initial=initial)
    is_draft, saves = "later" in request.GET, request.POST.get("step") == "save"
    form.is_valid()
    if not saves:
        form.errors.clear()
    is_urgent = "is_urgent" in form.fields and (form.cleaned_data if data else form.initial).get("is_urgent", False)
    if asks.awarded_pence:  # what is decided again stays with the money that it came from
        is_urgent = asks.from_reserve
    sent = "Your request is sent." if is_urgent else "The panel has your request."
    terms = terms_from(budget.group.authority, _day(budget, is_urgent=is_urgent), 3)
    preview = Preview(form.instance, form.new_lines if data else lines, terms, is_urgent)

    def act(form):
        return actions.save(
            form.instance,
            lines=form.new_lines,
            partners=form.cleaned_data["partners"],
            sends=not is_draft,
            is_urgent=is_urgent,
            seen=seen,
            by=request.user,
        )

    return form_page(
        request,
        form,
        act,
        check=lambda form: {"preview": preview},
        template="funding/requests/form.html",
        done="Saved. Only your school can see it." if is_draft else sent,
        formset=form.lines if saves and form.has_lines else None,
        preview=preview,
        budget=budget,
        next_round=next_round,
        shows=_request_and_panel(request, saved, next_round, goes_there=not (is_urgent or is_draft or asks.round)),
        **page,
    )


def _day(budget, *, is_urgent):
    """From which day a new award would be paid."""
    following = None if is_urgent else budget.rounds.open().first()
    return max(following.panel_on if following else timezone.localdate(), budget.first_day)


def _answered(sent):
    """What was `sent`, with the answer to whether a word is a child's name, or with one more line."""
    data = sent.copy()
    if name := data.get("child", "")[:200]:  # a very long one takes minutes to look for
        for field, text in data.items():
            if field in TEXTS or field.startswith(QUESTION) or field.endswith("-what"):
                data[field] = without_name(text, name)
    if name := data.get("no_child"):
        data["not_names"] = ",".join(filter(None, [data.get("not_names", ""), name]))
    if data.get("step") == "line":
        data["line-TOTAL_FORMS"] = (id_in(data.get("line-TOTAL_FORMS", "")) or LINES) + 1
    return data


@requires(Permission.FUNDING_WRITE, on=FundingRequest, may_see=Permission.FUNDING_WRITE)
def withdraw(request, asks):
    """Take a request back before it is decided."""
    return form_page(
        request,
        None,
        lambda _: actions.withdraw(asks, by=request.user),
        title=f"Withdraw “{asks}”?",
        happens=["It’s deleted, and the panel won’t consider it", "You can’t undo this. You can ask again"],
        refusal=actions.why_not_withdrawn(asks),
        button="Withdraw it",
        stops=True,
        done="The request is withdrawn.",
        back=_budget_or_home(request.user, asks),
    )


@requires(Permission.FUNDING_RUN, on=Group)
def remove_name(request, group):
    """Remove a child's name that someone wrote in spite of all."""
    return form_page(
        request,
        RemoveForm(request.POST or None),
        lambda form: removing.remove(form.cleaned_data["text"], group=group, by=request.user),
        title="Remove a child’s name",
        lead="It is replaced by “one child” in all requests, votes, questions, reviews and emails.",
        happens=[
            "We can’t change emails that have already been delivered: ask the people who got them to delete them",
            "You can’t undo this",
        ],
        button="Remove it everywhere",
        stops=True,
        done=lambda number: (
            f"We’ve removed it from {count(number, 'place')}. If it was in a draft, it’s gone from there too."
            if number
            else "We couldn’t find that name in what schools have sent. If it was in a draft, we’ve removed it."
        ),
        back=reverse("funding:group", args=[group.slug]),
        back_name="Funding",
    )
