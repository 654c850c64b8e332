"""Whoever sends the same form twice gets the same answer, and it happened once."""

import pytest
from django.core.cache import cache
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from clusters.models import GroupRequest, HistoryLine
from outbox.models import Email
from resources.models import Contract
from tests.pages import confirm, hidden, press, text
from tests.resources.contracts.test_views import TYPED as CONTRACT

WRITER = {"name": "Ada Lowe", "email": "ada@schools.example"}


@pytest.mark.parametrize(
    ("page", "group", "typed", "model"),
    [
        ("resources:record_contract", "cluster", CONTRACT, Contract),
        ("clusters:contact", "cluster", WRITER | {"message": "When do you meet?"}, Email),
        ("clusters:write_to_all", "cluster", {"subject": "Snow", "message": "Who is open?"}, HistoryLine),
        (
            "clusters:request_group",
            "foreign_cluster",
            WRITER | {"role": "Chair of governors", "why": "To learn"},
            GroupRequest,
        ),
    ],
)
def test_a_form_that_is_sent_five_times_works_once(cast, sign_in, page, group, typed, model):
    cache.clear()
    client, page = sign_in(cast.organiser), reverse(page, args=[getattr(cast, group).slug])
    sent = {**hidden(client.get(page)), **typed}
    if model is Contract:  # it is checked on a second page
        sent = hidden(client.post(page, sent))

    answers = [client.post(page, sent) for _ in range(5)]

    assert {(answer.status_code, answer.get("Location")) for answer in answers} == {(302, answers[0]["Location"])}
    assert model.objects.count() == 1


def test_a_form_with_a_second_page_knows_that_it_was_sent_before(cast, sign_in):
    client, page = sign_in(cast.organiser), reverse("resources:record_contract", args=[cast.cluster.slug])
    sent = hidden(client.get(page)) | CONTRACT
    confirm(client, client.post(page, sent))

    stopped = confirm(client, client.post(page, sent | {"title": "Corrected"}))

    assert "You’ve already saved a contract with this form" in text(stopped)
    assert Contract.objects.count() == 1


@pytest.mark.parametrize(
    ("page", "typed"),
    [
        ("partnerships:new_priority", {"reason": "Results"}),
        ("partnerships:share_story", {"text": "We read aloud"}),
        ("partnerships:new_measure", {"source": "DfE", "ours": "Northmoor"}),
        ("documents:add", {}),
    ],
)
def test_whoever_goes_back_to_correct_a_title_is_stopped(cast, sign_in, page, typed):
    client = sign_in(cast.lead)
    opened = client.get(reverse(page, args=[cast.partnership.slug]))

    for title in ("Raeding", "Reading"):
        shown = press(client, opened, title=title, file=SimpleUploadedFile("plan.txt", b"Read"), **typed)

    assert "You’ve already saved a" in text(shown)
