"""Someone with high office elsewhere finds nothing of Ashworth on any list, though both are full of the same."""

import io
from dataclasses import dataclass
from datetime import date, timedelta

import openpyxl
import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import Grant, Group, LocalAuthority, Qualification, School
from common.school_days import year_of
from funding import actions as funding
from funding.models import Budget, Review
from ledger import actions as ledger
from ledger.funds.actions import open_fund
from ledger.models import Fund, SharedInvoice
from ledger.shares.actions import agree
from meetings import actions as meetings
from meetings.models import CalendarAddress, Meeting
from partnerships.models import NeedsAudit, Notice, Story
from resources.models import Booking, Contract, ContractMember, CoverRequest, Resource, SharedPerson
from tests import factories
from training.models import Course, Place, Session

LISTS = [
    "home",
    "funding:what_worked",
    "clusters:grants",
    "ledger:accounts",
    "ledger:accounts_csv",
    "ledger:accounts_xlsx",
    "ledger:list",
    "ledger:statement",
    "ledger:statement_csv",
    "ledger:statement_xlsx",
    "outbox:list",
    "outbox:sent",
    "calendar_feed",
    "meetings:list",
    "meetings:past",
    "partnerships:notices",
    "resources:contracts",
    "resources:cover",
    "resources:list",
    "resources:bookings",
    "resources:shared_staff",
    "training:group",
    "training:list",
    "training:qualifications",
    "training:qualifications_csv",
]

HOMES = [
    "clusters:area",
    "clusters:without_cluster",
    "clusters:without_head",
    "funding:area",
    "funding:area_csv",
    "governor_groups",
    "governor_groups_csv",
]


@dataclass
class Here:
    """A cluster with two schools, and the head teacher of one of them, who organises it. `word` stands in the name of
    the other school and of all that they do."""

    word: str
    area: LocalAuthority
    cluster: Group
    school: School
    neighbour: School
    head: User

    @property
    def names(self):
        return [self.word, self.cluster.name, self.school.name, self.head.name]


@pytest.fixture
def ashworth(cast):
    return lived_in(Here("Marigold", cast.ashworth, cast.cluster, cast.brook_lane, cast.moss_bank, cast.organiser))


@pytest.fixture
def elsewhere(cast):
    neighbour = factories.school(area=cast.elsewhere)
    factories.membership(cast.foreign_cluster, neighbour)
    return lived_in(Here("Harebell", cast.elsewhere, cast.foreign_cluster, cast.far_away, neighbour, cast.outsider))


def test_each_head_teacher_finds_what_is_of_their_own_area_and_nothing_else(ashworth, elsewhere, sign_in):
    for here, there in [(ashworth, elsewhere), (elsewhere, ashworth)]:
        client = sign_in(here.head)
        pages = {name: text_of(client.get(address(name, here))) for name in LISTS}

        assert [name for name, page in pages.items() if here.word not in page] == []
        assert [(name, leak) for name, page in pages.items() for leak in there.names if leak in page] == []


def test_each_officer_finds_their_own_area_on_the_desk_and_nothing_else(cast, ashworth, elsewhere, sign_in):
    for officer, here, there in [(cast.officer, ashworth, elsewhere), (cast.outsider, elsewhere, ashworth)]:
        client = sign_in(officer)
        pages = {name: text_of(client.get(reverse(name, args=[here.area.code]))) for name in HOMES}

        assert [name for name, page in pages.items() if here.word not in page] == []
        assert [(name, leak) for name, page in pages.items() for leak in there.names if leak in page] == []


def address(name, here):
    kwargs = {
        "funding:what_worked": {"slug": here.cluster.slug},
        "clusters:grants": {"slug": here.cluster.slug},
        "ledger:accounts": {"slug": here.cluster.slug},
        "ledger:accounts_csv": {"slug": here.cluster.slug},
        "ledger:accounts_xlsx": {"slug": here.cluster.slug},
        "ledger:statement": {"pk": here.school.pk},
        "ledger:statement_csv": {"pk": here.school.pk},
        "ledger:statement_xlsx": {"pk": here.school.pk},
        "resources:contracts": {"slug": here.cluster.slug},
        "resources:cover": {"slug": here.cluster.slug},
        "resources:shared_staff": {"slug": here.cluster.slug},
        "training:group": {"slug": here.cluster.slug},
        "training:qualifications": {"pk": here.school.pk},
        "training:qualifications_csv": {"pk": here.school.pk},
    }
    if name == "calendar_feed":
        return reverse(name, args=[CalendarAddress.objects.add(here.head)])
    return reverse(name, kwargs=kwargs.get(name))


def text_of(response):
    """What someone reads there; of a workbook, what stands in its cells."""
    assert response.status_code == 200
    if "spreadsheet" not in response["Content-Type"]:
        return response.content.decode()
    book = openpyxl.load_workbook(io.BytesIO(response.content))
    return "\n".join(str(cell) for sheet in book for row in sheet.values for cell in row)


def lived_in(here):
    """`here` with something of every kind, all of it named after its word."""
    here.neighbour.name = f"{here.word} Primary School"
    here.neighbour.save()
    factories.school(f"{here.word} Junior School, on its own and without a head teacher", area=here.area)
    for fill in (_meet, _train, _share_costs, _lend, _share_staff, _buy_together, _award, _work_as_a_partnership):
        fill(here)
    return here


def _meet(here):
    starts_at = timezone.now() + timedelta(days=7)
    meeting = Meeting(
        group=here.cluster,
        title=f"{here.word} meeting",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=1),
        host_school=here.school,
        booked_by=here.head,
    )
    meetings.schedule(meeting, by=here.head)
    factories.meeting(here.cluster, here.head, here.school, day="2025-01-14", title=f"{here.word} meeting, held")
    readers = factories.governor_group(f"{here.word} governors", here.neighbour, area=here.area)
    Grant.objects.create(group=here.cluster, what="papers", to_group=readers, granted_by=here.head)


def _train(here):
    day = timezone.localdate() + timedelta(days=30)
    course = Course.objects.create(
        group=here.cluster,
        title=f"{here.word} course",
        provider=f"{here.word} Trainers",
        places_per_school=2,
        minimum=2,
        maximum=20,
        decide_on=day,
        free_until=day,
        net_pence=125_000,
        commissioned_by=here.head,
        opened_at=timezone.now(),
    )
    starts_at = timezone.now() + timedelta(days=60)
    session = Session.objects.create(
        course=course, starts_at=starts_at, ends_at=starts_at + timedelta(hours=6), room="Hall", capacity=20
    )
    held = {"asked_at": timezone.now(), "reserved_at": timezone.now()}
    Place.objects.create(course=course, school=here.school, asked_by=here.head, session=session, **held)
    Qualification.objects.create(
        school=here.school, name="Caretaker", title=f"{here.word} certificate", awarded_on=timezone.localdate()
    )


def _share_costs(here):
    ledger.ask(_cost(here, "asked"), by=here.head)
    issued = ledger.ask(_cost(here, "issued"), by=here.head)
    for share in issued.shares.needing_agreement():
        agree(share, by=here.head)
    ledger.issue(issued, by=here.head)
    open_fund(Fund(group=here.cluster, name=f"{here.word} fund"), by=here.head)


def _cost(here, how):
    invoice = SharedInvoice(group=here.cluster, title=f"{here.word} cost, {how}", net_pence=10_000, vat_pence=2_000)
    invoice.split = "equal"
    parts, payers = {here.school: 1, here.neighbour: 1}, {here.neighbour: (10_000, 2_000)}
    return ledger.draft(invoice, parts=parts, payers=payers, by=here.head)


def _lend(here):
    """The neighbour lends its hall, which the school has asked for, and asks for cover."""
    hall = Resource.objects.create(owner=here.neighbour, kind="room", name=f"{here.word} hall", offered_by=here.head)
    hall.shared_with.add(here.cluster)
    starts_at = timezone.now() + timedelta(days=7)
    times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=1)}
    Booking.objects.create(
        resource=hall,
        school=here.school,
        group=here.cluster,
        purpose=f"{here.word} concert",
        booked_by=here.head,
        free_again_at=times["ends_at"],
        state="asked",
        **times,
    )
    CoverRequest.objects.create(
        group=here.cluster,
        school=here.neighbour,
        work="teacher",
        location=f"{here.word} entrance",
        note=f"{here.word} class",
        asked_by=here.head,
        **times,
    )


def _share_staff(here):
    SharedPerson.objects.create(
        group=here.cluster,
        employer=here.neighbour,
        person_name=f"{here.word} Hughes",
        job_title=f"{here.word} therapist",
        work="specialist",
        starts_on="2026-09-01",
        ends_on="2040-09-01",
        charged_until="2026-09-01",
        shared_by=here.head,
    )


def _buy_together(here):
    prices = {"alone_pence": 90_000, "together_pence": 60_000, "starts_on": "2026-09-01"}
    contract = Contract.objects.create(
        group=here.cluster,
        title=f"{here.word} software",
        supplier=f"{here.word} Company",
        ends_on="2040-09-01",
        signed_by=f"Head teacher for {here.word}",
        recorded_by=here.head,
        **prices,
    )
    ContractMember.objects.create(contract=contract, school=here.school, **prices)


def _award(here):
    here.cluster.features = ["funding"]
    here.cluster.save()
    year, name = year_of(), f"{here.word} money"
    days = {"first_day": date(year, 9, 1), "last_day": date(year + 1, 8, 31)}
    budget = funding.set_up(Budget(group=here.cluster, name=name, amount_pence=100_000, **days), by=here.head)
    decided = {"outcome": "all", "decided_at": timezone.now(), "decided_by": here.head, "sent_at": timezone.now()}
    awarded = {"awarded_pence": 100, "support": "staff", "need": "speech", "drafted_by": here.head, **decided}
    request = budget.requests.create(school=here.school, title=f"{here.word} talks", **awarded)
    Review.objects.create(request=request, reached="yes", text=name, spent_pence=100, written_by=here.head)


def _work_as_a_partnership(here):
    partnership = factories.partnership(f"{here.word} partnership", here.school, here.neighbour, area=here.area)
    NeedsAudit.objects.create(group=partnership, year=2027, closes_on="2040-01-14", opened_by=here.head)
    Story.objects.create(group=partnership, title=f"{here.word} story", text="Well", shared_by=here.head)
    notice = Notice(authority=here.area, title=f"{here.word} notice", text="Apply", posted_by=here.head)
    notice.save()
    notice.groups.add(here.cluster, partnership)
