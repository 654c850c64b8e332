"""The lines of an export from a bank or finance system, whichever columns it has and however it writes them."""

import re
import unicodedata
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import islice

from django.core.exceptions import ValidationError
from django.utils import timezone
from django.utils.functional import cached_property

from common.forms import FIRST_YEAR, MOST_YEARS_AHEAD
from common.money import NotAnAmount, pence_of
from common.tables import separator_of, tables_of

MOST_LINES, MOST_AMOUNTS = 5_000, 30
LATEST_HEADER = 30
"""Banks write the account and its owner above the table."""

COLUMNS = {
    "day": r"date|posted|day",
    "net": r"net|nett|goods",
    "amount": r"amount|value|total|gross|sum|gbp|£",
    "credit": r"credit|cr|(paid|money)? ?in|receipts?|received|income",
    "debit": r"debit|dr|(paid|money)? ?out|payments?|withdrawn|withdrawals?|expenditure|^debits (£|gbp)$",
    "deposit": r"^deposits?$",
    "spent": r"^spent$",
    "text": r"ref|reference|description|descr|narrative|details?|memo|particulars|transaction|text|name|payee|payer"
    r"|customer|supplier|notes?|comments?",
}
"""What stands in the heading of a column, in small letters. The first that fits counts."""
OTHERS = re.compile(
    r"\b(balance|running|cumulative|type|code|vat|tax|discount|outstanding|currency|account|sort"
    r"|limit|terms|run|batch|bank name|branch name)\b"
)
ASIDES = re.compile(
    r" ((inc|incl\w*|with|after)( of)? (vat|tax|discount)|(vat|tax) inc(l\w*)?)\b"
    r"|((?<=amount)|(?<=value)|(?<=total)|(?<= in)|(?<=out)) in (gbp|£)"
)
"""Words to ignore, so that "Total inc VAT" isn't taken for VAT, nor "Amount in GBP" for money that came in."""
BOTH_WAYS = re.compile(r"\b(debit|credit|dr|cr|d|c|in|out|income)( or)? (debit|credit|dr|cr|d|c|in|out|expenditure)\b")
"""A column such as "Debit/Credit" holds amounts of either kind, or a word or letter that says which they are."""
SIGNS = re.compile(rf"(?<!card )\btype\b|\b(credit|cr)\b|{BOTH_WAYS.pattern}")
NAMES = re.compile(r"\b(ref|reference|no|number|id|description|details?|narrative|method|name)\b")
"""A "Payment reference" or a "Receipt no" is no amount."""
AMOUNTS = ("credit", "debit", "amount", "net")
"""Where the amount is looked for, in this order: without VAT only if a line has no other."""
LAST_RESORTS = ("deposit", "spent")
"""Tried only if a line has none of the AMOUNTS. Next to an amount, these are a down payment or a running total."""
DEBIT = re.compile("d|dr|db|debit|out", re.IGNORECASE)
SPLIT_AMOUNT = re.compile(r"[-+(£]*\d{1,3},\d{3}(\.\d\d)?([-−)\s]|CR|DR|GBP)*", re.IGNORECASE)
FIGURE = re.compile(r"(?:\W|GBP)*+\d[\d,.]*+(?:\W|CR|DR|GBP)*+", re.IGNORECASE)
NO_AMOUNT = re.compile("n/?a|nil|null|none", re.IGNORECASE)
TOTAL = re.compile(
    r"((sub|grand)\W?)?totals?( (credits|debits|paid (in|out)))?"
    r"|(statement )?((opening|closing|start(ing)?|end(ing)?|daily) )?balance( [bc]/f(wd)?| as (at|of) .*)?"
    r"|(balance )?(brought|carried) forward"
)
DAYS = ["%d %m %Y", "%d %m %y", "%Y %m %d", "%Y%m%d", "%d %b %Y", "%d %b %y", "%d %B %Y", "%d %B %y"]
EXCEL_BEGINS = date(1899, 12, 30)

NO_COLUMNS = "The file needs a column for the date and one for the amount, each with its name above it"


@dataclass(frozen=True)
class BankLine:
    """Money that came in or, if negative, went out."""

    day: date
    pence: int
    reference: str
    """What the two sides know it by."""
    text: str
    """All that the line says."""

    @cached_property
    def words(self):
        return words_of(self.text)


def words_of(text):
    """The words and numbers of `text` in small letters: "st", "aidans" for "ST. AIDAN’S", "ce" for "C of E"."""
    plain = unicodedata.normalize("NFKD", text[:2_000].lower())  # a very long run of accents takes minutes
    words = " ".join(re.findall(r"[a-z0-9]+", re.sub(r"['’`\u0300-\u036f]", "", plain)))
    return re.sub(r"\bc (of )?e\b", "ce", re.sub(r"\br c\b", "rc", words)).split()


def read(file):
    """The BankLines of an uploaded `file`, and the numbers of the lines that lack a date or an amount. Raises
    ValidationError, and names the line that can't be read."""
    problem = NO_COLUMNS
    for rows in tables_of(file, keep_width=True):
        numbered = enumerate(rows, start=1)
        if heading := next((row for _, row in islice(numbered, LATEST_HEADER) if _columns(row)), None):
            columns = _columns(heading)
            if sum(len(columns[kind]) for kind in AMOUNTS + LAST_RESORTS) > MOST_AMOUNTS:
                problem = f"There are more than {MOST_AMOUNTS} columns of amounts. Delete those that aren’t needed"
                continue  # such as a budget, with the payments on a later sheet
            lines, left_out = _lines(numbered, heading, separator=separator_of(file))
            if lines:
                return lines, left_out
            problem = "The file has no payments with a date and an amount" if left_out else "The file has no payments"
    raise ValidationError(problem)


def _lines(numbered, heading, *, separator):
    """(BankLines, numbers of the lines left out) of the `numbered` rows below the `heading` of a table."""
    lines, left_out, payments, columns = [], [], {}, _columns(heading)
    for number, row in numbered:
        if not any(row):
            continue
        if len(lines) == MOST_LINES:
            raise ValidationError(f"The file has more than {MOST_LINES:,} lines. Export fewer months")
        if separator and _swallows_a_payment(row, columns, separator):
            raise ValidationError(f"Line {number} has a quotation mark that isn’t closed. Close it, or take it out")
        if line := _line(row, columns, number):
            lines.append(line)
            payments[number] = row
        elif _may_be_a_payment(row, columns, number):
            left_out.append(number)
    if separator == ",":
        _refuse_split_amounts(payments, heading, columns)
    if separator:
        _refuse_moved_amounts(payments, heading, columns)
    return lines, left_out


def _swallows_a_payment(row, columns, separator):
    """Whether a quotation mark was left open, and one below, as in 24" monitor, seems to close it. Then the second or
    last line of `row` is a payment, and its first line is a row of its own: it has a date and a figure, which a comma
    may have moved along, or its amounts are blank, or `row` as a whole is no payment.
    In doubt it says yes: a refusal is noticed, a lost payment isn't."""
    first, *below = separator.join(row).split("\n")
    if not below:
        return False
    cells = dict(enumerate(first.split(separator)))
    day = cells.pop(columns["day"][0], "").strip()
    has_figure = any(map(FIGURE.fullmatch, cells.values())) and _day(day)
    is_blank = all(column in cells and not cells[column].strip() for kind in AMOUNTS for column in columns[kind])
    if not (has_figure or is_blank) and _date_of_payment(row, columns):
        return False
    others = [_date_of_payment(line.split(separator), columns) for line in (below[0], below[-1])]
    return any(other and other.isdigit() == day.isdigit() for other in others)  # "45012" may be an invoice's number


def _date_of_payment(row, columns):
    """The date of `row` as it is written, if it has a date and an amount."""
    cells = dict(enumerate(row))
    written = cells.get(columns["day"][0], "").strip()
    try:
        return written if _amount(cells, columns, number=None) and _day(written) else None
    except ValidationError:  # such as "2 hours"
        return None


def _refuse_split_amounts(rows, heading, columns):
    """Raise ValidationError for 1,250.00 without quotation marks, which would be read as £1. `rows` is {number: row}.

    Such a row has a cell too many. Some banks end every line with a comma, so the rows that are beyond doubt say how
    many cells are usual."""
    named = _width_of(heading)
    split = {number: written for number, row in rows.items() if (written := _split_amount(row, columns))}
    widths = [len(row) for number, row in rows.items() if number not in split and not any(row[named:])]
    usual = max(named, min(widths, default=len(heading)))
    for number, written in split.items():
        if len(rows[number]) > usual or any(rows[number][named:]):
            raise ValidationError(f"Line {number}: the comma in “{written}” splits the amount. Take the comma out")


def _split_amount(row, columns):
    """An amount of `row` and the cell after it, if together they read like "1,250.00"; otherwise None."""
    pairs = (",".join(row[column : column + 2]) for kind in AMOUNTS + LAST_RESORTS for column in columns[kind])
    return next(filter(SPLIT_AMOUNT.fullmatch, pairs), None)


def _refuse_moved_amounts(rows, heading, columns):
    """Raise ValidationError for a row with a cell too many and words in its first column of amounts. A comma in its
    text has moved what was paid out into the column of what was paid in. `rows` is {number: row}."""
    amounts = [*columns[kind] for kind in AMOUNTS + LAST_RESORTS]
    amounts = [column for column in amounts if not BOTH_WAYS.search(_heading(heading[column]))]
    if not amounts:
        return
    first, named = min(amounts), _width_of(heading)
    too_wide = {number: row[first] for number, row in rows.items() if len(row) > named}
    for number, written in too_wide.items():
        if any(map(str.isalpha, written)) and not (FIGURE.fullmatch(written) or NO_AMOUNT.fullmatch(written)):
            moved = f"Line {number}: “{written}” is in a column of amounts"
            raise ValidationError(f"{moved}. Take out the comma or other separator before it")


def _width_of(heading):
    """The number of columns up to the last that has a name."""
    return max(number for number, name in enumerate(heading, start=1) if name)


def _may_be_a_payment(row, columns, number):
    """Whether `row` has an amount, a broken formula in its place, or a date and no amount, and isn't called a total."""
    if any(TOTAL.fullmatch(str(cell).lower().strip(" :")) for cell in row):
        return False
    cells = dict(enumerate(row))
    if any(str(cells.get(column)).startswith("#") for kind in AMOUNTS for column in columns[kind]):  # such as "#REF!"
        return True
    amounts = [str(cells.get(column)) for kind in AMOUNTS + LAST_RESORTS for column in columns[kind]]
    has_figures = any(re.search(r"\d", each) for each in amounts)
    if not has_figures and _day(cells.get(columns["day"][0])):  # a formula saved without its value reads as blank
        return True
    try:
        return bool(_amount(cells, columns, number))
    except ValidationError:  # such as "Page 1 of 2"
        return False


def _columns(row):
    """{kind: numbers of its columns} if `row` is the heading of a table with days and amounts."""
    found = {kind: [] for kind in [*COLUMNS, "sign"]}
    for number, name in sorted(enumerate(map(_heading, row)), key=_rank):
        if SIGNS.search(name) and "balance" not in name:
            found["sign"].append(number)
        kinds = [kind for kind, pattern in COLUMNS.items() if re.search(rf"(?<!\w)({pattern})(?!\w)", name)]
        if kinds and (kinds[0] == "day" or not OTHERS.search(name)):
            found["text" if kinds[0] != "day" and NAMES.search(name) else _more_exact(kinds, name)].append(number)
    return found if found["day"] and any(found[kind] for kind in AMOUNTS) else None


def _heading(cell):
    """The words of a heading: "receipt no" for "Receipt #", and "total" for "Total (inc. VAT)"."""
    words = re.findall(r"[a-z£]+", str(cell or "")[:200].lower().replace("#", " no"))
    return ASIDES.sub("", " ".join(words))


def _rank(column):
    """The order in which columns are tried: what was paid, any other, an invoice's total, what is net or still due."""
    _, name = column
    if re.search(r"^nett?\b|\bdue\b", name):
        return 3
    if re.match(r"invoice (total|amount|value)", name):
        return 2
    return 0 if re.search(r"\b(amount|total|value) paid\b|\bpaid amount\b", name) else 1


def _more_exact(kinds, name):
    """ "Credit amount" is of credits, "Debit/Credit amount" of both, and "Transaction date" is a day."""
    if kinds[0] != "day" and BOTH_WAYS.search(name):
        return "amount"
    return next((kind for kind in ("day", "credit", "debit") if kind in kinds), kinds[0])


def _line(row, columns, number):
    """The BankLine that `row` says; None for an empty one, a subtotal and the like."""
    cells = dict(enumerate(row))
    written = cells.get(columns["day"][0])
    if not re.search(r"\d", str(written or "")):
        return None
    pence = _amount(cells, columns, number)
    if not pence:
        return None
    if not (day := _day(written)):
        raise ValidationError(f"Line {number}: “{written}” isn’t a date we can read. Write it like 14/01/2027")
    if not FIRST_YEAR <= day.year <= timezone.localdate().year + MOST_YEARS_AHEAD:
        return None  # some systems write 01/01/0001 or 31/12/9999 where they have no date
    said = [" ".join(str(cells[each]).split()) for each in columns["text"] if cells.get(each)]
    reference = " ".join(dict.fromkeys(said)) or f"Bank, {day:%d/%m/%Y}"
    return BankLine(day, pence, reference[:80].strip(), " ".join(str(cell) for cell in row if cell))


def _amount(cells, columns, number):
    """What came in, less what went out, in pence."""
    is_debit = any(DEBIT.fullmatch(str(cells.get(column)).strip()) for column in columns["sign"])
    for kind in AMOUNTS + LAST_RESORTS:
        for column in columns[kind]:
            written = cells.get(column)
            try:
                pence = _pence(written)
            except (NotAnAmount, OverflowError) as unreadable:
                problem = f"Line {number}: “{written}” isn’t an amount we can read. Write it like 1,250.00"
                raise ValidationError(problem) from unreadable
            if pence:
                return -abs(pence) if kind in ("debit", "spent") or (is_debit and kind != "credit") else pence
    return 0


def _pence(written):
    """125000 for 1250.0, "£1,250.00 CR" and "GBP 1250"; −125000 for "(1,250.00)", "1,250.00-" and "1,250.00 DR"."""
    if isinstance(written, int | float) and not isinstance(written, bool):  # a ticked box isn't £1
        return round(written * 100)
    text = re.sub(r"[\s£]|GBP|CR$|^\+", "", str(written or "").upper().strip())
    if not re.search(r"\d", text):
        return 0
    bare = re.sub(r"^\((.*)\)$|^(.*)(?:[-−]|DR)$", r"\1\2", text)
    pence = pence_of(re.sub(r"(\.\d\d)0+$", r"\1", bare))
    return pence if bare == text else -abs(pence)


def _day(written):
    """The day that a cell says, in the British order."""
    if isinstance(written, datetime):
        return written.date()
    if isinstance(written, date):
        return written
    text = re.sub(r"[T ]\d{1,2}:\d\d.*$", "", str(written).strip()[:100])  # slow on a very long cell
    if re.fullmatch(r"[2-7]\d{4}(\.0)?", text):
        return EXCEL_BEGINS + timedelta(days=int(float(text)))
    words = " ".join(re.findall(r"\d+|[A-Za-z]+", re.sub(r"^[A-Za-z]+,?\s", "", text)))
    words = words.title().replace("Sept ", "Sep ")
    for form in DAYS:
        try:
            return datetime.strptime(words, form).date()  # noqa: DTZ007 - a day has no time zone
        except ValueError:
            continue
    return None
