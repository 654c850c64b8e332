"""The questions and answers of a partnership's public page."""

import pytest

from common.editing import Overtaken
from partnerships.models import Question
from partnerships.questions import actions
from tests.pages import hidden, send, text


def ask(partnership, question="What does it cost?"):
    return actions.answer(Question(group=partnership, text=question, answer="So"), by=None)


def test_a_question_is_answered_changed_and_removed(lead, partnership, page, history):
    typed = {"text": "What does it cost?", "answer": "Nothing"}

    send(lead, page("new_question"), **typed)
    assert "This question already has an answer" in text(send(lead, page("new_question"), **typed))
    question = Question.objects.get()
    send(lead, page("change_question", question), **typed | {"answer": "*£150* a year"})
    assert "<em>£150</em> a year" in text(lead.get(page("how_we_work")))
    send(lead, page("remove_question", question))

    assert not Question.objects.exists()
    assert history()[-1] == "removed the question “What does it cost?”"


def test_whoever_presses_remove_twice_is_told_twice_that_it_worked(lead, partnership, page):
    remove = page("remove_question", ask(partnership, "Who?"))
    sent = hidden(lead.get(remove))

    answers = [lead.post(remove, sent, follow=True) for _ in range(2)]

    assert [answer.status_code for answer in answers] == [200, 200]
    assert [bool(answer.context["messages"]) for answer in answers] == [True, True]
    assert lead.post(remove, sent | {"form_key": "another"}).status_code == 404


def test_questions_are_shown_in_the_order_that_was_chosen(lead, partnership, page):
    first, second, third = (ask(partnership, question) for question in ("Who?", "What?", "Why?"))

    for _ in range(3):
        lead.post(page("move_question", third))

    assert list(partnership.questions.in_order()) == [third, first, second]


def test_a_question_that_someone_else_changed_is_not_overwritten(cast, partnership):
    question = ask(partnership)
    actions.change(Question.objects.get(), seen=1, by=cast.lead)

    with pytest.raises(Overtaken):
        actions.change(question, seen=1, by=cast.lead)
