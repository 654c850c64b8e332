"""Import terms of office and certificates that a council has in a spreadsheet."""

from django.urls import reverse

from clusters.governors import actions
from clusters.governors.forms import GovernorsForm
from clusters.models import LocalAuthority
from clusters.people.models import Category
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page
from common.school_days import ONE_DAY
from common.wording import count, cut, listed

SHOWN = 20


@requires(Permission.AREA_RUN, on=LocalAuthority)
def import_governors(request, authority):
    """Paste or upload a list, answer what isn't certain, and check it before it is saved."""
    return form_page(
        request,
        GovernorsForm(request.POST or None, request.FILES or None, authority=authority),
        lambda form: actions.keep(form.terms, form.certificates, by=request.user),
        title="Import terms and certificates",
        lead="For governors and clerks who have joined or been invited. You can check everything before it’s saved.",
        check=_check,
        done="The list is on record.",
        back=reverse("governor_groups", args=[authority.code]),
        back_name="Governor groups",
    )


def _unread(headings):
    """Such a column may hold dates under a heading that wasn't recognised."""
    named = [f"“{cut(heading.strip(), 40)}”" for heading in headings]
    return [f"We haven’t read {listed(named)}. If you need that, go back and say what it holds"] if named else []


def _check(form):
    """What the page says before the list is saved."""
    rows = [(f"{post.holder}, {post.school}", _describe_term(term)) for post, term in form.terms.items()]
    for each, school in form.certificates:
        renew = f"\nRenew by {dates.short_day(each.renew_by)}" if each.renew_by else ""
        rows.append((f"{each.holder}, {school}", f"{each}, {dates.short_day(each.awarded_on)}{renew}"))
    found = [(len(form.terms), "term"), (len(form.certificates), "certificate")]
    what = listed([count(number, noun) for number, noun in found if number])
    return {
        "title": f"Save {what}?",
        "lead": "",
        "warnings": [
            *_cut_short(form.terms),
            *(f"A date is left out. {sentence}" for sentence in form.left_out),
            *form.unknown_types(),
            *_unread(form.unread_headings),
        ],
        "rows": rows[:SHOWN],
        "about": "clusters/lists/_all.html",
        "others": rows[SHOWN:],
        "happens": ["Anyone whose term end date changes will see this in their daily summary"],
        "button": f"Save {what}",
    }


def _cut_short(terms):
    """A sentence about each of `terms` that would end sooner: it may have been renewed since the list was made."""
    for post, term in terms.items():
        if post.ends_on and term.get("ends_on", post.ends_on) < post.ends_on:
            day = dates.short_day(post.last_day)
            yield f"This shortens the term of {post.holder}. At the moment, it ends on {day}."


def _describe_term(term):
    said = [Category(term["category"]).label] if "category" in term else []
    said += [f"Since {dates.short_day(term['starts_on'])}"] if "starts_on" in term else []
    said += [f"Until {dates.short_day(term['ends_on'] - ONE_DAY)}"] if "ends_on" in term else []
    return "\n".join(said)
