"""What schools read when a mistake in a shared invoice is put right."""

from datetime import timedelta

from django.utils import timezone

from clusters.models import School
from ledger.corrections import actions as corrections
from ledger.models import SharedInvoice
from ledger.shares import actions as shares
from ledger.shares.table import key_of
from outbox.models import Email
from tests.closing import LATER, converts
from tests.ledger.pages import of, page, share_of
from tests.pages import press, submit, words


def change(client, invoice, untick=None, **typed):
    if untick:
        typed[f"takes_{key_of(untick)}"] = ""
    shown = press(client, client.get(page("change", invoice)), step="save", **typed)
    assert "The change is saved" in words(shown)


def test_a_school_that_is_put_back_does_not_read_that_it_has_nothing_to_pay(seven, sign_in, news_to, emails_to):
    invoice, client, school = seven.asked(), sign_in(seven.organiser), seven.schools[2]
    change(client, invoice, untick=school)
    change(client, invoice, **{f"takes_{key_of(school)}": "on", f"figure_{key_of(school)}": "2"})
    assert share_of(invoice, school).needs_agreement
    assert not [line for line in news_to(seven.heads[2]) if "nothing to agree or pay" in line]


def test_schools_of_one_name_each_read_only_what_still_holds(seven, sign_in, news_to):
    bury, leigh = seven.schools[1:3]
    for school, town in ((bury, "Bury"), (leigh, "Leigh")):
        School.objects.filter(pk=school.pk).update(name="Sacred Heart", told_apart_by=town)
    invoice, client = seven.asked(), sign_in(seven.organiser)
    change(client, invoice, untick=bury)
    change(client, invoice, untick=leigh, **{f"takes_{key_of(bury)}": "on", f"figure_{key_of(bury)}": "3"})
    for places in ("2", "1"):
        change(client, invoice, **{f"figure_{key_of(bury)}": places})

    assert ["was lowered" in line for line in news_to(seven.heads[1])] == [True]
    assert ["nothing to agree or pay" in line for line in news_to(seven.heads[2])] == [True]


def test_withdrawing_a_correction_does_not_say_that_the_invoice_need_not_be_paid(seven, sign_in, news_to):
    invoice = seven.issued()
    correction = corrections.add(
        invoice, parts=seven.parts, totals=(140_000, 28_000), reason="Typo", by=seven.organiser
    )
    client = sign_in(seven.organiser)
    assert "The correction has been withdrawn." in words(submit(client, "ledger:withdraw", correction.pk))
    assert "This correction changed nothing." in words(client.get(correction.get_absolute_url()))
    assert f"withdrew a correction of “{invoice}”" in words(client.get(page("trail", invoice)))
    assert of(invoice, seven.schools[2]).left_pence
    assert news_to(seven.heads[2])[-1].endswith("The shared invoice stays as it was issued")


def test_a_cancelled_invoice_that_nobody_paid_does_not_say_all_paid(seven, sign_in):
    invoice = seven.issued()
    submit(sign_in(seven.organiser), "ledger:cancel", invoice.pk, reason="Wrong schools")
    said = words(sign_in(seven.heads[2]).get(page("detail", invoice)))
    assert "Cancelled and credited" in said
    assert "All paid" not in said


def test_schools_asked_for_ten_times_too_much_hear_the_right_amount(seven, sign_in, told):
    invoice = seven.asked(net_pence=1_250_000, vat_pence=0)
    told()
    change(sign_in(seven.organiser), invoice, net="1250")
    assert seven.heads[2].email in told()


def test_a_school_whose_agreement_is_dropped_is_always_asked_again(seven, sign_in, emails_to, news_to, time_machine):
    invoice, client = seven.asked(vat_pence=0), sign_in(seven.organiser)
    change(client, invoice, net="1400")
    Email.objects.filter(state="queued").update(state="sent", sent_at=timezone.now())
    shares.agree(share_of(SharedInvoice.objects.get(), seven.schools[2]), by=seven.heads[2])
    time_machine.move_to(timezone.now() + timedelta(minutes=1))
    change(client, invoice, net="1250")
    change(client, invoice, net="1400")
    assert share_of(invoice, seven.schools[2]).answer is None
    assert [e.state for e in emails_to(seven.heads[2])].count("queued") == 1
    assert not [line for line in news_to(seven.heads[2]) if "was lowered" in line]


def test_a_school_put_back_under_a_new_title_does_not_read_that_it_has_nothing_to_pay(seven, sign_in, news_to):
    invoice, client, school = seven.asked(), sign_in(seven.organiser), seven.schools[2]
    change(client, invoice, untick=school)
    change(
        client,
        invoice,
        title="First aid, all seven",
        **{f"takes_{key_of(school)}": "on", f"figure_{key_of(school)}": "2"},
    )
    assert not [line for line in news_to(seven.heads[2]) if "nothing to agree or pay" in line]


def test_the_page_that_changes_an_invoice_does_not_say_that_figures_are_missing(seven, sign_in):
    assert "figures that are missing" not in words(sign_in(seven.organiser).get(page("change", seven.asked())))


def test_whoever_cancels_is_warned_of_a_school_that_has_closed(seven, sign_in, time_machine):
    cancel = page("cancel", seven.issued())
    converts(seven.schools[1], by=seven.organiser)
    assert "has closed" not in words(sign_in(seven.heads[0]).get(cancel))
    time_machine.move_to(LATER)
    client = sign_in(seven.heads[0])

    opened = client.get(cancel)

    assert "School 102 has closed, so nobody there is told" in words(opened)
    assert "We’re telling each open school" in words(press(client, opened, reason="Wrong schools"))
