"""Who is certified in the demo, who needs someone to cover, and what software the Catholic schools buy together."""

from datetime import timedelta

from clusters.models import Qualification
from clusters.permissions.table import Job
from clusters.qualifications import actions as qualifications
from devtools.demo import catholic
from devtools.demo.lookup import (
    day,
    due_in_term,
    heads,
    holder,
    last_month,
    moment,
    on,
    organiser,
    put_in_post,
    school,
    school_day,
    school_day_in,
    schools,
)
from devtools.demo.names import someone_at
from devtools.demo.sharing import agree
from resources.contracts import actions as contracts
from resources.cover import actions
from resources.models import Contract, ContractMember, CoverRequest, SupplyPerson, Work
from resources.supply import actions as supply
from resources.uses import actions as uses
from resources.uses.models import first_of_month

SAFELY = "IOSH Managing Safely"
# (URN, days until it must be renewed)
CERTIFIED = [(990009, 85), (990017, 455), (990030, 745), (990063, 50)]
WITHOUT_ACCOUNT = (990061, "Norman Pugh", 595)
# (URN, name, kind of work, what they can do, days of the week)
SUPPLY = [
    (990002, "Yasmin Akhtar", Work.SPECIALIST, "English as an additional language; speaks Urdu and Polish", [0, 2]),
    (990004, "Graham Cole", Work.TEACHER, "Years 3 to 6, and French", [1, 3, 4]),
    (990005, "Bronwen Hughes", Work.SPECIALIST, "Speech and language therapy", [3]),
]
OFFICE_SOFTWARE = (
    "Registers, letters home and dinner money. Each school keeps its own data; the diocese signs for all of them."
)


def build(made):
    """Certify site staff, ask for cover in two groups, and record the contract."""
    _certify()
    north, area = made["North primary cluster"], made["St Oswald’s area"]
    _ask(
        area,
        990023,
        Work.CARETAKER,
        11,
        7,
        15,
        SAFELY,
        "Opens the building, checks the boiler and lets the window fitters in.",
        pence=16_50,
        vat=20,
    )
    _ask(
        north,
        990002,
        Work.TEACHER,
        6,
        9,
        15,
        "",
        "Year 3. Plans and books are ready; the teaching assistant knows the class.",
        pence=32_00,
    )
    arranged = _ask(
        north, 990005, Work.ASSISTANT, 9, 9, 12, "", "One pupil in year 1 needs one-to-one support.", asked=-3
    )
    _accept(arranged, 990004, -2)
    given_on = last_month() - 1
    given = _ask(
        north, 990004, Work.TEACHER, given_on, 9, 15, "", "Year 5, with plans.", pence=32_00, asked=given_on - 5
    )
    agree(_accept(given, 990001, given_on - 4), 6)
    with on(first_of_month()), due_in_term(north):
        uses.charge(school(990004))  # for the minibus and the teacher of Moss Bank
    _list(north)
    _software(made[catholic.NAME])
    _reading(north)


def _certify():
    for urn, left in CERTIFIED:
        site = holder(urn, "site_manager")
        _record(urn, left, user=site)
    urn, name, left = WITHOUT_ACCOUNT
    _record(urn, left, name=name, school=school(urn), job="Caretaker")


def _record(urn, left, **who):
    renew_by = school_day_in(left)
    awarded_on = renew_by - timedelta(days=3 * 365)
    held = Qualification(
        title=SAFELY, awarded_by="Beacon Safety Training", awarded_on=awarded_on, renew_by=renew_by, **who
    )
    with on(school_day(-30)):
        qualifications.record(held, school=school(urn), by=holder(urn))


def _list(group):
    """People of three schools whom the others can ask for."""
    with on(school_day(-20)):
        for urn, name, work, skills, days in SUPPLY:
            at, head = school(urn), holder(urn)
            person = put_in_post(at, f"supply.{urn}@demo.example", name, Job.TEACHER, by=head)
            entry = SupplyPerson(group=group, school=at, person=person, work=work, skills=skills, days=days)
            entry.checked_on = day(-100)
            supply.ask(entry, by=head)
            supply.agree(entry, skills=skills, days=days, by=person)


def _ask(group, urn, work, number, hour, until, qualification, note, *, pence=None, vat=None, asked=-1):
    """A request of a school to the others of `group` for the school day `number`, `asked` on another, for `pence` an
    hour or for nothing."""
    at, when = school(urn), school_day(number)
    with on(school_day(asked)):
        cover = CoverRequest(
            group=group,
            school=at,
            work=work,
            qualification=qualification,
            starts_at=moment(when, hour),
            ends_at=moment(when, until),
            location=f"Reception, {at.name}",
            note=note,
        )
        cover.set_rate(pence, vat)
        return actions.ask(cover, by=holder(urn))


def _accept(cover, urn, number):
    lender = school(urn)
    with on(school_day(number)):
        return actions.accept(cover, school=lender, name=someone_at(lender), by=holder(urn))


def _software(group):
    """Eighteen of the 21 schools are in it; notice has to be given within a month."""
    recorded_on = day(-290)
    contract = Contract(
        group=group,
        supplier="Larchwood Systems",
        title="School office software",
        starts_on=day(-280),
        ends_on=school_day_in(140),
        notice_on=school_day(15),
        renews_on=school_day_in(140),
        alone_pence=1_180_00,
        together_pence=864_00,
        reference="LS-20418",
        signed_by="Diocese of Northmoor",
        note=OFFICE_SOFTWARE,
        recorded_at=moment(recorded_on, 10),
    )
    members = schools(catholic.MEMBERS)
    prices = {"alone_pence": contract.alone_pence, "together_pence": contract.together_pence}
    with on(recorded_on):
        contracts.record(contract, schools=members, by=holder(990009, "sbm"))
        for at, head in heads(each.urn for each in members[:18]):
            member = ContractMember(contract=contract, school=at, starts_on=contract.starts_on, **prices)
            contracts.join(member, by=head)


def _reading(group):
    """A contract of North cluster that has just begun, so that the portal has added its invoice for the first year."""
    starts_on = school_day(-3)
    contract = Contract(
        group=group,
        supplier="Lantern Books",
        title="Online reading library",
        starts_on=starts_on,
        ends_on=starts_on + timedelta(days=365),
        alone_pence=480_00,
        together_pence=345_00,
        vat_percent=20,
        payer=school(990002),
        signed_by="Organiser of North cluster",
    )
    prices = {"alone_pence": contract.alone_pence, "together_pence": contract.together_pence}
    with on(school_day(-12)):
        contracts.record(contract, schools=[], by=organiser(group))
        for at, head in heads([990001, 990002, 990003, 990004, 990005]):
            contracts.join(ContractMember(contract=contract, school=at, starts_on=starts_on, **prices), by=head)
    with on(starts_on):
        contracts.invoice(contract)
