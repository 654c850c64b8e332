"""Where one answer on a form would make another count for nothing, the form says so."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import QueryDict
from django.urls import reverse

from clusters.joining.forms import InvitationsForm
from clusters.models import Grant
from funding.panel.forms import PanelForm
from funding.questions.forms import QuestionForm
from resources.bookings.forms import DecideForm
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.pages import send, submit, words

__all__ = ["seven"]


def test_a_condition_is_not_dropped_from_an_agreement_to_pay(seven, sign_in):
    share = seven.asked().shares.get(school=seven.schools[1])

    page = submit(sign_in(seven.heads[1]), "ledger:agree", share.pk, answer="agree", reason="Only after April")

    assert "This isn’t sent if you agree" in words(page)


def test_a_file_does_not_wipe_a_pasted_list(cast):
    file = SimpleUploadedFile("more.csv", b"Ferndale,Tom Hill,t@b.uk")

    form = InvitationsForm(QueryDict("job=head&text=Moss Bank,Ann Lee,a@b.uk"), {"file": file}, authority=cast.ashworth)

    assert "not both" in str(form.errors["file"])
    assert "Ann Lee" in form["text"].value()


def test_answers_to_choose_from_need_that_kind_of_question(db):
    assert "or clear the answers" in str(QuestionForm({"text": "Plan?", "kind": "text", "choices": "A\nB"}).errors)


def test_only_someone_on_the_panel_can_be_ticked_for_the_reserve(cast):
    budget, (one, other) = (
        give_money(cast).budget,
        (each.posts.get(job="head") for each in (cast.member, cast.organiser)),
    )

    assert "isn’t on the panel" in str(PanelForm({"posts": [one.pk], "reserve": [other.pk]}, budget=budget).errors)


def test_a_note_with_an_approval_is_not_taken_for_sent():
    assert "only sent if you reject it" in str(DecideForm({"decision": "approve", "reason": "Back by 3pm"}).errors)


def test_a_whole_group_does_not_get_what_was_meant_for_one_person(cast, sign_in):
    typed = {"reader": cast.governors.pk, "what": "accounts", "name": "An Auditor", "email": "auditor@firm.example"}

    page = send(sign_in(cast.organiser), reverse("clusters:grants", args=[cast.cluster.slug]), **typed)

    assert "or clear the name" in words(page)
    assert not Grant.objects.exists()
