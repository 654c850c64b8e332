"""One odd row doesn't stop what the portal does by itself."""

from datetime import timedelta
from io import StringIO

from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters import actions
from clusters.models import Reorganisation
from clusters.people import actions as people
from config.tasks import reorganise
from outbox.models import Mobile
from tests.clusters.register.conftest import bring_in, read_links
from tests.home.reorganising.test_taking_effect import merge
from tests.pages import send, text, words
from tests.present import in_days, now
from tests.register_files import closed, school

__all__ = ["bring_in", "now", "read_links"]


def test_councils_merge_though_both_list_one_college(cast, tmp_path, now):
    file = tmp_path / "schools.csv"
    file.write_text("Name,Number,Phase\nWest Highland College,10007114,College\n")
    for authority in (cast.ashworth, cast.elsewhere):
        call_command("import_register", file, authority=[authority.code], stdout=StringIO())
    merge(cast, in_days(1))
    now.shift(timedelta(days=2))

    reorganise()

    assert Reorganisation.objects.get().done_at


def test_someone_whose_name_is_their_address_is_erased(cast, now):
    person = people.offer(cast.moss_bank, job="teacher", email="t@moss.example", name="T", by=cast.member).user
    User.objects.filter(pk=person.pk).update(name=person.email)
    now.shift(timedelta(days=800))

    call_command("retention", "--apply", stdout=StringIO())

    person.refresh_from_db()
    assert "moss.example" not in person.name + person.email


def test_links_are_read_after_a_school_has_reopened_and_joined_again(cast, bring_in, read_links, now):
    bring_in(closed(cast.moss_bank.urn, on="20-11-2026"))
    now.shift(timedelta(days=400))
    bring_in(school(cast.moss_bank.urn), name="edubasealldata20271220.csv")
    cast.moss_bank.refresh_from_db()
    actions.put_in(cast.cluster, [cast.moss_bank], starts_on=timezone.localdate(), by=cast.officer)

    assert read_links((cast.moss_bank.urn, 999111, "Successor", "31-08-2028")).state == "done"


def test_a_mobile_number_can_be_removed_after_the_council_has_turned_texts_off(cast, sign_in, settings):
    settings.NOTIFY_KEY = ""
    Mobile.objects.create(user=cast.member, number="07700 900123")
    client = sign_in(cast.member)
    assert reverse("outbox:mobile") in text(client.get(reverse("accounts:settings")))

    assert "Your number has been removed" in words(send(client, reverse("outbox:mobile")))
    assert not Mobile.objects.exists()
