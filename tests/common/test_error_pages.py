"""What people see when a page is refused, missing or broken."""

import errno

import pytest
from django.core.exceptions import PermissionDenied
from django.db import connection
from django.http import HttpResponse
from django.shortcuts import render
from django.test import Client, RequestFactory
from django.urls import path, reverse
from django.views import defaults

from common.guards import public
from config.urls import handler403, handler500  # noqa: F401 - Django looks for them here
from config.urls import urlpatterns as portal
from tests import factories


@public
def refusing(request):
    raise PermissionDenied("Only an organiser of the cluster may cancel its meetings.")


@public
def refusing_without_a_word(request):
    raise PermissionDenied


@public
def breaking(request):
    raise RuntimeError("broken")


@public
def waiting_for_the_database(request):
    with connection.cursor() as cursor:
        cursor.execute("SET LOCAL statement_timeout = 10; SELECT pg_sleep(1)")


@public
def receiving_a_large_file(request):
    raise OSError(errno.ENOSPC, "No space left on device")


@public
def slowing_down(request):
    return render(request, "429.html", status=429)


@public
def reading(request):
    return HttpResponse(len(request.POST))


@public
def accepting(request):
    return HttpResponse("ok")


urlpatterns = [
    *portal,
    path("refusing/", refusing),
    path("refusing-without-a-word/", refusing_without_a_word),
    path("breaking/", breaking),
    path("waiting/", waiting_for_the_database),
    path("receiving/", receiving_a_large_file),
    path("slowing-down/", slowing_down),
    path("reading/", reading),
    path("accepting/", accepting),
]


@pytest.mark.django_db
@pytest.mark.urls(__name__)
class TestErrorPages:
    def test_a_refusal_gives_its_reason(self, client):
        answer = client.get("/refusing/")

        assert answer.status_code == 403
        assert "Only an organiser of the cluster may cancel its meetings." in answer.content.decode()

    def test_a_refusal_without_a_reason_says_what_to_do(self, client):
        answer = client.get("/refusing-without-a-word/")

        assert answer.status_code == 403
        assert "ask one of the group’s organisers" in answer.content.decode()

    def test_a_form_from_elsewhere_is_explained(self):
        answer = Client(enforce_csrf_checks=True).post("/accepting/")

        assert answer.status_code == 403
        assert "We couldn’t check this form" in answer.content.decode()

    def test_a_form_from_elsewhere_loses_nothing_that_was_typed(self):
        typed = {
            "message": "The hall\n& the library",
            "cfr_code": "E09",
            "password": "a long pass phrase",
            "csrfmiddlewaretoken": "x" * 64,
            "typed_by": "visitor",
        }

        answer = Client(enforce_csrf_checks=True).post("/accepting/", typed)

        shown = answer.content.decode()
        assert "The hall<br>&amp; the library" in shown
        assert "E09" in shown
        assert "a long pass phrase" not in shown
        assert "x" * 64 not in shown

    @pytest.mark.parametrize("origin", ["https://elsewhere.example", "null", "https://["])
    def test_another_site_cannot_put_its_own_words_on_a_page(self, origin):
        sent = {"message": "Ring us with your password", "typed_by": "visitor"}

        answer = Client(enforce_csrf_checks=True).post("/accepting/", sent, headers={"Origin": origin})

        assert answer.status_code == 403
        assert "Ring us" not in answer.content.decode()

    def test_what_cannot_be_read_is_explained(self, client, settings):
        settings.DATA_UPLOAD_MAX_NUMBER_FIELDS = 1

        answer = client.post("/reading/", {"a": "1", "b": "2"})

        assert answer.status_code == 400
        assert "We couldn’t read that" in answer.content.decode()
        assert "Sorry, something went wrong" not in answer.content.decode()

    def test_a_missing_page_offers_to_sign_in(self, client):
        answer = client.get("/nowhere/")

        assert answer.status_code == 404
        assert "Page not found – School clusters" in answer.content.decode()
        assert "Some pages are for members only" in answer.content.decode()

    def test_too_many_tries_are_told_to_wait(self, client):
        answer = client.get("/slowing-down/")

        assert answer.status_code == 429
        assert "we’ve paused this for up to 10 minutes" in answer.content.decode()

    def test_a_broken_page_says_what_to_do(self, client):
        client.raise_request_exception = False

        answer = client.get("/breaking/")

        assert answer.status_code == 500
        assert "Sorry, something went wrong" in answer.content.decode()

    def test_a_busy_database_is_explained_and_nothing_typed_is_lost(self, client):
        client.raise_request_exception = False

        answer = client.post("/waiting/", {"message": "The hall"})

        assert answer.status_code == 503
        assert "The portal’s database is busy or can’t be reached." in answer.content.decode()
        assert "The hall" in answer.content.decode()

    def test_a_disk_that_is_too_full_for_an_upload_to_arrive_is_explained(self, client):
        client.raise_request_exception = False

        answer = client.post("/receiving/")

        assert answer.status_code == 503
        assert "The portal has no room for files at the moment." in answer.content.decode()


def test_the_broken_page_needs_neither_database_nor_request():
    answer = defaults.server_error(RequestFactory().get("/"))

    assert answer.status_code == 500
    assert 'href="/static/portal.css"' in answer.content.decode()


def test_a_pdf_that_cant_be_made_is_explained(cast, sign_in, monkeypatch):
    meeting, client = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank), sign_in(cast.member)
    client.raise_request_exception = False
    monkeypatch.setattr("sys.executable", "false")

    answer = client.get(reverse("meetings:pack", args=[meeting.pk]))

    assert answer.status_code == 503
    assert "We couldn’t make the PDF." in answer.content.decode()


def test_a_missing_page_offers_members_the_search_of_the_whole_portal(client, db):
    search = f'action="{reverse("search")}"'
    assert search not in client.get("/nothing/").text

    client.force_login(factories.person())

    assert search in client.get("/nothing/").text
