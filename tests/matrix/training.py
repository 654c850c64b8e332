"""Pages of training: courses, their sessions and places, and staff qualifications."""

from datetime import date

from django.core.files.base import ContentFile

from clusters.models import Qualification
from outbox.models import label_of
from tests.matrix.outcomes import table
from training.feedback.links import link_to_answer
from training.models import Certificate, Course, Event, Place, Session, Swap, Ticket

PAGES = table(
    """
                            anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
training:add_session        in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:attendance         in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:stand_in           in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:cancel             in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:cancel_place       in   -   -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
training:cancel_session     in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:hold_session_room  in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:change             in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:change_session     in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:commission         in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   no    no  yes
training:confirm            in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:detail             in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
training:everyone           in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:group              in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
training:group_qualifications in -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   no    no  yes
training:invite             in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:list               in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
training:names              in   -   -    -   yes no  yes  yes  yes no    no   no   no    -    -     -   no
training:swap_days          in   -   -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
training:give_place         in   -   -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
training:swap               in   -   -    -   yes -   yes  yes  yes -     -    -    -     -    -     -   -
training:let_book           in   no  no   no  no  no  yes  no   no  no    no   no   no    no   no    no  no
training:book_for           in   -   -    -   -   -   -    -    -   -     -    yes  -     -    -     -   -
training:open               in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:qualifications     in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
training:qualifications_csv in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
training:correct_qualification in -  -    -   yes -   yes  -    -   -     -    -   -     -    -     -   -
training:record_qualification in no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
training:certificate        in   -   yes  -   yes -   yes  -    yes -     -    yes  -     -    -     -   yes
training:reserve            in   -   -    -   yes no  yes  yes  yes no    no   no   no    -    -     -   no
training:correct_name       in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:results            in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:stop_waiting       in   -   -    -   no  no  yes  no   yes no    no   no   no    -    -     -   no
training:take               in   -   -    -   no  no  yes  no   yes no    no   no   no    -    -     -   no
training:share_cost         in   -   -    -   yes no  yes  yes  yes no    no   yes  no    -    -     -   no
training:change_event       in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:publish_event      in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:invite_groups      in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:cancel_event       in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:guests             in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:add_walk_in        in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:let_in             in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:remove_guest       in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     -   yes
training:plan_event         in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   no    no  yes
training:event              in   -   yes  yes yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
training:event_ics          in   -   yes  yes yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
training:programme          in   -   yes  yes yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
training:events             yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
training:events_ics         yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
training:ticket             yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
training:cancel_ticket      yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
training:feedback           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
"""
)


def stage(cast):
    """A course of the heads' cluster in Ashworth, with a session and a place of Moss Bank."""
    course = Course.objects.create(
        group=cast.cluster,
        title="IOSH Managing Safely",
        provider="Safety Trainers",
        places_per_school=2,
        minimum=2,
        maximum=20,
        decide_on=date(2027, 1, 4),
        free_until=date(2027, 1, 4),
        net_pence=125_000,
        commissioned_by=cast.organiser,
        opened_at="2026-11-01T09:00Z",
    )
    session = Session.objects.create(
        course=course, starts_at="2027-01-14T09:00Z", ends_at="2027-01-14T16:00Z", room="Hall", capacity=20
    )
    held = {"asked_at": "2026-11-02T09:00Z", "reserved_at": "2026-11-02T09:00Z"}
    place = Place.objects.create(course=course, school=cast.moss_bank, asked_by=cast.sbm, session=session, **held)
    schools = {"from_school": cast.moss_bank, "to_school": cast.brook_lane}
    swap = Swap.objects.create(place=place, place_version=place.version, offered_by=cast.sbm, **schools)
    day = Session.objects.create(
        course=Course.objects.create(
            group=cast.cluster,
            title="Every child talks",
            provider="North cluster",
            places_per_school=20,
            minimum=1,
            maximum=20,
            decide_on=date(2027, 3, 11),
            free_until=date(2027, 3, 11),
            net_pence=0,
            commissioned_by=cast.organiser,
            opened_at="2026-11-01T09:00Z",
            confirmed_at="2026-11-01T09:00Z",
        ),
        starts_at="2027-03-11T09:00Z",
        ends_at="2027-03-11T15:00Z",
        room="Hall",
        capacity=20,
    )
    event = Event.objects.create(course=day.course, session=day, kind="Conference")
    ticket = Ticket.objects.create(event=event, user=cast.member, confirmed_at="2026-11-02T09:00Z")
    awarded = {"user": cast.site_manager, "title": "Ladders", "awarded_on": date(2026, 1, 14)}
    file = {"file_name": "ladders.txt", "content_type": "text/plain", "size": 7, "uploaded_by": cast.organiser}
    certificate = Certificate.objects.create(
        qualification=Qualification.objects.create(source=label_of(place), **awarded),
        file=ContentFile(b"Ladders", "ladders.txt"),
        **file,
    )
    of_event = ("event", "event_ics", "programme", "change_event", "publish_event", "invite_groups", "cancel_event")
    return {
        **{f"training:{page}": event.pk for page in (*of_event, "guests", "let_in", "add_walk_in", "remove_guest")},
        "training:ticket": ticket.token,
        "training:cancel_ticket": ticket.token,
        "training:feedback": link_to_answer(place).rstrip("/").rpartition("/")[2],
        "slug": cast.cluster.slug,
        "school": cast.moss_bank.pk,
        "training": course.pk,
        "training:change_session": session.pk,
        "training:cancel_session": session.pk,
        "training:hold_session_room": session.pk,
        "training:attendance": session.pk,
        "training:stand_in": session.pk,
        **{f"training:{page}": place.pk for page in ("cancel_place", "swap_days", "give_place")},
        "training:swap": swap.pk,
        "training:book_for": cast.cluster.memberships.get(school=cast.moss_bank).pk,
        "training:everyone": session.pk,
        "training:correct_name": session.pk,
        "training:results": session.pk,
        "training:certificate": certificate.qualification_id,
        "training:correct_qualification": Qualification.objects.create(**awarded).pk,
    }
