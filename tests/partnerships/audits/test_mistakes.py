"""An audit of need that ran out too soon, or was opened for the wrong year."""

import pytest
from django.core.exceptions import ValidationError

from partnerships.audits import actions
from partnerships.models import NeedsAudit
from tests.pages import day_in, follow, press, text
from tests.present import in_days


def test_an_audit_without_a_result_opens_again_with_its_answers(cast, answered, run_out, lead, news_to):
    actions.close(run_out(answered))

    form = follow(lead, lead.get(answered.get_absolute_url()), "Open it again")
    press(lead, form, **day_in("closes_on", in_days(10)))

    assert NeedsAudit.objects.open().get().answers.count() == 2
    (line,) = news_to(cast.member)
    assert "The last day to answer is now" in line


def test_an_audit_with_a_result_stays_closed(cast, answered, answer, lead):
    answer(cast.ferndale, "Reading", by=cast.third)
    actions.close(answered, by=cast.lead)

    assert "Open it again" not in text(lead.get(answered.get_absolute_url()))
    with pytest.raises(ValidationError, match="is closed"):
        actions.change(answered, closes_on=in_days(10), year=2027, by=cast.lead)


def test_the_year_is_corrected_after_schools_have_answered(cast, answered, lead, page, news_to):
    press(lead, lead.get(page("change_audit", answered)), year=2026)

    assert NeedsAudit.objects.get().year == 2026
    assert "corrected the year: it’s about 2026/27" in news_to(cast.member)[-1]


def test_the_year_of_another_audit_is_refused(audit, open_audit, lead, page):
    open_audit(year=2026)

    assert "already an audit of need" in text(press(lead, lead.get(page("change_audit", audit)), year=2026))


def test_the_task_leaves_an_audit_that_has_just_got_more_time(cast, audit, run_out):
    fetched = run_out(audit)
    actions.change(audit, closes_on=in_days(10), year=2027, by=cast.lead)

    actions.close(fetched)

    assert NeedsAudit.objects.get().is_open


def test_an_audit_of_a_year_that_is_over_stays_closed(cast, open_audit, run_out):
    assert not actions.can_change(run_out(open_audit(year=2025)))
