"""What a refusal or a thing to do asks of people is something that they can do."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from clusters import actions as groups
from clusters.models import School
from home.person import to_do_of
from ledger import actions as ledger
from ledger import tasks
from ledger.corrections import actions as corrections
from partnerships.models import FeeScheme, HelpOffer, HelpRequest
from partnerships.support import actions as support
from tests import factories
from tests.ledger.conftest import seven
from tests.pages import send, submit, words
from tests.present import now
from tests.training.conftest import draft, on, opened

__all__ = ["draft", "now", "on", "opened", "seven"]


def to_do(user):
    return " ".join(thing.text for thing in to_do_of(User.objects.get(pk=user.pk)))


def test_a_course_that_never_went_ahead_can_be_cancelled_afterwards(cast, sign_in, opened, on, now):
    course = opened(on())
    now.move_to("2027-06-01T09:00Z")
    assert "did it take place?" in to_do(cast.organiser)
    client, cancel = sign_in(cast.organiser), reverse("training:cancel", args=[course.pk])
    assert cancel in client.get(course.get_absolute_url()).content.decode()

    send(client, cancel, reason="Nobody booked")

    assert "did it take place?" not in to_do(cast.organiser)


def test_a_partnership_can_stop_charging_a_fee(cast, sign_in):
    client = sign_in(cast.lead)
    submit(client, "partnerships:fee_scheme", cast.partnership.slug, school_pence="100")
    assert "Collect the" in to_do(cast.lead)

    stopped = submit(client, "partnerships:fee_scheme", cast.partnership.slug, instead="")

    assert "There’s no yearly fee at the moment." in words(stopped)
    assert not FeeScheme.objects.exists()
    assert "Collect the" not in to_do(cast.lead)


def test_a_school_can_say_no_to_a_story_about_it(cast, sign_in, news_to):
    asked = HelpRequest.objects.create(
        group=cast.partnership, school=cast.moss_bank, asked_by=cast.member, theme="Phonics"
    )
    offer = HelpOffer.objects.create(request=asked, school=cast.brook_lane)
    support.offer(offer, text="Come and see", by=cast.organiser)
    support.accept(offer, by=cast.member)
    support.write(
        offer, title="Poor phonics", changed="We fixed it", figure="", school=cast.brook_lane, by=cast.organiser
    )
    assert "is this right?" in to_do(cast.member)
    assert "Check what changed" in words(sign_in(cast.member).get(offer.get_absolute_url()))

    submit(sign_in(cast.member), "partnerships:write_what_changed", offer.pk, instead="")

    assert "is this right?" not in to_do(cast.member) + to_do(cast.organiser)
    assert not cast.partnership.stories.exists()
    assert "would rather not share" in news_to(cast.organiser)[-1]


def test_the_note_taker_of_a_meeting_that_never_took_place_is_let_off(cast, now):
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2027-01-14", note_taker=cast.member)

    now.move_to("2027-02-10T09:00Z")
    assert "Write the minutes" in to_do(cast.member)
    now.move_to("2027-02-12T09:00Z")
    assert "Write the minutes" not in to_do(cast.member)


def test_two_schools_that_are_owed_are_not_sent_to_each_other(seven):
    first, second = seven.schools[:2]
    invoice = seven.issued(payers={first: (62_500, 12_500), second: (62_500, 12_500)})
    with pytest.raises(ValidationError, match="Other schools would lose money by this"):
        ledger.cancel(invoice, reason="Twice", by=seven.heads[1])
    seven.pay(next(each for each in invoice.recharges.for_listing() if each.payee == first))

    with pytest.raises(ValidationError, match=f"Ask {first} to return the money first"):
        ledger.cancel(invoice, reason="Twice", by=seven.heads[1])
    with pytest.raises(ValidationError, match="Return the money first, so"):
        ledger.cancel(invoice, reason="Twice", by=seven.heads[0])


def test_a_closed_group_is_not_promised_that_an_invoice_can_be_added_again(seven, sign_in):
    issued, asked = seven.issued(), seven.asked(title="Another")
    groups.close(seven.cluster, reason="Merged", by=seven.organiser)
    client = sign_in(seven.organiser)

    for name, invoice in [("ledger:withdraw", asked), ("ledger:cancel", issued)]:
        assert "so it can’t be added again" in words(client.get(reverse(name, args=[invoice.pk])))
    assert "Add it again" not in words(submit(client, "ledger:cancel", issued.pk, reason="Wrong VAT"))


def test_nobody_is_asked_for_the_invoice_number_of_a_correction(seven):
    invoice = seven.issued(about="resources.contract:1")
    corrections.add(invoice, parts=seven.parts, totals=(150_000, 30_000), reason="More", by=seven.organiser)

    assert "supplier’s invoice" not in to_do(seven.organiser)


def test_whoever_owes_a_closed_school_is_warned_before_they_pay(seven, sign_in, now, emails_to):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    School.objects.filter(pk=seven.schools[0].pk).update(status="closed", closes_on=date(2026, 11, 30))
    now.move_to("2027-01-18T09:00Z")

    tasks.remind_of_late_payments()

    assert "has closed. Before you pay" in emails_to(seven.heads[1])[-1].text
    assert "has closed. Before you pay" in words(sign_in(seven.heads[1]).get(recharge.get_absolute_url()))
