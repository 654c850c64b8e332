"""How much money a group can award, and by which rules."""

from datetime import date

from crispy_forms.layout import Fieldset, Row
from django import forms

from clusters import members
from clusters.models import Group, Membership, School
from clusters.successions.pupils import fill_in_pupils
from common.editing import SharedForm
from common.forms import DateField, FormLayout, PoundsField
from common.school_days import year_in_words, year_of
from common.wording import listed
from funding import formula
from funding.models import Budget

FORMULA = ("per_school", "per_pupil", "per_disadvantaged")


class BudgetForm(SharedForm, forms.ModelForm):
    """With an amount, or with the formula by which it is worked out."""

    helper = FormLayout(
        "name",
        Fieldset("How much is it?", "amount_pence", Row(*FORMULA)),
        "reserve_pence",
        Row("first_day", "last_day"),
        "holder",
        "conditions",
        Fieldset("How does the panel decide?", "has_votes", "has_scores"),
    )
    amount_pence = PoundsField(
        label="Amount", required=False, at_least=100, help_text="Leave this empty to work it out from the figures below"
    )
    per_school = PoundsField(label="Per school", required=False)
    per_pupil = PoundsField(label="Per pupil", required=False)
    per_disadvantaged = PoundsField(label="Per FSM pupil", required=False)
    reserve_pence = PoundsField(
        label="Reserve",
        required=False,
        help_text="Part of the amount, kept for what can’t wait until a panel meets",
    )
    first_day = DateField(label="From", called="the first day")
    last_day = DateField(label="Until", called="the last day")
    marks_optional = False

    class Meta:
        model = Budget
        fields = ["name", "first_day", "last_day", "amount_pence", "reserve_pence", "holder", "conditions"]
        fields += ["has_votes", "has_scores"]
        widgets = {"conditions": forms.Textarea({"rows": 3})}

    def __init__(self, *args, instance, **kwargs):
        super().__init__(*args, instance=instance, **kwargs)
        self.initial["reserve_pence"] = instance.reserve_pence or None
        if instance.how_worked_out:
            hint = (
                f"It was worked out from: {instance.how_worked_out}. To work it out again, enter all the figures below"
            )
            self.fields["amount_pence"].help_text = hint
        self.schools, self.with_old_pupils = list(members.member_schools(instance.group)), {}
        holders = [*(each.pk for each in self.schools), instance.holder_id]
        self.fields["holder"].queryset = School.objects.filter(pk__in=holders)
        self.fields["holder"].empty_label = "The council"
        # An academy often keeps the name of the school that it was.
        self.fields["holder"].label_from_instance = lambda each: f"{each} (closed)" if each.is_closed else str(each)

    @staticmethod
    def of_this_year():
        """What the form says before anyone has typed."""
        year = year_of()
        days = {"first_day": date(year, 9, 1), "last_day": date(year + 1, 8, 31)}
        return {"name": f"SEND money {year_in_words(year)}", **days}

    def clean(self):
        """Work out the amount where a formula is given."""
        cleaned = super().clean()
        given = {name: cleaned.get(name) or 0 for name in FORMULA}
        if any(given.values()) and "amount_pence" not in self.errors:
            if cleaned.get("amount_pence") and cleaned["amount_pence"] != self.instance.amount_pence:
                self.add_error("amount_pence", "Enter the amount or the figures below, not both")
            self.with_old_pupils = fill_in_pupils(self.schools, count_once=True)
            cleaned["amount_pence"], self.instance.how_worked_out = formula.work_out(self.schools, **given)
        elif cleaned.get("amount_pence") != self.instance.amount_pence:
            self.instance.how_worked_out = ""
        if not cleaned.get("amount_pence") and "amount_pence" not in self.errors:
            self.add_error("amount_pence", "Enter the amount in pounds, such as 48,000")
        cleaned["reserve_pence"] = cleaned.get("reserve_pence") or 0
        return cleaned


class GiveForm(forms.Form):
    """The same formula for several groups."""

    helper = FormLayout(
        "groups", "name", Fieldset("How much?", Row(*FORMULA), "reserve_percent"), Row("first_day", "last_day")
    )
    groups = forms.ModelMultipleChoiceField(
        Group.objects.none(),
        label="Which clusters?",
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Choose at least one cluster"},
    )
    name = forms.CharField(max_length=80, help_text="For example, SEND money 2026/27")
    per_school = PoundsField(label="Per school", required=False)
    per_pupil = PoundsField(label="Per pupil", required=False)
    per_disadvantaged = PoundsField(label="Per FSM pupil", required=False)
    reserve_percent = forms.IntegerField(
        label="Reserve, in per cent",
        min_value=0,
        max_value=100,
        initial=5,
        help_text="Kept for what can’t wait until a panel meets",
    )
    first_day = DateField(label="From", called="the first day")
    last_day = DateField(label="Until", called="the last day")
    marks_optional = False

    def __init__(self, *args, authority, **kwargs):
        super().__init__(*args, initial=BudgetForm.of_this_year(), **kwargs)
        self.fields["groups"].queryset = Group.objects.clusters().active().of_authority(authority).order_by("name")

    def clean(self):
        """Work out what each group gets, as `budgets`, for their `schools`."""
        cleaned = super().clean()
        if self.errors:
            return cleaned
        formula_ = {name: cleaned[name] or 0 for name in FORMULA}
        schools = {group.pk: [] for group in cleaned["groups"]}
        by_id = {}  # a school in two groups is one object, so that its pupils are filled in for both
        for membership in Membership.objects.current().filter(group__in=schools).select_related("school"):
            schools[membership.group_id].append(by_id.setdefault(membership.school_id, membership.school))
        self.budgets, self.schools = [], list(by_id.values())
        self.with_old_pupils = fill_in_pupils(self.schools, count_once=True)
        for group in cleaned["groups"]:
            pence, how = formula.work_out(schools[group.pk], **formula_)
            days = {name: cleaned[name] for name in ("name", "first_day", "last_day")}
            reserve = pence * cleaned["reserve_percent"] // 100
            self.budgets.append(
                Budget(group=group, amount_pence=pence, how_worked_out=how, reserve_pence=reserve, **days)
            )
        if not any(formula_.values()):
            self.add_error("per_school", "Enter how much each cluster gets per school, per pupil or per FSM pupil")
        elif empty := [str(budget.group) for budget in self.budgets if not budget.amount_pence]:
            self.add_error("groups", f"Untick {listed(empty)}: at these rates there is nothing to give")
        elif taken := [str(group) for group in cleaned["groups"].filter(funds__name=cleaned["name"])]:
            problem = (
                f"There’s already a fund with this name. Untick {listed(taken)}, or choose another name to give more"
            )
            self.add_error("name", f"{problem}. To correct an amount, change it on the cluster’s funding page")
        return cleaned
