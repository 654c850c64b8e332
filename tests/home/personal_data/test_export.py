"""What people download about themselves says nothing that they may not know."""

from django.utils import timezone

from clusters.models import GroupRequest
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.requests import actions as requests
from funding.models import Disagreement
from ledger.models import Agreement
from outbox import actions as outbox
from outbox.models import Email
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import assemble
from tests.pages import queries


def test_nobody_downloads_a_link_that_lets_someone_in(cast, sign_in):
    """An email keeps its links until it has been sent."""
    people.offer(cast.moss_bank, job=Job.TEACHER, email="new@mossbank.example", name="A. New", by=cast.member)
    outbox.send("account/email/login_code", to=[cast.member], is_secret=True, code="QX7K2M")
    link = "/account/password/reset/key/1-secret/"
    outbox.send("account/email/password_reset_key", to=[cast.member], password_reset_url=link)

    page = sign_in(cast.member).get("/your-data.json").content.decode().replace("\\", "")

    assert "Choose a new password" in page
    for secret in ("/account/invitation/", "QX7K2M", link):
        assert secret not in page


def test_nobody_downloads_what_is_about_others(cast, sign_in):
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    part = meeting.confidential_parts.create(title="A complaint", text="About a colleague", changed_by=cast.organiser)
    part.readers.add(cast.member)

    page = sign_in(cast.member).get("/your-data.json").content.decode()

    assert "confidential part" in page
    assert "complaint" not in page
    assert "colleague" not in page


def test_people_download_the_views_that_they_sent(cast, sign_in):
    item = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank).agenda.create(position=1, text="Transition")
    item.views.create(school=cast.moss_bank, text="Not on a Monday", given_by=cast.member)

    assert "Not on a Monday" in sign_in(cast.member).get("/your-data.json").content.decode()
    assert "Not on a Monday" not in sign_in(cast.organiser).get("/your-data.json").content.decode()


def test_more_shares_take_no_more_queries(db, sign_in):
    seven = assemble()
    seven.agreed()
    client = sign_in(seven.organiser)
    before = queries(client, "/your-data.json")

    seven.agreed()

    assert queries(client, "/your-data.json") == before


def test_people_download_their_own_request_for_a_governor_group(cast, sign_in):
    cluster, asker = factories.cluster("South cluster", cast.moss_bank), cast.governor
    asked = GroupRequest(cluster=cluster, name=asker.name, email=asker.email, role="Governor", why="We never meet")
    requests.ask(asked, by=asker)
    requests.say(asked, "Which evening suits you?", by=cast.officer)
    requests.say(asked, "Tuesdays are best", by=asker)
    requests.decline(asked, reason="Too few schools", by=cast.officer)
    Email.objects.all().delete()

    own, officers = (sign_in(each).get("/your-data.json").content.decode() for each in (asker, cast.officer))

    for written in ("We never meet", "Tuesdays are best"):
        assert written in own
        assert written not in officers
    assert "Which evening" not in own + officers


def test_nobody_downloads_a_meeting_s_words_or_who_had_no_account(cast, sign_in):
    factories.meeting(cast.cluster, cast.member, cast.brook_lane, title="Zebedee")
    people.offer(cast.moss_bank, job=Job.TEACHER, email="new@schools.example", name="New", by=cast.member)

    found = sign_in(cast.member).get("/your-data.json").json()

    assert "zebede" not in str([rows for kind, rows in found.items() if kind.startswith("meeting")]).lower()
    assert "invitation: invited by" not in found


def test_someone_who_has_left_downloads_their_own_words_but_not_the_meeting_s(cast, sign_in):
    decision = factories.decision(cast.cluster, cast.organiser, "Their decision")
    meeting, own = decision.meeting, {"school": cast.moss_bank, "given_by": cast.member}
    decision.replies.create(choice="object", reason="My objection", **own)
    meeting.agenda.create(position=1, text="Their item").views.create(text="My view", **own)
    meeting.minutes.corrections.create(text="My correction", made_by=cast.member, reply="Their answer")
    client, theirs = sign_in(cast.member), ["Their decision", "Their item", "Their answer"]
    before = client.get("/your-data.json").text

    cast.member.posts.update(ends_on="2026-11-01")

    after = client.get("/your-data.json").text
    assert all(each in before for each in theirs)
    assert all(each in after for each in ("My objection", "My view", "My correction"))
    assert [each for each in theirs if each in after] == []


def test_someone_who_has_left_downloads_their_question_but_not_the_reply_or_the_share(db, sign_in):
    seven = assemble()
    head, share, now = seven.heads[1], seven.asked().shares.get(school=seven.schools[1]), timezone.now()
    reply = {"reply": "Their reply", "replied_at": now, "replied_by": seven.organiser}
    Agreement.objects.create(share=share, reason="My question", queried_at=now, given_by=head, **reply)

    assert kept_after_leaving(sign_in, head, "My question", "Their reply", str(share)) == ["My question"]


def test_someone_who_has_left_downloads_their_disagreement_but_not_the_answer(cast, sign_in):
    said = {"text": "My reason", "answer": "Their answer", "answer_by": "2026-12-01"}
    Disagreement.objects.create(request=give_money(cast).request(), person=cast.member, **said)

    assert kept_after_leaving(sign_in, cast.member, "My reason", "Their answer") == ["My reason"]


def test_someone_who_has_left_downloads_their_action_but_not_its_item(cast, sign_in):
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    item = meeting.agenda.create(position=1, text="Their item")
    meeting.followups.create(item=item, text="My action", owner=cast.member, recorded_by=cast.organiser)

    assert kept_after_leaving(sign_in, cast.member, "My action", "Their item") == ["My action"]


def kept_after_leaving(sign_in, person, *texts):
    """Those of `texts`, all of which `person` downloads now, that they still get once they have left."""
    client = sign_in(person)
    before = client.get("/your-data.json").text
    assert [each for each in texts if each not in before] == []
    person.posts.update(ends_on="2026-11-01")
    after = client.get("/your-data.json").text
    return [each for each in texts if each in after]
