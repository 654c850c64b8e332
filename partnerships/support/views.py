"""Pages on which schools help each other."""

import copy

from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group, School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import answered_before, checksum, form_page
from common.pagination import id_in
from common.school_days import first_of_year
from common.wording import count, possessive
from partnerships.models import NeedsAudit
from partnerships.support import actions
from partnerships.support.emails import heads_by_school, who_is_told, who_offered
from partnerships.support.forms import AskForm, OfferForm, StrengthsForm, VisitForm, WriteForm
from partnerships.support.models import HelpDay, HelpOffer, HelpRequest, Strengths
from partnerships.years import year_of

USUAL = ["Attendance", "Behaviour", "Maths", "Reading", "SEND"]
"""What schools ask about while their group has no themes of its own."""
CHANGES = 20


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def support(request, group):
    """Who offers help, who asks for it, and what changed."""
    user = request.user
    own = _schools_that_ask(user, group)
    days = HelpDay.objects.of_schools(own, since=first_of_year()).by_school()
    strengths = Strengths.objects.by_school(own)
    context = {
        "group": group,
        "requests": HelpRequest.objects.where(user, may=Permission.HELP_ASK).of_group(group).open().for_listing(),
        "asked": HelpOffer.objects.where(user, may=Permission.HELP_OFFER).of_group(group).open().for_guard(),
        "under_way": HelpOffer.objects.where(user, may=Permission.HELP_VIEW).of_group(group).under_way().for_guard(),
        "own": [(school, days[school.pk], strengths.get(school.pk)) for school in own],
        "changes": HelpOffer.objects.of_group(group).with_story()[:CHANGES],
    }
    return render(request, "partnerships/support/list.html", context)


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def ask_for_help(request, group):
    """Ask some schools of the group for help; for one of several schools of one's own, ?school= says which."""
    own = _schools_that_ask(request.user, group)
    school = members.one_of(own, request.GET.get("school"))
    others = [each for each in members.member_schools(group) if each not in own]
    form = AskForm(
        request.POST or None,
        instance=HelpRequest(group=group, school=school),
        themes=_themes_of(group),
        others=others,
        strengths=Strengths.objects.by_school(others),
    )
    return form_page(
        request,
        form,
        lambda form: actions.ask(form.instance, list(form.cleaned_data["schools"]), by=request.user),
        title="Ask for help",
        adds="a request for help",
        lead=f"For {school}. Only the schools that you choose see it.",
        check=lambda form: {
            "title": "Check before you ask",
            "lead": f"For {school}.",
            "rows": [
                ("Help with", form.instance.theme),
                ("What would help", form.cleaned_data["text"]),
                ("Who sees it", "\n".join(map(str, form.cleaned_data["schools"]))),
            ],
            "happens": [
                "Their head teachers get an email",
                "Nobody else in the group sees what you ask for",
                "The group’s annual report shows how many days of help each school gave and got",
            ],
            "button": f"Ask {count(len(form.cleaned_data['schools']), 'school')}",
        },
        refusal="" if others else f"{group} has no other school to ask yet.",
        done="We’re asking the schools.",
        back=reverse("partnerships:support", args=[group.slug]),
        back_name="Schools helping schools",
    )


@requires(Permission.HELP_ASK, on=HelpRequest)
def close_help_request(request, asked):
    """Ask no longer."""
    return form_page(
        request,
        None,
        lambda _: actions.close(asked, by=request.user),
        title=f"Stop asking for help with {asked.topic}?",
        happens=[
            "Schools can’t offer any more, and you can’t accept offers that are still waiting",
            "Any help you’ve accepted will continue",
        ],
        button="Stop asking",
        stops=True,
        refusal=actions.STOPPED if asked.closed_at else "",
        done="You’ve stopped asking. We’re telling any school whose offer was waiting, or that hasn’t answered.",
        back=asked,
        may_go_back=request.user.has_perm(Permission.PARTNERSHIP_VIEW, asked.group),
    )


@requires(Permission.HELP_VIEW, on=HelpOffer)
def help_offer(request, offer):
    """Offer help, or see what came of an offer."""
    asked = offer.request
    if (offer.accepted_at and not request.POST) or not request.user.has_perm(Permission.HELP_OFFER, offer):
        heads = heads_by_school([asked.school, offer.school])
        both = dict.fromkeys([*heads[asked.school_id], *heads[offer.school_id], *who_offered(offer)])
        people = [person for person in both if person != request.user]
        context = {"offer": offer, "people": people, "may_write": not actions.why_not_written(offer)}
        return render(request, "partnerships/support/detail.html", context)

    def act(form):
        actions.offer(offer, text=form.cleaned_data["text"], by=request.user)

    name, nobody = asked.school.short_name, _why_not_told(offer, asked.school)
    declined = "Your answer is saved." if nobody else f"{name} will hear that you can’t help this time."
    if request.POST.get("text", "").split() not in ([], offer.text.split()):
        declined += " We haven’t sent what you typed."
    return form_page(
        request,
        OfferForm(request.POST or None, initial={"text": offer.text}),
        act,
        title=f"Can {offer.school.short_name} help {name} with {asked.topic}?",
        lead=f"“{asked.text}”",
        warnings=[f"{offer.school.short_name} has said that it can’t help this time."] if offer.declined_at else [],
        happens=[
            nobody or f"We send your offer to the head teacher of {name}",
            f"Nothing is agreed until {name} accepts",
            *([f"You can answer until {dates.day(asked.last_day)}"] if asked.is_open else []),
        ],
        refusal=f"{asked.school} has already accepted your offer." if offer.accepted_at else offer.why_not_answered,
        button="Change the offer" if offer.offered_at else "Offer help",
        instead=("We can’t this time", lambda _: actions.decline(offer, by=request.user), declined),
        done=f"Your offer is saved. {nobody}." if nobody else f"We’re telling {name}.",
        back=reverse("partnerships:support", args=[asked.group.slug]),
        may_go_back=request.user.has_perm(Permission.PARTNERSHIP_VIEW, asked.group),
        back_name="Schools helping schools",
    )


@requires(Permission.HELP_ASK, on=HelpOffer)
def accept_help(request, offer):
    """Accept what a school offers."""
    if offer.accepted_at and request.method == "GET":  # the email links here
        return redirect(offer)
    stopped = actions.STOPPED if offer.request.closed_at and not offer.accepted_at else ""
    name, nobody = offer.school.short_name, _why_not_told(offer, offer.school)
    return form_page(
        request,
        None,
        lambda _: actions.accept(offer, by=request.user),
        title=f"Accept {possessive(name)} offer of help?",
        lead=f"“{offer.text}”" if offer.text else "",
        happens=[nobody or f"{name} gets an email, and you agree on a day", "You can accept other offers too"],
        shows=(str(offer.offered_at), f"{name} has changed its offer. Please read it again."),
        button="Accept",
        refusal=f"{offer.school} can’t help this time." if offer.declined_at else stopped,
        done=f"You’ve accepted. {nobody}." if nobody else f"We’re telling {name}. Next, agree a date.",
        back=offer,
    )


def _why_not_told(offer, school):
    """A sentence, without its full stop, if nobody at `school` gets the emails about `offer`; else empty."""
    return "" if who_is_told(offer, school) else members.NOBODY_THERE.format(school.short_name)


@requires(Permission.HELP_VIEW, on=HelpOffer)
def record_visit(request, offer):
    """Record a day on which the schools worked together."""
    return form_page(
        request,
        VisitForm(request.POST or None, instance=HelpDay(offer=offer, on=timezone.localdate())),
        lambda form: actions.record_visit(form.instance, by=request.user),
        title="Record a visit",
        adds="a visit",
        back=offer,
    )


@requires(Permission.HELP_VIEW, on=HelpOffer)
def remove_visit(request, offer):
    """Remove the visit that the address names, which was recorded by mistake."""
    visit = next((each for each in offer.visits.all() if each.pk == id_in(request.GET.get("visit", ""))), None)
    if visit is None:
        return answered_before(request) or redirect(offer)
    return form_page(
        request,
        None,
        lambda _: actions.remove_visit(visit),
        title="Remove this visit?",
        lead=str(visit),
        happens=["It no longer counts as help that either school gave or got"],
        button="Remove it",
        stops=True,
        done="The visit has been removed.",
        back=offer,
    )


@requires(Permission.HELP_VIEW, on=HelpOffer)
def write_what_changed(request, offer):
    """Write what changed, or agree to what the other school wrote."""

    def keep_private(_):
        actions.keep_private(offer, school=school, by=request.user)

    school = _side_of(request.user, offer)
    other, group = offer.other(school), offer.request.group
    is_asked, readers = offer.written_for == other, f"everyone in {group} and the council’s governance officers"
    lead = f"{other.short_name} wrote this. Is it right?" if is_asked else f"Write it with {other.short_name}."
    nobody = _why_not_told(offer, other)
    sent = f"Saved. {nobody}." if nobody else f"We’re asking {other.short_name}."
    return form_page(
        request,
        WriteForm(request.POST or None, instance=copy.copy(offer)),
        lambda form: actions.write(offer, **form.cleaned_data, school=school, by=request.user),
        title="What changed?",
        lead=f"We’re waiting for {other.short_name} to agree." if offer.written_for == school else lead,
        happens=[
            f"If you change nothing, {readers} can read it"
            if is_asked
            else nobody or f"{other.short_name} is asked whether it is right",
            f"If you change something, {other.short_name} is asked again"
            if is_asked
            else f"Once you both agree, {readers} can read it",
        ],
        shows=(
            checksum(offer.written_for_id, offer.title, offer.changed, offer.figure),
            "Someone has written this since you opened the page. Please read it first.",
        ),
        button="Agree" if is_asked else "Send it",
        instead=("Don’t share this", keep_private, "It isn’t shared.") if offer.written_for else None,
        refusal=actions.why_not_written(offer),
        done=lambda offer: f"Shared with {group}." if offer.story else sent,
        back=offer,
    )


@requires(Permission.HELP_ASK, on=School)
def strengths(request, school):
    """Say what a school can help others with."""
    return form_page(
        request,
        StrengthsForm(
            request.POST or None, initial={"themes": Strengths.objects.by_school([school]).get(school.pk, [])}
        ),
        lambda form: actions.set_strengths(school, form.cleaned_data["themes"], by=request.user),
        title=f"What {school.short_name} can help with",
        back=school,
    )


def _schools_that_ask(user, group):
    return [school for school in members.schools_led_by(user, group) if user.has_perm(Permission.HELP_ASK, school)]


def _side_of(user, offer):
    """The school for which `user` speaks, of both. Whoever leads both speaks for the one that hasn't written yet."""
    own = offer.schools_of(user)
    return members.one_of([school for school in own if school != offer.written_for] or own, None)


def _themes_of(group):
    """What the group works on: this year's priorities, then what its schools need most."""
    audit = NeedsAudit.objects.of_group(group).with_result().first()
    needs = audit.themes.ranked().values_list("text", flat=True)[:6] if audit else []
    priorities = group.priorities.of_year(year_of()).in_order().values_list("title", flat=True)
    return list(dict.fromkeys(text[:80] for text in [*priorities[:6], *needs]))[:6] or USUAL
