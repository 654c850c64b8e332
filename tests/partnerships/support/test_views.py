"""A school asks two others for help; one gives it, and both write what changed."""

from functools import partial

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import HistoryLine
from clusters.permissions.table import Job
from outbox.models import Email, News
from partnerships.home import waiting_for
from partnerships.models import HelpOffer, HelpRequest, Story
from partnerships.stories import actions as stories
from partnerships.support import actions
from partnerships.support.models import OPEN_FOR
from tests import factories
from tests.leaving import person_leaves, school_leaves, takes_over
from tests.pages import confirm, pages_in, press, press_after, queries, send, text, today_in, words
from tests.together import overlapping

at = pages_in("partnerships")


@pytest.fixture
def ferndale(cast):
    """The head teacher of the third school, which nobody asks."""
    head = factories.person("head@ferndale.example")
    factories.post(head, cast.ferndale, Job.HEAD)
    return head


@pytest.fixture
def offer(cast, ferndale, sign_in):
    """Moss Bank asks Brook Lane."""
    head = sign_in(cast.member)
    typed = {"theme": "Behaviour", "text": "Lunchtimes are loud.", "schools": cast.brook_lane.pk}
    checked = send(head, at("ask_for_help", cast.cluster), **typed)
    assert "Ask 1 school" in text(checked)
    confirm(head, checked)
    return HelpOffer.objects.get()


@pytest.fixture
def writing(cast, offer):
    """The page on which both write what changed, once Brook Lane helps."""
    actions.accept(actions.offer(offer, text="Come and see.", by=cast.organiser), by=cast.member)
    return at("write_what_changed", offer)


def test_two_schools_work_together_and_write_what_changed(cast, offer, sign_in):
    helper, asker = sign_in(cast.organiser), sign_in(cast.member)
    assert "Can you help with behaviour?" in text(helper.get("/to-do/"))
    offered = press(helper, helper.get(at("help_offer", offer)), text="Come and see our playground.")
    assert offered.request["PATH_INFO"] == at("support", cast.cluster)
    assert "Change the offer" in text(helper.get(at("help_offer", offer)))
    assert "Brook Lane can help with behaviour" in text(asker.get("/to-do/"))
    assert not list(waiting_for(cast.sbm))
    assert "Come and see our playground." in text(asker.get(at("support", cast.cluster)))
    press(asker, asker.get(at("accept_help", offer)))
    assert asker.get(at("accept_help", offer)).url == offer.get_absolute_url()

    send(asker, at("record_visit", offer), **today_in("on"), days="0.5", what="Two lunchtimes")
    wrote = {"title": "Calm lunchtimes", "changed": "Zones on the playground.", "figure": "12 to 3 quarrels a week"}
    send(asker, at("write_what_changed", offer), **wrote)
    assert not Story.objects.exists()
    assert "Calm lunchtimes: is this right?" in text(helper.get("/to-do/"))
    press(helper, helper.get(at("write_what_changed", offer)))

    assert Story.objects.get().group == cast.cluster
    page = text(helper.get(at("support", cast.cluster)))
    for said in ("Calm lunchtimes", "12 to 3 quarrels a week", "<dt>days given</dt><dd>0.5</dd>"):
        assert said in page

    story = Story.objects.get()
    other = stories.share(Story(group=cast.partnership, title="One choir", text="We sing."), by=cast.lead)
    stories.withdraw(other, by=cast.lead)
    assert HelpOffer.objects.get().story == story
    assert "Two schools agreed these words" in text(helper.get(at("change_story", story)))
    send(asker, at("withdraw_story", story))
    assert "Write it with Brook Lane" in text(asker.get(at("write_what_changed", offer)))


def test_what_a_school_asks_is_known_to_nobody_else(cast, offer, ferndale, sign_in):
    other = sign_in(ferndale)

    assert "Behaviour" not in text(other.get(at("support", cast.cluster)))
    assert "Behaviour" not in text(other.get("/to-do/"))
    assert other.get(at("help_offer", offer)).status_code == 404
    assert [email.recipient for email in Email.objects.all()] == [cast.organiser]


def test_the_school_that_asks_cant_offer_for_the_other(cast, offer, sign_in):
    send(sign_in(cast.member), at("help_offer", offer), text="We’d love to.")

    assert not HelpOffer.objects.get().offered_at


def test_a_school_that_changes_the_text_asks_the_other_again(cast, offer, sign_in):
    HelpOffer.objects.update(offered_at="2026-12-01T09:00Z", accepted_at="2026-12-02T09:00Z", offered_by=cast.organiser)
    page = at("write_what_changed", offer)

    send(sign_in(cast.member), page, title="Calm", changed="Zones", figure="")
    send(sign_in(cast.organiser), page, title="Calm", changed="Zones and games", figure="")

    assert not Story.objects.exists()
    assert HelpOffer.objects.get().written_for == cast.brook_lane


def test_who_no_longer_asks_gets_no_more_offers(cast, offer, sign_in):
    asked = sign_in(cast.member).get(at("close_help_request", HelpRequest.objects.get()))
    assert "you can’t accept offers that are still waiting" in text(asked)
    assert "any school whose offer was waiting" in text(press(sign_in(cast.member), asked))

    page = sign_in(cast.organiser).get(at("help_offer", offer))
    assert f"{cast.moss_bank} no longer needs help with this." in text(page)


def test_an_offer_can_be_accepted_after_the_last_day_for_offers(cast, offer, sign_in):
    press(sign_in(cast.organiser), sign_in(cast.organiser).get(at("help_offer", offer)), text="Come and see us.")
    HelpRequest.objects.update(asked_at=timezone.now() - OPEN_FOR)
    head = sign_in(cast.member)
    assert "Come and see us." in text(head.get(at("support", cast.cluster)))

    press(head, head.get(at("accept_help", offer)))

    for person in cast.member, cast.organiser:
        assert "Working together" in text(sign_in(person).get(at("support", cast.cluster)))


def test_nothing_is_recorded_of_help_that_nobody_has_accepted(cast, offer, sign_in):
    head = sign_in(cast.member)

    send(head, at("record_visit", offer), **today_in("on"), days="0.5")
    page = send(head, at("write_what_changed", offer), title="Calm", changed="Zones")

    assert "hasn’t accepted this offer" in text(page)
    assert not offer.visits.exists()
    assert not HelpOffer.objects.get().title


def test_schools_say_what_they_can_help_with(cast, ferndale, sign_in):
    send(sign_in(cast.organiser), at("strengths", cast.brook_lane), themes="Maths in year 3\nForest school")

    assert "Can help with Maths in year 3, Forest school" in text(
        sign_in(cast.member).get(at("ask_for_help", cast.cluster))
    )


@pytest.mark.parametrize("rows", [1, 5])
def test_the_page_takes_the_same_queries_for_few_offers_and_many(cast, ferndale, sign_in, rows):
    for number in range(rows):
        asked = HelpRequest.objects.create(
            group=cast.cluster, school=cast.moss_bank, theme=f"Theme {number}", text="Why", asked_by=cast.member
        )
        asked.offers.create(school=cast.brook_lane)
    client = sign_in(cast.member)
    client.get(at("support", cast.cluster))

    assert queries(client, at("support", cast.cluster)) == 11


def test_the_council_and_colleagues_dont_learn_of_it_from_the_history(cast, offer, sign_in):
    press(sign_in(cast.organiser), sign_in(cast.organiser).get(at("help_offer", offer)), text="Come and see us.")
    press(sign_in(cast.member), sign_in(cast.member).get(at("accept_help", offer)))

    for reader, school in ((cast.officer, cast.moss_bank), (cast.sbm, cast.moss_bank), (cast.officer, cast.brook_lane)):
        page = text(sign_in(reader).get(reverse("clusters:school_history", args=[school.pk])))
        assert "help" in page
        assert "Behaviour" not in page


def test_an_offer_that_changed_while_the_page_was_open_is_shown_again(cast, offer, sign_in):
    asker = sign_in(cast.member)
    actions.offer(offer, text="Two mornings free", by=cast.organiser)
    opened = asker.get(at("accept_help", offer))
    actions.offer(offer, text="Two mornings at £400", by=cast.organiser)

    again = press(asker, opened)
    assert "has changed its offer" in text(again)
    assert "Two mornings at £400" in text(again)
    assert HelpOffer.objects.get().accepted_at is None
    press(asker, again)

    assert HelpOffer.objects.get().accepted_at


def test_a_visit_is_recorded_afterwards_and_can_be_removed(cast, offer, sign_in):
    asker, today = sign_in(cast.member), today_in("on")
    actions.accept(actions.offer(offer, text="Come and see", by=cast.organiser), by=cast.member)

    early = send(asker, at("record_visit", offer), **today | {"on_day": 1, "on_year": today["on_year"] + 1}, days="1")
    send(asker, at("record_visit", offer), **today, days="1")
    send(asker, f"{at('remove_visit', offer)}?visit={offer.visits.get().pk}")

    assert "once it has taken place" in text(early)
    assert not offer.visits.exists()


def test_the_story_belongs_to_the_school_that_asked_and_does_not_say_what_for(cast, writing, ferndale, sign_in):
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Joint planning", changed="We plan together.")

    press(helper, helper.get(writing))

    assert Story.objects.get().shared_by == cast.member
    shown = text(sign_in(ferndale).get(at("support", cast.cluster)))
    assert "Brook Lane helped Moss Bank" in shown
    assert "behaviour" not in shown.lower()


def test_a_shared_story_is_not_rewritten_by_one_of_the_two(cast, offer, writing):
    write = partial(actions.write, offer, title="Joint planning", changed="We plan together.", figure="")
    write(school=cast.moss_bank, by=cast.member)
    write(school=cast.brook_lane, by=cast.organiser)

    for attempt in (
        lambda: write(changed="Other words", school=cast.moss_bank, by=cast.member),
        lambda: actions.keep_private(offer, school=cast.moss_bank, by=cast.member),
        lambda: stories.change(Story.objects.get(), seen=1, by=cast.member),
    ):
        with pytest.raises(ValidationError, match=r"already been shared|Two schools agreed"):
            attempt()


def test_nobody_agrees_to_or_replaces_words_that_they_have_not_read(cast, writing, sign_in):
    asker, helper = sign_in(cast.member), sign_in(cast.organiser)
    send(asker, writing, title="Joint planning", changed="A first draft")
    opened = helper.get(writing)
    send(asker, writing, title="Joint planning", changed="Better words\r\non two lines")

    warned = press(helper, opened)

    assert "Someone has written this since you opened the page" in text(warned)
    assert "Better words" in text(warned)
    assert not Story.objects.exists()
    press(helper, warned)
    assert Story.objects.get().text.splitlines() == ["Better words  ", "on two lines"]


def test_a_story_waits_until_the_school_that_asked_has_a_head_teacher_again(cast, writing, sign_in):
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Joint planning", changed="We plan together.")
    cast.member.posts.update(ends_on=timezone.localdate())

    assert "has no head teacher on the portal" in text(press(helper, helper.get(writing)))
    assert not Story.objects.exists()


def test_a_joint_story_needs_a_title_of_its_own(cast, writing, sign_in):
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Joint planning", changed="We plan together.")
    told = {"kind": Story.Kind.SOLUTION, "title": "Joint planning", "text": "Ours", "shared_by": cast.organiser}
    Story.objects.create(group=cast.cluster, school=cast.brook_lane, **told)

    assert "There’s already a story with this title" in text(press(helper, helper.get(writing)))
    assert Story.objects.count() == 1


def test_the_summary_names_the_head_whose_story_it_is(cast, writing, ferndale, sign_in, news_to):
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Joint planning", changed="We plan together.")

    press(helper, helper.get(writing))

    assert news_to(ferndale) == [f"Joint planning: {cast.member} shared this story with North cluster"]


@pytest.mark.parametrize("school", ["moss_bank", "brook_lane"])
def test_a_school_that_has_left_shares_nothing_with_the_group(cast, writing, sign_in, school):
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Joint planning", changed="We plan together.")
    getattr(cast, school).memberships.update(ends_on=timezone.localdate())

    assert "has left North cluster" in text(press(helper, helper.get(writing)))
    assert not Story.objects.exists()


def test_a_school_that_offers_after_all_is_not_said_to_have_declined(cast, offer, news_to):
    for _ in range(2):
        actions.decline(offer, by=cast.organiser)
    assert len(news_to(cast.member)) == 1

    actions.offer(offer, text="We can after all.", by=cast.organiser)

    assert news_to(cast.member) == []


def test_an_offer_can_be_taken_back_while_it_can_be_accepted(cast, offer, sign_in):
    actions.offer(offer, text="Come and see.", by=cast.organiser)
    with time_machine.travel(timezone.now() + OPEN_FOR):
        assert HelpOffer.objects.get().is_to_accept
        send(sign_in(cast.organiser), at("help_offer", offer), instead="1")
        assert not HelpOffer.objects.get().is_to_accept


def test_an_offer_is_accepted_once_and_only_as_it_was_read(cast, offer):
    first, second = (actions.offer(offer, text=text, by=cast.organiser) for text in ("For free.", "For £300."))
    with pytest.raises(ValidationError, match="has just changed its offer"):
        actions.accept(first, by=cast.member)

    for _ in range(2):
        actions.accept(second, by=cast.member)

    assert HistoryLine.objects.filter(text__startswith="agreed that two schools").count() == 1
    with pytest.raises(ValidationError, match="already been accepted"):
        actions.decline(offer, by=cast.organiser)


@pytest.mark.parametrize("typed", ["", "Sorry, try us in May"])
def test_whoever_cannot_help_learns_that_what_they_typed_is_not_sent(cast, offer, sign_in, typed):
    page = sign_in(cast.organiser).post(at("help_offer", offer), {"text": typed, "instead": "yes"}, follow=True)

    assert ("We haven’t sent what you typed" in page.text) == bool(typed)


def test_nothing_waits_once_one_of_the_schools_has_left(cast, offer):
    assert waiting_for(User.objects.get(pk=cast.organiser.pk))

    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)

    assert waiting_for(User.objects.get(pk=cast.organiser.pk)) == []


def test_a_school_that_has_left_can_open_the_answers_that_it_is_told_of(cast, offer, ferndale, sign_in, emails_to):
    second = HelpOffer.objects.create(request=offer.request, school=cast.ferndale)
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)
    asker = sign_in(cast.member)

    actions.offer(offer, text="Come and see.", by=cast.organiser)
    assert at("accept_help", offer) in emails_to(cast.member)[-1].text

    actions.offer(second, text="Watch our lunchtime.", by=ferndale)
    actions.decline(offer, by=cast.organiser)
    told_of = News.objects.filter(reader=cast.member, title=str(offer.request))
    assert [asker.get(news.url).status_code for news in told_of] == [200, 200]


def test_the_page_names_the_head_teacher_of_today(cast, offer, sign_in):
    person_leaves(cast.member, cast.moss_bank)
    successor = takes_over(cast.moss_bank, by=cast.officer)
    actions.accept(actions.offer(offer, text="Come and see.", by=cast.organiser), by=successor)

    shown = text(sign_in(cast.organiser).get(offer.get_absolute_url()))

    assert successor.email in shown
    assert cast.member.email not in shown


def test_further_offers_come_in_the_summary(cast, offer, ferndale, emails_to, news_to):
    other = HelpOffer.objects.create(request=offer.request, school=cast.ferndale)

    actions.offer(offer, text="Come and see.", by=cast.organiser)
    actions.offer(other, text="Ring us.", by=ferndale)

    assert len(emails_to(cast.member)) == 1
    assert news_to(cast.member) == [f"{offer.request}: {cast.ferndale} offers help: Ring us."]

    actions.decline(other, by=ferndale)
    assert "offers help" not in str(news_to(cast.member))


def test_the_head_of_two_schools_is_asked_in_one_email(cast, ferndale, emails_to):
    factories.post(cast.organiser, cast.ferndale, Job.HEAD)
    request = HelpRequest(group=cast.cluster, school=cast.moss_bank, theme="Behaviour", text="Lunchtimes are loud.")

    first, second = actions.ask(request, [cast.brook_lane, cast.ferndale], by=cast.member).offers.order_by("pk")
    actions.decline(first, by=cast.organiser)

    (both,), (one,) = emails_to(cast.organiser), emails_to(ferndale)
    assert (both.subject, both.state) == ("Can Brook Lane or Ferndale help Moss Bank with behaviour?", "queued")
    assert all(each.get_absolute_url() in both.text for each in (first, second))
    assert "Brook Lane" not in one.subject + one.text
    actions.close(request, by=cast.member)
    assert not Email.objects.due().exists()
    with pytest.raises(ValidationError, match="no longer needs help"):
        actions.offer(second, text="Ring us.", by=ferndale)


@pytest.mark.parametrize(("answer", "said"), [(actions.decline, {}), (actions.offer, {"text": "Come and see."})])
def test_the_head_of_two_schools_is_not_asked_once_both_have_answered(cast, ferndale, answer, said):
    factories.post(cast.organiser, cast.ferndale, Job.HEAD)
    request = HelpRequest(group=cast.cluster, school=cast.moss_bank, theme="Behaviour", text="Lunchtimes are loud.")

    for each in actions.ask(request, [cast.brook_lane, cast.ferndale], by=cast.member).offers.all():
        assert Email.objects.to(cast.organiser).due().exists()
        answer(each, **said, by=cast.organiser)

    assert not Email.objects.to(cast.organiser).due().exists()


def test_only_a_school_of_the_group_with_a_head_teacher_is_asked(cast):
    request = HelpRequest(group=cast.cluster, school=cast.moss_bank, theme="Behaviour", text="Lunchtimes are loud.")

    for school, refusal in (cast.far_away, "isn’t in North cluster"), (cast.ferndale, "has no head teacher"):
        with pytest.raises(ValidationError, match=refusal):
            actions.ask(request, [school], by=cast.member)


def test_help_that_is_not_offered_cannot_be_accepted(cast, offer, sign_in):
    assert "isn’t offering help" in text(send(sign_in(cast.member), at("accept_help", offer)))
    assert not HelpOffer.objects.get().accepted_at


@pytest.mark.django_db(transaction=True)
def test_the_same_offer_is_sent_again_only_after_declining(cast, offer):
    send_offer = partial(actions.offer, offer, text="Come and see.", by=cast.organiser)
    emails = Email.objects.filter(recipient=cast.member)

    overlapping(send_offer, send_offer)
    assert emails.count() == 1

    actions.decline(offer, by=cast.organiser)
    send_offer()
    assert emails.count() == 2


@pytest.mark.parametrize(("moment", "is_open"), [("2026-12-21T23:59Z", True), ("2026-12-22T00:00Z", False)])
def test_help_can_be_offered_for_the_whole_of_the_last_day(offer, moment, is_open):
    assert str(offer.request.last_day) == "2026-12-21"

    with time_machine.travel(moment):
        found = [offer.request.is_open, HelpRequest.objects.open().exists(), HelpOffer.objects.to_answer().exists()]

    assert found == [is_open] * 3


def test_a_page_left_open_keeps_the_offer_as_a_colleague_changed_it(cast, sign_in, offer):
    actions.offer(offer, text="Five days.", by=cast.organiser)

    press_after(sign_in(cast.organiser), sign_in(cast.lender), at("help_offer", offer), {"text": "Two days."})

    assert HelpOffer.objects.get().text == "Two days."


def test_whoever_offers_help_learns_first_that_a_colleague_has_declined(cast, sign_in, offer):
    head, url = sign_in(cast.organiser), at("help_offer", offer)

    asked = press_after(head, sign_in(cast.lender), url, {"instead": "yes"}, text="Come and see.")
    assert "Brook Lane has said that it can’t help this time" in words(asked)
    assert HelpOffer.objects.get().declined_at
    press(head, asked)

    assert HelpOffer.objects.to_accept().get().text == "Come and see."


def test_whoever_goes_back_to_correct_a_request_is_stopped(cast, ferndale, sign_in):
    head = sign_in(cast.member)
    opened = head.get(at("ask_for_help", cast.cluster))

    for typed in ("Lunchtimes are lod.", "Lunchtimes are loud."):
        shown = confirm(head, press(head, opened, theme="Behaviour", text=typed, schools=cast.brook_lane.pk))

    assert "You’ve already saved a request for help" in text(shown)
    assert HelpOffer.objects.count() == 1


@pytest.mark.usefixtures("writing")
def test_whoever_goes_back_to_correct_a_visit_is_stopped(cast, offer, sign_in):
    head = sign_in(cast.member)
    opened = head.get(at("record_visit", offer))

    for days in ("1", "0.5"):
        shown = press(head, opened, **today_in("on"), days=days)

    assert "You’ve already saved a visit" in text(shown)


def test_a_school_that_nobody_leads_is_marked_before_it_is_asked(cast, sign_in):
    unled = cast.ferndale.short_name

    shown = words(sign_in(cast.member).get(at("ask_for_help", cast.cluster)))

    assert f"{unled} Can’t be asked" in shown
    assert shown.count("Can’t be asked") == 1


def test_the_story_shows_the_words_that_both_agreed(cast, writing, sign_in):
    wrote = {"changed": "More A*s in maths and A*s in art\r\n# 1 in town\r\n\r\n    Well done", "figure": "A*-C up"}
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Grades", **wrote)

    press(helper, helper.get(writing))

    shown = "<p>More A*s in maths and A*s in art<br> # 1 in town</p> <p>Well done</p> <p><strong>A*-C up</strong></p>"
    assert shown in text(helper.get(Story.objects.get().get_absolute_url()))
    found = words(helper.get("/search/?q=maths"))
    assert ("Grades" in found, "in art" in found, "\\" in found) == (True, True, False)


def test_the_same_words_are_sent_again_after_the_other_school_said_no(cast, offer, writing, emails_to, news_to):
    wrote = {"title": "Grades", "changed": "Better", "figure": "", "school": cast.moss_bank, "by": cast.member}
    actions.write(offer, **wrote)
    actions.keep_private(offer, school=cast.brook_lane, by=cast.organiser)
    before = len(emails_to(cast.organiser))

    actions.write(offer, **wrote)

    assert (len(emails_to(cast.organiser)), news_to(cast.member)) == (before + 1, [])


@pytest.mark.parametrize(("offers", "is_listed_later"), [(True, True), (False, False)])
def test_a_school_finds_its_reply_for_as_long_as_it_can_change_it(cast, offer, sign_in, offers, is_listed_later):
    (partial(actions.offer, text="Come") if offers else actions.decline)(offer, by=cast.organiser)
    helper, page = sign_in(cast.organiser), at("support", cast.cluster)
    assert "Change your reply to Moss Bank" in words(helper.get(page))

    HelpRequest.objects.update(asked_at=timezone.now() - 2 * OPEN_FOR)

    assert ("Change your reply" in words(helper.get(page))) == is_listed_later
    assert ("The time to answer ended on" in words(helper.get(at("help_offer", offer)))) != is_listed_later


def test_whoever_stopped_asking_reads_why_they_cannot_accept(cast, offer, sign_in):
    actions.offer(offer, text="Come", by=cast.organiser)
    actions.close(offer.request, by=cast.member)
    closed_at = HelpRequest.objects.get().closed_at
    actions.close(offer.request, by=cast.member)

    assert HelpRequest.objects.get().closed_at == closed_at
    assert "You’ve stopped asking for help with this." in words(sign_in(cast.member).get(at("accept_help", offer)))


def test_a_business_manager_of_both_schools_does_not_agree_for_the_one_that_asked(cast, writing, sign_in):
    factories.post(cast.sbm, cast.brook_lane, Job.SBM)
    sbm = sign_in(cast.sbm)

    for _ in range(2):
        press(sbm, sbm.get(writing), title="Calm lunchtimes", changed="Zones.")

    assert not Story.objects.exists()
    assert "is this right?" not in text(sbm.get("/to-do/"))
    assert "is this right?" in text(sign_in(cast.member).get("/to-do/"))


def test_the_school_that_wrote_can_take_it_back_until_the_other_agrees(cast, writing, sign_in, news_to):
    writer, other = sign_in(cast.member), sign_in(cast.organiser)
    press(writer, writer.get(writing), title="Calm lunchtimes", changed="Zones.")
    waiting, to_agree = writer.get(writing), other.get(writing)
    assert "We’re waiting for Brook Lane to agree." in text(waiting)

    press(writer, waiting, instead="yes")
    assert Email.objects.get(template__endswith="written").state == "withdrawn"
    press(other, to_agree)

    assert not Story.objects.exists()
    assert f"{cast.moss_bank} would rather not share" in news_to(cast.organiser)[-1]


def test_nobody_is_asked_to_write_once_a_school_has_left(cast, offer, writing, sign_in):
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)

    assert writing not in text(sign_in(cast.organiser).get(offer.get_absolute_url()))
    assert "so this can’t be shared there" in text(sign_in(cast.organiser).get(writing))


def test_both_schools_and_no_other_find_their_visits_after_the_story(cast, offer, writing, ferndale, sign_in):
    for head in (cast.member, cast.organiser):
        send(sign_in(head), writing, title="Calm lunchtimes", changed="Zones.")
    HelpRequest.objects.update(closed_at=timezone.now())

    for head in (cast.member, cast.organiser, ferndale):
        shown = text(sign_in(head).get(at("support", cast.cluster)))
        assert (f'"{offer.get_absolute_url()}"' in shown) == (head != ferndale)


def test_a_business_manager_hears_that_their_offer_is_accepted(cast, offer, sign_in, emails_to):
    factories.post(sbm := factories.person(), cast.brook_lane, Job.SBM)

    actions.accept(actions.offer(offer, text="Come and see.", by=sbm), by=cast.member)

    assert "accepts your help" in emails_to(sbm)[-1].subject
    assert sbm.email in text(sign_in(cast.member).get(offer.get_absolute_url()))


@pytest.mark.parametrize("pressed", [{}, {"instead": "yes"}])
def test_a_change_to_an_offer_that_was_accepted_meanwhile_is_said_not_to_be_saved(cast, sign_in, offer, pressed):
    actions.offer(offer, text="Two mornings", by=cast.organiser)
    client = sign_in(cast.organiser)
    opened = client.get(reverse("partnerships:help_offer", args=[offer.pk]))
    actions.accept(HelpOffer.objects.get(), by=cast.member)

    sent = press(client, opened, text="Only one morning", **pressed)

    assert f"wasn’t saved. {cast.moss_bank} has already accepted your offer" in words(sent)


def test_nobody_asks_for_help_in_the_name_of_another_school(cast, sign_in):
    theirs = f"{at('ask_for_help', cast.cluster)}?school={cast.brook_lane.pk}"

    assert sign_in(cast.member).get(theirs).status_code == 403


def test_help_that_is_under_way_is_listed_only_for_the_two_schools(cast, offer, writing, ferndale, sign_in):
    shown = [text(sign_in(user).get(at("support", cast.cluster))) for user in (cast.member, ferndale)]

    assert [offer.get_absolute_url() in each for each in shown] == [True, False]


def test_a_visit_between_two_other_schools_cannot_be_removed(cast, offer, writing, ferndale, sign_in):
    send(sign_in(cast.member), at("record_visit", offer), **today_in("on"), days="1")
    asked = HelpRequest(group=cast.cluster, school=cast.ferndale, theme="Maths", text="Times tables.")
    actions.ask(asked, [cast.brook_lane], by=ferndale)

    send(sign_in(ferndale), f"{at('remove_visit', asked.offers.get())}?visit={offer.visits.get().pk}")

    assert offer.visits.exists()


def test_what_changed_is_listed_only_in_its_own_group(cast, writing, ferndale, sign_in):
    helper = sign_in(cast.organiser)
    send(sign_in(cast.member), writing, title="Joint planning", changed="We plan together.")
    press(helper, helper.get(writing))

    assert "Joint planning" in text(sign_in(ferndale).get(at("support", cast.cluster)))
    assert "Joint planning" not in text(sign_in(cast.outsider).get(at("support", cast.foreign_cluster)))
