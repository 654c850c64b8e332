"""The people of the tests: few, fixed, and with an outsider who holds high office elsewhere, so that a leak shows."""

from dataclasses import dataclass
from functools import cached_property

from accounts.models import User
from clusters.models import Grant, Group, LocalAuthority, Post, School
from clusters.permissions.table import Job
from tests import factories


@dataclass
class Circle:
    """People who each have one thing to do with a group, and nothing with anything else in Ashworth."""

    group: Group
    granted_by: User

    @cached_property
    def chair(self) -> User:
        return self._holder("chair")

    @cached_property
    def vice_chair(self) -> User:
        return self._holder("vice_chair")

    @cached_property
    def cluster_sbm(self) -> User:
        return self._holder("cluster_sbm")

    @cached_property
    def clerk(self) -> User:
        return self._holder("clerk")

    @cached_property
    def auditor(self) -> User:
        """Was granted the group's accounts."""
        auditor = factories.person(f"auditor@{self.group.slug}.example", f"Auditor, {self.group}")
        Grant.objects.create(group=self.group, what="accounts", to_person=auditor, granted_by=self.granted_by)
        return auditor

    @cached_property
    def reader(self) -> User:
        """Governor of a school elsewhere, whose governors' group was granted the group's papers."""
        area = factories.authority("802", "Elsewhere")
        school = factories.school(f"Reading Primary School, {self.group}", area=area)
        readers = factories.governor_group(f"Readers of {self.group}", school, area=area)
        reader = factories.person(f"reader@{self.group.slug}.example", f"Reader, {self.group}")
        factories.post(reader, school, Job.GOVERNOR)
        Grant.objects.create(group=self.group, what="papers", to_group=readers, granted_by=self.granted_by)
        return reader

    def _holder(self, job):
        holder = factories.person(f"{job}@{self.group.slug}.example", f"{job}, {self.group}")
        factories.post(holder, self.group, job)
        return holder


@dataclass
class Cast:
    """Ashworth: a cluster of two schools with a matching governor group. Elsewhere: the outsider's cluster."""

    ashworth: LocalAuthority
    elsewhere: LocalAuthority
    moss_bank: School
    brook_lane: School
    far_away: School
    cluster: Group
    governors: Group
    foreign_cluster: Group
    member: User
    """Head teacher of Moss Bank."""
    organiser: User
    """Head teacher of Brook Lane, organiser of the cluster."""
    sbm: User
    """School business manager of Moss Bank."""
    governor: User
    """Governor of Moss Bank: in the governor group, not in the heads' cluster."""
    officer: User
    """Governance officer of Ashworth."""
    outsider: User
    """Head teacher, organiser and governance officer elsewhere; nothing in Ashworth."""

    @cached_property
    def partnership(self) -> Group:
        """A partnership of the two schools, for the tests that ask for it."""
        return factories.partnership("Learning partnership", self.moss_bank, self.brook_lane)

    @cached_property
    def lead(self) -> User:
        """Organiser of the partnership, and nothing else anywhere."""
        lead = factories.person("lead@partnership.example", "Lead, Learning partnership")
        factories.post(lead, self.partnership)
        return lead

    @cached_property
    def deputy(self) -> User:
        """Deputy head of Moss Bank, who may stand in for its head teacher."""
        return self._employed("deputy", self.moss_bank, Job.DEPUTY)

    @cached_property
    def site_manager(self) -> User:
        """Site manager of Moss Bank: someone who works there and has no say in a group."""
        return self._employed("site_manager", self.moss_bank, Job.SITE_MANAGER)

    @cached_property
    def lender(self) -> User:
        """School business manager of Brook Lane, which lends and pays what others use."""
        lender = factories.person("sbm@brooklane.example", "Business manager, Brook Lane")
        factories.post(lender, self.brook_lane, Job.SBM)
        return lender

    @cached_property
    def ferndale(self) -> School:
        """A third school of the cluster, for the tests that ask for it."""
        school = factories.school("Ferndale Primary School")
        factories.membership(self.cluster, school)
        return school

    @cached_property
    def third(self) -> User:
        """Head teacher of Ferndale."""
        third = factories.person("head@ferndale.example", "Head teacher, Ferndale")
        factories.post(third, self.ferndale)
        return third

    @cached_property
    def college(self) -> School:
        """A college in the cluster and in the partnership, for the tests that ask for it."""
        college = factories.partner("East College", area=self.ashworth)
        for group in (self.cluster, self.partnership):
            factories.membership(group, college)
        return college

    @cached_property
    def principal(self) -> User:
        """Leads the college."""
        return self._employed("principal", self.college, Job.HEAD)

    @cached_property
    def finance_manager(self) -> User:
        """Looks after the college's money."""
        return self._employed("finance", self.college, Job.SBM)

    @cached_property
    def lecturer(self) -> User:
        """Teaches at the college and has no say in a group."""
        return self._employed("lecturer", self.college, Job.TEACHER)

    @cached_property
    def stranger(self) -> User:
        """Leads another college of Ashworth, which is in no group."""
        return self._employed("stranger", factories.partner("West College", area=self.ashworth), Job.HEAD)

    @cached_property
    def adviser(self) -> User:
        adviser = factories.person("adviser@ashworth.example", "Adviser, Ashworth")
        factories.post(adviser, self.ashworth, "adviser")
        return adviser

    @cached_property
    def of_cluster(self) -> Circle:
        return Circle(self.cluster, self.organiser)

    @cached_property
    def of_partnership(self) -> Circle:
        return Circle(self.partnership, self.lead)

    def _employed(self, title, school, job):
        person = factories.person(f"{title}@{school.urn or school.pk}.example", f"{title}, {school}")
        factories.post(person, school, job)
        return person


def assemble():
    """Put the cast on the stage."""
    ashworth, elsewhere = factories.authority(), factories.authority("802", "Elsewhere")
    moss_bank, brook_lane, far_away = School.objects.bulk_create(
        factories.new_school(f"{name} Primary School", area=area)
        for name, area in [("Moss Bank", ashworth), ("Brook Lane", ashworth), ("Far Away", elsewhere)]
    )
    schools = (moss_bank, brook_lane)
    cluster = factories.cluster("North cluster", *schools, area=ashworth)
    governors = factories.governor_group("North governors", *schools, area=ashworth, matched_cluster=cluster)
    foreign = factories.cluster("Far cluster", far_away, area=elsewhere)

    names = {
        "head@mossbank.example": "Head teacher, Moss Bank",
        "head@brooklane.example": "Head teacher, Brook Lane",
        "sbm@mossbank.example": "Business manager, Moss Bank",
        "governor@mossbank.example": "Governor, Moss Bank",
        "officer@ashworth.example": "Governance officer, Ashworth",
        "head@faraway.example": "Head teacher, Far Away",
    }
    people = User.objects.bulk_create(factories.new_person(email, name) for email, name in names.items())
    member, organiser, sbm, governor, officer, outsider = people
    posts = [
        (member, moss_bank),
        (organiser, brook_lane),
        (sbm, moss_bank, Job.SBM),
        (governor, moss_bank, Job.GOVERNOR),
        (outsider, far_away),
        (organiser, cluster),
        (outsider, foreign),
        (officer, ashworth),
        (outsider, elsewhere),
    ]
    Post.objects.bulk_create(factories.new_post(*each) for each in posts)
    return Cast(ashworth, elsewhere, *schools, far_away, cluster, governors, foreign, *people)
