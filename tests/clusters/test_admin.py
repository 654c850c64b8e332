"""What support staff may do with schools, groups and jobs: mostly look."""

import pytest
from django.contrib import admin
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import HistoryLine, LocalAuthority, Post
from clusters.people import actions as posts
from common.admin import ReadOnlyAdmin
from outbox.models import Email, Text
from tests import factories

MODELS = [model for model, each in admin.site._registry.items() if isinstance(each, ReadOnlyAdmin)]


@pytest.fixture
def support(cast, sign_in):
    HistoryLine.objects.create(text="did something", group=cast.cluster, actor=cast.officer)
    organising = cast.organiser.posts.in_groups().get()
    posts.hand_over(organising, cast.member, note="Between us two", by=cast.organiser)
    return sign_in(factories.person("support@portal.example", "Support", is_staff=True, is_superuser=True))


def address(page, model, *args):
    return reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_{page}", args=args)


def test_each_list_opens_and_finds(support, django_assert_max_num_queries):
    for model in MODELS:
        support.get(address("changelist", model))

        with django_assert_max_num_queries(8):
            assert support.get(address("changelist", model)).status_code == 200
        if admin.site._registry[model].search_fields:
            assert support.get(address("changelist", model), {"q": "north"}).status_code == 200


def test_an_email_is_found_by_its_address_its_message_id_or_what_it_is_about(support):
    one, other = (
        Email.objects.create(address=f"{name}@far.example", about=about, expires_at=timezone.now())
        for name, about in (("ann", "meetings.meeting:12"), ("bob", "meetings.meeting:123"))
    )

    def found(term):
        return set(support.get(address("changelist", Email), {"q": term}).context["cl"].result_list)

    assert found("@FAR") == {one, other}
    assert found(f"Message-ID: <{other.message_id}@portal.example>") == {other}
    assert found("meetings.meeting:12 ") == {one}


def test_what_has_consequences_is_changed_elsewhere(support):
    for model in MODELS:
        assert support.get(address("add", model)).status_code == 403
        if row := model.objects.first():
            assert support.post(address("change", model, row.pk), {}).status_code == 403
            assert support.post(address("delete", model, row.pk), {"post": "yes"}).status_code == 403


def test_support_reads_no_note_between_two_people(support):
    page = support.get(address("change", Post, Post.objects.offered().get().pk))

    assert page.status_code == 200
    assert "Between us two" not in page.content.decode()


def test_support_does_not_read_a_text_in_the_heading_of_its_page(support, cast):
    text = Text.objects.create(recipient=cast.member, body="For you alone", expires_at=timezone.now())

    page = support.get(address("change", Text, text.pk))

    assert page.status_code == 200
    assert "For you alone" not in page.content.decode()


@pytest.mark.parametrize(
    "guess",
    [
        "clusters/post/?note__startswith=Between",
        "clusters/grouprequest/?why__contains=a",
        "outbox/email/?body__regex=[A-M]",
        "outbox/text/?answer_url__contains=a",
        "accounts/user/?password__startswith=a",
        "accounts/invitation/?token_hash__gt=8",
    ],
)
def test_support_cannot_guess_hidden_text_by_filtering(support, guess):
    assert support.get(f"/admin/{guess}").status_code == 400


def test_there_is_no_autocomplete(support):
    assert support.get("/admin/autocomplete/?app_label=accounts&model_name=user&field_name=posts").status_code == 404


def test_the_filters_beside_each_list_work(support):
    for model in [*MODELS, User]:
        page = address("changelist", model)
        rows = support.get(page).context["cl"]
        for each in rows.filter_specs:
            *_, last = each.choices(rows)
            assert support.get(page + last["query_string"]).status_code == 200


def test_support_adds_an_authority(support):
    response = support.post(address("add", LocalAuthority), {"code": "350", "name": "Bolton", "nation": "ENG"})

    assert response.status_code == 302
    assert LocalAuthority.objects.filter(code="350", name="Bolton").exists()


@pytest.mark.parametrize("query", [{"job__regex": "("}, {"job__range": "a"}, {"job__exact": "\0"}])
def test_a_list_takes_only_what_its_filters_offer(support, query):
    page = address("changelist", Post)

    assert support.get(page, query).status_code == 400
    assert support.get(page, {"job__exact": "head"}).status_code == 200
