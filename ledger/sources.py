"""What a shared invoice is `about`, such as a course. Only apps above the ledger know: see docs/adr/0036."""

from dataclasses import dataclass, field

SOURCES = []
"""Each app adds a function of an invoice, which returns its Source, or None if it's about something else."""


@dataclass(frozen=True)
class Source:
    schools: list = field(default_factory=list)
    """Those that take part in it now, which may be of other groups."""
    warnings: list[str] = field(default_factory=list)
    """Why the shares may no longer be right."""


def source_of(invoice):
    """The Source of `invoice`; an empty one if no app knows it."""
    found = (find(invoice) for find in SOURCES) if invoice.about else ()
    return next(filter(None, found), Source())
