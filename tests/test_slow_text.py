"""Text that is made to be slow keeps no server busy."""

import time
from io import BytesIO
from urllib.parse import urlencode

import pytest
from django import forms
from django.conf import settings
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse

from clusters.forms import read_lines
from clusters.governors.forms import GovernorsForm
from clusters.lists.people import people_of
from clusters.register.files import RegisterFile, WrongFile
from common import pdf, separate
from common.forms import LinkField, MarkdownField, PoundsField
from common.markdown import html_of
from funding.models import Question
from funding.requests.forms import QUESTION
from ledger.payments import bank_file
from meetings.minutes.forms import PasteForm, ReadNoteFormSet
from meetings.minutes.merging import merge
from meetings.models import AgendaItem
from meetings.terms.forms import ClosedDaysForm
from partnerships.models import Story
from tests.documents.files import upload
from tests.funding.conftest import give_money
from tests.pages import submit, words

ACUTE = "\N{COMBINING ACUTE ACCENT}"
ACCENTS = ACUTE * 50_000 + "\N{COMBINING GRAVE ACCENT BELOW}" * 50_000


@pytest.fixture(autouse=True)
def takes_little_time():
    began = time.process_time()
    yield
    assert time.process_time() - began < 4


def test_a_long_name_of_a_field_is_refused_quickly(db):
    sent = f"{'password' * 20_000}%0A=x"

    assert Client(enforce_csrf_checks=True).post("/", sent, "application/x-www-form-urlencoded").status_code == 403


def test_signing_in_ignores_a_very_long_address_to_go_to(db, client, no_earlier_attempts):
    sent = urlencode({"next": f"//a{ACCENTS}"})

    assert client.post(reverse("account_login"), sent, "application/x-www-form-urlencoded").status_code == 200


def test_little_is_read_of_a_strangers_form_with_thousands_of_parts(db):
    stranger = Client(enforce_csrf_checks=True)
    stranger.cookies[settings.CSRF_COOKIE_NAME] = "a" * 32
    sent = (b"--b\r\nx: " + b";" * 990 + b"\r\n\r\n\r\n") * 4_990 + b"--b--\r\n"

    refused = stranger.post("/", sent, "multipart/form-data; boundary=b")

    assert (refused.status_code, refused.wsgi_request.is_partly_read) == (403, True)


@pytest.mark.parametrize("charset", ["idna", "punycode", "hex"])
def test_a_form_is_read_as_utf8_whichever_charset_it_names(db, client, no_earlier_attempts, charset):
    sent = '--b\r\nContent-Disposition: form-data; name="login"\r\n\r\nsiân@moss-bank.example\r\n--b--\r\n'

    page = client.generic("POST", reverse("account_login"), sent, f"multipart/form-data; boundary=b; charset={charset}")

    assert 'value="siân@moss-bank.example"' in page.text


def test_whoever_was_signed_out_can_still_copy_what_they_typed_round_a_large_file(cast, client):
    sent = {"title": "Our attendance policy", "file": upload("policy.pdf", b"." * 3_000_000), "note": "Draft 2"}

    page = client.post(reverse("documents:add", args=[cast.cluster.slug]), sent)

    assert "You’re signed out" in words(page)
    assert "Title Our attendance policy Note Draft 2" in words(page)
    assert "some of it may be missing" in words(page)
    assert page.wsgi_request.read() == b""


@pytest.mark.parametrize(
    ("field", "typed"),
    [
        (LinkField(max_length=500), f"https://a{ACCENTS}"),
        (PoundsField(), f"1{' ' * 30_000}1"),
        (MarkdownField(max_length=20_000), ("|a" * 256 + "\n" + "|-" * 256 + "\n" + "a\n" * 256 + "\n") * 12),
        (MarkdownField(max_length=20_000), "![" * 200_000),
    ],
    ids=["link", "amount", "tables", "too long"],
)
def test_a_field_refuses_it_before_reading_it(field, typed):
    with pytest.raises(ValidationError):
        field.clean(typed)


def test_the_hidden_closed_days_have_a_limit_too(cast):
    assert "before" in ClosedDaysForm({"before": f"4 Jan x{' ' * 100_000}x"}, school=cast.moss_bank).errors


def test_a_link_cant_be_repeated_by_reference():
    assert "<a" not in html_of("[a]: https://example.org\n\n[a] [a]")


def test_the_opening_of_a_story_is_short():
    assert len(Story(text="![" * 10_000).opening) == 1_000


def test_a_letter_with_thousands_of_accents_is_given_up():
    facts = [("Note", letter + ACUTE * 19_990) for letter in "ae"]

    with pytest.raises(separate.StoppedError):
        pdf.draw("meetings/agenda/pack.typ", title="Spring meeting", facts=facts, items=[])


def test_notes_that_repeat_one_word_are_both_kept():
    merged = merge("a " * 3_999, "a b " * 99, "a c " * 99)

    assert (merged.count("b"), merged.count("c")) == (99, 99)


def test_a_form_that_claims_thousands_of_notes_is_refused(db):
    sent = {"form-TOTAL_FORMS": 2_000, "form-INITIAL_FORMS": 0}

    notes = ReadNoteFormSet(sent, form_kwargs={"items": AgendaItem.objects.all()})

    assert (notes.is_valid(), len(notes)) == (False, 200)


def test_a_request_for_money_has_at_most_a_hundred_lines(cast, sign_in):
    sent = {"line-TOTAL_FORMS": 2_000, "step": "line"}

    page = submit(sign_in(cast.member), "funding:ask", give_money(cast).budget.pk, **sent)

    assert len(page.context["form"].lines) == 100
    assert "Add a line" not in words(page)


def test_only_the_latest_200_words_that_are_no_childs_name_are_kept(cast, sign_in):
    names = [f"n{number}" for number in range(50_000)]

    page = submit(sign_in(cast.member), "funding:ask", give_money(cast).budget.pk, not_names=",".join(names))

    assert page.context["form"].cleaned_data["not_names"] == names[-200:]


def test_a_long_answer_to_a_councils_own_question_is_refused(cast, sign_in):
    question = Question.objects.create(authority=cast.ashworth, text="Who advised you?", kind=Question.Kind.TEXT)
    sent = {"step": "save", f"{QUESTION}{question.pk}": "report dated 01/02/2019 " * 10_000}

    page = submit(sign_in(cast.member), "funding:ask", give_money(cast).budget.pk, **sent)

    assert page.context["form"].has_error(f"{QUESTION}{question.pk}", "max_length")


@pytest.mark.parametrize("name", ["a", "a " * 40_000 + "b"], ids=["short", "long"])
def test_a_childs_name_is_looked_for_quickly_in_a_long_text(cast, sign_in, name):
    page = submit(sign_in(cast.member), "funding:ask", give_money(cast).budget.pk, child=name, plan="a " * 200_000)

    assert page.status_code == 200


def test_a_bank_file_with_a_very_long_date_has_no_payments():
    with pytest.raises(ValidationError, match="The file has no payments"):
        bank_file.read(upload("bank.csv", b'Date,Amount\n"' + b"T1:11" * 26_000 + b'\nx",\n'))


def test_payments_with_details_of_very_many_lines_are_read():
    payment = b'14/01/2026,1.00,"' + b"x,1\n" * 30_000 + b'"\n'

    lines, _ = bank_file.read(upload("bank.csv", b"Date,Amount,Details\n" + payment * 8))

    assert len(lines) == 8


def test_a_pasted_school_with_thousands_of_accents_is_asked_about(cast):
    (line,) = read_lines(cast.ashworth, f"a{ACCENTS}")

    assert line.question.startswith("line-")


def test_a_very_long_name_of_a_school_in_a_list_of_people_is_asked_about(cast):
    (person,) = people_of([["Ann Lee", "No " * 500]], ["name", "school"], cast.ashworth, "head")

    assert person.line.problem == "No school matches exactly"


def test_a_list_of_governors_with_only_very_long_headings_is_refused(cast):
    headings = ",".join(["appoint " * 16_000 + "end"] * 19)

    assert not GovernorsForm({"text": headings}, authority=cast.ashworth).is_valid()


def test_term_dates_below_a_very_long_heading_are_read_quickly(cast, sign_in):
    text = "midterm start " * 700 + "\n" + "1 may\n" * 200

    assert submit(sign_in(cast.officer), "meetings:terms", cast.ashworth.code, text=text).status_code == 200


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("1 jan-1 may,1 sep-1 nov," * 830, "too many dates for one line"),
        ("1 jan-1 may\n1 sep-1 nov\n" * 760, "100 terms"),
    ],
    ids=["one line", "many lines"],
)
def test_centuries_of_terms_are_refused(cast, sign_in, text, said):
    assert said in words(submit(sign_in(cast.officer), "meetings:terms", cast.ashworth.code, text=text))


def test_a_closed_day_decades_ahead_is_refused_unless_it_was_there_before(cast):
    line = "4 January 2072 INSET"

    assert "more than 5 years away" in ClosedDaysForm({"closed": line}, school=cast.moss_bank).errors["closed"][0]
    assert ClosedDaysForm({"closed": line, "before": line}, school=cast.moss_bank).is_valid()


def test_pasted_minutes_have_at_most_two_thousand_lines_that_say_something():
    assert PasteForm({"text": "a\n\n" * 2_000}).is_valid()
    assert "more than 2,000 lines" in PasteForm({"text": "a\n" * 2_001}).non_field_errors()[0]


@pytest.mark.parametrize(("columns", "said"), [(20_000, "more than 500 columns"), (3_000_000, "Line 1 is too long")])
def test_a_register_file_with_thousands_of_columns_is_refused(columns, said):
    with pytest.raises(WrongFile, match=said):
        RegisterFile(BytesIO(b"ab," * columns))


def _forms(kind):
    for form in kind.__subclasses__():
        yield form
        yield from _forms(form)


def test_every_box_whose_text_is_saved_has_a_limit():
    reverse("home")  # imports every form
    unlimited = [
        f"{form.__name__}.{name}"
        for form in _forms(forms.ModelForm)
        for name, field in form.base_fields.items()
        if type(field) in (forms.CharField, MarkdownField) and not (field.max_length or field.widget.is_hidden)
        if not form.__module__.startswith("django.")
    ]

    assert unlimited == []


def test_nothing_of_a_file_is_shown_as_the_end_of_a_long_text(cast, client):
    sent = {"note": "word " * 8_000, "file": upload("policy.pdf", b"%" * 3_000_000)}

    page = client.post(reverse("documents:add", args=[cast.cluster.slug]), sent)

    assert "word word" in words(page)
    assert "%%%" not in words(page)
