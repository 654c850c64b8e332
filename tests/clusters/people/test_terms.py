"""Terms of office of governors and clerks: set, renewed, and the email before one ends."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters import tasks
from clusters.governors import actions as governors
from clusters.models import HistoryLine, Post
from clusters.people import actions
from clusters.permissions.table import Job
from outbox.models import Email
from tests import factories
from tests.pages import day_in, press, press_after, send, text
from tests.present import in_days
from tests.together import at_once


@pytest.fixture
def post(cast):
    """The post of the governor of Moss Bank, whose term has no end on record."""
    return cast.governor.posts.get()


def ends(post, days=30):
    """`post`, whose last day is in one day less than `days`."""
    post.ends_on = in_days(days)
    post.save()
    return post


def test_an_officer_renews_a_term(cast, sign_in, post, news_to):
    ends(post)

    typed = {"last_on_day": "31", "last_on_month": "8", "last_on_year": "2030"}
    response = send(sign_in(cast.officer), f"/posts/{post.pk}/term/", **typed)

    assert response.request["PATH_INFO"] == f"{cast.moss_bank.get_absolute_url()}people/"
    assert "Term of office ends on 31 August 2030" in text(response)
    assert HistoryLine.objects.of_school(cast.moss_bank).get().text == (
        "renewed the term of office of Governor, Moss Bank as governor at Moss Bank Primary School, "
        "until Saturday 31 August 2030"
    )
    assert "ends on Saturday 31 August 2030" in news_to(cast.governor)[0]


def test_the_type_of_governor_is_chosen_with_the_term_and_stands_beside_it(cast, sign_in, post):
    page, client = f"/posts/{post.pk}/term/", sign_in(cast.officer)
    typed = {"last_on_day": "31", "last_on_month": "8", "last_on_year": "2030", "category": "co_opted"}

    shown = text(send(client, page, **typed))

    assert "Governor. Co-opted governor<br>Term of office ends on 31 August 2030" in shown
    assert '<option value="co_opted" selected>' in text(client.get(page))


def test_a_clerk_is_no_type_of_governor(cast, sign_in):
    clerk = factories.post(factories.person(), cast.moss_bank, Job.GOVERNORS_CLERK)

    assert "Type of governor" not in text(sign_in(cast.officer).get(f"/posts/{clerk.pk}/term/"))


def test_a_head_teacher_has_no_term(cast, sign_in):
    assert sign_in(cast.officer).get(f"/posts/{cast.member.posts.get().pk}/term/").status_code == 403


@pytest.mark.parametrize(("ended_in", "new_end"), [(0, 100), (30, 0)])
def test_neither_a_term_that_is_over_nor_a_day_that_has_gone_can_be_set(cast, post, ended_in, new_end):
    ends(post, ended_in)

    with pytest.raises(ValidationError):
        governors.set_term(post, ends_on=in_days(new_end), by=cast.officer)


def test_sixty_days_before_those_who_look_after_the_school_are_told_once(cast, post, news_to):
    clerk = factories.person("clerk@mossbank.example", "Clerk, Moss Bank")
    factories.post(clerk, cast.moss_bank, Job.GOVERNORS_CLERK)
    ends(post, 61)
    tasks.tell_of_terms()
    assert not Email.objects.exists()
    ends(post, 60)

    for _ in range(2):
        tasks.tell_of_terms()

    emails = Email.objects.order_by("pk")
    assert [email.recipient for email in emails] == [cast.governor, clerk, cast.member]
    assert len(news_to(cast.officer)) == 1
    assert "tell the council’s governance officer" in emails[2].text
    assert f"Your term as governor at Moss Bank Primary School ends on {post.last_day:%A}" in emails[0].text
    assert "Governor, Moss Bank’s term" in emails[1].text


@pytest.mark.parametrize("was_warned", [True, False])
def test_whoever_was_warned_of_a_term_hears_its_new_last_day(post, cast, news_to, was_warned):
    ends(post)
    if was_warned:
        tasks.tell_of_terms()

    for days in (5000, 1000):
        post = governors.set_term(post, ends_on=in_days(days), by=cast.officer)

    assert not news_to(cast.officer)
    assert len(news_to(post.user)) == 1
    assert [line.endswith(f"now ends on {post.last_day:%A %-d %B %Y}") for line in news_to(cast.member)] == [
        True
    ] * was_warned


def test_a_renewed_term_is_told_of_again_in_its_time(post, cast):
    ends(post)
    tasks.tell_of_terms()
    Post.objects.filter(pk=post.pk).update(ends_on=in_days(40))

    tasks.tell_of_terms()

    assert Email.objects.to(cast.governor).count() == 2


def test_nobody_is_asked_to_renew_a_term_at_a_school_that_closes(cast, post):
    ends(post, 30)
    cast.moss_bank.closes_on = in_days(29)
    cast.moss_bank.save()

    tasks.tell_of_terms()

    assert not Email.objects.exists()


def test_no_email_for_heads_for_who_resigned_and_for_who_never_joined(cast, post):
    actions.end(post, ends_on=in_days(20), by=cast.officer)
    ends(cast.member.posts.get())
    invited = factories.person(joined_at=None, is_active=False)
    ends(factories.post(invited, cast.moss_bank, Job.GOVERNORS_CLERK))

    tasks.tell_of_terms()

    assert not Email.objects.filter(template="clusters/people/emails/term").exists()


@pytest.mark.django_db(transaction=True)
def test_two_workers_tell_once(cast, post):
    ends(post)

    at_once(*[lambda: governors.tell_of_term(post)] * 2)

    assert Email.objects.to(cast.governor).count() == 1


def test_officers_read_which_roles_in_groups_outlast_a_term(cast, post, news_to):
    factories.post(cast.governor, cast.governors, Job.CHAIR)
    ends(post)

    tasks.tell_of_terms()

    assert "They stay chair of North governors until you remove them" in news_to(cast.officer)[-1]


def test_whoever_renews_a_term_is_warned_that_the_governor_is_leaving(cast, sign_in, post):
    client, page = sign_in(cast.officer), f"/posts/{post.pk}/term/"
    actions.end(post, ends_on=in_days(30), by=cast.governor)
    assert "Leaves on 22 December 2026" in text(client.get(f"/schools/{post.school_id}/people/"))

    asked = client.get(page)
    renewed = press(client, asked, **day_in("last_on", in_days(400)))

    assert "is leaving" in text(asked)
    assert "Term of office ends on 28 December 2027" in text(renewed)
    assert "is leaving" not in text(client.get(page))


def test_renewing_on_a_page_left_open_keeps_the_type_that_a_colleague_chose(cast, sign_in):
    post = cast.governor.posts.get()
    Post.objects.filter(pk=post.pk).update(ends_on="2027-09-01", category="parent")
    url, renewed = reverse("clusters:term", args=[post.pk]), day_in("last_on", date(2030, 8, 31))

    press_after(sign_in(cast.officer), sign_in(cast.officer), url, {"category": "staff"}, **renewed)

    post.refresh_from_db()
    assert (post.category, post.last_day) == ("staff", date(2030, 8, 31))


def test_nobody_is_asked_to_renew_a_term_that_the_next_one_follows(cast, post):
    ends(post, 30)
    factories.post(cast.governor, cast.moss_bank, post.job, starts_on=in_days(30))

    tasks.tell_of_terms()

    assert not Email.objects.exists()
