"""Whose business manager a school asks for help."""

from django import forms

from common.wording import listed


class AskForm(forms.Form):
    """One of `posts`, the business managers of the school's groups. Those of one group are asked together."""

    post = forms.ModelChoiceField(
        None,
        label="Who should book your training?",
        empty_label=None,
        widget=forms.RadioSelect,
        error_messages={"required": "Choose a business manager"},
    )

    def __init__(self, *args, posts, **kwargs):
        super().__init__(*args, **kwargs)
        by_group = {}
        for post in posts:
            by_group.setdefault(post.group, []).append(post)
        self.fields["post"].queryset = posts
        self.fields["post"].choices = [
            (those[0].pk, f"{listed([str(post.user) for post in those])}, {group}") for group, those in by_group.items()
        ]
        self.initial["post"] = posts[0] if len(by_group) == 1 else None
