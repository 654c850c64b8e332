"""A school's recharges as files for its finance system: one line each, in columns of its own or a known layout."""

from dataclasses import dataclass

from clusters.models import School
from common.exports import amount
from ledger.codes import AAR_CODES
from ledger.finance.models import OwnCode
from ledger.parties import is_member
from ledger.recharges.calculation import earlier_of
from ledger.recharges.models import Recharge
from ledger.vat import is_maintained


@dataclass
class Row:
    """`recharge` as `school` books it, with the school's own `codes`, {CFR code: OwnCode}. `earlier` is the recharge
    that it credits or corrects, if it does."""

    recharge: Recharge
    school: School
    codes: dict
    earlier: Recharge | None = None

    @property
    def is_creditor(self):
        return self.recharge.creditor == self.school

    @property
    def is_payer(self):
        """Whether the school pays this amount, whatever it was settled with since."""
        return self.is_creditor == (self.recharge.payable_pence < 0)

    @property
    def status(self):
        """As on the school's statement."""
        status = self.recharge.status
        return "Owed to you" if status == "To pay" and self.recharge.payee == self.school else status

    @property
    def other(self):
        return self.recharge.debtor if self.is_creditor else self.recharge.creditor

    @property
    def invoice(self):
        return self.recharge.invoice

    @property
    def own(self):
        return self.codes.get(self.invoice.cfr_code)

    @property
    def code(self):
        """The school's own code, or else the one of its return. Partners make none."""
        if self.school.is_partner:
            return ""
        if self.own and self.own.code:
            return self.own.code
        return self.invoice.cfr_code if is_maintained(self.school) else AAR_CODES.get(self.invoice.cfr_code, "")

    @property
    def vat_pence(self):
        """The VAT that changes hands: none with a journal transfer."""
        return self.recharge.payable_pence - self.recharge.net_pence

    @property
    def tax_type(self):
        """Xero's name for the rate: 20%, or 5% if the VAT is under an eighth of the net. A journal has none."""
        net, vat = self.recharge.net_pence, self.vat_pence
        if not vat:
            return "No VAT"
        return f"{5 if net * vat > 0 and 8 * abs(vat) < abs(net) else 20}% (VAT on Income)"

    def signed(self, pence):
        """`pence` as an amount: what the school pays is positive, what it gets negative."""
        return amount(-pence if self.is_creditor else pence)


COLUMNS = {
    "reference": ("Reference", lambda row: row.recharge.reference),
    "earlier": ("Credits or corrects", lambda row: row.earlier.reference if row.earlier else ""),
    "issued": ("Date", lambda row: row.invoice.posting_on),
    "due": ("To be paid by", lambda row: row.recharge.due_on),
    "what": ("What was bought", lambda row: row.invoice.title),
    "group": ("Group", lambda row: str(row.invoice.group)),
    "supplier": ("Supplier", lambda row: row.invoice.supplier),
    "invoice": ("Supplier’s invoice", lambda row: row.invoice.invoice_reference),
    "direction": ("We pay or get", lambda row: "Pay" if row.is_payer else "Get"),
    "other": ("Other school", lambda row: str(row.other)),
    "dfe": ("DfE number", lambda row: getattr(row.other, "dfe_number", "")),
    "net": ("Net", lambda row: row.signed(row.recharge.net_pence)),
    "vat": ("VAT", lambda row: row.signed(row.recharge.vat_pence)),
    "total": ("Total", lambda row: row.signed(row.recharge.net_pence + row.recharge.vat_pence)),
    "to_pay": ("To pay", lambda row: row.signed(row.recharge.payable_pence)),
    "left": ("Left to pay", lambda row: row.signed(row.recharge.left_pence)),
    "cfr": ("CFR code", lambda row: row.invoice.cfr_code),
    "aar": ("AAR code", lambda row: AAR_CODES.get(row.invoice.cfr_code, "")),
    "own": ("Our code", lambda row: row.code),
    "centre": ("Cost centre", lambda row: row.own.cost_centre if row.own else ""),
    "route": ("How it is paid", lambda row: row.recharge.how_it_is_paid),
    "status": ("Status", lambda row: row.status),
    "decision": ("Decision", lambda row: str(row.invoice.decision or "")),
}
"""{name: (heading, what it says of a Row)}"""
USUAL = ["reference", "earlier", "issued", "what", "direction", "other", "dfe", "net", "vat", "to_pay"]
USUAL += ["own", "centre", "route", "status"]
OF_SCHOOLS = {"dfe", "cfr", "aar", "own", "centre"}
"""Those that mean nothing to a partner."""
LAYOUTS = {
    "journal": (
        "Plain journal",
        {
            "Date": lambda row: row.invoice.posting_on,
            "Reference": lambda row: row.recharge.reference,
            "Code": lambda row: row.code,
            "Cost centre": COLUMNS["centre"][1],
            "Debit": lambda row: row.signed(row.recharge.payable_pence) if row.is_payer else None,
            "Credit": lambda row: None if row.is_payer else amount(abs(row.recharge.payable_pence)),
            "Description": lambda row: f"{row.invoice.title}, {row.other}",
            "Of which VAT": lambda row: amount(row.vat_pence * (-1 if row.recharge.payable_pence < 0 else 1)),
        },
    ),
    "arbor": (
        "Arbor, internal charges",
        {
            "Transfer from": lambda row: "Y" if row.is_payer else "N",
            "Date": lambda row: row.invoice.posting_on,
            "Budget": lambda _: "",
            "Analysis": lambda row: row.code,
            "Amount": lambda row: amount(abs(row.recharge.payable_pence)),
            "Reference": lambda row: row.recharge.reference,
            "Description": lambda row: f"{row.invoice.title} {row.other}".replace(",", ""),
            "Funding stream": lambda _: "",
            "Cost centre": COLUMNS["centre"][1],
        },
    ),
    "xero": (
        "Xero, all sales invoices (enter credit notes yourself)",
        {
            "*ContactName": lambda row: _contact_name(row.other),
            "*InvoiceNumber": lambda row: row.recharge.reference,
            "*InvoiceDate": lambda row: f"{row.invoice.posting_on:%d/%m/%Y}",
            "*DueDate": lambda row: f"{row.recharge.due_on or row.invoice.posting_on:%d/%m/%Y}",
            "Description": lambda row: row.invoice.title,
            "*Quantity": lambda _: 1,
            "*UnitAmount": lambda row: amount(row.recharge.net_pence),
            "*AccountCode": lambda row: row.code,
            "*TaxType": lambda row: row.tax_type,
            "TaxAmount": lambda row: amount(row.vat_pence),
        },
    ),
}
"""{name: (title, {heading: what it says of a Row})}. Xero takes only what others owe the school."""


def _contact_name(party):
    """ "Sacred Heart, Bury". Xero finds its contacts by name, so keep this form whatever pages show."""
    return f"{party.plain_name}, {party.told_apart_by}" if is_member(party) and party.told_apart_by else str(party)


def columns_for(school):
    """{name: (heading, what it says of a Row)} of those that `school` can have in its files."""
    return {name: column for name, column in COLUMNS.items() if not (school.is_partner and name in OF_SCHOOLS)}


def file_of(school, recharges, *, layout="", columns=(), has_own_codes=True):
    """(header, rows) of the school's `recharges`, in a known `layout` or in `columns`, by default the usual ones. Only
    those who may read the school's statement get its own codes."""
    own = OwnCode.objects.filter(school=school) if has_own_codes else []
    codes = {code.cfr_code: code for code in own}
    recharges = list(recharges)
    earlier = earlier_of(recharges)
    rows = [Row(recharge, school, codes, earlier.get(recharge)) for recharge in recharges]
    if layout == "xero":
        rows = [row for row in rows if row.is_creditor and row.recharge.payable_pence > 0]
    elif layout in LAYOUTS:
        rows = [row for row in rows if row.recharge.payable_pence]  # a journal of VAT alone moves nothing
    known = columns_for(school)
    cells = dict(known[name] for name in columns or USUAL if name in known)
    cells = LAYOUTS[layout][1] if layout in LAYOUTS else cells
    return list(cells), [[cell(row) for cell in cells.values()] for row in rows]
