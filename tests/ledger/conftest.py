"""The seven schools of a course, and shared invoices of theirs."""

from dataclasses import dataclass

import pytest
from django.utils import timezone
from hypothesis import HealthCheck, settings

from accounts.models import User
from clusters.models import Group, Post, School
from clusters.permissions.table import Job
from ledger import actions
from ledger.corrections import actions as corrections
from ledger.funds.actions import open_fund
from ledger.models import Agreement, Fund, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from tests import factories

# A busy machine is no reason to fail.
settings.register_profile("patient", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("patient")

NET, VAT = 125_000, 25_000
COURSE = {"title": "IOSH Managing Safely", "split": SharedInvoice.Split.PLACES, "weights_source": "places booked"}


@dataclass
class Seven:
    """A cluster of seven schools, by URN 101 to 107, with two places each on one course. The first paid for it."""

    cluster: Group
    schools: list[School]
    heads: list[User]
    """The head teacher of each."""
    organiser: User
    """Business manager of the cluster and of the first school."""

    @property
    def parts(self):
        return dict.fromkeys(self.schools, 2)

    @property
    def payers(self):
        return {self.schools[0]: (NET, VAT)}

    def invoice(self, **fields):
        """The course's invoice, not saved yet."""
        return SharedInvoice(**{"group": self.cluster, "net_pence": NET, "vat_pence": VAT, **COURSE, **fields})

    def drafted(self, *, parts=None, payers=None, **fields):
        invoice = self.invoice(**fields)
        usual = {} if invoice.is_fee else {self.schools[0]: (invoice.net_pence, invoice.vat_pence)}
        payers = usual if payers is None else payers
        return actions.draft(invoice, parts=parts or self.parts, payers=payers, by=self.organiser)

    def asked(self, **fields):
        return actions.ask(self.drafted(**fields), by=self.organiser)

    def agreed(self, invoice=None, **fields):
        """It, or another `invoice`, agreed by every school that is asked."""
        invoice = actions.ask(invoice or self.drafted(**fields), by=self.organiser)
        for share in invoice.shares.needing_agreement():
            shares.agree(share, by=self.organiser)
        return invoice

    def issued(self, invoice=None, *, by=None, **fields):
        """The same, issued. That the schools agreed is written in one go, and nobody is told of it."""
        invoice = actions.ask(invoice or self.drafted(**fields), by=self.organiser)
        unanswered = invoice.shares.needing_agreement().unanswered()
        said = {"agreed_at": timezone.now(), "given_by": self.organiser}
        Agreement.objects.bulk_create(Agreement(share=share, **said) for share in unanswered)
        return actions.issue(invoice, by=by or self.organiser)

    def asked_about_vat(self):
        """A correction that adds the second school, with a share of nothing but £36.00 VAT."""
        parts = {self.schools[2]: (180_00, 0)}
        invoice = self.issued(split=SharedInvoice.Split.EXACT, net_pence=180_00, vat_pence=0, parts=parts)
        parts[self.schools[1]] = (0, 36_00)
        return corrections.add(invoice, totals=(180_00, 36_00), parts=parts, reason="VAT", by=self.organiser)

    def pay(self, recharge, reference="J1", confirmed_by=None):
        """Record that `recharge` was paid, and have someone else confirm it."""
        payment = payments.record(recharge, reference=reference, by=self.organiser)
        return payments.confirm(payment, by=confirmed_by or self.heads[0])

    def fund(self, name="Training fund"):
        return open_fund(Fund(group=self.cluster, name=name), by=self.organiser)


def assemble():
    area = factories.authority()
    schools = School.objects.bulk_create(
        factories.new_school(f"School {urn}", area=area, urn=urn) for urn in range(101, 108)
    )
    people = [factories.new_person(f"head@{school.urn}.example", f"Head teacher, {school}") for school in schools]
    people.append(factories.new_person("sbm@cluster.example", "Cluster business manager"))
    *heads, organiser = User.objects.bulk_create(people)
    cluster = factories.cluster("East cluster", *schools, area=area)
    posts = [*zip(heads, schools, strict=True), (organiser, cluster, Job.CLUSTER_SBM), (organiser, schools[0], Job.SBM)]
    Post.objects.bulk_create(factories.new_post(*each) for each in posts)
    return Seven(cluster, schools, heads, organiser)


@pytest.fixture
def seven(db):
    """The seven schools."""
    return assemble()


@pytest.fixture
def steward(seven):
    """An organiser of the group who works at none of its schools."""
    steward = factories.person("organiser@cluster.example")
    factories.post(steward, seven.cluster)
    return steward


@pytest.fixture
def late(seven):
    """An eighth school, which joined the group later."""
    school = factories.school("School 108", urn=108)
    factories.membership(seven.cluster, school)
    factories.post(factories.person("head@108.example", "Head teacher, School 108"), school)
    return school
