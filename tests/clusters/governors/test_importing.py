"""An officer imports terms of office and certificates that stand in a spreadsheet."""

from datetime import date

import pytest

from clusters.models import HistoryLine, Post, Qualification, School, Succession
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.successions import actions as successions
from common import dates
from tests import factories
from tests.pages import press, queries, text, words

HEADINGS = "School,Name,Email,Type,Appointed,Term ends,Course,Date,Expires"


@pytest.fixture
def page(cast):
    return f"/area/{cast.ashworth.code}/governors/import/"


@pytest.fixture
def clerk(cast):
    person = factories.person("clerk@mossbank.example", "Wendy Marsh")
    return factories.post(person, cast.moss_bank, Job.GOVERNORS_CLERK)


def test_terms_and_certificates_come_from_one_list_once(cast, sign_in, page, clerk):
    client, email = sign_in(cast.officer), cast.governor.email
    rows = [
        f"Moss Bank,,{email},Elected by parents,1/9/2023,31/08/2030,Safer recruitment,2025-10-03 00:00:00,3 Oct 2030",
        f"Moss Bank,,{email},,,,Safer recruitment,3/10/2025,",
        "Moss Bank Primary School,wendy marsh,,,,,Clerking,14 Jan 2026,",
    ]

    checked = press(client, client.get(page), text="\n".join([HEADINGS, *rows]))
    assert "Save 1 term and 2 certificates?" in text(checked)
    assert "Parent governor<br>Since 1 September 2023<br>Until 31 August 2030" in text(checked)
    assert not Qualification.objects.exists()
    press(client, checked)

    post = cast.governor.posts.get()
    assert (post.category, post.starts_on, post.last_day) == ("parent", date(2023, 9, 1), date(2030, 8, 31))
    kept = Qualification.objects.order_by("pk").values_list("user", "title", "awarded_on", "renew_by")
    assert set(kept) == {
        (cast.governor.pk, "Safer recruitment", date(2025, 10, 3), date(2030, 10, 3)),
        (clerk.user_id, "Clerking", date(2026, 1, 14), None),
    }
    again = press(client, client.get(page), text="\n".join([HEADINGS, *rows]))
    assert "Everything in the list is already on record" in text(again)


def test_the_national_register_of_governors_can_be_pasted(cast, sign_in, page):
    """Get Information about Schools lets councils download who governs their schools, in these columns."""
    cast.governor.name = "Ann Lee"
    cast.governor.save()
    headings = "GID,URN,Role,Title,Forename 1,Forename 2,Surname,Date of appointment,Date term of office ends/ended"
    row = f"7,{cast.moss_bank.urn},Governor,Mrs,Ann,Jo,Lee,01-09-2023,31-08-2027"
    pasted = f"{headings},Appointing body\n{row},Nominated by LA and appointed by governing body"
    client = sign_in(cast.officer)

    press(client, press(client, client.get(page), text=pasted))

    post = cast.governor.posts.get()
    assert (post.category, post.starts_on, post.last_day) == ("authority", date(2023, 9, 1), date(2027, 8, 31))


@pytest.mark.parametrize(
    ("cell", "category"),
    [
        ("Diocesan Board of Education", "foundation"),
        ("Parochial Church Council", "foundation"),
        ("Co-opted (staff)", "co_opted"),
        ("Appointed by academy members", "trust"),
    ],
)
def test_a_governor_gets_the_type_that_the_list_means(cast, sign_in, page, cell, category):
    client = sign_in(cast.officer)
    pasted = f"School,Email,Appointed by,Term ends\nMoss Bank,{cast.governor.email},{cell},31/8/2030"

    press(client, press(client, client.get(page), text=pasted))

    assert cast.governor.posts.get().category == category


def test_doubtful_rows_are_asked_about(cast, sign_in, page, clerk):
    client = sign_in(cast.officer)
    rows = ["Moss Bank,W Marsh,,,,,Clerking,14/1/2026,", "Moss Bank,Ann Lee,,,,,First aid,14/1/2026,"]

    asked = press(client, client.get(page), text="\n".join([HEADINGS, *rows]))
    assert "Who is W Marsh?" in text(asked)
    press(client, press(client, asked, **{"person-1": clerk.pk, "person-2": "by-name"}))

    assert {(each.holder, each.title) for each in Qualification.objects.all()} == {
        ("Wendy Marsh", "Clerking"),
        ("Ann Lee", "First aid"),
    }


def test_what_is_no_date_is_said_and_a_term_that_is_over_is_left_out(cast, sign_in, page):
    client, email = sign_in(cast.officer), cast.governor.email

    refused = press(client, client.get(page), text=f"{HEADINGS}\n,,{email},,,soon,,,")
    nobody = press(client, client.get(page), text=f"{HEADINGS}\nMoss Bank,,,,,31/8/2030,,,")
    over = press(client, client.get(page), text=f"{HEADINGS}\n,,{email},,,31/8/2020,,,")

    assert "“soon” isn’t a date like 31/8/2030" in text(refused)
    assert "Row 1 has no name" in text(nobody)
    assert "ended on 31 August 2020" in text(over)
    assert cast.governor.posts.get().ends_on is None


def test_nobody_of_another_council_is_found(cast, sign_in, page):
    far = factories.post(factories.person("far@governors.example"), cast.far_away, Job.GOVERNOR)
    client = sign_in(cast.officer)

    press(client, client.get(page), text=f"{HEADINGS}\nFar Away,,far@governors.example,Parent,,31/8/2030,,,")

    assert Post.objects.get(pk=far.pk).ends_on is None


def test_the_page_asks_nothing_of_the_database_before_there_is_a_list(cast, sign_in, page):
    assert queries(sign_in(cast.officer), page) == 3


@pytest.mark.parametrize("typed", ["31/8/2030", "31.08.30", "2030-08-31", "31 August 2030", "31 Aug 2030"])
def test_dates_are_read_as_people_write_them(typed):
    assert dates.day_typed(typed) == date(2030, 8, 31)


def test_nothing_is_kept_at_a_school_of_another_council(cast, sign_in, page):
    client = sign_in(cast.officer)
    row = f"{cast.far_away.urn},Ann Lee,,,,,First aid,14/1/2026,"

    asked = press(client, client.get(page), text="\n".join([HEADINGS, row]))
    press(client, press(client, asked, **{"person-1": "by-name"}))

    assert not Qualification.objects.exists()


def test_an_invitation_alone_puts_nothing_on_someones_own_record(cast, sign_in, page):
    factories.post(cast.outsider, cast.moss_bank, Job.GOVERNOR, accepted_at=None, name="Ann Lee")
    client = sign_in(cast.officer)
    row = f"Moss Bank,,{cast.outsider.email},,,,First aid,14/1/2026,"

    press(client, press(client, client.get(page), text="\n".join([HEADINGS, row])))

    kept = Qualification.objects.get()
    assert (kept.user, kept.holder, kept.school) == (None, "Ann Lee", cast.moss_bank)


def test_a_certificate_that_was_kept_under_a_name_becomes_theirs_once_they_have_joined(cast, sign_in, page, clerk):
    earlier = {"name": "Wendy Marsh", "title": "Clerking", "awarded_on": date(2026, 1, 14)}
    kept = Qualification.objects.create(school=cast.moss_bank, number="C-17", **earlier)
    of_namesake = Qualification.objects.create(school=cast.brook_lane, **earlier)
    client, rows = sign_in(cast.officer), ["Moss Bank,Wendy Marsh,,,,,Clerking,14/1/2026,14/1/2029"] * 2

    press(client, press(client, client.get(page), text="\n".join([HEADINGS, *rows])))

    assert set(Qualification.objects.values_list("pk", "user", "number", "renew_by")) == {
        (kept.pk, clerk.user_id, "C-17", date(2029, 1, 14)),
        (of_namesake.pk, None, "", None),
    }


@pytest.mark.parametrize("heading", ["Date appointment ends", "End of appointment", "Term expires", "Until"])
def test_the_end_of_a_term_is_known_by_its_heading(cast, sign_in, page, heading):
    client, pasted = sign_in(cast.officer), f"Email,Date of appointment,{heading}\n{cast.governor.email},,31/8/2029"

    assert "Until 31 August 2029" in text(press(client, client.get(page), text=pasted))


@pytest.mark.parametrize(
    ("cells", "said"),
    [
        (",31/8/2092,,,", "check the year 2092"),
        (",31/12/9999,,,", "check the year 9999"),
        ("1/1/1900,,,,", "check the year 1900"),
        (",,Clerking,1/10/0225,", "check the year 225"),
        (",,Clerking,1/10/2062,", "check the year 2062"),
        (",,,,31/8/2029", "has a day to renew by, but no certificate"),
    ],
)
def test_no_day_is_dropped_without_a_word(cast, sign_in, page, cells, said):
    client = sign_in(cast.officer)

    assert said in text(press(client, client.get(page), text=f"{HEADINGS}\n,,{cast.governor.email},,{cells}"))


def test_a_mistyped_start_is_put_right_by_the_next_list(cast, sign_in, page):
    client = sign_in(cast.officer)

    for year in (2003, 2023):
        press(client, press(client, client.get(page), text=f"{HEADINGS}\n,,{cast.governor.email},,1/9/{year},,,,"))

    assert cast.governor.posts.get().starts_on == date(2023, 9, 1)


def test_a_term_that_is_over_changes_nothing(cast, sign_in, page):
    client, email = sign_in(cast.officer), cast.governor.email
    pasted = f"Email,Type,Appointed,Term ends\n{email},Co-opted,1/9/2023,31/8/2027\n{email},Parent,1/9/2015,31/8/2019"

    press(client, press(client, client.get(page), text=pasted))

    post = cast.governor.posts.get()
    assert (post.get_category_display(), post.starts_on) == ("Co-opted governor", date(2023, 9, 1))


def test_a_start_that_is_left_out_is_said(cast, sign_in, page):
    cast.governor.posts.update(offered_at="2024-09-01T10:00Z")
    client, pasted = sign_in(cast.officer), f"Email,Appointed,Term ends\n{cast.governor.email},1/9/2026,31/8/2030"

    assert "already had this role before 1 September 2026" in words(press(client, client.get(page), text=pasted))


@pytest.mark.parametrize("term_ends_on", [None, date(2027, 1, 1)])
def test_a_list_does_not_undo_a_resignation(cast, sign_in, page, term_ends_on):
    cast.governor.posts.update(ends_on=term_ends_on)
    people.leave(cast.governor.posts.get(), successors={}, ends_on=date(2027, 1, 1), by=cast.governor)
    client, row = sign_in(cast.officer), f"Moss Bank,,{cast.governor.email},Parent,,31/08/2030,,,"

    checked = press(client, client.get(page), text=f"{HEADINGS}\n{row}")
    press(client, checked)

    post = cast.governor.posts.get()
    assert (post.category, post.last_day) == ("parent", date(2026, 12, 31))
    assert "is leaving on 31 December 2026" in words(checked)


def test_a_list_renews_a_term_whose_end_was_announced(cast, sign_in, page):
    cast.governor.posts.update(ends_on=date(2027, 1, 1), term_told_on=date(2027, 1, 1))
    client, row = sign_in(cast.officer), f"Moss Bank,,{cast.governor.email},,,31/08/2030,,,"

    press(client, press(client, client.get(page), text=f"{HEADINGS}\n{row}"))

    assert cast.governor.posts.get().last_day == date(2030, 8, 31)


def test_someone_on_two_boards_is_known_by_their_address_whatever_name_is_with_it(cast, sign_in, page):
    factories.post(cast.governor, cast.brook_lane, Job.GOVERNOR)
    client = sign_in(cast.officer)

    asked = press(client, client.get(page), text=f"Email,Term ends\nAnnie <{cast.governor.email}>,31/8/2030")

    assert "Governor, Brook Lane Primary School" in text(asked)


def test_dates_are_known_by_the_pages_own_words_and_by_to(cast, sign_in, page):
    client, headings = sign_in(cast.officer), "Email,Term of office begins,To,Course,Date of the certificate"
    pasted = f"{headings}\n{cast.governor.email},1/9/2023,31/8/2029,Clerking,14/1/2026"

    checked = text(press(client, client.get(page), text=pasted))

    assert "Since 1 September 2023<br>Until 31 August 2029" in checked
    assert "Clerking, 14 January 2026" in checked


def test_a_governor_who_begins_later_is_found_and_begins_no_sooner(cast, sign_in, page):
    person = {"email": "ann@x.example", "name": "Ann Lee"}
    post = people.offer(cast.moss_bank, job=Job.GOVERNOR, **person, starts_on=date(2027, 1, 1), by=cast.officer)
    client = sign_in(cast.officer)

    checked = press(client, client.get(page), text=f"{HEADINGS}\nMoss Bank,Ann Lee,,,1/9/2023,31/8/2030")
    press(client, checked)

    post.refresh_from_db()
    assert (post.starts_on, post.last_day) == (date(2027, 1, 1), date(2030, 8, 31))
    assert "Ann Lee was invited from 1 January 2027" in text(checked)


def test_a_type_that_is_not_known_is_pointed_out(cast, sign_in, page):
    client = sign_in(cast.officer)

    for ends in ("", "31/8/2030"):
        shown = press(client, client.get(page), text=f"{HEADINGS}\n,,{cast.governor.email},Community,,{ends}")
        assert "“Community” isn’t a type of governor that we know" in text(shown)
    assert "Save 1 term?" in text(shown)


def test_a_name_that_is_spelt_otherwise_beside_the_address_is_no_school(cast, sign_in, page, clerk):
    client, pasted = sign_in(cast.officer), f"Mrs Wendy Marsh,W Marsh <{clerk.user.email}>,31/8/2030"

    assert "Save 1 term?" in text(press(client, client.get(page), text=pasted))


def test_a_present_and_a_later_term_can_be_told_apart(cast, sign_in, page):
    cast.governor.posts.update(ends_on=date(2027, 9, 1))
    factories.post(cast.governor, cast.moss_bank, Job.GOVERNOR, starts_on=date(2027, 9, 1))
    client = sign_in(cast.officer)

    asked = press(client, client.get(page), text=f"Email,Term ends\n{cast.governor.email},31/8/2030")

    assert f"Governor, {cast.moss_bank}, from 1 September 2027" in text(asked)


def test_a_quotation_mark_left_open_in_a_pasted_list_loses_no_rows(cast, sign_in, page):
    client, row = sign_in(cast.officer), f"{cast.governor.email},31/8/2029"

    checked = press(client, client.get(page), text=f'Email,Term ends,Notes\n{row},"Ask\n{row},')

    assert "Row 2 has a quotation mark that isn’t closed" in checked.context["form"].errors["text"][0]


def test_a_renewal_before_the_award_says_whose_it_is(cast, sign_in, page):
    client, pasted = sign_in(cast.officer), f"{HEADINGS}\n,,{cast.governor.email},,,,Clerking,1/1/2026,1/1/2020"

    assert f"The renewal date of {cast.governor.email} must be" in text(press(client, client.get(page), text=pasted))


@pytest.mark.parametrize(("last_day", "is_warned"), [("31/12/2026", True), ("31/12/2031", False)])
def test_a_list_that_shortens_a_term_says_so(cast, sign_in, page, last_day, is_warned):
    cast.governor.posts.update(ends_on="2031-01-01")
    client, pasted = sign_in(cast.officer), f"School,Name,Email,Term ends\nMoss Bank,,{cast.governor.email},{last_day}"

    checked = words(press(client, client.get(page), text=pasted))

    assert "Save 1 term?" in checked
    warning = f"This shortens the term of {cast.governor}. At the moment, it ends on 31 December 2030"
    assert (warning in checked) == is_warned


@pytest.mark.parametrize("closes_on", ["2026-12-31", "2026-12-18", None])
def test_a_list_does_not_undo_the_move_to_an_academy(cast, sign_in, page, closes_on):
    cast.governor.posts.update(ends_on="2030-09-01")
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closing", closes_on=closes_on)
    academy = factories.school("Moss Bank Academy", status="opening", opened_on=date(2027, 1, 1))
    link = Succession.objects.create(
        predecessor=cast.moss_bank, successor=academy, successor_urn=academy.urn, link_type="Successor"
    )
    successions.confirm(link, people=[cast.governor.posts.get()], by=cast.officer)
    client, pasted = sign_in(cast.officer), f"School,Email,Term ends\n{cast.moss_bank},{cast.governor.email},31/8/2030"

    said = words(press(client, client.get(page), text=pasted))

    assert "is at a school that closes or converts, so their term won’t be extended" in said
    assert "Save 1 term" not in said


def test_another_day_to_renew_a_known_certificate_is_named_as_left_out(cast, sign_in, page):
    client = sign_in(cast.officer)
    pasted = f"School,Email,Course,Date,Expires\nMoss Bank,{cast.governor.email},Safer recruitment,3/10/2025,"
    press(client, press(client, client.get(page), text=pasted))

    said = words(press(client, client.get(page), text=f"{pasted}3/10/2028"))

    assert "already has “Safer recruitment”. Its renewal date won’t change" in said


def test_of_two_last_days_none_is_chosen_unseen(cast, sign_in, page):
    client, who = sign_in(cast.officer), f"Moss Bank,{cast.governor.email}"

    def pasted(*lines):
        return text(press(client, client.get(page), text="\n".join(lines)))

    columns = pasted("School,Email,Term as chair ends,Term as governor ends", f"{who},31/8/2027,31/8/2029")
    rows = pasted("School,Email,Term ends", f"{who},31/8/2030", f"{who},31/8/2027")
    as_chair = pasted("School,Email,Role,Term ends", f"{who},Governor,31/8/2029", f"{who},Chair of governors,31/8/2027")
    history = pasted("School,Email,Term ends", f"{who},31/8/2030", f"{who},31/8/2026")

    assert "Your list has several columns of one kind" in columns
    assert "ends on 31 August 2027 and 31 August 2030. Delete the wrong date" in rows
    assert "Until 31 August 2029" in as_chair
    assert "Until 31 August 2030" in history


def test_the_term_of_someone_invited_does_not_reveal_the_name_of_their_account(cast, sign_in, page, news_to):
    factories.post(cast.outsider, cast.moss_bank, Job.GOVERNOR, accepted_at=None, name="Ann Lee")
    client = sign_in(cast.officer)

    press(client, press(client, client.get(page), text=f"{HEADINGS}\nMoss Bank,,{cast.outsider.email},,,31/8/2030,,,"))

    assert HistoryLine.objects.latest("pk").text.startswith("set the term of office of Ann Lee as")
    assert news_to(cast.outsider) == []


def test_a_column_that_is_not_read_is_named_before_anything_is_saved(cast, sign_in, page):
    client = sign_in(cast.officer)
    pasted = f"Email,Course,Date,Lapses\n{cast.governor.email},Safer recruitment,3/10/2025,October 2030"

    assert "We haven’t read “Lapses”" in text(press(client, client.get(page), text=pasted))


@pytest.mark.parametrize(
    ("heading", "holds"),
    [("Valid to", "renewal"), ("Next training due", "renewal"), ("Due to end", "term"), ("DBS due", "neither")],
)
def test_a_date_that_is_due_is_not_always_the_renewal(cast, sign_in, page, heading, holds):
    client, day = sign_in(cast.officer), date(2029, 8, 31)
    pasted = f"Email,{heading},Course,Date\n{cast.governor.email},31/8/2029,Safeguarding,3/10/2025"

    press(client, press(client, client.get(page), text=pasted))

    assert (Qualification.objects.get().renew_by == day) == (holds == "renewal")
    assert (cast.governor.posts.get().last_day == day) == (holds == "term")


def test_two_columns_of_dates_without_headings_are_asked_about(cast, sign_in, page):
    client = sign_in(cast.officer)

    asked = press(client, client.get(page), text=f"{cast.governor.email},31/8/2029,14/1/2028")

    assert "Your list has several columns of dates and no headings" in words(asked)
    checked = press(client, asked, **{"column-1": "ends", "column-2": ""})
    assert "Until 31 August 2029" in text(checked)
