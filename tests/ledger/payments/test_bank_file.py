"""What banks and finance systems export, read line by line."""

import io
import zipfile
from datetime import date, datetime

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from openpyxl import Workbook

from ledger.payments import bank_file
from tests.documents.files import spreadsheet

DAY = date(2026, 1, 14)


def read(content):
    content = content if isinstance(content, bytes) else content.encode()
    lines, _ = bank_file.read(SimpleUploadedFile("bank", content))
    return [(line.day, line.pence, line.reference) for line in lines]


def workbook(*rows, after=((),)):
    """A workbook with these `rows`, `after` the rows of other sheets: by default, an empty one."""
    file, book = io.BytesIO(), Workbook()
    book.remove(book.active)
    for table in [*after, rows]:
        sheet = book.create_sheet()
        for row in table:
            sheet.append(row)
    book.save(file)
    return file.getvalue()


def with_entities(content):
    """The workbook `content`, telling whoever reads it to put something in place of a word."""
    file = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as given, zipfile.ZipFile(file, "w") as changed:
        for name in given.namelist():
            entity = b'<!DOCTYPE x [<!ENTITY a "b">]>' if name == "xl/workbook.xml" else b""
            changed.writestr(name, entity + given.read(name).removeprefix(b'<?xml version="1.0"?>'))
    return file.getvalue()


@pytest.mark.parametrize(
    "content",
    [
        "Date,Description,Amount,Balance\n14/01/2026,Whinfield,186.00,2000.00\n",
        "Moss Bank\n\nBalance;Value (£);Narrative;Posting date\r\n9;£186.00;Whinfield;14 Jan 26\r\n;;;\r\n",
        "Date\tMoney in\tMoney out\tDetails\n2026-01-14T00:00:00\t186\t\tWhinfield\nTotal\t186\t\t\n",
        "Sort code,Transaction Date,Credit Amount,Debit Amount,Name\n'30-00,14.1.2026,186.0000,0.00,Whinfield",
        "Date,Details,Debit/Credit,Amount\n14/01/2026,Whinfield,C,186.00\n",
        "\ufeffDATE,REF,AMOUNT\n14-January-2026,Whinfield,GBP 186.00 CR\n",
        "Date,Reference,Amount\n14/01/2026,Whinfield,186.00\n".encode("utf-16"),
        workbook(["Date", "Reference", "Amount"], [datetime(2026, 1, 14), "Whinfield", 186.0]),  # noqa: DTZ001
    ],
    ids=[
        "bank",
        "title, semicolons, other order",
        "tabs, in and out",
        "credit, debit",
        "C or D",
        "words",
        "UTF-16",
        "XLSX",
    ],
)
def test_columns_are_found_by_what_stands_above_them(content):
    assert read(content) == [(DAY, 186_00, "Whinfield")]


@pytest.mark.parametrize("amount", ["-1250.5", "(£1,250.50)", "1,250.50-", "−£1250.50", "1,250.50 DR"])
def test_money_that_went_out_is_negative(amount):
    assert read(f'Date,Text,Amount\n14/01/2026,Bus,"{amount}"\n') == [(DAY, -1250_50, "Bus")]
    assert read("Date,Text,Paid out,Paid in\n14/01/2026,Bus,1250.50,\n") == [(DAY, -1250_50, "Bus")]


@pytest.mark.parametrize(
    ("content", "refusal"),
    [
        ("Date,Amount\n01/14/2026,5.00\n", "Line 2: “01/14/2026” isn’t a date"),
        ('Date,Amount\n14/01/2026,5.00\n14/01/2026,"1.250,00"\n', "Line 3: “1.250,00” isn’t an amount"),
        ("Name,Balance\nWhinfield,5.00\n", "needs a column for the date"),
        ("Date,Amount\n", "has no payments"),
        ("Date,Amount\n14/01/2026," + 200_000 * "5", "Choose a CSV or XLSX file"),
        (b"PK\x03\x04 no workbook", "Choose a CSV or XLSX file"),
        (with_entities(workbook(["Date", "Amount"], ["14/01/2026", 5])), "Choose a CSV or XLSX file"),
        (b"\xd0\xcf\x11\xe0\0\0 an old workbook", "Choose a CSV or XLSX file"),
    ],
    ids=["American date", "decimal comma", "no columns", "nothing", "endless", "broken", "entities", "XLS"],
)
def test_what_cannot_be_read_is_refused_and_never_guessed(content, refusal):
    with pytest.raises(ValidationError, match=refusal):
        read(content)


@pytest.mark.parametrize(
    ("headings", "cells", "pence"),
    [
        ("Debit/Credit,Amount", "D,214.30", -214_30),
        ("Dr/Cr,Amount", "CR,214.30", 214_30),
        ("Net,VAT,Gross", "178.58,35.72,214.30", 214_30),
        ("Net amount,VAT amount,Total", "178.58,35.72,214.30", 214_30),
        ("Net", "178.58", 178_58),
        ("Net,VAT,Total inc VAT", "178.58,35.72,214.30", 214_30),
        ("Net,VAT,Gross (inc. VAT)", "178.58,35.72,214.30", 214_30),
        ("Net payment,VAT,Gross payment", "178.58,35.72,214.30", -214_30),
        ("Net receipts,VAT,Gross receipts", "178.58,35.72,214.30", 214_30),
        ("Net amount,Running total", "214.30,5000.00", 214_30),
        ("D/C,Amount", "D,214.30", -214_30),
        ("Type,Amount", "Debit,214.30", -214_30),
        ("Debit/Credit code,Amount", "D,214.30", -214_30),
        ("Receipt #,Amount", "12,214.30", 214_30),
        ("Money in/out,Amount", "Out,214.30", -214_30),
        ("Paid out,Paid in,Balance,D/C", ",214.30,500.00,D", 214_30),
        ("Amount,Balance,Balance Dr/Cr", "214.30,500.00,Dr", 214_30),
        ("Invoice total inc VAT,Amount paid", "214.30,100.00", 100_00),
        ("Debit/Credit,Amount in GBP", "D,214.30", -214_30),
        ("Dr/Cr,Debit/Credit amount", "DR,214.30", -214_30),
        ("Type,Money in/out", "Debit,214.30", -214_30),
        ("Invoice total,Tax amount", "214.30,35.72", 214_30),
        ("Net,Tax amount,Total incl. tax", "178.58,35.72,214.30", 214_30),
        ("Invoice amount,Discount amount", "214.30,5.00", 214_30),
        ("Invoice amount,Amount after discount", "219.30,214.30", 214_30),
        ("Invoice total,Net,Amount outstanding", "214.30,178.58,14.30", 214_30),
        ("Nett payment,VAT,Gross payment", "178.58,35.72,214.30", -214_30),
        ("Net,Tax,Total (tax inclusive)", "178.58,35.72,214.30", 214_30),
        ("Net,Tax,Total with tax", "178.58,35.72,214.30", 214_30),
        ("Amount (tax incl.)", "214.30", 214_30),
        ("Payment type,Amount received", "Debit,214.30", 214_30),
        ("Card type,Amount", "Debit,214.30", 214_30),
        ("Debit/Credit,Amount in GBP,Payment status", "D,214.30,Cleared", -214_30),
        ("In or out,Amount", "Out,214.30", -214_30),
        ("Income/Expenditure,Amount", "Dr,214.30", -214_30),
        ("Total inc VAT,Amount paid", "214.30,100.00", 100_00),
        ("Invoice amount,Amount due", "214.30,14.30", 214_30),
        ("Invoice total,Goods value,VAT", "214.30,178.58,35.72", 214_30),
        ("Paid out (£),Paid in (£)", ",214.30", 214_30),
        ("Paid out in £,Paid in in £", "214.30,", -214_30),
        ("Money out (GBP),Money in (GBP)", ",214.30", 214_30),
        ("Payment run,Payment terms,Credit limit,Amount", "4411,30,500,214.30", 214_30),
        ("Receipt no,Amount", "12,214.30", 214_30),
        ("Deposit slip,Amount", "12,214.30", 214_30),
        ("Debits (£),Credits (£)", "214.30,", -214_30),
        ("Deposit,Amount paid", "50.00,214.30", 214_30),
        ("Amount,Budget,Spent", "-214.30,2000.00,900.00", -214_30),
        ("Amount (£),Budget (£),Spent (£)", "-214.30,2000.00,900.00", -214_30),
        ("Withdrawals,Deposits", ",214.30", 214_30),
        ("Payment reference,Amount", "101-0001,214.30", 214_30),
    ],
)
def test_the_amount_is_what_went_through_the_bank(headings, cells, pence):
    assert read(f"Date,{headings}\n14/01/2026,{cells}")[0][1] == pence


def test_the_first_date_counts_because_others_may_be_empty():
    assert read("Date,Payment date,Amount\n14 Sept 2026,,186.00")[0][0] == date(2026, 9, 14)


LAYOUTS = {
    "Lloyds": (
        "Transaction Date,Transaction Type,Sort Code,Account Number,Transaction Description,Debit Amount,"
        "Credit Amount,Balance",
        "14/01/2026,FPI,'30-00-00,00000001,Whinfield,,186.00,686.00",
        "14/01/2026,FPO,'30-00-00,00000001,Bus,75.50,,610.50",
    ),
    "Lloyds Commercial": (
        "Post Date,Account Number,Account Name,Type,Amount,Customer Reference,Transaction Detail,Balance",
        "14/01/2026,300000-00000001 GBP,Moss Bank,Faster Payment,186.00,Whinfield,,686.00",
        "14/01/2026,300000-00000001 GBP,Moss Bank,Faster Payment,-75.50,Bus,,610.50",
    ),
    "NatWest": (
        "\nDate, Type, Description, Value, Balance, Account Name, Account Number\n",
        "14 Jan 2026,BAC,Whinfield,186.00,686.00,'Moss Bank,'600000-00000001,",
        "14 Jan 2026,DPC,Bus,-75.50,610.50,'Moss Bank,'600000-00000001,",
    ),
    "NatWest Bankline": (
        "Sort Code,Account Number,Currency,Bank Name,Branch Name,Date,Narrative #1,Narrative #2,Type,Debit,Credit",
        "600000,00000001,GBP,National Westminster Bank,Ashworth,14/01/2026,Whinfield,,BAC,,186.00",
        "600000,00000001,GBP,National Westminster Bank,Ashworth,14/01/2026,Bus,,EBP,-75.50,",
    ),
    "Barclays": (
        "Number,Date,Account,Amount,Subcategory,Memo",
        " ,14/01/2026,20-00-00 00000001,186,Counter Credit,Whinfield    \t",
        " ,14/01/2026,20-00-00 00000001,-75.50,Bill Payment,Bus          \t",
    ),
    "HSBC": (
        "Date,Type,Description,Paid Out,Paid In,Balance",
        "14 Jan 2026,CR,Whinfield, ,186.00,",
        "14 Jan 2026,BP,Bus,75.5, ,610.50",
    ),
    "Santander": (
        "Date;Type;Merchant/Description;Debit/Credit;Balance;",
        "14/01/2026;CREDIT IN;Whinfield;+£186.00;+£686.00;",
        "14/01/2026;PAYMENTS;Bus;-£75.50;+£610.50;",
        "Arranged overdraft limit;18/01/2026;+£0.00;",
    ),
    "Xero's statement": (
        "Date,Payee,Particulars | Reference | Code,Spent,Received,Tax,Your Comments",
        "2026-01-14,Whinfield,,,186.00,,",
        "2026-01-14,Bus,,75.50,,,",
    ),
    "QuickBooks": (
        "Date,Ref No.,Type,Payee,Account,Memo,Payment,Deposit,Reconciliation Status,Added in Banking,Balance",
        "14/01/2026,,Deposit,Whinfield,Debtors,,,186.00,Cleared,,686.00",
        "14/01/2026,,Expense,Bus,Travel,,75.50,,Cleared,,610.50",
    ),
    "a school's budget in a council's ledger": (
        "Date,Source,Description,Debit,Credit,Running Balance",
        "14/01/2026,Journal,Whinfield,,186.00,686.00",
        "14/01/2026,Journal,Bus,75.50,,610.50",
    ),
}
"""The lines are made up. The headings come from makers' guides or other importers, except those of Bankline and of the
council's ledger, which are guesses."""


@pytest.mark.parametrize("maker", LAYOUTS)
def test_money_in_and_out_in_the_layouts_that_schools_meet(maker):
    assert read("\n".join(LAYOUTS[maker])) == [(DAY, 186_00, "Whinfield"), (DAY, -75_50, "Bus")]


def test_a_workbook_is_not_cut_short_without_a_word():
    rows = [["Date", "Amount", "Reference"], *[["14/01/2026", 10, "R1"], [None, None, "Cost centre 12"]] * 3000]

    with pytest.raises(ValidationError, match="more than 5,000 rows"):
        read(workbook(*rows))


@pytest.mark.parametrize("amount", [1e308, "5" * 5000], ids=["a number", "a text"])
def test_an_enormous_amount_is_refused(amount):
    with pytest.raises(ValidationError, match="isn’t an amount"):
        read(workbook(["Date", "Amount"], ["14/01/2026", amount]))


def test_a_ticked_box_is_no_amount():
    content = workbook(["Date", "Reference", "Amount", "Received?"], [DAY, "Whinfield", 186, True])

    assert read(content) == [(DAY, 18_600, "Whinfield")]


def test_a_line_whose_amount_is_a_formula_without_a_saved_value_is_named():
    rows = [[DAY, "Opening balance"], [DAY, "Whinfield", 186], [DAY, "Hall", "=C3*2"], [DAY, "Interest", 0]]

    lines, left_out = bank_file.read(SimpleUploadedFile("bank", workbook(["Date", "Reference", "Amount"], *rows)))

    assert (len(lines), left_out) == (1, [4])


def test_neither_money_out_nor_a_dated_balance_is_named_as_left_out():
    balances = ["Start balance", "STATEMENT CLOSING BALANCE", "Balance b/fwd", "Balance as at 14 Jan", "Daily balance"]
    rows = ["Whinfield,,186,900", "Coach,50,,850", "Balance of trip,,,850", *(f"{each},,,850" for each in balances)]
    content = "Date,Description,Money out,Money in,Balance\n" + "\n".join(f"14/01/2027,{row}" for row in rows)

    lines, left_out = bank_file.read(SimpleUploadedFile("bank", content.encode()))

    assert ([line.pence for line in lines], left_out) == ([18_600, -5_000], [4])


def test_an_amount_that_its_comma_splits_in_two_is_refused():
    with pytest.raises(ValidationError, match=r"Line 2: the comma in “1,250\.00” splits the amount"):
        read("Date,Details,Amount,Balance\n14/01/2026,Whinfield,1,250.00,900.00")

    assert read("Date,Amount,Balance,Memo\n14/01/2026,1,250.00,Bus") == [(DAY, 1_00, "Bus")]
    assert read("Date,Amount,Memo\n14/01/2026,186,Hall, January") == [(DAY, 186_00, "Hall")]


@pytest.mark.parametrize("amount", ["NaN", "Infinity", "TBC"])
def test_a_line_with_a_word_for_its_amount_is_named(amount):
    content = f"Date,Reference,Amount\n14/01/2026,Whinfield,186\n14/01/2026,Hall,{amount}"

    lines, left_out = bank_file.read(SimpleUploadedFile("bank", content.encode()))

    assert (len(lines), left_out) == (1, [3])


def test_a_note_beside_a_workbooks_table_doesnt_make_two_cells_one_amount():
    book = spreadsheet([["Date", "Amount", "Balance"], [DAY, 50, 250, "Checked"]])

    assert read(book.read()) == [(DAY, 50_00, "Bank, 14/01/2026")]


def test_a_memo_that_begins_with_a_number_is_no_part_of_the_amount():
    assert read("Date,Amount,Memo\n14/01/2026,50,200 pencils, blue") == [(DAY, 50_00, "200 pencils")]


@pytest.mark.parametrize("amount", ["£1,250", "(1,250.00)", "1,250.00 CR", "1,250.00dr", "1,250.00-", "1,250 GBP"])
def test_a_split_amount_is_refused_with_its_sign_too(amount):
    with pytest.raises(ValidationError, match="Line 2"):
        read(f"Date,Amount,Memo\n14/01/2026,{amount},Bus")


@pytest.mark.parametrize("day", ["01/01/0001", "01/01/1900", "31/12/9999"])
def test_a_line_with_a_date_that_stands_for_none_is_left_out_and_named(day):
    content = f"Date,Amount\n14/01/2026,50.00\n{day},186.00"

    lines, left_out = bank_file.read(SimpleUploadedFile("bank", content.encode()))

    assert ([line.day for line in lines], left_out) == ([DAY], [3])


@pytest.mark.parametrize("separator", ["\t", ";", "|"])
def test_no_comma_splits_an_amount_where_something_else_separates_the_columns(separator):
    content = "Date,Amount,Balance\n14/01/2026,50,250.00,note".replace(",", separator)

    assert read(content) == [(DAY, 50_00, "Bank, 14/01/2026")]


@pytest.mark.parametrize(
    "content",
    [
        'Date,Amount,Details\n14/01/2026,186.00,"Hall\n15/01/2026,20.00,Monitor 24"',
        'Date,Amount,Details\n14/01/2026,186.00,"Hall\n14/01/2026,5.00,Bus\n15/01/2026,(20.5),Monitor 24"',
        'Date,Details,Paid out,Paid in\n14/01/2026,"Hall,,186.00\n15/01/2026,Monitor 24",20.00,',
        'Date,Amount,Details,Notes\n14/01/2026,186.00,"Hall\n15/01/2026,20.00,Monitor 24",chased',
        'Date,Details,Amount\n14/01/2026,"Hall,186.00\n15/01/2026,Bus,5.00\n16/01/2026,Stand, monitor 24",20.00',
        'Date,Amount,Details\n14/01/2026,186.00,"Hall\n15/01/2026,20.00,Bus\n16/01/2026,,Monitor 24"',
        'Date,Amount,Details\n46036,186.00,"Hall\n46037,20.00,Monitor 24"',
        'Date,Details,Amount\n14/01/2026,"Hall, Moss Bank,186.00\n15/01/2026,Bus,5.00\n16/01/2026,Monitor 24",20.00',
        'Date,Amount,Details\n14/01/2026,0.00,"Hall\n15/01/2026,20.00,Monitor 24"\n17/01/2026,9.00,Milk',
        'Details;Date;Amount\n"Hall;14/01/2026;186.00\nMonitor 24";15/01/2026;20.00',
    ],
)
def test_a_payment_isnt_swallowed_by_a_quotation_mark_that_one_for_inches_closes(content):
    with pytest.raises(ValidationError, match="Line 2 has a quotation mark that isn’t closed"):
        read(content)


@pytest.mark.parametrize(
    "content",
    [
        'Date,Amount,Details\n14/01/2026,186.00,"Invoices\n45012, 45013, 45014"',
        'Date,Details,Amount\n14/01/2026,"Cover\n02/12/2025, J Smith, 186.00",186.00',
        'Date,Details,Amount\n14/01/2026,"Cover, J Smith\n02/12/2025, half day",186.00',
        'Payee,Date,Amount\n"Moss Bank School, 1 High St, Leeds\nLS1 4AB",14/01/2026,186.00',
        'Date,Details,Paid out,Paid in\n14/01/2026,"Hall hire, Moss Bank, Leeds\n2 December 2025",,186.00',
    ],
)
def test_details_of_several_lines_arent_taken_for_two_payments(content):
    assert [line[:2] for line in read(content)] == [(DAY, 186_00)]


def test_a_payments_text_may_have_a_second_line_with_a_date():
    assert read('Date,Amount,Details\n14/01/2026,186.00,"Hall\n02/12/2025, 2 hours"') == [
        (DAY, 186_00, "Hall 02/12/2025, 2 hours")
    ]


def test_no_quotation_mark_is_looked_for_in_a_workbook():
    content = workbook(["Date", "Amount", "Details"], [DAY, 186, "Hall\n15/01/2026,20.00,Monitor"])

    assert [line[:2] for line in read(content)] == [(DAY, 186_00)]


def test_a_file_may_have_30_columns_of_amounts():
    assert read(f"Date{',Credit' * 30}\n14/01/2026,186.00") == [(DAY, 186_00, "Bank, 14/01/2026")]
    with pytest.raises(ValidationError, match="more than 30 columns of amounts"):
        read(f"Date{',Credit' * 31}\n14/01/2026,186.00")


def test_the_payments_may_be_on_the_fiftieth_sheet():
    assert read(workbook(["Date", "Amount"], [DAY, 186], after=[[["Notes"]]] * 49))[0][:2] == (DAY, 186_00)


@pytest.mark.parametrize(("sheets", "rows"), [(50, 1), (3, 3_500)])
def test_a_workbook_with_too_much_before_the_payments_is_refused(sheets, rows):
    with pytest.raises(ValidationError, match="Save just the sheet you need"):
        read(workbook(["Date", "Amount"], [DAY, 186], after=[[["Notes"]] * rows] * sheets))


@pytest.mark.parametrize(
    "content",
    [
        "Date,Amount,Memo\n14/01/2026,1,250.00,",
        "Date,Paid in,Paid out\n14/01/2026,1,250.00,\n15/01/2026,5.00,",
        "Date,Amount,Memo\n14/01/2026,1,250.00,\n15/01/2026,5.00,Hall, January",
        "Date,Amount,Memo,\n14/01/2026,1,250.00,,",
        "Date,Amount,Memo\n14/01/2026,1,250.00,,\n15/01/2026,5.00,Bus,",
        "Date,Spent,Received,Memo\n14/01/2026,1,250.00,,",
    ],
)
def test_a_split_amount_is_refused_where_the_last_column_is_empty(content):
    with pytest.raises(ValidationError, match=r"Line 2: the comma in “1,250\.00” splits the amount"):
        read(content)


@pytest.mark.parametrize(
    ("heading", "end"), [("", ","), (",", ","), ("," * 300, "," * 300)], ids=["lines", "all", "many"]
)
def test_commas_at_the_end_of_every_line_split_no_amount(heading, end):
    content = f"Date,Amount,Balance{heading}\n14/01/2026,50,250.00{end}\n{end}\n15/01/2026,5.50,255.50{end}"

    assert [pence for _, pence, _ in read(content)] == [50_00, 5_50]


@pytest.mark.parametrize(
    "content",
    [
        'Date,Amount,Details\n14/01/2026,,"Hall\n15/01/2026,5.00,Bus\n16/01/2026,20.00,Monitor 24"\n17/01/2026,9,Milk',
        'Date,Amount,Details\n14/01/2026,TBC,"Hall\n15/01/2026,20.00,Monitor 24"\n17/01/2026,9,Milk',
        'Date,Amount,Details\n"January\n15/01/2026,20.00,Monitor 24"\n17/01/2026,9,Milk',
        'Date,Details,Amount\n14/01/2026,"Hall,\n15/01/2026,Bus,5.00\n16/01/2026,Monitor 24",20.00',
    ],
)
def test_a_row_without_an_amount_swallows_no_payment(content):
    with pytest.raises(ValidationError, match="Line 2 has a quotation mark that isn’t closed"):
        read(content)


def test_a_note_of_several_lines_may_stand_between_the_payments():
    content = 'Date,Amount,Details\n,,"Chased on\n02/12/2025, by phone"\n14/01/2026,186.00,Hall'

    assert read(content) == [(DAY, 186_00, "Hall")]


def test_the_payments_may_follow_a_sheet_with_too_many_amounts():
    budget = [["Date", *["Total"] * 31], [DAY, 5]]

    assert read(workbook(["Date", "Amount"], [DAY, 186], after=[budget]))[0][:2] == (DAY, 186_00)
    with pytest.raises(ValidationError, match="more than 30 columns of amounts"):
        read(workbook(["Notes"], after=[budget]))


@pytest.mark.parametrize(
    "content",
    [
        "Date,Description,Paid out,Paid in\n14/01/2026,ST AIDANS, REFUND,408.34,",
        "Date,Description,Paid out,Paid in\n14/01/2026,ST AIDANS, REFUND,408.34,,\n15/01/2026,BANK FEE,5.00,,",
        "Date,Description,Credit,Debit,Balance,\n14/01/2026,ST AIDANS, REFUND,408.34,,900.00",
        "Date,Counterparty,Paid out,Paid in\n14/01/2026,ST AIDANS, REFUND,408.34,",
        "Date;Description;Paid out;Paid in\n14/01/2026;ST AIDANS; REFUND;408.34;",
    ],
)
def test_a_comma_in_the_text_that_moves_the_amount_is_refused(content):
    with pytest.raises(ValidationError, match="Line 2: “REFUND” is in a column of amounts"):
        read(content)


def test_an_initial_after_the_comma_is_refused_too():
    with pytest.raises(ValidationError, match="Line 2: “J” is in a column of amounts"):
        read("Date,Description,Paid out,Paid in\n14/01/2026,SMITH, J,408.34,")


@pytest.mark.parametrize(
    "content",
    [
        "Date,Description,Debit/Credit,Amount\n14/01/2026,Bus,CR,5.00,",
        "Date,Description,Paid out,Paid in\n14/01/2026,Bus,NULL,5.00,",
        "Date,Description,Paid out,Paid in\n14/01/2026,Bus,N/A,5.00,",
        "Date,Description,Amount\n14/01/2026,Bus,5.00 CR,checked",
        "Date,Reference,Amount,Details\n14/01/2026,R1,5.00,Hall hire, May",
    ],
)
def test_a_cell_too_many_that_moves_no_amount_does_no_harm(content):
    assert [pence for _, pence, _ in read(content)] == [5_00]


@pytest.mark.parametrize("end", ["", ",", ",900.00"])
def test_a_comma_in_quotation_marks_moves_nothing_however_the_lines_end(end):
    content = f'Date,Description,Paid out,Paid in\n14/01/2026,"Hall, May",408.34,{end}\n14/01/2026,Bus,,5.00{end}'

    assert read(content) == [(DAY, -408_34, "Hall, May"), (DAY, 5_00, "Bus")]
