"""Stories for everyone, and schools that tried the same."""

import pytest
from django.utils import timezone

from home.actions import close_group
from partnerships.models import Story
from partnerships.stories import actions
from tests.pages import press, submit, text, words


@pytest.fixture
def story(cast, partnership):
    story = Story(group=partnership, title="One minibus", text="We share it.", reach="public", school=cast.moss_bank)
    return actions.share(story, by=cast.member)


def test_everyone_reads_a_public_story_and_no_name_in_it(client, cast, page, story):
    shown = text(client.get(page("story", story)))

    assert "We share it." in shown
    assert cast.member.name not in shown
    assert "One minibus" in text(client.get(cast.partnership.get_absolute_url()))


@pytest.mark.parametrize("change", [{"reach": "members"}, {"withdrawn_at": "2026-12-01T09:00Z"}])
def test_others_learn_nothing_of_a_story_that_is_not_for_them(client, cast, sign_in, page, story, change):
    Story.objects.update(**change)

    assert client.get(page("story", story)).url.startswith("/account/login/")
    assert sign_in(cast.outsider).get(page("story", story)).status_code == 404
    assert "One minibus" not in text(client.get(cast.partnership.get_absolute_url()))


def test_another_school_tried_it_too_and_can_take_that_back(cast, sign_in, page, story, news_to):
    head = sign_in(cast.organiser)
    pressed = {"school": cast.brook_lane.pk, "tried": "1"}
    for _ in range(2):
        head.post(page("try_story", story), pressed)

    shown = head.get(page("story", story))
    assert f"{cast.brook_lane} tried it too." in text(shown)
    assert "tried it too" not in text(sign_in(cast.outsider).get(page("story", story)))
    assert page("change_story", story) not in text(sign_in(cast.sbm).get(page("story", story)))
    assert news_to(cast.member) == [f"One minibus: {cast.brook_lane} tried it too"]
    head.post(page("try_story", story), {"school": cast.brook_lane.pk})
    assert not story.tried_by.exists()
    assert news_to(cast.member) == []


def test_nobody_is_asked_whether_they_tried_a_withdrawn_story(cast, sign_in, page, story):
    Story.objects.update(school=None, withdrawn_at=timezone.now())

    assert "tried this too" not in text(sign_in(cast.member).get(page("story", story)))


def test_several_schools_can_have_tried_it(cast, story):
    actions.try_too(story, cast.brook_lane, has_tried=True, by=cast.organiser)
    actions.try_too(story, cast.college, has_tried=True, by=cast.principal)

    assert story.tried_by.count() == 2


def test_an_author_who_has_left_hears_no_more_of_their_story(cast, story, news_to):
    cast.member.posts.update(ends_on=timezone.localdate())

    actions.try_too(Story.objects.get(), cast.brook_lane, has_tried=True, by=cast.organiser)

    assert news_to(cast.member) == []


def test_only_a_schools_own_people_let_everyone_read_about_it(client, cast, lead, page, story):
    """Nor does someone else get there by making it a story of the whole group first."""
    Story.objects.update(reach="members")

    for typed in ({"school": ""}, {"reach": "public"}):
        press(lead, lead.get(page("change_story", story)), title="Our minibus", **typed)

    story.refresh_from_db()
    assert (story.title, story.school, story.reach) == ("Our minibus", cast.moss_bank, "members")


def test_a_picture_that_the_browser_has_dropped_is_asked_for(cast, sign_in):
    typed = {"title": "Reading", "text": "It worked.", "shows": "A library", "has_consent": "on"}

    shown = submit(sign_in(cast.lead), "partnerships:share_story", cast.partnership.slug, **typed)

    assert "Choose the picture, or remove what you wrote about it" in words(shown)


def test_the_stories_of_a_closed_group_are_no_longer_public(cast, client, story):
    assert client.get(story.get_absolute_url()).status_code == 200

    close_group(cast.partnership, reason="Its work is done", by=cast.lead)

    assert client.get(story.get_absolute_url()).status_code == 302
    assert not Story.objects.public()


@pytest.mark.parametrize(("who", "status"), [("officer", 200), ("adviser", 404)])
def test_an_author_who_only_advises_the_council_now_has_left_their_story(cast, sign_in, page, story, who, status):
    author = getattr(cast, who)
    Story.objects.update(reach="members", shared_by=author)

    for name in "story", "withdraw_story":
        assert sign_in(author).get(page(name, story)).status_code == status


def test_a_school_cannot_say_that_it_tried_its_own_story_too(cast, sign_in, page, story):
    pressed = {"school": cast.moss_bank.pk, "tried": "1"}

    shown = sign_in(cast.member).post(page("try_story", story), pressed, follow=True)

    assert not story.tried_by.exists()
    assert f"This story is about {cast.moss_bank}" in words(shown)


def test_nobody_says_for_another_school_that_it_tried_it_too(cast, sign_in, page, story):
    sign_in(cast.member).post(page("try_story", story), {"school": cast.brook_lane.pk, "tried": "1"})

    assert not story.tried_by.exists()
