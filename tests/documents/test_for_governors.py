"""What a group shares with the governors of its schools."""

import pytest
from django.urls import reverse

from clusters.permissions.table import Job
from documents import actions
from documents.models import Document
from outbox.models import News
from tests import factories
from tests.documents.files import checked, upload
from tests.pages import queries, send, submit, text

PAGE = "/documents/for-governors/"


def share(cast, title="Plan for transition"):
    return actions.add(Document(group=cast.cluster, title=title, reach="governors"), checked(), by=cast.organiser)


def test_a_governor_finds_it_from_the_home_page_and_hears_of_it(cast, sign_in, news_to):
    plan = share(cast)
    client = sign_in(cast.governor)

    for page in ("/", cast.moss_bank.get_absolute_url()):
        assert f'href="{PAGE}"' in text(client.get(page))
    assert "Plan for transition" in text(client.get(PAGE))
    assert client.get(plan.get_absolute_url()).status_code == 200
    assert plan.get_absolute_url() in text(client.get("/search/?q=transition"))
    assert "added this document for North cluster" in news_to(cast.governor)[0]


def test_nobody_is_promised_that_governors_hear_of_a_public_document(cast, sign_in, news_to):
    actions.add(Document(group=cast.cluster, title="Constitution", reach="public"), checked(), by=cast.organiser)

    shown = text(sign_in(cast.organiser).get(reverse("documents:add", args=[cast.cluster.slug])))

    assert not news_to(cast.governor)
    assert "If you choose “Members and governors”, governors see it in their daily summary" in shown


def test_the_page_for_a_new_version_counts_the_governors_who_hear_of_it(cast, sign_in, told):
    client, page = sign_in(cast.organiser), reverse("documents:replace", args=[share(cast).pk])
    told()

    shown = text(client.get(page))
    send(client, page, file=upload("revised.pdf"))

    assert told().keys() == {cast.member.email, cast.governor.email}
    assert "2 other people see this in their daily summary" in shown


def test_it_is_for_the_governors_of_the_groups_schools_alone(cast, sign_in):
    plan, kept = share(cast), factories.document(cast.cluster, cast.organiser, "Budget")
    stranger = factories.person()
    factories.post(stranger, cast.far_away, Job.GOVERNOR)

    for who, document in [(stranger, plan), (cast.site_manager, plan), (cast.governor, kept)]:
        client = sign_in(who)
        assert client.get(document.get_absolute_url()).status_code == 404
        for page in (PAGE, f"/search/?q={document.title.split()[0]}"):
            assert document.get_absolute_url() not in text(client.get(page))


def test_colleagues_who_do_not_govern_the_school_are_not_led_there(cast, sign_in):
    assert PAGE not in text(sign_in(cast.sbm).get(cast.moss_bank.get_absolute_url()))


def test_groups_whose_meetings_are_shared_with_a_governor_group_are_there_too(cast, sign_in):
    assert "Far cluster" not in text(sign_in(cast.governor).get(PAGE))

    assert cast.cluster.get_absolute_url() in text(sign_in(cast.of_cluster.reader).get(PAGE))


@pytest.mark.parametrize("number", [1, 5])
def test_the_page_takes_few_queries(cast, sign_in, number):
    for each in range(number):
        share(cast, f"Plan {each}")

    assert queries(sign_in(cast.governor), reverse("documents:for_governors")) == 5


def test_governors_do_not_read_of_a_document_that_is_no_longer_for_them(cast, sign_in):
    doc = actions.add(
        Document(group=cast.cluster, title="Redundancies", reach="governors"), checked(), by=cast.organiser
    )
    submit(sign_in(cast.organiser), "documents:change", doc.pk, reach="members")
    assert sign_in(cast.governor).get(doc.get_absolute_url()).status_code == 404
    assert not News.objects.filter(reader=cast.governor)


def test_governors_neither_find_nor_open_a_document_that_was_withdrawn(cast, sign_in):
    plan = share(cast)

    actions.withdraw(plan, by=cast.organiser)

    client = sign_in(cast.governor)
    assert client.get(plan.get_absolute_url()).status_code == 404
    assert "Plan for transition" not in text(client.get(PAGE))
