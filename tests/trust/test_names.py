"""Nobody passes for someone else by a name, and one name typed in two ways is one."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters import history
from clusters.models import Qualification
from clusters.schools.forms import NameForm
from clusters.tasks import tell_namesakes_apart
from ledger import trail
from ledger.payments.actions import record
from ledger.payments.bank_file import BankLine
from ledger.payments.matching import match
from meetings import actions as meetings
from outbox.rendering import text_of
from partnerships.plans.actions import enter
from partnerships.plans.needs import Needs
from tests import factories
from tests.ledger.conftest import seven
from tests.pages import press, words
from training.qualifications import actions as qualifications

__all__ = ["seven"]


@pytest.fixture
def namesakes(seven):
    """The first three of the seven have one name. That in Bury pays the supplier."""
    for school, town in zip(seven.schools, ["Bury", "Leigh", "Wigan"], strict=False):
        school.name, school.town = "Sacred Heart", town
        school.save()
    tell_namesakes_apart()
    for school in seven.schools:
        school.refresh_from_db()


@pytest.mark.usefixtures("namesakes")
def test_forms_that_offer_schools_tell_those_of_one_name_apart(seven, sign_in):
    client = sign_in(seven.organiser)
    factories.post(seven.organiser, seven.cluster)
    seven.cluster.features = ["funding"]
    seven.cluster.save()

    for page in ("meetings/new", "meetings/series", "contracts/new", "funding/new", "costs/new"):
        form = client.get(f"/groups/{seven.cluster.slug}/{page}/").context["form"]
        labels = [str(label) for field in form.fields.values() for _, label in getattr(field, "choices", [])]
        assert any(label.endswith("Sacred Heart (Leigh)") for label in labels)
        assert not any(label.endswith("Sacred Heart") for label in labels)


@pytest.mark.usefixtures("namesakes")
def test_a_school_reads_which_of_one_name_it_pays(seven, sign_in, emails_to):
    invoice, school, head = seven.asked(), seven.schools[4], seven.heads[4]
    client, share = sign_in(head), invoice.shares.get(school=school)
    assert "to Sacred Heart (Bury) by journal" in words(client.get(reverse("ledger:agree", args=[share.pk])))

    invoice = seven.issued()
    recharge = invoice.recharges.get(debtor_school=school)

    assert sum("to Sacred Heart (Bury) by journal" in text_of(email.body) for email in emails_to(head)) == 2
    said = words(client.get(invoice.get_absolute_url()))
    assert "Sacred Heart (Bury) paid" in said
    assert f"{school} to Sacred Heart (Bury)" in said
    assert "Payment to Sacred Heart Bury" in words(client.get(recharge.get_absolute_url()))


@pytest.mark.usefixtures("namesakes")
def test_a_school_has_its_town_where_its_namesake_isnt_named(seven, sign_in):
    seven.issued()
    client = sign_in(seven.heads[4])

    for url in ("/costs/", "/search/?q=sacred", seven.schools[0].get_absolute_url()):
        assert "Sacred Heart (Bury)" in words(client.get(url))


@pytest.mark.usefixtures("namesakes")
def test_a_school_reads_which_of_one_name_has_paid(seven, sign_in):
    for recharge in seven.issued().recharges.filter(debtor_school__in=seven.schools[1:3]):
        record(recharge, reference="J1", by=seven.organiser)

    for url in (reverse("ledger:to_confirm"), reverse("ledger:statement", args=[seven.schools[0].pk])):
        assert "Sacred Heart (Leigh)" in words(sign_in(seven.heads[0]).get(url))


@pytest.mark.usefixtures("namesakes")
def test_a_bank_neednt_say_the_town_and_someone_looks_if_it_could_be_either(seven):
    owed = list(seven.issued().recharges.filter(debtor_school=seven.schools[1]))
    line = BankLine(day=timezone.localdate(), pence=owed[0].payable_pence, reference="", text="SACRED HEART")

    [found] = match([line], owed, own=seven.schools[:1], neighbours=seven.schools)

    assert found.doubt == "It may be from another school of that name"


@pytest.mark.parametrize("name", ["Moss Bank", "Moss-Bank Primary", "moss bank school"])
def test_a_school_cant_take_the_name_by_which_pages_show_its_neighbour(cast, name):
    form = NameForm({"local_name": name, "version": cast.brook_lane.version}, instance=cast.brook_lane)

    assert "Another member of its groups has this name" in form.errors["local_name"][0]


def test_the_trail_shows_who_acted_under_a_colleagues_name(seven):
    own, seven.organiser.name = seven.organiser.name, seven.heads[3].name
    invoice = seven.drafted()

    assert [who for _, who, _, _ in trail.trail(invoice)] == [f"{seven.heads[3]} (now {own})"]


@pytest.mark.parametrize("row", ["Quigglezz,Ann Lee,,31/12/2026", ",Ann Lee,other@x.example,31/12/2026"])
def test_a_list_of_governors_asks_about_a_namesake(cast, sign_in, row):
    cast.governor.name = "Ann Lee"
    cast.governor.save()
    officer = sign_in(cast.officer)
    form = officer.get(f"/area/{cast.ashworth.code}/governors/import/")

    assert "Who is Ann Lee?" in words(press(officer, form, text=f"School,Name,Email,Term ends\n{row}"))


def test_a_certificate_renewed_on_a_phone_replaces_the_earlier_one(cast):
    said = {"title": "First aid", "school": cast.moss_bank, "awarded_on": date(2024, 1, 1)}
    Qualification.objects.create(name="Ann O'Neil", renew_by=date(2027, 1, 1), **said)
    renewed = Qualification.objects.create(name="ann O’Neil", renew_by=date(2029, 1, 1), **said)

    assert Qualification.objects.not_replaced().get() == renewed


def test_another_apostrophe_doesnt_make_ones_own_certificate_someone_elses(cast):
    cast.organiser.name = "Sarah O'Neil"
    own = Qualification(name="Sarah O’Neil", school=cast.brook_lane, title="First aid", awarded_on=date(2026, 1, 1))

    with pytest.raises(ValidationError, match="own"):
        qualifications.keep(own, school=cast.brook_lane, by=cast.organiser)


def test_one_need_typed_in_two_ways_counts_as_one(cast):
    enter(cast.moss_bank, ["Pupils' voice"], year=2026, by=cast.member)
    enter(cast.brook_lane, ["Pupils’ voice"], year=2026, by=cast.organiser)

    assert Needs(cast.cluster, 2026).called("pupils’ voice").in_plans == 2


def test_a_long_line_of_history_with_a_yoruba_name_is_cut_to_fit(cast):
    line = history.record(f"thanked Mrs Adébáyọ̀ {'very ' * 90}much", by=cast.member, group=cast.cluster)

    assert (len(line.text), line.text[-1]) == (400, "…")


def test_a_meeting_for_another_group_gets_its_name_but_not_within_words(cast):
    north, south = (factories.cluster(name, area=cast.ashworth) for name in ("North", "South"))
    meeting = factories.meeting(north, cast.organiser, None, title="North meets Northgate", place="Town hall")

    (repeated,) = meetings.repeat_for([south], north.meetings.get(pk=meeting.pk), by=cast.organiser)

    assert repeated.title == "South meets Northgate"
