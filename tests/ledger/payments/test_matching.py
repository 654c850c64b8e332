"""Lines of a bank file find the recharges that they pay."""

from datetime import date, timedelta

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from ledger.actions import cancel
from ledger.models import Payment, Recharge
from ledger.payments.actions import confirm, record, undo
from ledger.payments.bank_file import BankLine
from ledger.payments.matching import match, payments_near
from tests.ledger.pages import of
from tests.pages import most_joins_around_a_union, press, queries, text, words


@pytest.fixture
def recharges(seven):
    """What schools 102 to 107 owe the first: £178.58 or £178.57 each."""
    seven.schools[1].name, seven.schools[2].name = "St Aidan’s CofE Primary School", "Upper Holme School"
    seven.schools[3].name = "Holme School"
    for school in seven.schools[1:4]:
        school.save()
    with time_machine.travel("2026-01-05T12:00Z"):
        return list(seven.issued().recharges.for_listing())


def found(recharges, *lines):
    """(place of the recharge, pence, whether it is certain) of each match of lines (text, pence)."""
    lines = [BankLine(date(2026, 1, 14), pence, said, said) for said, pence in lines]
    return [(recharges.index(each.recharge), each.pence, not each.doubt) for each in match(lines, recharges)]


@pytest.mark.parametrize(
    ("said", "pence", "expected"),
    [
        ("BGC {0}", 178_58, [(0, 178_58, True)]),
        ("Inv {0} part", 100_00, [(0, 100_00, True)]),
        ("{0} {1}", -357_15, [(0, 178_58, True), (1, 178_57, True)]),
        ("{0}", 200_00, [(0, 178_58, False)]),
        ("ST AIDANS PRIM {0}", 178_58, [(0, 178_58, True)]),
        ("UPPER HOLME {0}", 178_57, [(0, 178_57, False)]),
        ("UPPER HOLME {1}", 178_57, [(1, 178_57, True)]),
        ("UPPER HOLME {2}", 178_57, [(2, 178_57, False)]),
        ("ST AIDANS PRIM", 178_58, [(0, 178_58, True)]),
        ("ST AIDANS PRIM 101-0099", 178_58, [(0, 178_58, False)]),
        ("upper holme", 178_57, [(1, 178_57, True)]),
        ("upper holme", 178_58, []),
        ("ST AIDANS PRIM", 12_00, []),
        ("BACS 17", 178_57, []),
    ],
)
def test_a_line_pays_what_its_reference_or_its_school_and_amount_say(recharges, said, pence, expected):
    said = said.format(recharges[0].reference, recharges[1].reference.replace("-", " "), recharges[2].reference)

    assert found(recharges, (said, pence)) == expected


def test_only_an_amount_is_doubtful_and_so_is_what_went_back(recharges):
    assert found(recharges[:1], ("BACS 17", 178_58)) == [(0, 178_58, False)]
    returned = BankLine(date(2026, 1, 16), -178_58, "Returned", "Returned")
    paid = BankLine(date(2026, 1, 14), 178_58, "St Aidans", "St Aidans")
    assert [each.doubt for each in match([paid, returned], recharges)] == [
        "The same amount went the other way on 16 January 2026"
    ]


@pytest.mark.parametrize(
    ("own", "day", "pence", "doubt"),
    [
        (0, 14, 178_58, ""),
        (0, 14, -178_58, "Money went out, but this is owed to you"),
        (1, 14, -178_58, ""),
        (1, 14, 178_58, "Money came in, but you owe this"),
        (0, 2, 178_58, "It was paid before this was issued"),
    ],
)
def test_money_that_went_the_other_way_or_too_early_is_doubtful(seven, recharges, own, day, pence, doubt):
    line = BankLine(date(2026, 1, day), pence, recharges[0].reference, recharges[0].reference)

    assert [each.doubt for each in match([line], recharges, own=[seven.schools[own]])] == [doubt]


def upload(client, lines):
    """The preview of a file with `lines`, and the boxes that are ticked on it."""
    file = SimpleUploadedFile("bank.csv", "\n".join(["Date,Reference,Amount", *lines]).encode())
    shown = client.post(reverse("ledger:match"), {"file": file})
    boxes = [row.split('value="')[1].split('"')[0] for row in text(shown).split("<input") if "checked" in row]
    return shown, boxes


def test_a_file_is_matched_looked_at_and_recorded_once(seven, recharges, sign_in, news_to):
    client, url, today = sign_in(seven.organiser), reverse("ledger:match"), timezone.localdate()
    day = today - timedelta(days=3)
    lines = [
        f"{day:%d/%m/%Y},{recharge.reference},{pence}"
        for recharge, pence in zip(recharges, ["178.58", "100"], strict=False)
    ]
    lines.append(f"{today + timedelta(days=1):%d/%m/%Y},{recharges[2].reference},178.58")

    shown, boxes = upload(client, lines)
    assert "100.00 of £178.57" in words(shown)
    assert "1 other line of the file matches nothing" in words(shown)
    assert f"£178.58: {recharges[2].reference}" in words(shown).partition("Lines that match nothing")[2]
    assert not Payment.objects.exists()
    sent = {"matched": 1, "payment": boxes}
    for _ in range(2):  # a second press
        assert "£278.58 is marked as paid" in words(client.post(url, sent | {"form_key": "first"}, follow=True))
    assert "has been recorded since" in words(client.post(url, sent | {"form_key": "another"}, follow=True))

    paid = list(Payment.objects.order_by("recharge"))
    assert [(each.paid_on, each.amount_pence, each.reference) for each in paid] == [
        (day, 178_58, recharges[0].reference),
        (day, 100_00, recharges[1].reference),
    ]
    assert [line.partition("confirm ")[2][:7] for line in news_to(seven.heads[0])] == ["£178.58", "£100.00"]
    confirm(paid[1], by=seven.heads[0])
    assert "Nothing in this file matches an unpaid recharge" in words(upload(client, lines)[0])

    undo(paid[0], reason="Returned", by=seven.heads[1])
    assert len(upload(client, lines)[1]) == 1


def test_a_transfer_that_was_made_twice_is_listed_once_as_matching_nothing(seven, recharges, sign_in):
    line = f"{timezone.localdate():%d/%m/%Y},{recharges[0].reference},178.58"

    shown, boxes = upload(sign_in(seven.heads[0]), [line, line])

    assert len(boxes) == 1
    assert "1 other line of the file matches nothing" in words(shown)


def test_nobody_records_what_they_may_not(seven, recharges, sign_in):
    _, boxes = upload(sign_in(seven.organiser), [f"14/01/2026,{recharges[0].reference},178.58"])
    other = sign_in(seven.heads[4])

    assert "Nothing was ticked" in words(
        other.post(reverse("ledger:match"), {"matched": 1, "payment": boxes}, follow=True)
    )
    forged = other.post(reverse("ledger:match"), {"matched": 1, "payment": "1"}, follow=True)
    assert "Choose the file again" in words(forged)
    assert "Nothing in this file" in words(upload(other, [f"14/01/2026,{recharges[0].reference},178.58"])[0])
    assert not Recharge.objects.exclude(to_confirm_pence=0).exists()


def test_the_file_of_someone_who_records_no_payments_is_not_read(cast, sign_in):
    shown, _ = upload(sign_in(cast.deputy), ["14/01/2026,Rent,178.58"])

    assert shown.status_code == 403


@pytest.mark.parametrize("lines", [1, 5])
def test_queries_of_the_preview(seven, recharges, sign_in, lines, django_assert_num_queries):
    client = sign_in(seven.organiser)
    assert queries(client, reverse("ledger:match")) == 2
    with django_assert_num_queries(7) as captured:
        upload(client, [f"14/01/2026,{recharge.reference},178.58" for recharge in recharges[:lines]])
    assert most_joins_around_a_union(captured) <= 6


@pytest.mark.parametrize("at_first", [1, 2])
def test_two_lines_that_are_the_same_are_each_recorded_once(seven, recharges, sign_in, at_first):
    client, lines = sign_in(seven.organiser), [f"14/01/2026,{recharges[0].reference},50"] * 2
    _, boxes = upload(client, lines)

    for ticked in (boxes[:at_first], boxes):  # the second from a page that is out of date
        client.post(reverse("ledger:match"), {"matched": 1, "payment": ticked})
    assert Payment.objects.count() == at_first
    client.post(reverse("ledger:match"), {"matched": 1, "payment": upload(client, lines)[1]})

    assert [payment.amount_pence for payment in Payment.objects.all()] == [50_00, 50_00]


def test_what_went_back_on_the_same_day_is_doubtful(recharges):
    assert found(recharges, ("St Aidans", 178_58), ("Returned", -178_58)) == [(0, 178_58, False)]


def test_a_payment_that_was_typed_in_pays_no_second_recharge_unasked(seven, recharges, sign_in):
    confirm(record(recharges[0], reference="BACS 4471", by=seven.heads[1]), by=seven.heads[0])
    spring = seven.issued(title="Spring", net_pence=178_58 * 7, vat_pence=0).recharges.get(
        debtor_school=seven.schools[1]
    )
    client, today = sign_in(seven.organiser), f"{timezone.localdate():%d/%m/%Y}"

    shown, ticked = upload(client, [f"{today},ST AIDANS PRIM,178.58"])

    assert "The same amount is already recorded" in words(shown)
    assert ticked == []
    assert len(upload(client, [f"{today},{spring.reference},178.58"])[1]) == 1


def test_a_part_that_both_schools_find_in_their_files_is_ticked_once(seven, recharges, sign_in):
    payer, line = sign_in(seven.heads[1]), f"{timezone.localdate():%d/%m/%Y},{recharges[0].reference}"
    payer.post(reverse("ledger:match"), {"matched": 1, "payment": upload(payer, [f"{line} TO SCHOOL 101,-80"])[1]})

    shown, ticked = upload(sign_in(seven.heads[0]), [f"{line} FROM ST AIDANS,80"])

    assert "The same amount is already recorded" in words(shown)
    assert ticked == []


@pytest.mark.parametrize("day", ["01/01/0001", "31/12/9999"])
def test_a_date_that_stands_for_none_spoils_no_other_line(seven, recharges, sign_in, day):
    lines = [f"{day},Brought forward,10.00", f"{timezone.localdate():%d/%m/%Y},{recharges[0].reference},178.58"]

    assert len(upload(sign_in(seven.organiser), lines)[1]) == 1


def today():
    return f"{timezone.localdate():%d/%m/%Y}"


def test_the_infant_schools_payment_does_not_pay_for_the_junior_school(seven, sign_in):
    for school, name in zip(seven.schools[1:3], ("Moss Bank Infant School", "Moss Bank Junior School"), strict=True):
        School.objects.filter(pk=school.pk).update(name=name)
    invoice = seven.issued(net_pence=70_000, vat_pence=0)
    record(of(invoice, seven.schools[1]), reference="BACS 1", by=seven.heads[1])

    shown, ticked = upload(sign_in(seven.heads[0]), [f"{today()},MOSS BANK INFANT SCHOOL,100.00"])

    assert not ticked
    assert [bool(each.doubt) for each in shown.context["matches"]] == [True]


def test_money_that_went_out_to_a_school_is_not_ticked_as_its_fee(seven, steward, sign_in):
    seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0)

    shown, ticked = upload(sign_in(steward), [f"{today()},REFUND TO SCHOOL 103,-100.00"])

    assert not ticked
    assert [bool(each.doubt) for each in shown.context["matches"]] == [True]


def test_a_line_of_ones_own_schools_account_is_not_ticked_for_two_other_schools(seven, sign_in):
    seven.issued(net_pence=70_000, vat_pence=0, payers={seven.schools[4]: (70_000, 0)})

    shown, ticked = upload(sign_in(seven.organiser), [f"{today()},SCHOOL 103 MINIBUS,-100.00"])

    assert not ticked
    assert [bool(each.doubt) for each in shown.context["matches"]] == [True]


def test_a_transfer_that_was_typed_in_for_two_recharges_pays_no_third(seven, sign_in):
    """One transfer pays two recharges; the payer marked both, and a third of the same sum is open."""
    school = seven.schools[1]
    both = [of(seven.issued(net_pence=35_000, vat_pence=0), school) for _ in range(2)]
    seven.issued(title="Spring", net_pence=70_000, vat_pence=0)
    payer = sign_in(seven.heads[1])
    press(payer, payer.get(reverse("ledger:owed")), recharge=[each.pk for each in both], reference="BACS 1")
    assert Payment.objects.count() == 2

    shown, ticked = upload(sign_in(seven.heads[0]), [f"{today()},SCHOOL 102,100.00"])

    assert not ticked
    assert [bool(each.doubt) for each in shown.context["matches"]] == [True]


def test_money_that_went_out_with_the_reference_of_a_fee_is_not_ticked(seven, steward, sign_in):
    fee = of(seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0), seven.schools[2])
    _, ticked = upload(sign_in(steward), [f"{today()},REFUND {fee.reference},-100.00"])
    assert not ticked


@pytest.mark.parametrize(
    ("names", "said", "pence", "expected"),
    [
        (["St Mary's CofE Primary School"], "ST MARYS RC PRIMARY", 178_58, [(0, 178_58, False)]),
        (["St Mary's RC Primary School"], "ST MARYS C OF E PRIMARY", 178_58, [(0, 178_58, False)]),
        (["St Mary's C.E. Primary School"], "ST MARYS R.C. PRIMARY", 178_58, [(0, 178_58, False)]),
        (["St Mary's RC Primary School"], "ST MARYS CATHOLIC PRIMARY", 178_58, [(0, 178_58, True)]),
        (
            ["St Mary's RC Primary School", "St Mary's CofE Primary School"],
            "ST MARYS PRIMARY",
            357_15,
            [(0, 178_58, False), (1, 178_57, False)],
        ),
        (["Park Primary School"], "CAR PARK INCOME", 178_58, [(0, 178_58, False)]),
        (["Park Primary School"], "PARK PRIMARY", 178_58, [(0, 178_58, True)]),
        (["Park Primary School", "Park View Academy"], "PARK VIEW PRIMARY SCHOOL", 178_57, [(1, 178_57, True)]),
    ],
)
def test_schools_with_nearly_the_same_name_arent_mixed_up(recharges, names, said, pence, expected):
    for recharge, name in zip(recharges, names, strict=False):
        recharge.payer.name = name

    assert found(recharges, (said, pence)) == expected


@pytest.mark.parametrize(
    ("said", "pence", "expected"),
    [
        ("SACRED HEART BURY", 178_57, [(2, 178_57, False)]),
        ("SACRED HEART LITTLE LEVER", 178_57, [(1, 178_57, False)]),
        ("SACRED HEART BURY", 357_14, []),
    ],
)
def test_the_town_says_which_namesake_is_suggested(recharges, said, pence, expected):
    for recharge, town in zip(recharges[1:3], ("Little Lever", "Bury"), strict=True):
        recharge.payer.name, recharge.payer.told_apart_by = "Sacred Heart Primary School", town

    assert found(recharges, (said, pence)) == expected


def test_a_line_that_names_a_neighbour_better_is_not_ticked(seven, sign_in):
    for school, name in zip(seven.schools[2:4], ("Sharples Primary School", "Sharples School"), strict=True):
        school.name = name
        school.save()
    paid = of(seven.issued(), seven.schools[2])
    record(paid, pence=paid.left_pence, paid_on=timezone.localdate(), reference="BACS 1", by=seven.heads[2])

    page, ticked = upload(sign_in(seven.heads[0]), [f"{today()},SHARPLES PRIMARY SCHOOL,178.57"])

    assert not ticked
    assert "It may be from another school of that name" in words(page)


def test_lines_without_a_date_or_an_amount_are_named_but_totals_are_not(seven, recharges, sign_in):
    dated = f"{timezone.localdate():%d/%m/%Y},{recharges[0].reference},178.58"
    undated = [f",Balance of {recharges[1].reference},178.58", "Pending,Total Sports,5.00"]
    lines = [dated, *undated, ",,", ",Carried forward,9.00", "Total,,362.16", ",,Page 1 of 1", "1/11/2026,Hall,#REF!"]

    shown, boxes = upload(sign_in(seven.organiser), lines)

    assert len(boxes) == 1
    assert "We left out 3 lines that lack a date or an amount, starting at line 3." in words(shown)


def test_a_refund_is_not_taken_for_the_payment_that_it_gives_back(seven, sign_in):
    invoice = seven.issued()
    seven.pay(of(invoice, seven.schools[1]))
    cancel(invoice, reason="Twice", by=seven.organiser)

    def shown(amount):
        file = SimpleUploadedFile("bank.csv", f"Date,Details,Amount\n23/11/2026,SCHOOL 102,{amount}".encode())
        return words(sign_in(seven.heads[0]).post(reverse("ledger:match"), {"file": file}))

    assert "School 101 pays School 102 Mark as paid" in shown("-178.58")
    assert "Money came in, but you owe this" in shown("178.58")


def test_money_that_came_in_is_not_taken_for_a_refund_by_the_fund(seven, sign_in, steward):
    fee = seven.issued(into_fund=seven.fund(), net_pence=700_00, vat_pence=0)
    seven.pay(of(fee, seven.schools[1]), confirmed_by=steward)
    refund = of(cancel(fee, reason="Twice", by=seven.organiser), seven.schools[1])
    file = SimpleUploadedFile("bank.csv", f"Date,Details,Amount\n23/11/2026,{refund.reference},100".encode())

    shown = words(sign_in(steward).post(reverse("ledger:match"), {"file": file}))

    assert "Money came in, but the fund owes this" in shown


def doubts(recharges, said, **known):
    """What is said of a line of £178.58 that came in on 14 January."""
    return [each.doubt for each in match([BankLine(date(2026, 1, 14), 178_58, said, said)], recharges, **known)]


def test_a_payment_recorded_weeks_late_without_its_date_does_not_pay_a_second_recharge(seven, recharges):
    with time_machine.travel("2026-01-06T12:00Z"):
        second = seven.issued().recharges.for_listing().get(debtor_school=seven.schools[1])
    with time_machine.travel("2026-02-05T12:00Z"):
        record(recharges[0], reference="BACS", by=seven.heads[1])
    payments = payments_near([BankLine(date(2026, 1, 14), 178_58, "", "")], Recharge.objects.all())
    second.left_pence = 178_58

    found = doubts([second], "ST AIDANS PRIM", own=seven.schools[:1], payments=payments)

    assert found == ["The same amount is already recorded as paid on 5 February 2026"]


@pytest.mark.parametrize(
    ("own_name", "said", "doubt"),
    [
        ("St Aidan’s Road School", "HALL HIRE ST AIDANS ROAD SCHOOL", "It may only name your own school"),
        ("St Aidan’s Junior School", "ST AIDANS PRIMARY", ""),
    ],
)
def test_the_name_of_ones_own_account_is_not_taken_for_a_neighbours(seven, recharges, own_name, said, doubt):
    seven.schools[0].name = own_name

    assert doubts(recharges, said, own=seven.schools[:1]) == [doubt]


def test_money_that_came_in_at_one_school_is_not_taken_to_pay_another(seven, recharges):
    assert doubts(recharges, "ST AIDANS PRIM", own=seven.schools[6:]) == [
        "Money came in, but this is owed to another school"
    ]
