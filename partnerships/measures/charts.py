"""A measure as a table and as a chart. Here is where things stand; the template draws them as SVG."""

from dataclasses import dataclass
from decimal import Decimal
from itertools import groupby
from math import ceil, floor, log10

from partnerships import years

WIDTH, HEIGHT = 680, 340
LEFT, RIGHT, TOP, BOTTOM = 74, WIDTH - 18, 16, HEIGHT - 44
CHARACTER_WIDTH = 17
"""The room that a character of the scale needs on a phone, where the text is largest."""
YEAR_WIDTH = 62
"""The room that the name of a year needs."""
COLOURS = ["#0b6b60", "#c0142b", "#1d70b8", "#b85400", "#6f3fa0", "#2e7d1f"]
COLOURS += ["#c91f88", "#262626", "#007a99", "#6b0f3a", "#6f6f00", "#6b4a2b"]
# Each begins and ends at the middle of the mark.
SHAPES = [
    "m-6 0a6 6 0 1 0 12 0a6 6 0 1 0-12 0z",
    "m-5.4-5.4h10.8v10.8h-10.8z",
    "m0-7.4l7 12.4h-14z",
    "m0-7.6l7.6 7.6l-7.6 7.6l-7.6-7.6z",
    "m-2.3-7h4.6v4.7h4.7v4.6h-4.7v4.7h-4.6v-4.7h-4.7v-4.6h4.7z",
    "m-3.6-6.2h7.2l3.6 6.2l-3.6 6.2h-7.2l-3.6-6.2z",
    "m0 7.4l7-12.4h-14z",
]
DASHES = ["", "9 5", "3 4", "12 4 3 4", "6 3", "2 6", "14 6", "1 4"]
STEPS = 5
"""Steps of the scale, about: round numbers come first."""
TERMS = {
    "Progress 8": "Progress 8 compares pupils’ results in eight GCSE subjects with those of others in England who did "
    "as well at primary school. 0 is average; 1 is a grade higher in each subject.",
    "Attainment 8": "Attainment 8 adds up a pupil’s grades in eight GCSE subjects. English and maths count twice.",
    "Statistical neighbours": "Statistical neighbours are councils where children grow up in similar circumstances.",
}
"""What a parent may not know."""


class Picture:
    """The table of a measure that has its figures at hand: `rows` of (school year, a text for each of `lines`). `chart`
    is None while there is no value."""

    def __init__(self, measure):
        self.measure, self.lines = measure, list(measure.comparators.all())
        figures = {line: {figure.year: figure for figure in line.figures.all()} for line in self.lines}
        known = sorted({year for of_line in figures.values() for year in of_line})
        self.rows = [
            (years.label(year), [_text(measure, figures[line].get(year)) for line in self.lines]) for year in known
        ]
        values = {
            line: {year: figure.value for year, figure in of_line.items() if figure.has_value}
            for line, of_line in figures.items()
        }
        has_value, latest = any(values.values()), _latest(measure, figures)
        self.chart = Chart(measure, values, range(known[0], known[-1] + 1), latest) if has_value else None

    @property
    def terms(self):
        """A sentence about each of TERMS that is in its title or names a line."""
        named = " ".join(map(str, [self.measure, *self.lines])).casefold()
        return " ".join(meaning for term, meaning in TERMS.items() if term.casefold() in named)


def _text(measure, figure):
    if figure is None:
        return "no figure"
    if not figure.has_value:
        return figure.get_status_display().lower()
    return f"{measure.format(figure.value)}{' (provisional)' if figure.is_provisional else ''}"


@dataclass
class ChartLine:
    """One line of a chart: `pieces`, which break where a year has no value, and a mark for each value."""

    name: str
    colour: str
    shape: str
    dash: str
    width: int
    pieces: list[str]
    marks: list[str]


@dataclass
class Tick:
    """Something on a scale. `is_minor`: left out where there is little room."""

    at: float
    text: str
    is_minor: bool = False


class Chart:
    """`values` ({line: {year: value}}) of a measure over the years `span`; `latest` says the last ones."""

    width, height, right, top, bottom = WIDTH, HEIGHT, RIGHT, TOP, BOTTOM
    ground = BOTTOM - TOP
    """How high it is between its edges."""

    def __init__(self, measure, values, span, latest):
        every = [*of_line.values() for of_line in values.values()]
        self.scale = _scale(min(every), max(every), measure.decimals)
        # A unit in words would leave no room for the lines.
        self.up = [Tick(self._y(value), measure.format(value).partition(" ")[0]) for value in self.scale]
        self.left = max(LEFT, *(CHARACTER_WIDTH * len(tick.text) for tick in self.up))
        self.step = (RIGHT - self.left) / len(span)
        self.x = {year: round(self.left + self.step * (number + 0.5), 1) for number, year in enumerate(span)}
        self.title, self.latest = measure.title, latest
        self.description = f"A line chart of {years.label(span[0])} to {years.label(span[-1])}. Latest: {self.latest}. "
        self.description += "The table holds every figure."
        self.lines = [self._line(number, line, values[line]) for number, line in enumerate(values)]
        named = span[:: ceil(YEAR_WIDTH / self.step)]
        self.across = [Tick(self.x[year], years.label(year), number % 2 == 1) for number, year in enumerate(named)]
        with_value = {year for of_line in values.values() for year in of_line}
        self.bare = [
            (round(self.x[year] - self.step / 2, 1), round(self.step, 1)) for year in span if year not in with_value
        ]
        """(left edge, width) of the years without a value."""

    def _y(self, value):
        low, high = self.scale[0], self.scale[-1]
        return round(float(TOP + self.ground * (high - value) / (high - low)), 1)

    def _line(self, number, line, values):
        points = {year: f"{x} {self._y(values[year])}" for year, x in self.x.items() if year in values}
        runs = [list(run) for has_value, run in groupby(self.x, key=points.__contains__) if has_value]
        shape = SHAPES[number % len(SHAPES)]
        return ChartLine(
            name=line.name,
            colour=COLOURS[number % len(COLOURS)],
            shape=shape,
            dash=DASHES[number % len(DASHES)],
            width=4 if line.is_ours else 2,
            pieces=["M" + "L".join(points[year] for year in run) for run in runs if len(run) > 1],
            marks=[f"M{point}{shape}" for point in points.values()],
        )


def _scale(low, high, decimals):
    """Round numbers with at most so many `decimals`, from below `low` to above `high`, with zero where it lies
    between."""
    span = (high - low) or abs(high) or Decimal(1)
    power = Decimal(10) ** floor(log10(span / STEPS))
    step = next(power * factor for factor in (1, 2, 5, 10) if power * factor >= span / STEPS)
    step = max(step, Decimal(10) ** -decimals)
    first, last = floor(low / step), ceil(high / step)
    if first == last:
        first, last = first - 1, last + 1
    return [step * number for number in range(first, last + 1)]


def _latest(measure, figures):
    """ "2023/24: Northmoor 0.05, England −0.03": the latest value of each line."""
    latest = {}
    for line, of_line in figures.items():
        if year := max((year for year, figure in of_line.items() if figure.has_value), default=None):
            latest.setdefault(year, []).append(f"{line} {_text(measure, of_line[year])}")
    return "; ".join(f"{years.label(year)}: {', '.join(those)}" for year, those in latest.items())
