"""Several people edit the same row: nothing that anyone typed is lost or overwritten unseen.

    class GroupForm(SharedForm, forms.ModelForm): ...

    form_page(request, GroupForm(request.POST or None, instance=group),
              lambda form: actions.change(form.instance, seen=form.seen, by=request.user), ...)

The action calls `claim`, which refuses whoever saves at the same moment as someone else.
"""

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError

SALT = "common.editing"


class Overtaken(ValidationError):
    """Someone else saved the row after it was read. `row` is what is stored now."""

    def __init__(self, row):
        super().__init__("Someone else saved this at the same moment. Check it, then save again.")
        self.row = row


def claim(row, *, seen):
    """Lock `row`, in the caller's transaction, and raise its version in memory; the caller saves it.

    Returns the row as it is stored. Raises Overtaken if the stored version is not `seen`.
    """
    stored = type(row).objects.select_for_update(no_key=True).get(pk=row.pk)
    if stored.version != seen:
        raise Overtaken(stored)
    row.version = seen + 1
    return stored


def claim_or_add(row, *, stored, seen):
    """`claim`, for a row that is only made when someone first saves it. The caller locks what it belongs to, and then
    reads `stored`, which is None or unsaved if there is none."""
    if row.pk:
        claim(row, seen=seen)
    elif stored and stored.pk:
        raise Overtaken(stored)


def show_instead(form, **values):
    """Let the page that comes back hold `values` in place of what was sent, so that it warns of a change only once."""
    form.data = form.data.copy()
    for name, value in values.items():
        form.data[name] = value


class SharedForm:
    """Mixed into a form that changes what is saved, before its base class. If the row has a `version`, that is `seen`.

    A hidden field remembers what each field held when the page was opened. Where someone else has saved the row since,
    their changes are taken over. Fields that both changed are in `both_changed`, and the page asks which of the two
    values to keep (templates/kit/form_changed.html).
    """

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.seen = getattr(getattr(self, "instance", None), "version", None)
        self.both_changed = []
        self.fields["opened"] = forms.CharField(required=False, widget=forms.HiddenInput, initial=self._pack)

    def full_clean(self):
        """Clean what was sent as if the page had been opened just now."""
        if self.is_bound:
            self._take_over()
        super().full_clean()
        if self.is_bound:
            self.cleaned_data.pop("opened", None)
        if self.both_changed:
            self.add_error(None, "Someone else changed this while you had it open. Choose what to keep.")

    def _take_over(self):
        opened, stored = self._unpack(), self.as_stored()
        if not opened:
            return
        self.data = self.data.copy()
        for name, theirs in stored.items():
            yours = {box: [_plain(text) for text in self.data.getlist(box)] for box in theirs}
            # A field that wasn't on the page is empty because nobody could type into it.
            before = opened.get(name, theirs if any(yours.values()) else yours)
            if self.data.get(f"keep_{name}") == "theirs" or (_is_same(yours, before) and not _is_same(theirs, before)):
                for box, texts in theirs.items():
                    self.data.setlist(box, texts)
            elif not _is_same(theirs, before) and not _is_same(theirs, yours) and self._really_differs(name):
                texts = {"yours": _text_of(self.fields[name], yours), "theirs": _text_of(self.fields[name], theirs)}
                self.both_changed.append({"name": name, "label": self[name].label, **texts})
        self.data[self.add_prefix("opened")] = self._pack()

    def _really_differs(self, name):
        """Whether what was typed differs from what is stored in more than spelling, such as 1000 and 1,000.00."""
        field = self.fields[name]
        return isinstance(field, forms.ChoiceField) or field.has_changed(self[name].initial, self[name].data)

    def as_stored(self):
        """{field: {name of the box: texts}}: what a browser sends if nobody types anything."""
        return {field.name: _boxes(field) for field in self.visible_fields()}

    def _pack(self):
        return signing.dumps(self.as_stored(), salt=SALT, compress=True)

    def _unpack(self):
        try:
            return signing.loads(self.data.get(self.add_prefix("opened"), ""), salt=SALT)
        except signing.BadSignature:
            return {}


def _boxes(bound):
    widget, value = bound.field.widget, bound.field.prepare_value(bound.initial)
    if isinstance(widget, forms.MultiWidget):
        names = [bound.html_name + suffix for suffix in widget.widgets_names]
        return {name: [_plain(text)] for name, text in zip(names, widget.decompress(value), strict=True)}
    if isinstance(widget, forms.CheckboxInput):
        return {bound.html_name: ["on"] if value else []}
    texts = value if isinstance(value, list | tuple) else [value]
    if isinstance(widget, forms.RadioSelect) and not any(texts) and "" not in dict(bound.field.choices):
        texts = []  # none is chosen yet
    return {bound.html_name: [_plain(text) for text in texts]}


def _is_same(boxes, others):
    """Ticked boxes may come in any order."""
    return all(sorted(texts) == sorted(others.get(name, [])) for name, texts in boxes.items())


def _plain(text):
    """`text` as every browser sends it, without the space round it."""
    return "" if text is None else str(text).replace("\r\n", "\n").strip()


def _text_of(field, boxes):
    texts = [text for texts in boxes.values() for text in texts if text]
    if isinstance(field.widget, forms.CheckboxInput):
        return "Yes" if texts else "No"
    labels = {str(value): str(label) for value, label in getattr(field, "choices", ())}
    label_for = getattr(field, "label_for", lambda text: labels.get(text, text))
    separator = " " if isinstance(field.widget, forms.MultiWidget) else ", "
    return separator.join(map(label_for, texts)) or "(empty)"
