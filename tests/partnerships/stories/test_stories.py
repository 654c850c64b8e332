"""Stories that members share with each other."""

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from outbox import actions as outbox
from partnerships.models import Story
from partnerships.stories import actions
from tests.leaving import school_leaves
from tests.pages import pages_in, queries, send, text
from tests.together import at_once

page = pages_in("partnerships")


@pytest.fixture
def story(cast, partnership):
    story = Story(group=partnership, title="Reading at lunchtime", text="It **works**.", school=cast.moss_bank)
    return actions.share(story, by=cast.member)


@pytest.fixture
def member(cast, sign_in):
    return sign_in(cast.member)


def test_a_member_shares_a_story_and_the_others_are_told(cast, lead, member, page, told, history):
    typed = {
        "kind": "solution",
        "reach": "members",
        "title": "One minibus",
        "text": "We share it.",
        "school": cast.moss_bank.pk,
    }
    assert cast.lead
    assert "2 other people see this in their daily summary" in text(member.get(page("share_story")))

    shown = text(send(member, page("share_story"), **typed))

    assert "Your story is shared." in shown
    assert "Shared by Head teacher, Moss Bank" in shown
    line = ["Head teacher, Moss Bank shared this story with Learning partnership"]
    assert told() == {cast.organiser.email: line, cast.lead.email: line}
    assert history() == ["shared the story “One minibus”"]
    assert "One minibus" in text(lead.get(page("stories")))


def test_markdown_is_shown_and_nothing_runs(member, page, story):
    Story.objects.update(text="**Well** done <script>alert(1)</script>")

    shown = text(member.get(page("story", story)))

    assert "<strong>Well</strong>" in shown
    assert "<script>alert" not in shown


def test_only_its_author_and_the_lead_change_a_story(cast, sign_in, lead, page, story):
    cast.partnership.memberships.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())
    typed = {"kind": "problem", "reach": "members", "title": "Shorter", "text": "Less.", "school": cast.moss_bank.pk}

    send(lead, page("change_story", story), **typed)

    story.refresh_from_db()
    assert (story.title, story.school) == ("Shorter", cast.moss_bank)  # which has left since
    assert sign_in(cast.organiser).get(page("change_story", story)).status_code == 403


def test_a_withdrawn_story_is_for_its_author_and_the_lead(cast, sign_in, member, page, story, told, history):
    send(member, page("withdraw_story", story))
    actions.withdraw(story, by=cast.lead)

    assert sum(line.startswith("withdrew") for line in history()) == 1
    people = (cast.member, cast.lead, cast.organiser, cast.officer)
    assert [sign_in(person).get(page("story", story)).status_code for person in people] == [200, 200, 404, 404]
    assert "Reading at lunchtime" not in text(member.get(page("stories")))
    assert told() == {}
    with pytest.raises(ValidationError, match="withdrawn"):
        actions.change(story, seen=story.version, by=cast.member)
    with pytest.raises(ValidationError, match="withdrawn"):
        actions.try_too(Story.objects.get(), cast.brook_lane, has_tried=True, by=cast.organiser)
    story.pk = None
    assert actions.share(story, by=cast.member).pk  # the title is free again


@pytest.mark.django_db(transaction=True)
def test_a_story_shared_twice_at_once_is_kept_once(cast, partnership):
    def share():
        return actions.share(Story(group=partnership, title="Twice", text="Well."), by=cast.member)

    outcomes = at_once(share, share)

    assert sum(isinstance(each, ValidationError) for each in outcomes) == 1
    assert Story.objects.count() == 1


def test_a_closed_group_is_told_nothing(cast, partnership, member, page, told):
    partnership.closed_at = timezone.now()
    partnership.save()

    with pytest.raises(ValidationError, match="Learning partnership was closed"):
        actions.share(Story(group=partnership, title="Still here", text="Is anyone?"), by=cast.member)

    assert told() == {}


def test_what_is_too_long_to_read_is_refused(member, page):
    shown = text(send(member, page("share_story"), kind="problem", title="Everything", text="x" * 20_001))

    assert "Your story must be 20000 characters or fewer. It has 20001" in shown
    assert not Story.objects.exists()


def test_groups_of_every_kind_share_stories(cast, member, sign_in):
    address = f"/groups/{cast.cluster.slug}/stories/"

    send(member, f"{address}new/", kind="problem", reach="members", title="One minibus", text="We need two.")

    assert "One minibus" in text(sign_in(cast.organiser).get(address))
    assert sign_in(cast.outsider).get(address).status_code == 404


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, partnership, member, page, rows):
    for number in range(rows):
        story = Story.objects.create(group=partnership, title=f"Story {number}", text="Well", shared_by=cast.member)

    assert [queries(member, page(name)) for name in ("stories", "share_story")] == [4, 6]
    assert [queries(member, page(f"{verb}_story", story)) for verb in ("change", "withdraw")] == [6, 4]
    assert queries(member, page("story", story)) == 5


@pytest.mark.parametrize(
    ("text", "opening"),
    [
        ("We share one.\r\n\r\n- cheaper", "We share one."),
        ("# Why\n\nIt’s cheaper.", "It’s cheaper."),
        ("# Why", ""),
        ("We joined\n#BookWeek in May.", "We joined\n#BookWeek in May."),
        ("# Why\r\nIt’s cheaper.", "It’s cheaper."),
    ],
)
def test_a_list_of_stories_shows_how_each_begins(text, opening):
    assert Story(text=text).opening == opening


def test_a_school_that_left_withdraws_a_public_story_about_it(cast, sign_in):
    about = {"group": cast.partnership, "school": cast.moss_bank, "reach": Story.Reach.PUBLIC}
    story = Story.objects.create(title="Ours", text="We read daily.", shared_by=cast.member, **about)
    school_leaves(cast.moss_bank, cast.partnership, by=cast.member)
    client = sign_in(cast.sbm)

    shown = text(client.get(story.get_absolute_url()))

    assert page("withdraw_story", story) in shown
    assert page("change_story", story) not in shown
    assert str(cast.member) not in shown
    assert page("stories", cast.partnership) not in text(client.get(page("withdraw_story", story)))
    assert "“Ours” is withdrawn" in text(send(client, page("withdraw_story", story)))


def test_whoever_gets_no_summary_still_hears_that_their_story_was_changed(cast, news_to):
    outbox.choose_summary(cast.member.pk, is_wanted=False)
    story = actions.share(Story(group=cast.cluster, title="Reading", text="We read."), by=cast.member)
    story.text = "We read aloud."

    actions.change(story, seen=story.version, by=cast.organiser)

    assert news_to(cast.member) == [f"Reading: {cast.organiser} changed your story"]


def test_whoever_shared_a_story_hears_that_someone_else_withdrew_it(cast, story, news_to):
    actions.withdraw(story, by=cast.lead)

    assert "withdrew your story" in news_to(cast.member)[0]


def test_nobody_shares_a_story_in_the_name_of_another_school(cast, member, page):
    typed = {"kind": "problem", "reach": "public", "title": "Our roof leaks", "text": "It has for years."}

    send(member, page("share_story"), **typed, school=cast.brook_lane.pk)

    assert not Story.objects.exists()
