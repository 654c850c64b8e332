"""Who sees and does what with a shared invoice, its shares and its payments."""

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import Grant
from clusters.permissions.people import people_with
from clusters.permissions.table import WHO_MAY, Job, Permission
from ledger import actions
from ledger.models import InvoiceFile, Share, SharedInvoice
from ledger.payments.actions import record
from ledger.shares.actions import agree, query
from outbox.models import News
from tests import factories
from tests.leaving import school_leaves
from tests.ledger.pages import page
from tests.pages import text, words


@pytest.fixture
def invoice(cast):
    """£100.00 that the cluster of the cast shares, paid by Brook Lane, drafted by Moss Bank's business manager and
    issued by the organiser."""
    invoice = SharedInvoice(group=cast.cluster, title="Minibus", net_pence=10_000, split="equal")
    parts, payers = {cast.moss_bank: 1, cast.brook_lane: 1}, {cast.brook_lane: (10_000, 0)}
    invoice = actions.ask(actions.draft(invoice, parts=parts, payers=payers, by=cast.sbm), by=cast.sbm)
    for share in invoice.shares.needing_agreement():
        agree(share, by=cast.member)
    invoice = actions.issue(invoice, by=cast.organiser)
    record(invoice.recharges.get(), reference="J1", by=cast.sbm)
    return invoice


def test_members_see_each_others_shares_and_recharges_but_act_for_their_own_school_alone(cast, invoice):
    own, recharge = Share.objects.get(school=cast.moss_bank), invoice.recharges.get()
    third, high = factories.person(), factories.school()
    factories.post(third, high, Job.HEAD)
    factories.membership(cast.cluster, high)

    assert Share.objects.where(third, may=Permission.SHARE_VIEW).count() == 2
    assert third.has_perm(Permission.RECHARGE_VIEW, recharge)
    assert cast.sbm.has_perm(Permission.SHARE_AGREE, own)
    assert not cast.organiser.has_perm(Permission.SHARE_AGREE, own)
    people = (cast.member, cast.sbm, cast.organiser, third)
    assert [person.has_perm(Permission.RECHARGE_RECORD, recharge) for person in people] == [True, True, True, False]


@pytest.mark.parametrize("who", ["officer", "governor", "outsider"])
def test_who_holds_office_elsewhere_sees_nothing(cast, invoice, who):
    rows = (invoice, invoice.recharges.get(), *invoice.shares.all())

    assert not any(getattr(cast, who).has_perm(row.MAY_SEE, row) for row in rows)


def test_an_auditor_sees_every_share_and_changes_nothing(cast, invoice):
    auditor = factories.person("auditor@ashworth.example")
    Grant.objects.create(group=cast.cluster, what="accounts", to_person=auditor, granted_by=cast.organiser)

    assert auditor.has_perm(Permission.INVOICE_SEE_LINES, invoice)
    assert set(Share.objects.where(auditor, may=Permission.SHARE_VIEW)) == set(invoice.shares.all())
    for permission in (Permission.INVOICE_ISSUE, Permission.INVOICE_CHANGE, Permission.RECHARGE_RECORD):
        assert not auditor.has_perm(permission, invoice)


def test_a_school_that_left_opens_and_cancels_what_it_paid_for_others(seven, sign_in):
    invoice = seven.issued(parts={seven.schools[1]: 1})
    school_leaves(seven.schools[0], seven.cluster, by=seven.heads[0])
    head = sign_in(seven.heads[0])

    assert "Cancel and credit it" in words(head.get(page("cancel", invoice)))
    assert str(invoice) in words(head.get(reverse("ledger:list")))
    assert head.get(page("trail", invoice)).status_code == 403
    assert "Posting date" not in words(head.get(page("cancel", invoice)))
    assert "Posting date" in words(sign_in(seven.organiser).get(page("cancel", invoice)))


def test_a_head_teacher_who_is_now_a_deputy_loses_the_invoices_that_they_added(seven, sign_in):
    author = seven.heads[1]
    invoice = actions.add(seven.invoice(), parts=seven.parts, payers=seven.payers, by=author)
    file = InvoiceFile(invoice=invoice)
    assert author in people_with(WHO_MAY[Permission.INVOICE_CHANGE], on=invoice)
    author.posts.update(ends_on=timezone.localdate())
    factories.post(author, seven.schools[2], Job.DEPUTY)
    client, author = sign_in(author), User.objects.get(pk=author.pk)

    assert client.get(invoice.get_absolute_url()).status_code == 404
    assert client.get(page("withdraw", invoice)).status_code == 404
    assert invoice.get_absolute_url() not in text(client.get(reverse("search"), {"q": "IOSH"}))
    assert not author.has_perm(file.MAY_SEE, file)
    assert author not in people_with(WHO_MAY[Permission.INVOICE_CHANGE], on=invoice)


def test_an_officer_hears_if_a_school_has_a_question_and_nobody_is_left_to_reply(seven):
    officer = factories.person()
    factories.post(officer, seven.cluster.authority)
    invoice = seven.asked()
    seven.organiser.posts.update(ends_on=timezone.localdate())

    query(invoice.shares.get(school=seven.schools[1]), reason="We sent one person", by=seven.heads[1])

    assert "Invite an organiser" in News.objects.get(reader=officer).line
