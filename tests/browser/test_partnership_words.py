"""Whatever people write on a partnership's pages, they stay accessible and no wider than a phone."""

import pytest
from django.urls import reverse

from clusters.models import Group
from documents import actions as documents
from documents.models import Document
from partnerships import years
from partnerships.fees import actions as fees
from partnerships.models import FeeScheme, Priority, Question
from partnerships.priorities import actions as priorities
from partnerships.questions import actions as questions
from tests import factories
from tests.browser.axe import assert_fits, assert_keyboard_reaches_everything, look
from tests.documents.files import checked

pytestmark = [pytest.mark.trial, pytest.mark.django_db(transaction=True)]

LONG = "W" * 100
MARKDOWN = f"""
### {LONG}

# Members

Each school has *one* vote. {LONG} [{LONG}](https://council.example/{LONG})

- a
    1. b
    2. c

> A quotation

```
{LONG} {LONG}
```

---

| {LONG} | Fee | Year | Paid | Owed | Note |
|---|--:|---|---|---|---|
| any | £150 | 2026 | yes | no | {LONG} |

![A picture](https://council.example/x.png)
"""


@pytest.fixture
def partnership(cast):
    """A partnership whose every row is as long as can be."""
    partnership = cast.partnership
    partnership.name, partnership.summary = f"P {LONG}", f"S {LONG}"
    partnership.purpose, partnership.values, partnership.constitution = f"W {LONG}", [LONG, LONG], MARKDOWN
    partnership.save()
    by = cast.lead
    partnership.memberships.create(school=factories.partner(LONG))
    partnership.memberships.create(school=factories.school(LONG))
    Group.objects.create(
        kind=Group.Kind.WORKING_PARTY, authority=cast.ashworth, name=LONG, slug="party", managed_by=partnership
    )
    questions.answer(Question(group=partnership, text=LONG, answer=MARKDOWN), by=by)
    questions.answer(Question(group=partnership, text=f"Why {LONG}", answer=MARKDOWN), by=by)
    priority = Priority(group=partnership, title=LONG, reason=f"R {LONG}", year=years.year_of())
    priorities.agree(priority, by=by)
    document = Document(group=partnership, title=LONG, kind="constitution", reach="public")
    documents.add(document, checked(f"{LONG}.pdf"), by=by)
    documents.replace(document, checked(f"{LONG}.pdf"), seen=1, by=by)
    scheme = FeeScheme(group=partnership, school_pence=10_000_000, partner_pence=10_000_000)
    fees.set_scheme(scheme, seen=1, by=by)
    fees.collect(partnership, year=years.year_of(), seen_pence=30_000_000, by=by)
    return partnership


def open_everything(page):
    """Open what is folded away on the page, so that it is looked at too."""
    page.evaluate("document.querySelectorAll('main details').forEach((each) => { each.open = true; })")


def test_pages_hold_whatever_is_written(page, sign_in_page, cast, partnership):
    sign_in_page(page, cast.lead)
    names = ("moved", "how_we_work", "membership", "questions", "priorities", "fee", "documents", "replace", "end")
    document, partner = partnership.documents.get(), partnership.memberships.get(school=cast.moss_bank)
    special = {
        "documents": reverse("documents:list", args=[partnership.slug]),
        "replace": reverse("documents:replace", args=[document.pk]),
        "end": reverse("partnerships:end_membership", args=[partner.pk]),
    }

    for name in names:
        page.goto(special.get(name) or reverse(f"partnerships:{name}", args=[partnership.slug]))
        open_everything(page)
        look(page)
    page.goto("/partnerships/")
    assert_fits(page)


def test_the_public_page_is_used_by_keyboard_alone(page, sign_in_page, cast, partnership):
    sign_in_page(page, cast.lead).goto(partnership.get_absolute_url())
    open_everything(page)

    assert_keyboard_reaches_everything(page)
