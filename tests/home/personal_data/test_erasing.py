"""Whoever has left can be forgotten, and minutes, history and accounts stay correct."""

import json
from datetime import timedelta
from io import StringIO

import pytest
from allauth.account.models import EmailAddress
from django.apps import apps
from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.management import CommandError, call_command
from django.db import connection
from django.utils import timezone

from accounts import actions as accounts
from accounts.models import Invitation, User
from clusters import history
from clusters.models import Group, HistoryLine, Post, Qualification
from clusters.people import actions as people
from clusters.permissions.table import Job
from home.personal_data.actions import erase
from home.personal_data.export import data_of
from home.personal_data.retention import PERIODS
from ledger.models import FinanceSettings
from meetings.models import Attendance
from outbox import actions as outbox
from outbox.models import Email, News
from tests import factories
from tests.pages import text
from tests.together import at_once

NAME, EMAIL, FORMER = "A. Leaver", "leaver@schools.example", "Former head teacher at Moss Bank Primary School"


@pytest.fixture
def leaver(cast):
    """A former head teacher whose name is in minutes that were sent out, in history, and in an email to someone."""
    leaver = factories.person(EMAIL, NAME)
    factories.post(leaver, cast.moss_bank, Job.HEAD, ends_on="2025-08-31")
    factories.post(leaver, cast.cluster, Job.ORGANISER, ends_on="2025-08-31")
    met = factories.decision(cast.cluster, leaver, text=f"{NAME} looks for a therapist.").meeting
    Attendance.objects.create(meeting=met, school=cast.moss_bank, state="present", person=leaver, recorded_by=leaver)
    history.record(f"wrote to {EMAIL}", by=leaver, group=cast.cluster)
    outbox.send("outbox/emails/foot", to=[cast.member], by=leaver, about=met)
    outbox.send("outbox/emails/foot", to=[leaver], by=cast.member, about=met)
    outbox.tell("Brook Lane answered", to=[leaver], by=cast.member, about=met)
    return leaver


def whole_database():
    """Every row of every table, as text."""
    with connection.cursor() as cursor:
        for model in apps.get_models():
            table = connection.ops.quote_name(model._meta.db_table)
            cursor.execute(f"SELECT t::text FROM {table} t")
            yield from (text for (text,) in cursor.fetchall())


def test_nothing_says_the_name_or_address_of_who_was_erased(cast, leaver):
    assert any(NAME in row for row in whole_database())

    erase(leaver)

    found = [row for row in whole_database() if "leaver" in row.lower()]
    assert found == []
    assert not News.objects.filter(reader=leaver).exists()
    assert cast.cluster.meetings.get().decisions.get().text == f"{FORMER} looks for a therapist."
    assert str(Attendance.objects.get().who) == FORMER
    assert HistoryLine.objects.latest("pk").actor_name == FORMER


def test_history_is_guarded_again_afterwards(cast, leaver):
    erase(leaver)

    with pytest.raises(Exception, match="history"):
        HistoryLine.objects.update(text="Nothing happened")


def test_nobody_is_erased_who_has_a_job(cast):
    with pytest.raises(ValidationError, match="is head teacher at Moss Bank Primary School"):
        erase(cast.member)
    with pytest.raises(CommandError, match="Nobody here has the address"):
        call_command("erase_person", "nobody@schools.example")


def test_a_namesake_keeps_their_name(cast, leaver):
    namesake = factories.person("other@schools.example", NAME)
    history.record("opened the hall", by=namesake, group=cast.cluster)

    erase(leaver)

    assert HistoryLine.objects.latest("pk").actor_name == NAME
    assert str(Attendance.objects.get().who) == FORMER
    assert User.objects.get(pk=namesake.pk).name == NAME


def test_names_and_addresses_that_hold_those_of_who_was_erased_stay(cast):
    leaver = factories.person("ann@schools.example", "Ann Lee")
    other = factories.person("mary.ann@schools.example", "Mary Ann Lee-Jones")
    EmailAddress.objects.create(user=other, email=other.email, verified=True, primary=True)

    erase(leaver)

    assert User.objects.get(pk=other.pk).name == "Mary Ann Lee-Jones"
    assert other.emailaddress_set.get().email == "mary.ann@schools.example"


@pytest.mark.parametrize("name", ["Moss Bank Primary School", "May", "Head teacher"])
def test_a_name_that_means_something_else_is_replaced_only_where_it_is_the_persons(cast, name):
    """Whoever invites someone may type anything as their name."""
    text = "In May the head teacher of Moss Bank Primary School looks for a therapist."
    made = factories.decision(cast.cluster, cast.organiser, text=text)
    invited = factories.new_person("invited@schools.example", name, joined_at=None)
    invited.save()

    erase(invited)

    made.refresh_from_db()
    cast.moss_bank.refresh_from_db()
    assert made.text == text
    assert cast.moss_bank.name == "Moss Bank Primary School"


def test_what_was_kept_long_enough_is_shown_first_and_then_removed(cast, leaver):
    Email.objects.update(state="withdrawn", created_at=timezone.now() - timedelta(days=350))
    invited = factories.new_person("invited@schools.example", joined_at=None)
    invited.save()
    long_ago = timezone.now() - timedelta(days=800)
    Invitation.objects.create(user=invited, email=invited.email, sent_at=long_ago, expires_at=timezone.now())

    def said(*options):
        call_command("retention", *options, stdout=(out := StringIO()))
        return out.getvalue()

    assert "Emails that the portal sent: 1 year. Due now: 0, in the next 30 days: 2" in said()
    assert "never took up an invitation: 2 years. Due now: 1, in the next 30 days: 0" in said()
    assert User.objects.filter(email=invited.email).exists()
    assert "Deleted or erased: 1" in said("--apply")
    assert not User.objects.filter(email=invited.email).exists()
    assert "never took up an invitation: 2 years. Due now: 0" in said()


def test_people_download_all_about_themselves_and_no_secrets(cast, leaver, sign_in):
    page = sign_in(leaver).get("/your-data.json")

    call_command("export_person", EMAIL, stdout=(out := StringIO()))
    data = page.json()
    assert data["account"][0]["email"] == EMAIL
    assert "wrote to" in json.dumps(data)
    assert json.loads(out.getvalue())["account"][0]["name"] == NAME
    assert leaver.password not in out.getvalue()
    assert cast.member.email not in out.getvalue()


def test_closing_the_account_of_someone_with_a_job_does_not_erase_them(cast):
    """Support closes accounts at once when something looks wrong, and may open them again."""
    factories.post(cast.member, cast.brook_lane, Job.DEPUTY, starts_on="2020-09-01", ends_on="2023-08-31")
    accounts.close_account(cast.member, by=cast.officer)

    call_command("retention", "--apply", stdout=StringIO())

    assert User.objects.filter(email=cast.member.email).exists()
    with pytest.raises(ValidationError, match="Remove them from that role first"):
        erase(cast.member)


def test_someone_who_left_long_ago_and_is_invited_again_is_not_erased(cast):
    returns = factories.person("returns@schools.example")
    factories.post(returns, cast.moss_bank, Job.DEPUTY, starts_on="2020-09-01", ends_on="2023-08-31")
    people.offer(cast.brook_lane, job=Job.HEAD, email=returns.email, name="", by=cast.officer)

    call_command("retention", "--apply", stdout=StringIO())

    assert User.objects.filter(email=returns.email).exists()


def test_the_privacy_page_says_what_is_kept_about_pupils_and_health(client):
    page = text(client.get("/privacy/"))

    assert "the council’s case reference" in page
    assert "request’s title, the kind of need, the number of pupils, the amounts and what came of it are kept" in page
    assert "dietary or access needs" in page


def test_the_privacy_page_and_the_document_say_how_long_data_are_kept(client):
    page, document = text(client.get("/privacy/")), (settings.BASE_DIR / "docs/assurance/retention.md").read_text()

    for period in PERIODS:
        assert str(period) in page
        assert f"| {period.what} | {period.length} after" in document


def test_a_handover_note_is_deleted_two_years_after_it_was_handed_over(cast):
    long_ago = timezone.now() - timedelta(days=731)
    for note, at, dates in [
        ("Left long ago", cast.moss_bank, {"ends_on": long_ago.date()}),
        ("Left since", cast.brook_lane, {"ends_on": long_ago.date() + timedelta(days=2)}),
        ("Still there", cast.brook_lane, {"offered_at": long_ago}),
        ("Taken over long ago", cast.cluster, {"offered_at": long_ago}),
        ("Taken over since", cast.cluster, {"offered_at": long_ago + timedelta(days=2)}),
    ]:
        job = Job.CLERK if at == cast.cluster else Job.SBM
        factories.post(factories.person(), at, job, starts_on="2020-09-01", note=note, **dates)

    call_command("retention", "--apply", stdout=StringIO())

    assert set(Post.objects.values_list("note", flat=True)) == {"", "Left since", "Still there", "Taken over since"}


def test_someone_who_left_long_ago_and_audits_the_accounts_is_not_erased(cast):
    auditor = factories.person("auditor@schools.example")
    factories.post(auditor, cast.moss_bank, Job.DEPUTY, starts_on="2020-09-01", ends_on="2023-08-31")
    cast.cluster.grants.create(what="accounts", to_person=auditor, granted_by=cast.organiser)

    call_command("retention", "--apply", stdout=StringIO())

    assert User.objects.filter(email=auditor.email).exists()


def test_a_name_goes_as_whoever_invited_them_wrote_it_too(cast, leaver):
    leaver.posts.update(name="Mrs Smith")
    post = leaver.posts.get(school=cast.moss_bank)
    history.record("invited Mrs Smith to be head teacher", by=cast.officer, school=cast.moss_bank, about=post)
    history.record("asked Mrs Smith for a quote", by=cast.officer, school=cast.moss_bank)

    erase(leaver)

    other, theirs = HistoryLine.objects.order_by("-pk").values_list("text", flat=True)[:2]
    assert (theirs, other) == (f"invited {FORMER} to be head teacher", "asked Mrs Smith for a quote")


@pytest.mark.parametrize(("name", "has_joined"), [("School Office", False), ("not agreed", True), ("Not Agreed", True)])
def test_nobody_rewrites_the_minutes_of_others_by_a_name(cast, name, has_joined):
    text = "The increase was not agreed. Tell the School Office."
    made = factories.decision(cast.foreign_cluster, cast.outsider, text=text)
    person = factories.new_person("anyone@schools.example", name, joined_at=timezone.now() if has_joined else None)
    person.save()

    erase(person)

    made.refresh_from_db()
    assert made.text == text


def test_someone_who_only_audited_the_accounts_long_ago_is_erased(cast):
    auditor, then = factories.person("auditor@schools.example"), {"starts_on": "2020-09-01", "ends_on": "2023-08-31"}
    cast.cluster.grants.create(what="accounts", to_person=auditor, granted_by=cast.organiser, **then)

    call_command("retention", "--apply", stdout=StringIO())

    assert not User.objects.filter(email=auditor.email).exists()


@pytest.mark.parametrize(("years", "is_kept"), [(1, True), (3, False)])
def test_an_auditor_of_a_group_that_has_closed_is_erased_two_years_later(cast, years, is_kept):
    auditor = cast.of_cluster.auditor
    Group.objects.filter(pk=cast.cluster.pk).update(closed_at=timezone.now() - timedelta(days=365 * years))

    call_command("retention", "--apply", stdout=StringIO())

    assert User.objects.filter(email=auditor.email).exists() == is_kept


def test_the_name_of_someone_who_never_answered_goes_from_the_history(cast):
    invited = people.offer(cast.moss_bank, job=Job.TEACHER, email="zq@x.example", name="Zelda Quibble", by=cast.member)
    assert HistoryLine.objects.filter(text__contains="Quibble").exists()

    erase(invited.user)

    assert not HistoryLine.objects.filter(text__contains="Quibble").exists()


def test_a_name_goes_although_a_dash_or_a_full_stop_touches_it(cast):
    leaver = factories.person("ann@schools.example", "Ann Lee")
    meeting = factories.meeting(cast.cluster, leaver, cast.moss_bank, title="-Ann Lee leaves.Ann Lee.Goodbye")

    erase(leaver)

    meeting.refresh_from_db()
    assert "Ann" not in meeting.title


@pytest.mark.parametrize("name", ["Sarah O'Neil", "Sarah O’Neil"])
def test_a_namesake_at_another_school_keeps_her_name(cast, name):
    gone = factories.person("sj@faraway.example", "Sarah O'Neil")
    factories.post(gone, cast.far_away, "teacher", starts_on="2020-09-01", ends_on="2023-08-31")
    cook = {"school": cast.moss_bank, "name": name, "job": "cook"}
    Qualification.objects.create(title="First aid", awarded_on="2026-01-01", **cook)
    line = history.record(f"thanked {name}", by=None, school=cast.far_away)

    erase(gone)

    assert Qualification.objects.get().name == name
    assert "Sarah" not in HistoryLine.objects.get(pk=line.pk).text


def after_searching_history(job):
    """Lets someone else do `job` once the history has been searched for the name. They wait for no lock."""
    jobs = [job]

    def without_waiting():
        with connection.cursor() as cursor:
            cursor.execute("SET lock_timeout = '1s'")
        jobs.pop()()

    def watch(execute, sql, *args):
        result = execute(sql, *args)
        if jobs and 'FROM "clusters_historyline"' in sql and " LIKE " in sql:
            at_once(without_waiting)
        return result

    return connection.execute_wrapper(watch)


@pytest.mark.django_db(transaction=True)
def test_people_can_save_during_the_search_and_what_they_add_is_erased_too(cast, leaver):
    with after_searching_history(lambda: history.record(f"thanked {NAME}", by=cast.member, group=cast.cluster)):
        erase(leaver)

    assert HistoryLine.objects.latest("pk").text == f"thanked {FORMER}"


@pytest.mark.django_db(transaction=True)
def test_someone_who_takes_a_job_during_the_search_is_not_erased(cast, leaver):
    comes_back = after_searching_history(lambda: factories.post(leaver, cast.brook_lane, Job.TEACHER))

    with comes_back, pytest.raises(ValidationError, match="Remove them from that role first"):
        erase(leaver)

    assert User.objects.get(pk=leaver.pk).name == NAME


@pytest.mark.django_db(transaction=True)
def test_someone_who_is_invited_back_while_others_are_erased_is_kept(cast):
    first, second = factories.person(), factories.person()
    for person in (first, second):
        factories.post(person, cast.moss_bank, Job.TEACHER, starts_on="2020-09-01", ends_on="2023-08-31")
    history.record("booked a meeting", by=first, group=cast.cluster)

    def invite():
        people.offer(cast.moss_bank, job=Job.TEACHER, email=second.email, name="", by=cast.member)

    with after_searching_history(invite):
        call_command("retention", "--apply", stdout=StringIO())

    assert list(User.objects.filter(email__in=[first.email, second.email])) == [second]


@pytest.mark.django_db(transaction=True)
def test_someone_who_is_invited_back_during_the_search_is_not_erased(cast, leaver):
    def invite():
        people.offer(cast.moss_bank, job=Job.TEACHER, email=EMAIL, name="", by=cast.member)

    with after_searching_history(invite), pytest.raises(ValidationError, match="has just been invited back"):
        erase(leaver)


def test_emails_that_they_sent_dont_keep_an_earlier_address(cast, leaver):
    leaver.email = "later@schools.example"
    leaver.save()

    erase(leaver)

    assert not Email.objects.filter(reply_to=EMAIL).exists()


@pytest.mark.parametrize("is_passed_on", [False, True])
def test_reminders_keep_an_earlier_address_only_if_it_is_someone_elses_now(cast, leaver, is_passed_on):
    Email.objects.filter(reply_to=EMAIL).update(sender=None)
    leaver.email = "later@schools.example"
    leaver.save()
    if is_passed_on:
        factories.person(EMAIL)

    erase(leaver)

    assert Email.objects.filter(reply_to=EMAIL).exists() is is_passed_on


def test_nobody_is_called_after_a_role_that_they_declined(cast, leaver):
    offer = people.offer(cast.brook_lane, job=Job.GOVERNOR, email=EMAIL, name=NAME, by=cast.organiser)
    people.decline(offer, by=leaver)

    erase(leaver)

    assert leaver.name == FORMER


def test_a_reader_who_is_erased_is_no_longer_listed_as_reading(cast, sign_in):
    erase(cast.of_cluster.auditor)

    said = text(sign_in(cast.organiser).get(f"/groups/{cast.cluster.slug}/grants/"))

    assert "No access from" in said
    assert "Invite again" not in said
    assert "Someone who has left" in said
    assert "erased.invalid" not in said


def test_a_readers_data_have_the_name_that_was_typed_for_them(cast):
    auditor = cast.of_cluster.auditor
    auditor.grants_received.update(name="Mrs Ledger")

    assert data_of(auditor)["grant: to person"][0]["name"] == "Mrs Ledger"


def test_the_command_first_says_whose_address_it_is(db):
    sam = factories.person("head@mossbank.example", "Sam Patel")

    with pytest.raises(CommandError, match="This address belongs to Sam Patel"):
        call_command("erase_person", sam.email)
    assert User.objects.get(pk=sam.pk).name == "Sam Patel"

    call_command("erase_person", sam.email, "--apply")
    assert User.objects.get(pk=sam.pk).name != "Sam Patel"


def test_an_address_stays_in_the_payment_details_of_a_school(cast):
    FinanceSettings.objects.create(school=cast.moss_bank, pay_to="Remittances to office@mossbank.example")

    erase(factories.person("office@mossbank.example", "Pat Lane"))

    assert FinanceSettings.objects.get().pay_to == "Remittances to office@mossbank.example"
