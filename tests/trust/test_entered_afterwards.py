"""Busy schools do things first, and tell the portal afterwards."""

from tests.pages import submit
from tests.present import now
from tests.training.conftest import course, draft, on, opened, reserve
from training import actions
from training.models import Place
from training.places import actions as places

__all__ = ["course", "draft", "now", "on", "opened", "reserve"]

AFTERWARDS = "2027-01-25T09:00Z"


def test_someone_who_chose_no_session_and_simply_came_is_recorded(cast, opened, on, now, sign_in):
    course = opened(on(14), on(21))
    [came], _ = (places.reserve(course, school, by=cast.organiser) for school in (cast.moss_bank, cast.brook_lane))
    actions.confirm(course, by=cast.organiser)
    now.move_to(AFTERWARDS)
    session = course.sessions.first()

    marks = {f"mark_{came.pk}": "attended", f"name_{came.pk}": "Sam Fox"}
    submit(sign_in(cast.organiser), "training:attendance", session.pk, **marks)

    assert list(Place.objects.order_by("pk").values_list("session", "attendance")) == [
        (session.pk, "attended"),
        (None, ""),
    ]


def test_a_course_that_is_confirmed_after_it_ran_is_not_announced(cast, course, reserve, now, emails_to, news_to):
    reserve(cast.moss_bank)
    now.move_to(AFTERWARDS)
    before = len(emails_to(cast.sbm))

    actions.confirm(course, by=cast.organiser)

    assert len(emails_to(cast.sbm)) == before
    assert "confirmed that it went ahead" in news_to(cast.sbm)[-1]
