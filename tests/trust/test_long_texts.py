"""A short text makes no page of several megabytes, which is slow for everyone who opens it."""

import pytest
from django.test import Client
from django.urls import reverse

COLUMNS = 300
TABLE = f"{'|a' * COLUMNS}|\n{'|-' * COLUMNS}|\n"
"""Every row below it that is left empty gets as many cells."""


@pytest.mark.trial
@pytest.mark.parametrize(
    ("page", "typed"),
    [
        ("constitution", {"constitution": TABLE + "|\n" * 24_000}),
        ("new_question", {"text": "What does it cost?", "answer": TABLE + "|\n" * 1_800}),
    ],
)
def test_a_table_makes_no_huge_public_page(here, sign_in, page, typed):
    lead, slug = sign_in(here.organiser), {"slug": here.partnership.slug}
    form = lead.get(reverse(f"partnerships:{page}", kwargs=slug)).context["form"]
    opened = {"opened": form["opened"].value()}

    lead.post(reverse(f"partnerships:{page}", kwargs=slug), typed | opened)

    assert len(Client().get(reverse("partnerships:how_we_work", args=[here.partnership.slug])).content) < 500_000


def test_a_long_ordinary_constitution_is_taken(here, sign_in):
    lead, page = sign_in(here.organiser), reverse("partnerships:constitution", kwargs={"slug": here.partnership.slug})
    opened = {"opened": lead.get(page).context["form"]["opened"].value()}

    lead.post(page, {"constitution": "Every member school has one vote.\n\n" * 1_400, **opened})

    assert (
        "Every member school has one vote."
        in Client().get(reverse("partnerships:how_we_work", args=[here.partnership.slug])).content.decode()
    )
