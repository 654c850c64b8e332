"""The accessibility statement is in the form that the law wants."""

from django.urls import reverse

from tests.pages import text


def test_the_statement_says_who_runs_the_portal_and_when_it_was_reviewed(client, db, settings):
    settings.COUNCIL = {**settings.COUNCIL, "name": "Northmoor Council", "contact": "clusters@northmoor.example"}
    settings.ACCESSIBILITY_DATES = ["14 January 2027", "13 January 2028"]

    statement = text(client.get(reverse("accessibility")))

    assert "Northmoor Council is committed to making its website accessible, in accordance with" in statement
    assert 'contact <a href="mailto:clusters@northmoor.example"' in statement
    assert "prepared on 14 January 2027. It was last reviewed on 13 January 2028." in statement


def test_a_statement_without_dates_says_so(client, db):
    assert "hasn’t yet said when this statement was prepared" in text(client.get(reverse("accessibility")))
