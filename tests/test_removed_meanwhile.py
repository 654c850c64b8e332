"""Someone removes a thing while someone else is changing it."""

import pytest
from django.urls import reverse

from partnerships.models import Priority
from partnerships.priorities import actions
from tests.pages import press, text


@pytest.fixture
def priority(cast):
    return Priority.objects.create(group=cast.cluster, title="Reading", reason="Results", year=2026)


@pytest.fixture
def save(cast, sign_in, priority):
    """Opens the page that changes the priority; `save()` sends it later."""
    client = sign_in(cast.organiser)
    page = client.get(reverse("partnerships:change_priority", args=[priority.pk]))
    return lambda: press(client, page, reason="Ten minutes of typing")


def test_what_was_typed_can_be_copied(priority, save):
    priority.delete()

    answer = save()

    assert answer.status_code == 404
    assert "Ten minutes of typing" in text(answer)


def test_the_page_is_the_same_for_what_is_only_hidden(cast, priority, save):
    Priority.objects.update(group=cast.foreign_cluster)
    hidden = save()
    priority.delete()

    assert hidden.status_code == 404
    assert text(hidden).partition("<main")[2] == text(save()).partition("<main")[2] != ""


def test_it_is_removed_after_the_view_has_read_it(priority, save, monkeypatch):
    change = actions.change

    def too_late(*args, **kwargs):
        priority.delete()
        change(*args, **kwargs)

    monkeypatch.setattr(actions, "change", too_late)

    answer = save()

    assert answer.status_code == 404
    assert "Ten minutes of typing" in text(answer)


def test_another_missing_row_is_still_an_error(save, monkeypatch):
    monkeypatch.setattr(actions, "change", lambda *args, **kwargs: Priority.objects.get(pk=0))

    with pytest.raises(Priority.DoesNotExist):
        save()


def test_moving_it_up_does_nothing(priority):
    Priority.objects.all().delete()

    actions.move_up(priority)

    assert not Priority.objects.exists()
