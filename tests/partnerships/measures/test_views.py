"""Choosing what is measured and entering its figures."""

from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError

from common.editing import Overtaken
from partnerships.measures import actions
from partnerships.measures.figures import read
from partnerships.models import Measure
from tests.pages import confirm, hidden, press, queries, send, text


def lines():
    """{name: how many figures} of the lines of the only measure."""
    return {line.name: line.figures.count() for line in Measure.objects.get().comparators.all()}


def test_the_lead_chooses_a_measure_enters_its_figures_and_removes_it(lead, page, history):
    typed = {"title": "Attendance", "unit": "%", "decimals": "1", "better": "neither", "source": "The register"}
    opened = send(lead, page("new_measure"), **typed, ours="Northmoor", others="England\n\n")
    measure = Measure.objects.get()
    ours, england = measure.comparators.all()
    assert opened.request["PATH_INFO"] == page("figures", measure)

    entered = {f"figure_{ours.pk}_2023": "93.1", f"figure_{england.pk}_2023": "np"}
    shown = text(send(lead, page("figures", measure), **entered))
    assert "The figures are saved." in shown
    assert "93.1%" in shown
    assert ">Neither higher nor lower is better. Source: The register." in shown
    assert "not published" in shown

    assert "All its figures are deleted for good" in text(lead.get(page("remove_measure", measure)))
    send(lead, page("remove_measure", measure))
    assert not Measure.objects.exists()
    verbs = ["chose to measure", "entered figures of", "stopped measuring"]
    assert history() == [f"{verb} “Attendance”" for verb in verbs]


def test_a_line_whose_name_stays_keeps_its_figures(cast, lead, page, progress_8):
    typed = {"title": "Progress 8", "decimals": 2, "better": "higher", "source": "DfE"}

    asked = send(lead, page("change_measure", progress_8), **typed, ours="Borough", others="England\nLondon")
    assert "Delete the figures of" in text(asked)
    confirm(lead, asked)
    assert lines() == {"Borough": 6, "England": 6, "London": 0}

    measure = Measure.objects.get()
    actions.change(measure, ours="England", others=["Borough"], seen=measure.version, by=cast.lead)
    assert lines() == {"England": 6, "Borough": 0}


@pytest.mark.parametrize(
    ("names", "refusal"), [("ABCDEFGHI", "at most 7 comparators"), (["England", "england"], "a different name")]
)
def test_lines_that_nobody_can_tell_apart_are_refused(choose, names, refusal):
    with pytest.raises(ValidationError, match=refusal):
        choose(*names)


def test_a_wrong_figure_is_named_and_nothing_typed_is_lost(lead, page, progress_8):
    line = progress_8.comparators.get(name="England")

    shown = text(send(lead, page("figures", progress_8), **{f"figure_{line.pk}_2023": "0.0312"}))

    assert "England, 2023/24 must have at most 2 decimal places" in shown
    assert 'value="0.0312"' in shown
    assert line.figures.get(year=2023).value == Decimal("-0.03")


def test_two_leads_at_once_are_shown_what_the_other_entered(cast, lead, page, progress_8, enter):
    line, address = progress_8.comparators.get(name="England"), page("figures", progress_8)
    opened = hidden(lead.get(address))
    enter(progress_8, {"England": {2023: "0.5"}})

    shown = text(lead.post(address, {**opened, f"figure_{line.pk}_2023": "0.7"}))

    assert "Someone else changed this while you had it open" in shown
    assert line.figures.get(year=2023).value == Decimal("0.5")
    with pytest.raises(Overtaken):
        actions.enter(progress_8, {}, seen=1, by=cast.lead)
    with pytest.raises(Overtaken):
        actions.change(progress_8, ours="Ours", others=[], seen=1, by=cast.lead)


def test_figures_of_another_measure_are_not_touched(cast, choose, progress_8):
    line = choose("Ours", title="Attendance").comparators.get()

    figures = {(line.pk, 2023): progress_8.comparators.first().figures.first()}
    actions.enter(progress_8, figures, seen=progress_8.version, by=cast.lead)

    assert line.figures.count() == 0


def test_there_is_always_room_for_earlier_years(lead, page, choose, enter):
    measure = choose()
    assert len(lead.get(page("figures", measure)).context["form"].rows) == 10

    enter(measure, {"England": {2005: "0"}})

    assert lead.get(page("figures", measure)).context["form"].rows[-1][0] == "2002/03"


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(lead, page, choose, enter, rows):
    for number in range(rows):
        names = ["Ours", *map(str, range(rows))]
        measure = enter(choose(*names, title=f"Measure {number}"), {name: {2023: "0.1"} for name in names})

    assert [queries(lead, page(name)) for name in ("measures", "new_measure")] == [6, 3]
    assert [queries(lead, page(name, measure)) for name in ("measure", "figures", "change_measure")] == [5, 5, 5]
    assert queries(lead, page("remove_measure", measure)) == 5


def test_a_comparator_that_is_renamed_keeps_its_figures(lead, page, progress_8):
    typed = {"title": "Progress 8", "decimals": 2, "better": "higher", "source": "DfE", "ours": "Northmoor"}
    others = "All of England\nNorth West\nStatistical neighbours"

    asked = send(lead, page("change_measure", progress_8), **typed, others=others)
    confirm(lead, asked)

    assert "Rename “England” as “All of England”?" in text(asked)
    assert lines()["All of England"] == 6


def test_zeros_at_the_end_are_no_further_decimal_places():
    assert read("22.50", decimals=1).value == Decimal("22.5")
    with pytest.raises(ValidationError, match=r"at most 1 decimal place\b"):
        read("22.55", decimals=1)


def test_a_comma_only_separates_thousands():
    assert read("1,250", decimals=0).value == 1250
    assert read("10,000,000", decimals=0).value == 10_000_000
    with pytest.raises(ValidationError, match="must be a number"):
        read("-0,125", decimals=3)
    with pytest.raises(ValidationError, match="must be a number"):
        read("94,2", decimals=1)


def test_a_percentage_over_100_is_checked_first(lead, page, progress_8):
    Measure.objects.update(unit="%")
    line = progress_8.comparators.get(name="England")

    asked = send(lead, page("figures", progress_8), **{f"figure_{line.pk}_2023": "945"})

    assert "945.00%" in text(asked)
    assert line.figures.get(year=2023).value == Decimal("-0.03")
    confirm(lead, asked)
    assert line.figures.get(year=2023).value == 945


@pytest.mark.parametrize(("unit", "wrong", "right"), [("£", "5%", "£5"), ("%", "£5", "5%"), ("£ a pupil", "5%", "£5")])
def test_a_figure_in_another_unit_is_refused(lead, page, progress_8, unit, wrong, right):
    Measure.objects.update(unit=unit)
    line = progress_8.comparators.get(name="England")
    box = f"figure_{line.pk}_2023"

    assert f"England, 2023/24 must be in {unit}" in text(send(lead, page("figures", progress_8), **{box: wrong}))
    send(lead, page("figures", progress_8), **{box: right})

    assert line.figures.get(year=2023).value == 5


def test_two_lines_can_change_names_with_each_other(lead, page, choose):
    url = page("change_measure", choose("Northmoor", "England"))

    assert "Give every line a different name" in text(press(lead, lead.get(url), others="Northmoor"))
    press(lead, lead.get(url), ours="England", others="Northmoor")

    assert Measure.objects.get().comparators.get(is_ours=True).name == "England"


def test_a_figure_that_nobody_touches_keeps_decimals_that_are_not_shown(lead, page, choose, enter):
    measure = enter(choose("Northmoor"), {"Northmoor": {2023: "−0.24"}})
    Measure.objects.update(decimals=1)
    line = measure.comparators.get()

    press(lead, lead.get(page("figures", measure)), **{f"figure_{line.pk}_2024": "0.1"})

    assert dict(line.figures.values_list("year", "value")) == {2023: Decimal("-0.24"), 2024: Decimal("0.1")}


def test_the_figures_of_a_line_that_was_added_while_the_page_was_open_stay(cast, lead, page, choose, enter):
    measure = choose("Ours")
    opened, ours = lead.get(page("figures", measure)), measure.comparators.get()
    actions.change(measure, ours="Ours", others=["England"], seen=measure.version, by=cast.lead)
    enter(Measure.objects.get(), {"England": {2024: "0.5", 2025: "0.6"}})

    press(lead, opened, **{f"figure_{ours.pk}_2025": "0.1"})

    assert lines() == {"Ours": 1, "England": 2}


def test_a_second_chart_for_the_public_page_is_refused(lead, page, choose):
    for measure in (choose(), choose(title="Attendance")):
        shown = press(lead, lead.get(page("change_measure", measure)), is_public="on")

    assert "The public page shows one chart. Untick this for “Progress 8” first" in text(shown)
    assert Measure.objects.public().get().title == "Progress 8"
