"""Who is certified at the schools of a group, and the course that those need who must renew soon."""

from django.urls import reverse

from clusters.models import Qualification
from tests import factories
from tests.pages import text

FIRST_AID = {"title": "First aid", "awarded_on": "2024-01-01"}


def test_a_group_sees_where_someone_is_certified_and_names_of_its_own_school_alone(cast, sign_in):
    caretaker = factories.person(name="Brook Lane’s caretaker")
    factories.post(caretaker, cast.brook_lane, "site_manager")
    Qualification.objects.create(user=caretaker, renew_by="2027-03-01", **FIRST_AID)
    Qualification.objects.create(user=caretaker, renew_by="2025-03-01", **FIRST_AID)
    Qualification.objects.create(name="Jo Hill", school=cast.moss_bank, renew_by="2028-03-01", **FIRST_AID)
    Qualification.objects.create(user=cast.outsider, renew_by="2027-03-01", **FIRST_AID)
    client = sign_in(cast.sbm)

    shown = text(client.get(reverse("training:group_qualifications", args=[cast.cluster.slug])))

    assert "2 people in 2 of 2 schools" in shown
    assert "1 person in 1 school must renew it before June 2027." in shown
    assert "next renewal 1 March 2027" in shown
    assert "Jo Hill, until 1 March 2028" in shown
    assert "caretaker" not in shown


def test_a_course_for_those_who_must_renew_is_filled_in(cast, sign_in):
    for _ in range(2):
        Qualification.objects.create(user=factories.person(), renew_by="2027-03-01", **FIRST_AID)
    for each in Qualification.objects.all():
        factories.post(each.user, cast.moss_bank, "teacher")
    client = sign_in(cast.organiser)
    page = client.get(reverse("training:group_qualifications", args=[cast.cluster.slug])).content.decode()
    link = page.partition(reverse("training:commission", args=[cast.cluster.slug]))[2].partition('"')[0]

    form = client.get(reverse("training:commission", args=[cast.cluster.slug]) + link.replace("&amp;", "&"))

    filled = {name: form.context["form"][name].value() for name in ("title", "award", "maximum", "places_per_school")}
    assert filled == {"title": "First aid", "award": "First aid", "maximum": "2", "places_per_school": "2"}
