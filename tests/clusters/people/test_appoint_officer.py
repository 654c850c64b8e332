"""`manage.py appoint_officer`: the first officer of an installation."""

import re

import pytest
from django.core.management import CommandError, call_command

from accounts.models import User
from clusters.models import LocalAuthority
from clusters.people import actions
from clusters.permissions.table import Permission
from tests import factories
from tests.pages import send


def appoint(capsys, *arguments):
    call_command("appoint_officer", *arguments)
    return capsys.readouterr().out


def test_the_printed_link_lets_the_officer_in(cast, client, capsys):
    out = appoint(capsys, "first@ashworth.example", "801", "--name", "Officer, Ashworth")
    link = re.search(r"/account/invitation/\S+", out).group()

    assert client.get(link, follow=True).status_code == 200
    assert User.objects.get(email="first@ashworth.example").posts.get().authority == cast.ashworth


def test_run_again_it_prints_a_new_link_and_makes_no_second_post(cast, client, capsys):
    said = [appoint(capsys, "First@ashworth.example", "801", "--name", "Officer, Ashworth") for _ in range(2)]
    links = [re.search(r"/account/invitation/\S+", out).group() for out in said]

    assert links[0] != links[1]
    assert client.get(links[1], follow=True).status_code == 200
    assert User.objects.get(email="first@ashworth.example").posts.count() == 1


def test_someone_who_has_joined_accepts_once_signed_in(cast, capsys, sign_in):
    out = appoint(capsys, cast.member.email, "801", "--name", "Head teacher")
    assert not cast.member.has_perm(Permission.AREA_RUN, cast.ashworth)

    send(sign_in(cast.member), re.search(r"/posts/\d+/answer/", out).group())

    assert User.objects.get(pk=cast.member.pk).has_perm(Permission.AREA_RUN, cast.ashworth)


def test_an_authority_that_is_not_there_can_be_named(db, capsys):
    with pytest.raises(CommandError, match="There is no authority 350 yet"):
        appoint(capsys, "first@example.com", "350", "--name", "Officer")

    assert "Bolton" in appoint(capsys, "first@example.com", "350", "--name", "Officer", "--authority", "Bolton")


def test_whoever_runs_the_portal_reads_who_let_others_in_there(cast, capsys):
    """Another council may have planned this one, and invited its first officer."""
    factories.post(cast.outsider, cast.ashworth, offered_by=cast.member)

    out = appoint(capsys, "first@ashworth.example", "801", "--name", "Officer, Ashworth")

    assert f"{cast.outsider} (invited by {cast.member})" in out


@pytest.mark.parametrize("code", ["3501", "Bol", ""])
def test_a_code_that_no_authority_can_have_is_refused(db, capsys, code):
    with pytest.raises(CommandError, match="three digits"):
        appoint(capsys, "first@example.com", code, "--name", "Officer", "--authority", "Bolton")


@pytest.mark.parametrize(
    ("email", "words"), [("no address", "valid email address"), ("officer@ashworth.example", "already has this role")]
)
def test_what_is_wrong_is_said(cast, capsys, email, words):
    with pytest.raises(CommandError, match=words):
        appoint(capsys, email, "801", "--name", "Officer")


def test_run_again_after_a_month_it_prints_a_link_that_still_appoints(cast, capsys, sign_in, time_machine):
    appoint(capsys, cast.member.email, "801", "--name", "Head teacher")
    time_machine.move_to("2026-12-23T09:00Z")

    out = appoint(capsys, cast.member.email, "801", "--name", "Head teacher")
    send(sign_in(cast.member), re.search(r"/posts/\d+/answer/", out).group())

    assert User.objects.get(pk=cast.member.pk).has_perm(Permission.AREA_RUN, cast.ashworth)


def test_a_refused_appointment_changes_no_nation(cast, capsys):
    with pytest.raises(CommandError):
        appoint(capsys, cast.officer.email, "801", "--name", "Officer", "--nation", "SCT")

    cast.ashworth.refresh_from_db()
    assert cast.ashworth.nation == "ENG"


def test_someone_who_is_invited_to_be_adviser_is_appointed_all_the_same(cast, capsys):
    actions.offer(cast.ashworth, job="adviser", email="new@ashworth.example", name="Nia Long", by=cast.officer)

    out = appoint(capsys, "new@ashworth.example", "801", "--name", "Nia Long")

    assert "is invited to be governance officer" in out


def test_a_refused_appointment_leaves_no_new_authority(db, capsys):
    factories.person("gone@brayford.example")
    User.objects.update(is_active=False)

    with pytest.raises(CommandError):
        appoint(capsys, "gone@brayford.example", "802", "--name", "Gina Gone", "--authority", "Brayford")

    assert not LocalAuthority.objects.filter(code="802")


def test_an_earlier_invitation_to_a_mistyped_address_is_mentioned(cast, capsys):
    for address in ("jo@concil.example", "jo@council.example"):
        call_command("appoint_officer", address, cast.ashworth.code, name="Jo Bell")

    assert capsys.readouterr().out.count("An invitation has also gone to jo@concil.example.") == 1


def test_the_code_of_another_authority_is_refused(cast, capsys):
    with pytest.raises(CommandError, match="801 is the code of Ashworth"):
        appoint(capsys, "first@example.com", "801", "--name", "Officer", "--authority", "Cardiff", "--nation", "WLS")
