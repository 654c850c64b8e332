"""The term dates of an authority."""

from django.utils.text import capfirst

from clusters.models import LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import checksum, form_page
from common.school_days import year_in_words
from meetings.terms import actions
from meetings.terms.closures import holidays_between
from meetings.terms.forms import TermsForm

SCHOOLS_ARE_TOLD = (
    "Head teachers, business managers and anyone with a meeting then will see this in their daily summary"
)


@requires(Permission.AREA_RUN, on=LocalAuthority)
def terms(request, authority):
    """Paste or upload the term dates of a school year, or correct those of one (?correct=2026), then check what
    was understood."""
    year = request.GET.get("correct")
    to_correct = [term for term in authority.terms.all() if str(term.school_year) == year] if year else []
    saved = [] if to_correct else list(authority.terms.not_over())
    initial = {"text": "\n".join(map(_as_line, to_correct))}

    def save(form):
        actions.set_terms(authority, form.read.terms, seen=to_correct, by=request.user)
        return form.read.terms

    return form_page(
        request,
        TermsForm(request.POST or None, request.FILES or None, initial=initial, nation=authority.nation),
        save,
        title=f"Correct the term dates of {year_in_words(int(year))}" if to_correct else f"Term dates for {authority}",
        lead="Anyone booking a meeting is warned when schools are closed.",
        check=lambda form: _understood(form, authority, to_correct),
        shows=_while_correcting(to_correct),
        done=lambda terms: f"The term dates are {'saved' if terms else 'removed'}.",
        back=authority,
        about="meetings/terms/_saved.html",
        saved=saved,
        years={term.school_year: year_in_words(term.school_year) for term in saved},
    )


def _while_correcting(terms):
    """A correction saves the whole year, so it would undo a colleague's."""
    now = "; ".join(map(_as_line, terms))
    warning = f"This year was corrected since you opened the page. Check your lines. It now has: {now}."
    return (checksum(now), warning) if terms else None


def _as_line(term):
    """Without weekdays, which would have to be corrected too."""
    return f"{term.name}: {dates.short_day(term.first_day)} to {dates.short_day(term.last_day)}"


def _understood(form, authority, corrected):
    """The terms that are removed, the lines that were left out, and all terms of the text with the holidays between."""
    terms = form.read.terms
    new, removed = actions.changes(authority, terms, corrected=corrected)
    rows = [(term.first_day, term.name, term.when) for term in terms]
    rows += [(holidays.first, capfirst(holidays.why), holidays.when) for holidays in holidays_between(terms)]
    return {
        "title": "Check the term dates",
        "lead": "" if new or removed else "These dates have already been saved.",
        "rows": [(name, when) for _, name, when in sorted(rows)],
        "about": "meetings/terms/_understood.html",
        "removed": removed,
        "happens": [SCHOOLS_ARE_TOLD] if any(actions.changed_days(new, removed)) else [],
        "left_out": form.read.left_out,
        "button": f"{'Replace' if terms else 'Remove'} the term dates" if removed else "Save the term dates",
        "stops": bool(removed),
    }
