"""Plan how an authority splits or merges, agree to it, and see what moves or has moved; let one school move."""

from django.shortcuts import redirect

from clusters import members
from clusters.models import (
    GroupRequest,
    LocalAuthority,
    PlannedPart,
    Post,
    Reorganisation,
    ReorganisationPart,
    SchoolInvitation,
    Transfer,
)
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.reorganisations import actions
from clusters.reorganisations.division import Division
from clusters.transfers import actions as transfers
from common import dates
from common.pages import checksum, form_page
from common.wording import count, listed
from funding.payments.actions import groups_paid_by_council
from home.reorganising.actions import agree_transfer, part_that_loses
from home.reorganising.forms import CouncilForm, DayForm, GroupsForm, TakeBackForm, count_open
from partnerships.models import Notice


@requires(Permission.AREA_RUN, on=LocalAuthority)
def reorganise(request, authority):
    """Begin a plan, or open the one that there is."""
    if found := Reorganisation.objects.of_authority(authority).open().first():
        return redirect(found)
    return form_page(
        request,
        DayForm(request.POST or None),
        lambda form: actions.plan(authority, **form.cleaned_data, by=request.user),
        title=f"Reorganise {authority}",
        lead="For a council that splits, or joins another. Its schools and groups move on one day, with their records.",
        happens=[
            "You choose which council takes over which schools, by ticking areas or pasting a list",
            "Every council checks the plan and agrees before anything moves",
            "People at schools and in groups keep their roles, their pages and their links",
        ],
        refusal=actions.why_not_reorganised(authority),
        button="Continue",
        done="",
        back=authority,
        about="home/reorganising/_earlier.html",
        earlier=[*authority.reorganisations.done(), *ReorganisationPart.objects.had_by(authority)],
    )


@requires(Permission.AREA_RUN, on=Reorganisation)
def reorganisation(request, plan):
    """The plan, what moves by it, and what still has to happen. Afterwards, what has moved."""
    division, authority = _with_budgets(Division(plan)), plan.authority
    waiting = [part for part in division.moving if not part.agreed_at]
    refusal = plan.why_closed
    if not refusal and not division.moving:
        refusal = "Add the first council next."
    elif not refusal and (ended := [part.authority for part in division.moving if part.authority.ended_on]):
        refusal = f"{ended[0]} no longer exists. Leave it out, and choose another council."
    elif not refusal and plan.has_come and not plan.asked_at:
        refusal = "The councils weren’t asked in time. Choose another day."
    elif not refusal and plan.has_come and waiting:
        refusal = "Not everyone agreed in time. Choose another day."
    elif not refusal and plan.asked_at and waiting:
        refusal = f"Waiting for {listed([str(part.authority) for part in waiting])} to agree."
    elif not refusal and plan.asked_at:
        refusal = f"Everyone has agreed. It takes effect at midnight, as {dates.day(plan.takes_effect_on)} begins."
    return form_page(
        request,
        None,
        lambda _: actions.ask(plan, by=request.user),
        title=f"{authority} from {dates.day(plan.takes_effect_on)}",
        about="home/reorganising/_plan.html",
        plan=plan,
        division=division,
        with_officers=members.with_officers([part.authority for part in waiting]),
        also=[] if plan.why_closed else _what_else_moves(division),
        happens=[] if refusal else ["The governance officers of each council are asked to check and agree"],
        refusal=refusal,
        button="Ask the councils to agree",
        done="We’re asking the councils.",
        back=authority,
    )


def _with_budgets(division):
    """`division`, whose moving parts get `funded_groups`: those whose awards the council pays."""
    if not division.plan.why_closed:
        funded = groups_paid_by_council([group for part in division.moving for group in part.its_groups])
        for part in division.moving:
            part.funded_groups = [group for group in part.its_groups if group.pk in funded]
    return division


def _what_else_moves(division):
    """[(what, what becomes of it)] beside schools and groups."""
    authority = division.plan.authority
    years = sorted({term.school_year for term in authority.terms.not_over()})
    open_ones = GroupRequest.objects.of_authority(authority).waiting().count()
    open_ones += SchoolInvitation.objects.of_authority(authority).open().count()
    found = []
    if open_ones:
        found.append(("Open requests and invitations to join groups", f"{open_ones}, each with its school or cluster"))
    found.append(("Invitations to roles", "Your council’s unanswered ones stop working. The new one can resend them"))
    if years:
        named = listed([f"{year}/{(year + 1) % 100:02}" for year in years])
        found.append(("Term dates", f"Those of {named} still apply, unless the new council has its own"))
    if division.ends:
        notices = Notice.objects.of_authority(authority).not_withdrawn().count()
        found += [("Notices", f"{notices}, each with its groups")] if notices else []
        found.append(("Governance officers", _officers(division)))
    return found


def _officers(division):
    """What the officers and advisers of an authority that ends must know."""
    authority, there = division.plan.authority, [part.authority_id for part in division.moving]
    missing = Post.objects.of_council(authority).accepted().without_post_at(there)
    says = f"Roles at {authority} end. The new councils’ officers invite anyone who’s moving across."
    return f"{says} Not invited yet: {listed([post.holder for post in missing])}" if missing else says


@requires(Permission.AREA_RUN, on=Reorganisation)
def move_reorganisation(request, plan):
    """Choose another day."""
    return form_page(
        request,
        DayForm(request.POST or None, initial={"takes_effect_on": plan.takes_effect_on}),
        lambda form: actions.plan(plan.authority, **form.cleaned_data, by=request.user),
        title="Choose another day",
        lead=f"At the moment, it’s {dates.day(plan.takes_effect_on)}.",
        happens=_asks_again(plan),
        refusal=plan.why_closed,
        back=plan,
    )


def _asks_again(plan):
    if plan.asked_at and plan.has_come:
        return ["Every council is asked to agree again when you choose a new day"]
    return ["If anything changes, every council is asked to agree again"] if plan.asked_at else []


@requires(Permission.AREA_RUN, on=Reorganisation)
def add_council(request, plan):
    """Name a council that takes over schools."""
    return _council(request, plan, title="Add a council")


@requires(Permission.AREA_RUN, on=PlannedPart.objects.of_others().for_guard())
def change_council(request, part):
    """Change which schools a council takes over, or leave it out."""
    plan = part.reorganisation
    leave_out = lambda _: actions.leave_out(part, by=request.user)  # noqa: E731
    leaving = ("Leave it out", leave_out, f"{part.authority} is no longer in the plan.")
    shown = checksum(part.takes_rest, *part.schools.order_by("pk").values_list("pk", flat=True))
    warning = "Someone else has changed which schools this council takes over. Your list would replace theirs."
    title = f"What {part.authority} takes over"
    return _council(request, plan, part=part, title=title, instead=leaving, shows=(shown, warning))


def _council(request, plan, *, part=None, **page):
    return form_page(
        request,
        CouncilForm(request.POST or None, request.FILES or None, plan=plan, part=part),
        lambda form: actions.give(plan, **form.settled, by=request.user),
        check=lambda form: _check(form, plan),
        refusal=plan.why_closed,
        back=plan,
        **page,
    )


def _check(form, plan):
    """What the page says before a council is added or changed."""
    said = form.settled
    schools, officer, council = said["schools"], said["officer"], said["authority"]
    name, day = said["name"] or council.name, dates.day(plan.takes_effect_on)
    rows = [("Council", f"{name} ({council.code})")]
    if officer:
        rows.append(("First governance officer", "\n".join(officer)))
    rows.append(("Schools", "All that aren’t going to another council" if said["takes_rest"] else count_open(schools)))
    if form.left_out and schools:
        rows.append(("Left out", "\n".join(form.left_out)))
    return {
        "title": f"Check what {name} takes over",
        "rows": rows,
        "warnings": [
            f"The plan gives {count(number, 'school')} on this list to {other}. "
            f"If you save, {name} gets {'it' if number == 1 else 'them'} instead"
            for other, number in form.taken_from.items()
        ],
        "about": "home/reorganising/_schools.html",
        "schools": schools,
        "happens": [
            *([f"{officer[0]} gets an email now, with an invitation to {name}"] if officer else []),
            *_asks_again(plan),
            *([f"{plan.authority} keeps no schools, and ends on {day}"] if said["takes_rest"] else []),
            f"Nothing moves before {day}",
        ],
        "button": "Save",
        "instead": "",
    }


@requires(Permission.AREA_RUN, on=Reorganisation)
def place_groups(request, plan):
    """Decide where groups go whose schools part."""
    division = Division(plan)
    return form_page(
        request,
        GroupsForm(request.POST or None, division=division),
        lambda form: actions.place_groups(plan, form.placed, by=request.user),
        title="Where do these groups go?",
        lead="Their schools go to different councils and stay in the group. One council’s officers look after it.",
        happens=_asks_again(plan),
        refusal=plan.why_closed or ("" if division.divided else "The schools of every group stay together."),
        back=plan,
    )


@requires(Permission.AREA_RUN, on=Reorganisation)
def withdraw_reorganisation(request, plan):
    """Give the plan up."""
    return form_page(
        request,
        None,
        lambda _: actions.withdraw(plan, by=request.user),
        title="Withdraw this plan?",
        happens=[
            f"{plan.authority} keeps its schools and groups",
            "People who were invited to a new council only for this lose their role there",
        ],
        refusal=plan.why_closed,
        button="Withdraw it",
        stops=True,
        done="The plan has been withdrawn.",
        back=plan.authority,
    )


@requires(Permission.AREA_RUN, on=ReorganisationPart)
def reorganisation_part(request, part):
    """What an authority takes over: its officers agree to it here, and later read what came."""
    plan = part.reorganisation
    division = _with_budgets(Division(plan)) if plan.asked_at else Division(plan)
    day, authority = dates.day(plan.takes_effect_on), part.authority
    refusal = plan.why_closed
    if not refusal and plan.asked_at and plan.has_come and not plan.is_due():
        refusal = (
            f"The plan couldn’t take effect on {day}, so nothing has moved. {plan.planned_by} can choose another day."
        )
    elif not refusal and part.agreed_at:
        refusal = f"It takes effect on {day} if all agree."
    elif not refusal and not plan.asked_at:
        refusal = f"{plan.planned_by} is still planning this. You’ll be asked to agree once it’s ready."
    seen = plan.asked_at.isoformat() if plan.asked_at else ""
    happens = [
        f"From {day} the governance officers of {authority} look after all this",
        f"The schools take your term dates. Where you have none for a year, those of {plan.authority} are copied",
        *([f"{plan.authority} ends. Invite any of its officers who are moving across"] if division.ends else []),
        "Until that day, you can take back your agreement",
    ]
    return form_page(
        request,
        None,
        lambda _: actions.agree(part, seen=seen, by=request.user),
        shows=(seen, actions.HAS_CHANGED),
        title=f"What {authority} {'took' if plan.done_at else 'takes'} over from {plan.authority}",
        lead=f"{part.agreed_by} agreed on {dates.day(part.agreed_at)}." if part.agreed_at else "",
        about="home/reorganising/_taking_over.html",
        officers=[] if plan.why_closed or part.is_own else members.officers_of(plan.authority),
        part=next(each for each in division.parts if each.pk == part.pk),
        plan=plan,
        happens=[] if refusal else happens,
        refusal=refusal,
        button="Agree",
        done=f"You agreed for {authority}.",
        back="home",
    )


@requires(Permission.AREA_RUN, on=ReorganisationPart.objects.of_others().for_guard())
def take_back_agreement(request, part):
    """Say that the council no longer agrees to what it takes over."""
    plan = part.reorganisation
    refusal = plan.why_agreements_stand
    if not refusal and not part.agreed_at:
        refusal = f"{part.authority} hasn’t agreed to the plan as it is now."
    return form_page(
        request,
        TakeBackForm(request.POST or None),
        lambda form: actions.take_back(part, **form.cleaned_data, by=request.user),
        title="Take back your agreement?",
        happens=[
            f"Nothing moves on {dates.day(plan.takes_effect_on)} unless you agree again",
            "Any other councils in the plan are told that it waits for you, but not why",
        ],
        told=list(dict.fromkeys([*members.officers_of(plan.authority), *members.officers_of(part.authority)])),
        refusal=refusal,
        button="Take it back",
        stops=True,
        done=f"You’ve taken back the agreement. We’re telling {plan.authority}.",
        back=part,
        back_name="The plan",
    )


@requires(Permission.SCHOOL_TRANSFER, on=Transfer)
def transfer(request, transfer):
    """Agree that a school moves to another authority, or keep it."""
    school, to = transfer.school, transfer.to_authority
    loses = None if transfer.problem else part_that_loses(transfer)
    return form_page(
        request,
        None,
        lambda _: agree_transfer(transfer, by=request.user),
        title=f"Should {school} move to {to}?",
        lead=f"{transfer.asked_by} uploaded a register file on {dates.day(transfer.asked_at)} that shows this move.",
        warnings=[f"Your reorganisation gives it to {loses.authority}. If you agree, we tell them"] if loses else [],
        happens=[
            f"If you agree, the governance officers of {to} look after the school, and you no longer do",
            "The school stays in its groups, and takes the new council’s term dates",
            "Its head teacher and business manager see this in their daily summary",
            "Your open invitations to roles there stop working. The new council can send them again",
            f"You can decide until {dates.day(transfer.last_day)}",
        ],
        refusal=transfer.problem,
        button="Agree",
        instead=(
            "Keep the school",
            lambda _: transfers.decline(transfer, by=request.user),
            f"{school} stays with {transfer.from_authority}.",
        ),
        done=f"{school} belongs to {to} now.",
        back="home",
    )
