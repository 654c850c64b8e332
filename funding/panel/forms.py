"""Who is on the panel, and what it says."""

from django import forms

from accounts.models import User
from clusters import members
from clusters.models import Post
from common.editing import SharedForm, show_instead
from common.forms import Choice, PoundsField, ReasonField
from common.money import pounds
from funding.models import FundingRequest

BACK = "back"
"""Not an outcome yet: the school answers, and the panel decides later."""


class PanelForm(SharedForm, forms.Form):
    posts = forms.ModelMultipleChoiceField(
        Post.objects.none(),
        label="Who decides?",
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Choose who decides"},
    )
    reserve = forms.ModelMultipleChoiceField(
        Post.objects.none(),
        label="Which of them can award from the reserve between panels?",
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )
    marks_optional = False

    def __init__(self, *args, budget, **kwargs):
        super().__init__(*args, **kwargs)
        seated = members.seated_posts(budget.group)
        once = {(post.user_id, post.school_id): post for posts in seated.values() for post in posts if post.has_holder}
        posts = {post.pk: post for post in once.values()}
        # Whoever has moved to another school decides nothing until they are ticked again.
        there = {(member.person_id, member.school_id): member for member in budget.panel.all()}
        sitting = {pk: there[key] for pk, post in posts.items() if (key := (post.user_id, post.school_id)) in there}
        if budget.group.is_closed:  # people can only be taken off
            posts = sitting
            self.fields["posts"].label, self.fields["posts"].required = "Who stays on the panel?", False
        for name in ("posts", "reserve"):
            self.fields[name].queryset = Post.objects.filter(pk__in=posts).select_related("school").by_name()
            self.fields[name].label_from_instance = lambda post: f"{post.user}, {post.school.short_name}"
        self.initial = {"posts": list(sitting), "reserve": [pk for pk, each in sitting.items() if each.awards_reserve]}
        if not budget.reserve_pence:
            del self.fields["reserve"]

    def clean(self):
        cleaned = super().clean()
        for post in cleaned.get("reserve", ()):
            if "posts" in cleaned and post not in cleaned["posts"]:
                self.add_error("reserve", f"{post.user} isn’t on the panel. Tick them above too, or untick them here")
        return cleaned


class VoteForm(forms.Form):
    """What a button of the panel's page sends, or a score by itself."""

    person = forms.ModelChoiceField(User.objects.all())
    answer = forms.TypedChoiceField(
        choices=[("for", "For"), ("against", "Against")],
        coerce=lambda said: said == "for",
        required=False,
        empty_value=None,
    )
    score = forms.IntegerField(min_value=1, max_value=5, required=False)
    seen = forms.CharField(required=False)


class InterestForm(forms.Form):
    person = forms.ModelChoiceField(
        User.objects.none(),
        label="Who?",
        empty_label="Choose a person",
        error_messages={"required": "Choose who has the interest"},
    )
    interest = ReasonField(
        label="What’s their interest?",
        max_length=200,
        missing="Enter what their interest is",
        help_text="For example, the therapist is her sister",
    )

    def __init__(self, *args, people, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["person"].queryset = User.objects.filter(pk__in=[person.pk for person in people]).by_name()
        if len(people) == 1:
            self.fields["person"].empty_label = None


class TakeBackForm(forms.Form):
    """Whose vote or interest, of those of `seats`, was a mistake."""

    person = forms.ModelChoiceField(
        User.objects.none(),
        label="Which one?",
        widget=forms.RadioSelect,
        error_messages={"required": "Choose which one to take back", "invalid_choice": "That one has already gone"},
    )

    def __init__(self, *args, seats, **kwargs):
        super().__init__(*args, **kwargs)
        people = [seat.member.person_id for seat in seats]
        self.fields["person"].queryset = User.objects.filter(pk__in=people)
        self.fields["person"].choices = [
            (seat.member.person_id, Choice(str(seat.member.person), seat.vote_in_words)) for seat in seats
        ]
        if len(seats) == 1:
            self.initial["person"] = people[0]


class RemarkForm(forms.Form):
    text = ReasonField(label="What do you want to ask or say?", max_length=1000, missing="Enter your question")


class DecideForm(forms.Form):
    outcome = forms.ChoiceField(
        label="What was decided?",
        widget=forms.RadioSelect,
        error_messages={"required": "Choose what was decided"},
    )
    pence = PoundsField(label="If only part, how much?", required=False, called="the part")
    reason = ReasonField(label="Why?", max_length=1000, missing="Say why. The school reads this")
    seen = forms.CharField(widget=forms.HiddenInput, required=False)
    marks_optional = False

    def __init__(self, *args, request, seen="", **kwargs):
        super().__init__(*args, **kwargs)
        self.request, self.initial["seen"] = request, seen or request.fingerprint
        outcomes = FundingRequest.Outcome
        self.fields["reason"].label = f"Why? {request.by_schools} will read this"
        back = (BACK, "Come back with more detail")
        if request.kind == request.Kind.ADVICE:
            self.fields["outcome"].choices = [(outcomes.ADVICE.value, outcomes.ADVICE.label), back]
            del self.fields["pence"]
        else:
            everything = Choice(outcomes.ALL.label, pounds(request.asked_pence))
            choices = [(outcomes.ALL.value, everything), (outcomes.PART.value, outcomes.PART.label), back]
            self.fields["outcome"].choices = [*choices, (outcomes.NO.value, outcomes.NO.label)]

    def clean_seen(self):
        """Warn once if the school has changed its request."""
        seen = self.cleaned_data["seen"]
        if seen and seen != (now := self.request.fingerprint()):
            show_instead(self, seen=now)
            changed = f"The request has changed. {self.request.asks}"
            self.add_error(None, f"{changed}. Read it in another tab, then press the button again")
        return seen

    def clean(self):
        outcome, pence = self.cleaned_data.get("outcome"), self.cleaned_data.get("pence")
        if pence and outcome and outcome != FundingRequest.Outcome.PART:
            self.add_error("pence", f"Choose “{FundingRequest.Outcome.PART.label}”, or leave the amount empty")
