"""Pages about cover: a group's requests, asking, one request, accepting, withdrawing, cancelling, the hours."""

from contextlib import suppress

from django.core.exceptions import ValidationError
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common import dates
from common.facts import facts
from common.guards import public
from common.pages import form_page
from common.pagination import page_of
from common.wording import listed
from meetings.terms import closures
from outbox.models import Email, Text
from resources.cover import actions, emails
from resources.cover.candidates import able, asked, candidates, could_help, titles_held
from resources.cover.forms import AcceptForm, AskForm
from resources.cover.links import read_link
from resources.forms import ReasonForm
from resources.models import CoverRequest, SupplyPerson, Work
from resources.schools import groups_of_other_schools, own_schools
from resources.uses.actions import carry_on
from resources.uses.views import used_page


@requires(Permission.COVER_VIEW, on=Group)
def cover(request, group):
    """A group's requests, and for how many hours its schools covered for each other."""
    requests = CoverRequest.objects.of_group(group)
    upcoming = list(requests.upcoming().for_listing())
    context = {
        "group": group,
        "open": [cover for cover in upcoming if not cover.lender],
        "accepted": [cover for cover in upcoming if cover.lender],
        "page": page_of(requests.past().for_listing(), request),
        "hours": sum(requests.hours()[0].values()),
    }
    return render(request, "resources/cover/list.html", context)


@requires(Permission.COVER_ASK, on=Group)
def ask_cover(request, group):
    """Ask the other schools for cover, on one page. A second one says who is asked, but only where a school is closed
    that day, where not every school can help or none has signed up, where one asks for one of several schools, or where
    a specialist on the group's list could come. The address may say when: ?date=2027-01-14&start=9am&end=4pm."""
    own, day = own_schools(request.user, group), dates.day_in(request.GET.get("date"))
    other_groups = groups_of_other_schools(request.user, own)

    def check(form):
        cover, schools = form.instance, actions.schools_to_ask(form.instance)
        warnings = closures.warnings([cover.school, *schools], cover.first_day, cover.last_day)
        people = SupplyPerson.objects.for_cover(cover)
        has_more_to_say = len(own) > 1 or (people and cover.work == Work.SPECIALIST)
        if not (warnings or cover.qualification or has_more_to_say or not members.with_budget_holders(schools)):
            return None
        page = {"title": "Check before you ask", "rows": _rows(cover), "warnings": warnings, "button": "Ask for cover"}
        page |= {"about": "resources/supply/_listed.html", "people": people, "day": cover.first_day}
        return page | _asked(schools, by=request.user)

    cover = CoverRequest(group=group, school=own[0] if own else None, asked_by=request.user)
    to_ask = asked(cover) if len(own) == 1 else []  # of several schools, the form says which one asks
    form = AskForm(
        request.POST or None,
        instance=cover,
        initial=request.GET.dict() | {"date": day} if day else {},
        schools=own,
        titles=titles_held(group),
    )
    day, warnings = form.initial["date"], []
    if request.POST.get("step") == "school":  # pressed on the form for another of their schools
        request.session[f"cover:{group.pk}"] = form.as_typed
        return redirect(f"{request.path}?typed=yes")
    if "typed" in request.GET:
        form.initial |= request.session.get(f"cover:{group.pk}", {})
        with suppress(ValidationError):
            day = form.fields["date"].clean(form.initial["date"])
        if (title := form.initial.get("qualification")) and not form.fields["qualification"].valid_value(title):
            warnings.append(f"Nobody in {group} is recorded as holding {title}, so you can’t ask for it here.")
    return form_page(
        request,
        form,
        lambda form: actions.ask(form.instance, by=request.user),
        title=f"Ask for cover at {own[0].short_name}" if other_groups and len(own) == 1 else "Ask for cover",
        other_groups=other_groups,
        adds="a request for cover",
        lead=f"Schools of {group} that could help are asked, the nearest first. The first to accept sends someone.",
        template="resources/cover/ask.html",
        people=SupplyPerson.objects.of_group(group).agreed().on(day),
        day=day,
        listed_for=f"Supply and specialist staff for {dates.near_day(day)}",
        warnings=warnings,
        told=_asked(to_ask, by=request.user)["told"] if to_ask else None,
        refusal=actions.NOBODY_TO_ASK.format(group) if len(own) == 1 and not to_ask else "",
        button="Ask them now",
        check=check,
        done=_done,
        back=reverse("resources:cover", args=[group.slug]),
        back_name="Cover",
    )


def _done(cover):
    if not members.with_budget_holders(asked(cover)):
        return members.NOBODY_TOLD
    return "We’re asking the schools that could help. You’ll get an email when one accepts."


def _asked(schools, *, by):
    """What a page says of the `schools` that are asked."""
    leaders = members.budget_holders_by_school(schools)
    return {
        "happens": [
            f"{listed([str(school) for school in schools])} {'are' if len(schools) > 1 else 'is'} asked at once",
            *members.not_signed_up(leaders),
            "The first school that accepts names the person who comes, and you get an email",
            "Afterwards you say how many hours it was, and the other school confirms it",
        ],
        "told": [f"{person}, {school}" for school, people in leaders for person in people if person != by],
    }


@requires(Permission.COVER_VIEW, on=CoverRequest.objects.for_guard().with_recharge())
def cover_request(request, cover):
    """One request: when, where, who comes, what it cost."""
    schools = [] if cover.why_closed else could_help(cover)
    nearest, own = asked(cover, schools), roles_of(request.user).budgets.get(cover.group_id, ())
    is_asker = cover.asked_by == request.user
    context = {
        "cover": cover,
        "facts": facts(cover),
        "asked": nearest,
        "others": len(schools) - len(nearest),
        "may_accept": any(school.pk in own for school in schools),
        "people": [] if cover.why_closed or cover.school_id not in own else SupplyPerson.objects.for_cover(cover),
        "answers_for": cover.lender and cover.answers_for(request.user),
        "may_change_use": cover.may_replace_figure(request.user),
        "may_carry_on": not cover.why_not_carried_on_by(request.user),
        "delivery": is_asker and Email.objects.about(cover).delivery(),
        "texts": is_asker and Text.objects.about(cover).delivery(),
    }
    return render(request, "resources/cover/detail.html", context)


@requires(Permission.COVER_CANCEL, on=CoverRequest)
def widen_cover(request, cover):
    """Ask the schools too that are further away, without waiting for an hour."""
    return form_page(
        request,
        None,
        lambda _: actions.widen(cover, by=request.user),
        title="Ask all other schools too?",
        button="Ask them now",
        refusal=cover.why_closed,
        done="We’re asking all the schools that could help.",
        back=cover,
    )


@requires(Permission.COVER_OFFER, on=CoverRequest)
def offer_cover(request, cover):
    """Accept a request, saying who comes."""
    return _offer(request, cover, request.user, then=cover)


@public
@never_cache
def answer_cover(request, token):
    """The same from an email or a text. Mail scanners open every link, so reading the page changes nothing."""
    found = read_link(token)
    if found is None:
        return render(request, "meetings/answers/closed.html", {"question": None}, status=410)
    return _offer(request, *found, then=request.path)


def _offer(request, cover, person, *, then):
    """Ask `person` who comes, and lead on to `then`."""
    own = own_schools(person, cover.group)
    schools = [] if cover.why_closed else able(cover, own)
    people = candidates(cover, schools) if schools and cover.qualification else []
    refusal = cover.why_closed
    if cover.lender in own and not cover.cancelled_at:
        refusal = f"{cover.lender} is sending {cover.who}. Thank you."
    elif not (schools or refusal):
        refusal = "Your school asked for this itself, or nobody there could come."
    form = AcceptForm(request.POST or None, schools=schools, candidates=people)
    rows = _rows(cover)
    if len(own) > 1 and len(schools) == 1:  # the form doesn't ask which
        rows.append(("You’re answering for", schools[0]))
    pays = "" if cover.is_free else ". Once your school has confirmed them, they go on the monthly recharge"
    nobody = members.why_not_told(cover.school)
    told = "Your school gets an email" if nobody else "Both schools get an email"
    return form_page(
        request,
        form,
        lambda form: actions.accept(cover, **form.answer, by=person) and redirect(then),
        title=f"Cover at {cover.school}",
        rows=rows,
        warnings=[f"{nobody}."] if nobody else [],
        happens=[
            "The first school that accepts sends someone, and continues to pay them",
            f"{cover.school} says afterwards how many hours it was{pays}",
            f"{told}. It has already begun, so you can’t take this back here"
            if cover.has_begun
            else f"{told}. Until it starts you can still say that nobody can come after all",
        ],
        button="Accept",
        refusal=refusal,
        done=lambda _: f"{form.answer.get('person') or form.answer['name']} is covering at {cover.school}.",
        back=cover,
    )


@requires(Permission.COVER_WITHDRAW, on=CoverRequest)
def send_someone_else(request, cover):
    """Change who comes from one's school."""
    refusal, people = "" if cover.can_be_withdrawn else actions.TOO_LATE, []
    if cover.qualification and not refusal:
        people = [each for each in candidates(cover, [cover.lender]) if each.name != cover.who]
        refusal = "" if people else f"Nobody else at {cover.lender} holds “{cover.qualification}”."

    def act(form):
        answer = form.answer
        return actions.send_someone_else(cover, person=answer.get("person"), name=answer["name"], by=request.user)

    return form_page(
        request,
        AcceptForm(request.POST or None, schools=[cover.lender] if cover.lender else [], candidates=people),
        act,
        title="Send someone else",
        lead=f"{cover.who} was to cover at {cover.school}." if cover.who else "",
        happens=[
            "Whoever you choose gets an email too, if they have an account",
            *([f"Please tell {cover.who} yourself"] if cover.person_name else []),
        ],
        told=emails.who_is_told(cover),
        button=f"Tell {cover.school}",
        refusal=refusal,
        done=lambda cover: f"{cover.who} is covering at {cover.school}.",
        back=cover,
    )


@requires(Permission.COVER_WITHDRAW, on=CoverRequest)
def withdraw_cover(request, cover):
    """Say that nobody from one's school can come after all."""
    others = "We email the other schools again at once, and one of them may accept"
    asked_again = emails.schools_asked_again(cover)
    if why_it_ends := cover.why_not_asked_again:
        others = f"{why_it_ends}, so no other school is asked"
    elif not asked_again:
        others = "There’s no other school that we can ask"
    told = [*emails.who_is_told(cover), *members.budget_holders(asked_again)]
    done = f"We’re telling {cover.school}{' and asking the other schools again' if asked_again else ''}."
    if nobody := members.why_not_told(cover.school):
        done = f"Saved. {nobody}."
    return form_page(
        request,
        ReasonForm(request.POST or None, question="Why can’t anyone come?"),
        lambda form: actions.withdraw(cover, **form.cleaned_data, by=request.user),
        title="Nobody can come after all",
        rows=_rows(cover),
        happens=[others],
        told=list(dict.fromkeys(told)),
        button=f"Tell {cover.school}",
        stops=True,
        refusal="" if cover.can_be_withdrawn else "Only cover that was accepted and hasn’t begun can be withdrawn.",
        done=done,
        back=cover,
    )


@requires(Permission.COVER_CANCEL, on=CoverRequest)
def cancel_cover(request, cover):
    """Cancel a request, with the reason that everyone reads who was told."""
    return form_page(
        request,
        ReasonForm(request.POST or None, question="Why is it no longer needed?"),
        lambda form: actions.cancel(cover, **form.cleaned_data, by=request.user),
        title="Cancel the request for cover",
        warnings=[f"{cover.lender} has agreed to send someone."] if cover.lender and cover.can_be_cancelled else [],
        rows=_rows(cover),
        told=emails.who_is_told(cover),
        button="Cancel the request",
        stops=True,
        refusal="" if cover.can_be_cancelled else "This cover has begun, is over or was cancelled.",
        done="The request is cancelled.",
        back=cover,
    )


@requires(Permission.USE_AGREE, on=CoverRequest)
def confirm_cover(request, cover):
    """Say how many hours the person worked, or confirm what the other school said."""
    return used_page(request, cover, title="How long was the cover?", rows=_rows(cover))


@requires(Permission.USE_AGREE, on=CoverRequest)
def carry_on_cover(request, cover):
    """Say that it hasn't ended early after all."""
    until = f"It goes on until {dates.moment(cover.was_to_end_at or cover.ends_at)}"
    nobody_waits = "Nobody is waiting to hear whether this cover has ended early."
    return form_page(
        request,
        None,
        lambda _: carry_on(cover, by=request.user),
        title="Is the cover carrying on?",
        rows=_rows(cover),
        happens=[until, "The hours that were entered are removed. You agree the hours once it’s over"],
        told=emails.who_is_told(cover),
        button="Yes, it’s carrying on",
        refusal=cover.why_not_carried_on_by(request.user) if cover.can_carry_on else nobody_waits,
        done="The cover is carrying on.",
        back=cover,
    )


def _rows(cover):
    return [(fact.label, fact.value) for fact in facts(cover)]
