"""What the demo's schools lend each other, and who has booked it."""

from datetime import time, timedelta
from decimal import Decimal

from devtools.demo.lookup import holder, last_month, moment, on, school, school_day, school_day_in
from resources import actions as resources
from resources.bookings import actions as bookings
from resources.models import Booking, Gate, Resource
from resources.uses import actions as uses

Kind = Resource.Kind


def build(made):
    """Offer a minibus, halls and people, and book them; some bookings wait for their owners."""
    north = made["North primary cluster"]
    _minibus([north, made["Northmoor Primary Heads"]])
    _hall_and_laboratory([made["Secondary cluster"], made["Northmoor Together"]])
    _people_and_kit([north])
    _meeting_room([north])
    _westfold([made["Westfold cluster"]])


def _minibus(groups):
    """Moss Bank's, with its papers; Brook Lane's request waits, Harrow Edge's is approved."""
    papers = {
        Gate.Kind.PERMIT: school_day_in(400),
        Gate.Kind.INSURANCE: school_day_in(190),
        Gate.Kind.DRIVER: school_day_in(330),
    }
    minibus = _offer(
        990001,
        "Minibus",
        Kind.VEHICLE,
        groups,
        papers,
        description="Drivers need D1 on their licence and our half-hour induction. Bring it back with a full tank.",
        place="Behind the kitchen, School Lane",
        capacity=16,
        gap_minutes=30,
        notice_hours=48,
        rate_pence=45,
        rate_unit="mile",
    )
    _book(minibus, 990002, "Year 4 to the mill museum", 7, 9, 15)
    _approve(_book(minibus, 990003, "Swimming, year 5", 5, 9, 11))
    used_on = last_month()
    used = _book(minibus, 990004, "Year 2 to the farm", used_on, 9, 15, booked=used_on - 14)
    with on(school_day(used_on - 12)):
        bookings.approve(used, by=holder(990001))
    agree(used, 38)
    _book(minibus, 990001, "Football at Larkhill", 4, 13, 16)


def _hall_and_laboratory(groups):
    """Northmoor High's: the hall can be booked at once, the laboratory with approval."""
    hall = _offer(
        990021,
        "Sports hall",
        Kind.ROOM,
        groups,
        description="Four badminton courts, changing rooms and a ramp. Seats 300 for a concert.",
        place="Station Road, east gate",
        capacity=300,
        needs_approval=False,
        gap_minutes=15,
        closes_at=time(21),
        rate_pence=25_00,
        rate_unit="hour",
        vat_percent=0,
    )
    _book(hall, 990001, "Winter concert rehearsal", 10, 13, 15)
    _book(hall, 990023, "Netball tournament", 11, 9, 15)
    laboratory = _offer(
        990021,
        "Science laboratory",
        Kind.ROOM,
        groups,
        description="For year 6 visitors with their teacher. A technician is there.",
        place="Block B, first floor",
        capacity=32,
    )
    _book(laboratory, 990016, "Year 6 electricity day", 13, 10, 14)


def _people_and_kit(groups):
    """A specialist teacher, whom Moss Bank has asked for, and a kit that anyone may take."""
    teacher = _offer(
        990003,
        "Speech and language teacher",
        Kind.PERSON,
        groups,
        {Gate.Kind.CHECKS: school_day_in(250)},
        description="Observes, advises and writes a plan with the class teacher. Half days.",
        notice_hours=72,
        rate_pence=38_00,
        rate_unit="hour",
    )
    _book(teacher, 990001, "Two children in reception", 9, 9, 12)
    _approve(_book(teacher, 990004, "Assessment, year 1", 6, 9, 12))
    visit = _book(teacher, 990001, "Hearing checks, year 2", -4, 9, 12, booked=-12)
    with on(school_day(-10)):
        bookings.approve(visit, by=holder(990003))
    with on(school_day(-2)):
        uses.state(visit, quantity=Decimal(3), by=holder(990003))
    kit = _offer(
        990002,
        "Forest school kit",
        Kind.EQUIPMENT,
        groups,
        description="Tarpaulins, ropes and tools for 15 children.",
        place="Ask at the office",
        needs_approval=False,
    )
    _book(kit, 990001, "Forest week, year 2", 15, 8, 17)


def _meeting_room(groups):
    """Brook Lane's, which the cluster's meetings and courses can hold."""
    _offer(
        990002,
        "Community room",
        Kind.ROOM,
        groups,
        description="A long table, a screen and a kettle.",
        place="By the main entrance",
        capacity=20,
        needs_approval=False,
    )


def _westfold(groups):
    hall = _offer(
        990025,
        "Assembly hall",
        Kind.ROOM,
        groups,
        description="With a stage and a piano.",
        place="Station Road",
        capacity=180,
    )
    _book(hall, 990026, "Year 2 play", 12, 9, 12)


def agree(row, quantity):
    """Let both schools say on the next day how much of `row` was used."""
    with on(row.ends_at.date() + timedelta(days=1)):
        for at in (row.lender, row.school):
            uses.state(row, quantity=Decimal(quantity), by=holder(at.urn))


def _offer(owner, name, kind, groups, papers=None, **more):
    with on(school_day(-60)):
        resource = Resource(owner=school(owner), name=name, kind=kind, **more)
        return resources.offer(resource, groups=groups, gates=papers, by=holder(owner))


def _book(resource, urn, purpose, number, hour, until, *, booked=-2):
    """A booking for the school day `number`, which was `booked` on another."""
    when = school_day(number)
    with on(school_day(booked)):
        booking = Booking(
            resource=resource,
            school=school(urn),
            purpose=purpose,
            starts_at=moment(when, hour),
            ends_at=moment(when, until),
        )
        return bookings.book(booking, by=holder(urn))


def _approve(booking):
    with on(school_day(-1)):
        bookings.approve(booking, by=holder(booking.resource.owner.urn))
