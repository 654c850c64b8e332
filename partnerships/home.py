"""What the home page shows of partnerships: audits of need to answer, and fees to collect."""

from django.urls import reverse

from clusters import members
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import Permission
from common.todo import AT_MOST, ToDo, soonest
from partnerships import years
from partnerships.models import AuditAnswer, FeeScheme, HelpOffer, NeedsAudit


def waiting_for(user):
    """The first ToDos of `user` in partnerships."""
    return soonest([*_audits(user), *_fees(user), *_help(user)])


def _audits(user):
    """Open audits that a school, whose head teacher or business manager this is, hasn't answered."""
    schools_in = roles_of(user).budgets
    audits = list(NeedsAudit.objects.open().filter(group__in=schools_in).select_related("group")) if schools_in else []
    if not audits:
        return
    answered = set(AuditAnswer.objects.filter(audit__in=audits).values_list("audit", "school"))
    schools = {school.pk: school for school in members.schools_of(user)}
    for audit in audits:
        for school in sorted(schools_in[audit.group_id]):
            if (audit.pk, school) not in answered:
                text = "Choose your training priorities"
                detail = f"{audit.group}, for {schools[school].short_name} in {audit.school_year}"
                url = f"{reverse('partnerships:answer_audit', args=[audit.pk])}?school={school}"
                yield ToDo(text, detail, "Choose", url, audit.closes_on, audit.group)


def _help(user):
    """Help that another school asks for or offers, and texts of another school that may be right."""
    if not roles_of(user).places_with("school", BUDGET_HOLDERS):
        return
    # Ids first: with the names joined, PostgreSQL takes several times as long to plan it.
    ids = list(HelpOffer.objects.waiting().where(user, may=Permission.HELP_VIEW).values_list("pk", flat=True))
    for offer in HelpOffer.objects.filter(pk__in=ids).for_listing().order_by("pk"):
        asked, url, own = offer.request, offer.get_absolute_url(), offer.schools_of(user)
        if offer.written_for:
            if offer.other(offer.written_for) in own:
                url = reverse("partnerships:write_what_changed", args=[offer.pk])
                yield ToDo(f"{offer.title}: is this right?", f"Written by {offer.written_for}", "Read", url)
        elif asked.school in own and offer.offered_at:
            text = f"{offer.school.short_name} can help with {asked.topic}"
            detail = f"{asked.school.short_name} asked for help"
            yield ToDo(text, detail, "See", asked.get_absolute_url(), about=offer.school)
        elif offer.school in own and not offer.offered_at:
            text = f"Can you help with {asked.topic}?"
            yield ToDo(text, offer.who_asks_whom, "Reply", url, asked.last_day, asked.school)


def _fees(user):
    """This school year's fee of the partnerships that they lead, where members pay one and it isn't collected yet."""
    year = years.year_of()
    schemes = FeeScheme.objects.where(user, may=Permission.PARTNERSHIP_LEAD).not_collected(year)
    for scheme in schemes.select_related("group").order_by("pk")[:AT_MOST]:
        url = reverse("partnerships:collect_fee", kwargs={"slug": scheme.group.slug}) + f"?year={year}"
        text, group = f"Collect the {years.label(year)} fee", scheme.group
        yield ToDo(text, str(group), "Collect", url, about=group)
