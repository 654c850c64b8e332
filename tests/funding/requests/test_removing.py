"""A child's name that someone wrote in spite of all goes everywhere at once."""

from clusters.models import HistoryLine
from funding.models import Remark
from outbox.models import Email, News
from tests.pages import press, text


def test_the_chair_removes_a_name_from_requests_questions_and_emails(money, cast, sign_in):
    request = money.request(title="Help for Tadeusz", plan="Tadeusz gets a coach.", answers=[["Who?", "Tadeusz"]])
    Remark.objects.create(request=request, text="How old is Tadeusz?", person=cast.organiser)
    money.award(request, by=cast.organiser, reason="Tadeusz needs it.")
    chair = sign_in(cast.of_cluster.chair)

    page = press(chair, chair.get(f"/groups/{cast.cluster.slug}/funding/remove-name/"), text="tadeusz")

    assert "We’ve removed it from 5 places." in text(page)
    request.refresh_from_db()
    assert (request.title, request.answers) == ("Help for one child", [["Who?", "one child"]])
    emails = Email.objects.values_list("subject", "body")
    everything = [*emails, *HistoryLine.objects.values_list("text"), *News.objects.values_list("title", "line")]
    assert "Tadeusz" not in str(everything)
