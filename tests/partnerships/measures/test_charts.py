"""The table and the chart of a measure."""

from partnerships.measures.charts import Picture
from tests.partnerships.measures.conftest import PROGRESS_8


def by_line(picture):
    """{line: its cells, the earliest year first}."""
    return {str(line): [cells[at] for _, cells in picture.rows] for at, line in enumerate(picture.lines)}


def test_the_table_holds_every_figure_and_says_what_is_not_published(progress_8):
    picture = Picture(progress_8)

    assert [year for year, _ in picture.rows] == ["2018/19", "2021/22", "2022/23", "2023/24", "2024/25", "2025/26"]
    assert by_line(picture) == {name: [*texts, *["not published"] * 2] for name, texts in PROGRESS_8.items()}


def test_a_year_without_a_row_is_no_figure_and_a_zero_is_a_figure(choose, enter):
    measure = enter(choose("Ours", "Theirs"), {"Ours": {2023: "0"}, "Theirs": {2022: "suppressed"}})

    assert by_line(Picture(measure)) == {"Ours": ["no figure", "0.00"], "Theirs": ["suppressed", "no figure"]}


def test_lines_break_where_nothing_was_published(progress_8):
    chart = Picture(progress_8).chart

    ours = chart.lines[0]
    assert len(ours.marks) == 4
    assert [piece.count("L") for piece in ours.pieces] == [2]
    assert len(chart.bare) == 4  # 2019/20, 2020/21 and the two years that were not published


def test_the_scale_has_round_numbers_and_higher_values_stand_higher(progress_8):
    chart = Picture(progress_8).chart

    assert [tick.text for tick in chart.up] == ["−0.20", "−0.15", "−0.10", "−0.05", "0.00", "0.05"]
    heights = [float(mark.removeprefix("M").split("m")[0].split()[1]) for mark in chart.lines[0].marks]
    assert heights == sorted(heights, reverse=True)


def test_no_two_lines_look_alike(progress_8):
    lines = Picture(progress_8).chart.lines

    assert len({(line.colour, line.shape) for line in lines}) == len({line.dash for line in lines}) == 4


def test_there_is_a_chart_once_there_is_a_value(choose, enter):
    measure = enter(choose(), {"England": {2024: "np"}})
    assert Picture(measure).chart is None

    chart = Picture(enter(measure, {"England": {2023: "0"}})).chart

    assert [len(line.marks) for line in chart.lines] == [0, 1, 0, 0]


def test_terms_that_a_parent_may_not_know_are_explained(progress_8, choose):
    assert "0 is average" in Picture(progress_8).terms
    assert Picture(choose("Ours", title="Attendance")).terms == ""


def test_the_scale_is_no_finer_than_the_figures_are_written(choose, enter):
    measure = enter(choose("Ours"), {"Ours": {2023: "3", 2024: "5"}})
    measure.decimals = 0

    assert [tick.text for tick in Picture(measure).chart.up] == ["3", "4", "5"]


def test_the_scale_has_room_for_its_numbers(choose, enter):
    measure = enter(choose("Ours"), {"Ours": {2023: "95", 2024: "100"}})
    measure.unit = "%"
    chart = Picture(measure).chart
    assert chart.up[-1].text == "100.00%"
    assert 110 < chart.left < chart.across[0].at

    measure.unit = "pupils in each year"
    assert Picture(measure).chart.up[-1].text == "100.00"


def test_a_long_chart_names_every_other_year(choose, enter):
    chart = Picture(enter(choose("Ours"), {"Ours": {2015: "3", 2025: "5"}})).chart

    assert [tick.text for tick in chart.across] == ["2015/16", "2017/18", "2019/20", "2021/22", "2023/24", "2025/26"]
