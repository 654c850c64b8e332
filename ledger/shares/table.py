"""The table in a form that says which schools share an invoice, and by which figures."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.utils import timezone

from clusters.models import Membership, School
from clusters.periods import TIME_TO_FINISH
from common.forms import PoundsField
from ledger import totals
from ledger.models import SharedInvoice

Split = SharedInvoice.Split
LARGEST_FIGURE = 999_999
MOST_VAT = 0.25
BOX = {"class": "govuk-input--width-5", "inputmode": "decimal", "spellcheck": "false"}


@dataclass(frozen=True)
class Row:
    """A school or partner in the tables of a form, with its boxes."""

    school: School
    takes_part: forms.BoundField
    figure: forms.BoundField
    pupils: int | None
    paid_net: forms.BoundField | None = None
    paid_vat: forms.BoundField | None = None
    now: Any = None
    """What it shares already: a ledger.corrections.actions.ShareNow."""


class PercentField(forms.DecimalField):
    """Takes "12.5%" as well as "12.5"."""

    def to_python(self, value):
        return super().to_python(value and str(value).replace("%", ""))


class SharesForm:
    """Mixed into a form with a table of who shares the invoice `instance`, and by which figures.

    The form adds a Row for each school to `rows` and says the `chosen_split`, "" before one is chosen, and the
    `typed_net`. Once it is valid, `chosen_parts()` is {school: weight}.
    """

    RULES = totals.RULES
    former = ()
    """Those of its schools that left the group lately."""

    def name_of(self, school):
        return f"{school} (has left)" if school in self.former else str(school)

    def usually_shares(self, school):
        return not school.is_partner and school not in self.former

    def add_row(self, school, *, pupils, **more):
        """Add the boxes of `school`, and its Row."""
        self.fields[f"takes_{key_of(school)}"] = forms.BooleanField(label=self.name_of(school), required=False)
        self.fields[f"figure_{key_of(school)}"] = self._figure_field(school)
        boxes = (self[f"{name}_{key_of(school)}"] for name in ("takes", "figure"))
        self.rows.append(Row(school, *boxes, pupils, **more))

    def _figure_field(self, school):
        rule, split = self.rule, self.chosen_split
        common = {"required": False, "widget": forms.TextInput(dict(BOX))}
        if rule is None or rule.counts != "figures":
            return forms.CharField(label=f"Figure of {school}", **common)
        label = f"{rule.heading} of {school}"
        if split == Split.EXACT:
            return PoundsField(label=label, called=f"the amount of {school}", **common)
        common |= {"label": label, "min_value": 0, "max_value": LARGEST_FIGURE}
        if split in (Split.PLACES, Split.ATTENDED, Split.PUPILS):
            return forms.IntegerField(**common)
        errors = {"max_decimal_places": f"{label} must have no more than 2 decimal places"}
        field = PercentField if split == Split.PERCENT else forms.DecimalField
        return field(decimal_places=2, error_messages=errors, **common)

    @property
    def rule(self):
        """How the figures of the chosen split are added up; None before one is chosen."""
        return self.RULES.get(self.chosen_split)

    @property
    def split_so_far(self):
        """The sentence under the figures."""
        if not self.rule:
            return ""
        rows = [row for row in self.rows if row.takes_part.value()]
        got = {
            "schools": len(rows) * 100,
            "pupils": sum(row.pupils or 0 for row in rows) * 100,
            "figures": sum(totals.hundredths(row.figure.value()) for row in rows),
        }[self.rule.counts]
        to_share = max(totals.hundredths(self.typed_net) - self.instance.subsidy_net_pence, 0)
        wanted = {"%": 10000, "£": to_share}.get(self.rule.unit)
        return totals.sentence(self.rule, got, wanted)

    @property
    def leaves_out(self):
        """Whether someone in the group doesn't share it."""
        return not all(row.takes_part.value() for row in self.rows if self.usually_shares(row.school))

    def clean_vat(self):
        """Refuse far more than any rate of VAT. Needs the field "net" before it."""
        net, vat = self.cleaned_data.get("net"), self.cleaned_data["vat"]
        if net and vat > net * MOST_VAT:
            raise forms.ValidationError("The VAT is more than a quarter of the cost. Check both amounts")
        return vat

    def chosen_parts(self):
        """{school: weight} of those that take part. What doesn't add up becomes an error."""
        rows = [row for row in self.rows if self.cleaned_data.get(row.takes_part.name)]
        if any(name.startswith("takes_") and name not in self.fields for name in self.data):
            self.add_error(None, "A school that you ticked has left the group. Check what the others pay now")
        if not rows:
            self.add_error(None, "Tick the schools that share the cost")
        parts = {row.school: self._weight(row) for row in rows}
        if rows and None not in parts.values():
            self._check_total(sum(parts.values()))
        return parts

    def _weight(self, row):
        if self.rule.counts == "schools":
            return 1
        if self.rule.counts == "pupils":
            if not row.pupils:
                lacks = "pupil numbers for" if row.pupils is None else "pupils at"
                says = f"The register has no {lacks} {row.school}. Untick it, or split the cost another way"
                self.add_error(row.takes_part.name, says)
            return row.pupils
        figure = self.cleaned_data.get(row.figure.name)
        if figure is None and row.figure.name not in self.errors:
            self.add_error(row.figure.name, f"Enter a figure for {row.school}, or untick it")
        return figure

    def _check_total(self, total):
        net, subsidy = self.cleaned_data.get("net"), self.instance.subsidy_net_pence
        if self.rule.unit == "%" and total != 100:
            self.add_error(None, f"The percentages must add up to 100%. {self.split_so_far}")
        elif self.rule.unit == "£" and net is not None and total != abs(net) - subsidy:
            less = ", less what the fund pays" if subsidy else ""
            self.add_error(None, f"The amounts must add up to the cost without VAT{less}. {self.split_so_far}")
        elif not total:
            self.add_error(None, "Enter a figure above 0 for at least one school")


def key_of(school):
    """What the forms call `school`."""
    return f"organisation_{school.pk}" if school.is_partner else f"school_{school.urn or f'n{school.pk}'}"


def members_and(others, group):
    """The schools and then the partners in `group` today, and `others` that aren't."""
    memberships = Membership.objects.current().filter(group=group)
    members = School.objects.filter(pk__in=memberships.values("school"))
    return list(dict.fromkeys([*sorted(members, key=lambda school: school.is_partner), *others]))


def former_members(group):
    """The schools that left `group` lately, while someone there can answer: an invoice can come months later."""
    today, memberships = timezone.localdate(), group.memberships.not_called_off()
    ended = memberships.filter(ends_on__range=(today - TIME_TO_FINISH, today)).values("school")
    former = School.objects.filter(pk__in=ended).exclude(pk__in=memberships.current().values("school"))
    return list(former.exclude(pk__in=School.objects.filter(pk__in=ended).deserted()))
