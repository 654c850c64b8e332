"""Who reclaims VAT, and what follows for how schools pay each other."""

from clusters.models import School

MAINTAINED = {
    "community school",
    "voluntary aided school",
    "voluntary controlled school",
    "foundation school",
    "community special school",
    "foundation special school",
    "pupil referral unit",
    "local authority nursery school",
}
"""Types of school, in the register's words, that spend their authority's money, and for VAT are a part of it
(School Standards and Framework Act 1998, section 49(5))."""
ACADEMIES = ("academy", "free school", "university technical college", "studio school", "city technology college")
"""Words in the types of schools that reclaim VAT themselves (Value Added Tax Act 1994, section 33B)."""


def is_maintained(party):
    """Whether `party` is a school that its authority maintains."""
    return isinstance(party, School) and party.type.strip().lower() in MAINTAINED


def reclaims(school):
    """Whether `school`, or its authority for it, gets back the VAT that it pays, so that only the net amount is a cost
    to its budget. Councils do (section 33), and trusts do for their academies."""
    is_academy = school.kind == School.Kind.TRUST or any(word in school.type.lower() for word in ACADEMIES)
    return is_maintained(school) or is_academy or school.kind == School.Kind.COUNCIL


def cost_of(line):
    """What a `line`, such as a share, costs the budget of its school, in pence."""
    return line.net_pence if reclaims(line.school) else line.gross_pence
