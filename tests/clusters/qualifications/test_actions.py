"""What people were certified for elsewhere is kept, with who said so."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from clusters.models import HistoryLine, Qualification
from clusters.qualifications import actions as qualifications
from tests import factories
from tests.pages import press
from training.qualifications.taken import taken_by

AWARDED, RENEW_BY = date(2026, 3, 5), date(2029, 3, 5)


def held(**fields):
    return Qualification(title="IOSH Managing Safely", awarded_on=AWARDED, **fields)


def test_someone_without_an_account_is_certified(cast):
    staff = held(name="Site manager, Moss Bank", school=cast.moss_bank, renew_by=RENEW_BY)

    qualifications.record(staff, school=cast.moss_bank, by=cast.member)

    line = HistoryLine.objects.get()
    assert Qualification.objects.of_staff_of(cast.moss_bank).get() == staff
    assert (line.school, line.actor) == (cast.moss_bank, cast.member)
    assert line.text == "recorded a qualification of Site manager, Moss Bank"


def test_a_renewal_before_the_award_is_refused(cast):
    with pytest.raises(ValidationError, match="renewal date must be after"):
        qualifications.record(held(user=cast.member, renew_by=AWARDED), school=cast.moss_bank, by=cast.member)


def test_nobody_is_not_certified(cast):
    with pytest.raises(ValidationError, match="Choose a person"):
        qualifications.record(held(), school=cast.moss_bank, by=cast.member)


@pytest.mark.parametrize("had_joined_one", [False, True])
def test_a_certificate_from_two_boards_is_listed_once_at_each(cast, sign_in, had_joined_one):
    person, boards = cast.governor, [cast.moss_bank, cast.brook_lane]
    factories.post(person, cast.brook_lane, "governor")
    held(school=cast.moss_bank, **({"user": person} if had_joined_one else {"name": person.name})).save()
    held(school=cast.brook_lane, name=person.name).save()
    rows = [f"{school},{person.email},IOSH Managing Safely,5/3/2026" for school in boards]
    client, pasted = sign_in(cast.officer), "\n".join(["School,Email,Course,Date", *rows])

    press(client, press(client, client.get(f"/area/{cast.ashworth.code}/governors/import/"), text=pasted))

    assert [Qualification.objects.of_staff_of(school).not_replaced().get().user for school in boards] == [person] * 2
    assert len(taken_by([person.pk])[person.pk]) == 1


def test_a_renewal_date_from_one_board_stays_if_the_other_has_none(cast, sign_in):
    person, client = cast.governor, sign_in(cast.officer)
    factories.post(person, cast.brook_lane, "governor")
    kept = held(school=cast.brook_lane, name=person.name)
    kept.renew_by = None
    kept.save()
    course = f"{person.email},IOSH Managing Safely,5/3/2026"
    pasted = f"School,Email,Course,Date,Renew by\n{cast.moss_bank},{course},5/3/2029\n{cast.brook_lane},{course},"

    press(client, press(client, client.get(f"/area/{cast.ashworth.code}/governors/import/"), text=pasted))

    assert str(Qualification.objects.get().renew_by) == "2029-03-05"
