"""Pages about contracts: a group's list, one with what its schools save, recording, changing, joining, leaving."""

import copy

from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS, Permission
from common import dates
from common.exports import amount, csv_response
from common.facts import facts
from common.money import pounds, short_pounds
from common.pages import form_page
from common.pagination import id_in, page_of
from ledger.models import SharedInvoice
from outbox.models import label_of
from resources.contracts import actions
from resources.contracts.emails import OWES_LESS, who_is_owed_now
from resources.contracts.forms import ChangeForm, JoinForm, LeaveForm, RecordForm
from resources.models import Contract, ContractMember
from resources.schools import schools_that_could_join

BINDING = {"supplier", "notice_on", "renews_on", "who_pays", "note"}
"""Facts that a school reads once more before it joins, so that they can't change unseen."""
JOINS_LATE = "Your school pays from this day. If it began earlier in the contract’s year, go back and enter that day"
PAYS_FROM = "Your school pays from {}. If that’s too early or late, go back and change it"
STILL_PAYS = "Your school goes on paying the supplier for the others, unless an organiser changes who pays"
STILL_RENEWS = "Schools will be told that it renews. If you’ve given notice, go back and clear the renewal day"
STILL_REMINDS = "The reminders to give notice carry on. If you’ve given it, go back and clear that day too"
STILL_RUNS = "Schools pay until its last day. If you’ve given notice, go back and enter the day on which it now ends"
LEAVING_EARLY = "The group has signed until {}. A school that leaves earlier still owes for the days that are left"


@requires(Permission.CONTRACT_VIEW, on=Group)
def contracts(request, group):
    """A group's contracts, with what all its schools save."""
    found = Contract.objects.of_group(group).with_totals()
    context = {"group": group, "running": found.not_over(), "page": page_of(found.over(), request)}
    return render(request, "resources/contracts/list.html", context)


@requires(Permission.CONTRACT_VIEW, on=Contract)
def contract(request, contract):
    """One contract: its days, its schools and what each saves."""
    schools = _members_seen_by(request.user, contract)
    inside = [member for member in schools if not member.is_over]
    counted = [member for member in inside if not member.comes_back_on]
    alone, together = (sum(getattr(member, name) for member in counted) for name in ("alone_pence", "together_pence"))
    invoices = SharedInvoice.objects.about(label_of(contract)).latest_first()
    context = {
        "contract": contract,
        "facts": facts(contract),
        "members": inside,
        "former_members": [member for member in schools if member.is_over],
        "saving": alone - together,
        "totals": [("Alone", alone, short_pounds(alone)), ("Together", together, short_pounds(together))],
        "invoices": invoices.select_related("credit_note"),
        "is_to_renew": contract.is_over and contract in Contract.objects.of_group(contract.group).to_renew(),
        "may_join": schools_that_could_join(contract, request.user).exists(),
        # Whether they still work there takes long to find out, and most contracts have none.
        "trained_users": contract.trained_users.exists() and contract.trained_users.agreed(),
    }
    return render(request, "resources/contracts/detail.html", context)


@requires(Permission.CONTRACT_VIEW, on=Contract)
def contract_csv(request, contract):
    """The schools and their prices as a file."""
    header = ["School", "URN", "First day", "Last day", "Alone a year", "Together a year", "Saves a year"]
    rows = [
        [
            str(member.school),
            member.school.number,
            _first_day(member, contract),
            member.last_day,
            *map(amount, (member.alone_pence, member.together_pence, member.saving_pence)),
        ]
        for member in _members_seen_by(request.user, contract)
    ]
    return csv_response(f"contract-{contract.pk}", header, rows)


def _first_day(member, contract):
    """No earlier than that of the contract, which may have been postponed since, unless the school leaves before."""
    has_left_by_then = member.ends_on and member.ends_on <= contract.starts_on
    return member.starts_on if has_left_by_then else max(member.starts_on, contract.starts_on)


def _members_seen_by(user, contract):
    """A school that has left the group sees no other school's prices. If the contract was ended early, those that were
    to join later are left out."""
    joined = [member for member in contract.members.all() if member.starts_on < contract.ends_on]
    return [member for member in joined if user.has_perm(Permission.CONTRACT_VIEW, member)]


@requires(Permission.CONTRACT_RECORD, on=Group)
def record_contract(request, group):
    """Record a contract, after a page that says who is asked to join. ?renews= fills it in from last year's."""

    def check(form):
        form.instance.full_clean()
        asked = members.budget_holders_by_school(form.cleaned_data["schools"])
        return {
            "title": "Check before you record the contract",
            "rows": [(fact.label, fact.value) for fact in facts(form.instance)],
            "warnings": form.year_warnings(),
            "happens": [
                "A school is in the contract once its head teacher or business manager joins",
                *members.not_signed_up(asked),
            ],
            "told": [
                f"{person}, {school}" for school, leaders in asked for person in leaders if person != request.user
            ],
            "button": "Record the contract",
        }

    def done(_):
        is_anyone_asked = members.with_budget_holders(form.cleaned_data["schools"])
        return f"The contract is recorded.{' We’re asking the schools to join.' if is_anyone_asked else ''}"

    contract = Contract(group=group)
    if renews := id_in(request.GET.get("renews", "")):
        contract = get_object_or_404(Contract.objects.of_group(group), pk=renews).renewal()
    contract.recorded_by = request.user
    form = RecordForm(request.POST or None, instance=contract, schools=members.member_schools(group))
    return form_page(
        request,
        form,
        lambda form: actions.record(form.instance, schools=form.cleaned_data["schools"], by=request.user),
        title="Record a contract",
        adds="a contract",
        check=check,
        done=done,
        back=reverse("resources:contracts", args=[group.slug]),
        back_name="Contracts",
    )


@requires(Permission.CONTRACT_RECORD, on=Contract)
def change_contract(request, contract):
    """Change what is said of a contract."""

    def act(form):
        lowers_prices = form.cleaned_data["lowers_prices"]
        return actions.change(form.instance, seen=form.seen, lowers_prices=lowers_prices, by=request.user)

    def check(form):
        new, rows, happens = form.instance, [], []
        if new.ends_on < contract.ends_on and contract.members.exists():
            rows.append(("Last day", f"{dates.day(new.last_day)}, instead of {dates.day(contract.last_day)}"))
            happens.append("You can’t make the last day later again")
            if new.renews_on == new.ends_on:
                happens.append(STILL_RENEWS)
            if contract.members.invoiced_beyond(new.ends_on).exists():
                happens.append("Schools were invoiced for longer. If the supplier refunds it, correct that invoice")
            happens += [OWES_LESS.format(each.school) for each in contract.leavers_owing_beyond(new.ends_on)]
        for row, what in _left_after_notice(new, contract):
            rows.append(row)
            happens.append(what)
        if new.starts_on < contract.starts_on and contract.members.exists():
            rows.append(("First day", f"{dates.day(new.starts_on)}, instead of {dates.day(contract.starts_on)}"))
            happens.append("Schools that have joined keep their own first days, and owe nothing for the days before")
        if new.payer != contract.payer and (follows := _what_follows_another_payer(new, contract)):
            rows.append(("Who pays the supplier", new.payer or "Each school itself"))
            happens += follows
        if _changes_what_was_invoiced(new, contract):
            rows.append(("Schools that were invoiced", "Their invoice stays as it is"))
            happens.append("If that invoice now has the wrong dates, payer or VAT, change or correct it too")
        if form.cleaned_data["lowers_prices"] and (dearer := actions.paying_more(new)):
            price = pounds(new.together_pence)
            rows += [(each.school, f"{price} a year, instead of {pounds(each.together_pence)}") for each in dearer]
            happens.append("You can’t raise their prices again")
        happens.append("The schools will see this in their daily summary")
        page = {"rows": rows, "warnings": form.year_warnings(), "happens": happens}
        return (rows or page["warnings"]) and page | {"title": "Check before you change the contract"}

    return form_page(
        request,
        ChangeForm(request.POST or None, instance=copy.copy(contract)),
        act,
        title=f"Change {contract}",
        happens=[
            "Schools that are in it keep their prices, unless you lower them",
            "They’ll see a new supplier, payer, rate of VAT or date in their daily summary",
            "Reminders will use the new dates",
        ],
        check=check,
        button="Save",
        back=contract,
    )


def _changes_what_was_invoiced(contract, before):
    has_other_terms = (contract.payer, contract.vat_percent or 0) != (before.payer, before.vat_percent or 0)
    invoiced = before.members.invoiced_beyond(timezone.localdate())
    return before.payer and (has_other_terms or contract.starts_on != before.starts_on) and invoiced.exists()


def _left_after_notice(new, contract):
    """(row, what happens) for each day that someone who clears the renewal day has probably forgotten to change."""
    if contract.renews_on and not new.renews_on:
        if new.has_notice_ahead:
            yield ("Last day to give notice", dates.day(new.notice_on)), STILL_REMINDS
        if contract.renews_on < new.ends_on == contract.ends_on:
            yield ("Last day", dates.day(new.last_day)), STILL_RUNS


def _what_follows_another_payer(contract, before):
    sentences = [who_is_owed_now(each, before) for each in contract.leavers_paying_another(before)]
    if contract.payer and not contract.is_over and contract.members.not_invoiced().exists():
        first, _ = contract.year_of(timezone.localdate())
        sentences += [
            f"Schools will be asked to pay {contract.payer} for the contract’s year from {dates.day(first)}",
            "If they’ve already paid the supplier for that year, go back and choose the payer once it has ended",
        ]
    return sentences


@requires(Permission.CONTRACT_JOIN, on=Contract)
def join_contract(request, contract):
    """Put one's school into a contract, after a page that says what it pays."""
    schools, member = schools_that_could_join(contract, request.user), ContractMember(contract=contract)

    def check(form):
        actions.check(member)
        return {
            "title": "Check before you join",
            "rows": [
                ("School", member.school),
                ("From", dates.day(member.starts_on)),
                ("Alone", f"{pounds(member.alone_pence)} a year"),
                ("Together", f"{pounds(member.together_pence)} a year"),
                ("Saves", f"{pounds(member.saving_pence)} a year"),
                *_binding(contract),
            ],
            "warnings": _about_first_day(member),
            "happens": [LEAVING_EARLY.format(dates.day(contract.last_day))],
            "button": "Join the contract",
        }

    return form_page(
        request,
        JoinForm(request.POST or None, instance=member, schools=schools),
        lambda form: actions.join(member, by=request.user),
        title=f"Join “{contract}”",
        rows=[(fact.label, fact.value) for fact in facts(contract)],
        check=check,
        refusal="" if schools else "Your school is already in it, or the contract has ended.",
        done=lambda _: f"{member.school} is in the contract.",
        back=contract,
    )


def _about_first_day(member):
    if member.starts_on < timezone.localdate():
        return [PAYS_FROM.format(dates.day(member.starts_on))]
    return [JOINS_LATE] if member.starts_on > member.contract.starts_on else []


def _binding(contract):
    """Rows with what a school agrees to besides its price."""
    vat = [("VAT", f"{contract.vat_percent}% is added")] if contract.vat_percent else []
    return [*vat, *((fact.label, fact.value) for fact in facts(contract) if fact.name in BINDING)]


@requires(Permission.CONTRACT_LEAVE, on=ContractMember)
def leave_contract(request, member):
    """Take one's school out of a contract, after a page that says what it still owes."""
    school, contract = member.school, member.contract
    if member.is_to_come and not member.ends_on:
        return _leave_before_starting(request, member)

    def check(form):
        last_day = form.cleaned_data["last_day"]
        owed = actions.owed(member, last_day)
        if not owed:
            follows = "The group’s organisers will see this in their daily summary"
        elif member.pays_supplier:
            follows = "Your school pays the supplier what’s still owed. The group’s organisers are told"
        elif people_with(MONEY_MANAGERS, on=contract.group).exists():
            follows = "The group’s organisers are told what’s still owed, and add a shared invoice for it"
        else:
            follows = "The group has no organiser. Once it has one, they add a shared invoice for what’s still owed"
        return {
            "title": "Check before you leave",
            "lead": "",
            "rows": [
                ("School", school),
                ("Your school’s last day", dates.day(last_day)),
                ("Still owed for days not yet invoiced", contract.plus_vat(owed)),
            ],
            "happens": [
                "Invoices that your school has already been sent stay as they are",
                follows,
                *([STILL_PAYS] if member.is_payer else []),
            ],
            "button": "Leave the contract",
        }

    return form_page(
        request,
        LeaveForm(request.POST or None),
        lambda form: actions.leave(member, **form.cleaned_data, by=request.user),
        title=f"Leave “{contract}”",
        lead=f"For {school}.",
        happens=[LEAVING_EARLY.format(dates.day(contract.last_day))],
        check=check,
        stops=True,
        refusal=f"{school} is already leaving on {dates.day(member.last_day)}." if member.ends_on else "",
        done=f"{school} leaves the contract.",
        back=contract,
    )


def _leave_before_starting(request, member):
    school, contract = member.school, member.contract
    return form_page(
        request,
        None,
        lambda _: actions.leave(member, by=request.user),
        title=f"Leave “{contract}”",
        rows=[("Still owed for days not yet invoiced", contract.plus_vat(actions.owed(member, None)))],
        happens=[
            f"{school} won’t start on {dates.day(member.starts_on)}",
            *([STILL_PAYS] if member.is_payer else []),
            "The group’s organisers will see this in their daily summary",
        ],
        button="Leave the contract",
        stops=True,
        done=f"{school} isn’t joining after all.",
        back=contract,
    )


@requires(Permission.CONTRACT_LEAVE, on=ContractMember)
def stay_in_contract(request, member):
    """Take back one's school's notice."""
    contract = member.contract
    return form_page(
        request,
        None,
        lambda _: actions.stay(member, by=request.user),
        title=f"Stay in “{contract}”?",
        rows=_binding(contract),
        happens=[
            f"{member.school} stays until {dates.day(contract.last_day)}, at {pounds(member.together_pence)} a year",
            "The group’s organisers will see this in their daily summary",
        ],
        refusal=actions.why_cannot_stay(member),
        button="Stay in the contract",
        done=f"{member.school} stays in the contract.",
        back=contract,
    )
