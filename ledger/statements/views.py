"""A school's statement, on a page and as a file."""

from django.shortcuts import render
from django.utils import timezone

from clusters.models import School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.exports import csv_response, xlsx_response
from common.pagination import ROWS, page_of
from ledger.finance.files import LAYOUTS, file_of
from ledger.models import FinanceSettings
from ledger.statements.statement import Statement, in_rows, years

A_YEAR = 5_000
"""More rows than a school has in a year."""
YEARS_SHOWN = 3
"""Choosing the earliest of them shows one more."""


@requires(Permission.STATEMENT_VIEW, on=School)
def statement(request, school):
    """What the school paid and got in a financial year (?year=2026-04), and what is open at its end. To be printed,
    it shows the whole year (?all)."""
    of_school = years(school, timezone.localdate())
    year = _year(request, of_school)
    statement = Statement(school, year)
    page = page_of(statement.ids, request, A_YEAR if "all" in request.GET else ROWS)
    page.object_list = [(each, *each.sides(school)) for each in in_rows(list(page.object_list))]
    context = {
        "school": school,
        "year": year,
        "years": [(each, each == year) for each in of_school[: max(of_school.index(year) + 2, YEARS_SHOWN)]],
        "statement": statement,
        "page": page,
        "layouts": [(name, title) for name, (title, _) in LAYOUTS.items() if name == "xero" or not school.is_partner],
    }
    return render(request, "ledger/statements/statement.html", context)


@requires(Permission.STATEMENT_VIEW, on=School)
def statement_csv(request, school):
    return csv_response(*_file(request, school))


@requires(Permission.STATEMENT_VIEW, on=School)
def statement_xlsx(request, school):
    return xlsx_response(*_file(request, school))


def _file(request, school):
    """(name, header, rows) of the recharges of a year, in the school's own columns or in a ?layout."""
    year, layout = _year(request, years(school, timezone.localdate())), request.GET.get("layout", "")
    columns = FinanceSettings.of_school(school).columns
    header, rows = file_of(school, Statement(school, year).recharges, layout=layout, columns=columns)
    return f"recharges-{school.urn or school.pk}-{year.key}", header, rows


def _year(request, of_school):
    return next((year for year in of_school if year.key == request.GET.get("year")), of_school[0])
