"""Nobody loses a page when their council is reorganised, and old links lead to where things are now."""

import re
from html import unescape

import pytest
from django.urls import reverse

from clusters.models import Group
from clusters.people import actions as people
from clusters.permissions.table import Job
from partnerships.forms import ClustersForm
from tests import factories
from tests.home.reorganising.conftest import split
from tests.home.reorganising.test_taking_effect import midnight
from tests.pages import press, text

PAGES = 25
"""How many each person opens."""
ELSEWHERE = re.compile(r"/(static|account|emails|components|inbox)/|.*\.(ics|json)")


def crawl(client):
    """The addresses of the pages that someone comes to from their home page, link by link."""
    found, ahead = [], ["/"]
    while ahead and len(found) < PAGES:
        url = ahead.pop(0)
        response = client.get(url, follow=True)
        assert response.status_code == 200, url
        found.append(url)
        links = re.findall(r'<a [^>]*href="(/[^"#]*)', text(response))
        links = dict.fromkeys(unescape(link) for link in links if not ELSEWHERE.match(link))
        ahead += [link for link in links if link not in found and link not in ahead]
    return found


@pytest.mark.trial
def test_several_people_open_the_same_pages_before_and_after(county, tomorrow, sign_in, client):
    factories.meeting(county.clusters[0], county.head, county.schools[1])
    plan = split(county, tomorrow)
    for part in plan.parts.all():
        first = part.authority.posts.get().user
        post = people.offer(part.authority, job=Job.OFFICER, email=county.officer.email, name="", by=first)
        people.accept(post, by=county.officer)
    everyone = [county.head, county.sbm, county.governor, county.officer]
    before = [(person, crawl(sign_in(person))) for person in everyone]
    public = crawl(client)
    assert "/area/990/" in before[-1][1]

    midnight()

    for browser, urls in [*((sign_in(person), urls) for person, urls in before), (client, public)]:
        assert {url: status for url in urls if (status := browser.get(url, follow=True).status_code) != 200} == {}


def test_a_page_of_the_old_council_leads_to_the_same_one_of_the_new(county, tomorrow, sign_in, client):
    plan = split(county, tomorrow)
    midnight()
    officer = sign_in(plan.parts.get(authority__code="991").authority.posts.get().user)

    assert officer.get("/area/990/without-a-cluster/").url == "/area/991/without-a-cluster/"
    assert "Reorganisation of Woodshire: East Wood" in text(officer.get("/area/991/reorganisation/"))
    for url in ["/?authority=990", "/grouping-model/?authority=990", "/grouping-model-990.csv"]:
        page = text(client.get(url, follow=True))
        assert "/grouping-model/?authority=991" in page
        assert "/grouping-model/?authority=992" in page


def test_a_cluster_of_another_council_stays_with_its_partnership_when_forms_are_saved(county, tomorrow, sign_in):
    """Afterwards a partnership may manage clusters of the other council."""
    partnership = Group.objects.partnerships().get()
    Group.objects.clusters().update(managed_by=partnership)
    split(county, tomorrow)
    midnight()
    west = Group.objects.clusters().get(name="Wood 39")
    officer = sign_in(west.authority.posts.get().user)

    press(officer, officer.get(reverse("clusters:edit_group", args=[west.slug])))

    assert partnership.manages.clusters().count() == 40
    assert len(ClustersForm(partnership=partnership).initial["clusters"]) == 40
