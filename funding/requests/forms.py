"""What a school writes when it asks for money."""

from decimal import Decimal

from django import forms

from common.forms import PoundsField
from funding.models import CostLine, FundingRequest, Question
from funding.requests.actions import LEFT_EMPTY
from funding.requests.models import Need, Support
from funding.requests.names import known_in, possible_names, refuse_identifiers

TEXTS = ("case_reference", "title", "years", "difficulty", "tried", "plan", "worked_if")
LONG = ("difficulty", "tried", "plan", "worked_if")
QUESTION = "question_"
"""How the fields of a council's own questions begin."""
MOST_LINES = 100
LINES = 2
"""How many empty ones a new request has."""


class LineForm(forms.ModelForm):
    each_pence = PoundsField(label="£ each")
    number = forms.DecimalField(label="How many", min_value=Decimal("0.01"), max_digits=8, decimal_places=2)

    class Meta:
        model = CostLine
        fields = ["what", "number", "each_pence"]
        error_messages = {"what": {"required": "Enter what the cost is for"}}


class LinesFormSet(forms.BaseFormSet):
    """Any line can be left empty."""

    def initial_form_count(self):
        """None: every line counts as new."""
        return 0


class RequestForm(forms.ModelForm):
    """A draft may leave anything out. `names` are words that may be a child's name: each must be answered first."""

    kind = forms.ChoiceField(label="Who is it for?", choices=FundingRequest.Kind, widget=forms.RadioSelect)
    terms = forms.TypedChoiceField(
        label="For how long?",
        choices=[(1, "1 term"), (2, "2 terms"), (3, "3 terms")],
        coerce=int,
        widget=forms.RadioSelect,
    )
    own_share_pence = PoundsField(label="Your school’s own share", required=False)
    is_urgent = forms.BooleanField(
        label="It can’t wait until the panel meets",
        required=False,
        help_text="It is then decided within days, from the reserve",
    )
    marks_optional = False

    class Meta:
        model = FundingRequest
        fields = ["kind", "case_reference", "need", "years", "pupils", "title", "difficulty", "tried", "plan"]
        fields += ["support", "partners", "terms", "own_share_pence", "worked_if", "not_names"]
        widgets = {name: forms.Textarea({"rows": 3, "class": "grows"}) for name in LONG}
        widgets |= {"partners": forms.CheckboxSelectMultiple, "not_names": forms.HiddenInput}

    def __init__(self, data=None, *, instance, others, lines=(), **kwargs):
        super().__init__(data, instance=instance, **kwargs)
        budget = instance.budget
        for name, choices in (("need", Need), ("support", Support)):
            self.fields[name].choices = [("", "Choose one"), *choices.choices]
        self.initial["own_share_pence"] = instance.own_share_pence or None
        self.fields["partners"].queryset = others
        self.initial["is_urgent"] = instance.is_urgent or instance.cant_wait
        if not budget.reserve_pence or instance.awarded_pence:
            del self.fields["is_urgent"]
        self.questions = list(Question.objects.of_authority(budget.group.authority))
        answers = dict(instance.answers)
        for question in self.questions:
            self.fields[f"{QUESTION}{question.pk}"] = _field_for(question, answers.get(question.text))
        factory = forms.formset_factory(
            LineForm, LinesFormSet, extra=max(LINES, len(lines)), max_num=MOST_LINES, absolute_max=MOST_LINES
        )
        # With an initial value, a line that is sent as it was would count as left empty.
        saved = None if data else [forms.model_to_dict(line) for line in lines]
        self.lines = factory(data, prefix="line", initial=saved)
        self.names = []

    @property
    def question_fields(self):
        return [self[f"{QUESTION}{question.pk}"] for question in self.questions]

    @property
    def has_lines(self):
        """Whether the page shows cost lines. Advice has none."""
        return self.data.get("kind") != FundingRequest.Kind.ADVICE

    @property
    def new_lines(self):
        """The cost lines that are filled in and make sense."""
        lines = self.lines if self.has_lines else []
        return [CostLine(**line.cleaned_data) for line in lines if line.is_valid() and line.cleaned_data]

    def is_valid(self):
        """The cost lines must be valid too. They show their own errors."""
        return super().is_valid() and (not self.has_lines or self.lines.is_valid())

    def clean_own_share_pence(self):
        """0 where nothing was entered."""
        return self.cleaned_data["own_share_pence"] or 0

    def clean_not_names(self):
        """The latest 200, as each is looked for in every text."""
        return self.cleaned_data["not_names"][-200:]

    def clean(self):
        """Ignore hidden fields, and look for children's names."""
        cleaned = super().clean()
        self._drop_what_is_hidden(cleaned)
        known = known_in(self.instance.budget.group) | set(cleaned.get("not_names") or ())
        texts = [(name, cleaned.get(name)) for name in self.fields if name in TEXTS or name.startswith(QUESTION)]
        texts.append(("lines", "\n".join(line.what for line in self.new_lines)))
        for name, text in texts:
            found = possible_names(str(text or ""), known)
            self.names += [(name, word) for word in found if word not in [each for _, each in self.names]]
        for name, word in self.names:
            self.add_error(name if name in self.fields else None, f"Is “{word}” a child? Answer below")
        pairs = [(question.text, cleaned.get(f"{QUESTION}{question.pk}")) for question in self.questions]
        earlier = dict(self.instance.answers) if self.instance.pk else {}  # also to questions that are no longer asked
        answers = earlier | dict(pairs)
        self.instance.answers = [(text, str(answer)) for text, answer in answers.items() if answer not in (None, "")]
        return cleaned

    def _drop_what_is_hidden(self, cleaned):
        """Nobody can correct a box that the chosen kind hides."""
        kind = cleaned.get("kind")
        hidden = dict.fromkeys(LEFT_EMPTY.get(kind, ()), "")
        if kind != FundingRequest.Kind.SEVERAL:
            hidden["pupils"] = None
        if kind == FundingRequest.Kind.ADVICE:
            hidden |= {"own_share_pence": 0, "is_urgent": False}
        for name in hidden:
            self.errors.pop(name, None)
        cleaned |= hidden


def _field_for(question, answer):
    options = {"label": question.text, "required": False, "initial": answer}
    if question.kind == Question.Kind.NUMBER:
        return forms.DecimalField(**options)
    if question.kind == Question.Kind.TEXT:
        # Validators also run on a text that is far too long.
        return forms.CharField(max_length=1000, validators=[lambda text: refuse_identifiers(text[:1000])], **options)
    choices = question.choices if question.kind == Question.Kind.CHOICE else ["Yes", "No"]
    return forms.ChoiceField(choices=[(choice, choice) for choice in choices], widget=forms.RadioSelect, **options)


class RemoveForm(forms.Form):
    text = forms.CharField(label="The name, as it was written", min_length=2, max_length=60)
