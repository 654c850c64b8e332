"""One page for every form: it asks, refuses, checks, acts once, reports and leads on."""

import hashlib
import secrets
import time

from django.contrib import messages
from django.core.cache import caches
from django.core.exceptions import ValidationError
from django.forms import Form, Textarea
from django.http import HttpResponseRedirect
from django.shortcuts import redirect, render, resolve_url
from django.utils.http import url_has_allowed_host_and_scheme

from common import dates

MINUTE, DAY = 60, 24 * 60 * 60
HAS_CHANGED = "This has changed since you opened the page, so nothing was done. Please read it again."
ALREADY_ADDED = (
    "You’ve already saved {} with this form, and that stays as it was. To add another, press the button again."
)


class _PageChanged(Exception):
    """The page no longer says what the person read. The argument is what it says now."""


def form_page(
    request,
    form,
    act,
    *,
    title,
    back,
    may_go_back=True,
    lead="",
    about="",
    warnings=(),
    happens=(),
    lists=None,
    told=None,
    button="",
    stops=False,
    kind="primary",
    refusal="",
    done="Saved.",
    adds="",
    check=None,
    instead=None,
    shows=None,
    template="kit/form.html",
    **more,
):
    """Show `form` (None if only a yes is needed); once it is valid, call `act(form)`, say `done`, and open what `act`
    returned (a `redirect()`, or a row with a page of its own) or else `back`.

    A ValidationError that `act` raises is shown in the form, beside the fields it names. If the page would say
    something else by the time its button is pressed, nothing is done and it is shown again. What the page says:

    - `title`, one sentence in `lead`, `warnings` that stop nothing, and a list of what `happens`
    - `lists`: {heading: sentences}, in place of `happens` where there is much to say. Empty ones are left out
    - `about`: a template that shows more about the thing, with what it needs in `more`
    - `instead`: (button, act, done) of a second button for a different answer, such as "Decline". What is asked in the
      form isn't needed for it
    - `told`: the people who get an email about it or, with `in_summary`, a line in their daily summary. The page
      leaves its reader out
    - `button`, which is plum where it `stops` something: cancels, closes or removes. Its `kind` is "secondary" where
      `about` has the page's green button
    - `back`: where people came from, a row with a page of its own or whatever `redirect()` takes; that page is called
      `back_name`. `back_label` replaces "Back without saving" beside the button
    - `may_go_back`: False if the person can't open `back`, for example after leaving the group. They go home instead
    - `refusal`: why this can't be done (any more), in place of the form
    - `done`: a sentence, or a function of what `act` returned
    - `adds`: what the form makes, such as "a payment". Whoever goes back to it and sends it again is stopped once
    - `check`: a function of the valid form that returns what a second page says before anything is done: `rows` of
      (label, value), `happens`, `button`, or any other of these. It doesn't carry uploaded files. If it
      returns nothing, there is no second page
    - `shows`: (text, warning). Only `text`, such as a price, is checked for changes, instead of the whole page. If it
      has changed, the page is shown again with `warning`
    - `template`: one that extends "kit/form.html" where the fields themselves need markup of their own
    """
    button = button or ("Continue" if check else "Save")
    if not may_go_back:
        back, more["back_name"] = "home", "Home"
    step = request.POST.get("step")  # pressed on the second page: "save" or "edit"
    if instead and "instead" in request.POST and step != "edit":
        form, check, (_, act, done) = None, None, instead
    elif "instead" in request.POST and not (check or refusal):  # that button has gone, and the main one would act
        return answered_before(request) or _open_afresh(request, HAS_CHANGED)
    form = form or Form(request.POST if request.method == "POST" else None)
    page = {
        "form": None if refusal else form,
        "title": title,
        "lead": lead,
        "about": about,
        "warnings": warnings,
        "happens": happens,
        "lists": [(heading, sentences) for heading, sentences in (lists or {}).items() if sentences],
        "told": told,
        "button": button,
        "stops": stops,
        "kind": kind,
        "refusal": refusal,
        "instead": instead and instead[0],
        "visit_key": adds and (request.POST.get("visit_key") or secrets.token_urlsafe()),
        "back_url": resolve_url(back),
        "back_name": str(back) if hasattr(back, "get_absolute_url") else "Home" if back == "home" else "Back",
        **more,
    }

    page["shown"] = shows[0] if shows else _summary_of(page)

    def second_page():
        if checked := check and check(form):
            second = page | {"is_second_page": True, "typed": typed(form)} | checked
            return second if shows else second | {"shown": _summary_of(second)}
        return None

    def was_read(page):
        return request.POST.get("shown", page["shown"]) == page["shown"]

    def answer():
        visit = checksum("visit", request.user.pk, page["visit_key"])
        if adds and caches["forms"].get(visit):
            page["visit_key"] = secrets.token_urlsafe()
            raise ValidationError(ALREADY_ADDED.format(adds))
        now = second_page() if step == "save" and "shown" in request.POST and not shows else page
        if now and not was_read(now):
            raise _PageChanged(now)
        result = act(form)
        if adds:
            caches["forms"].set(visit, True, DAY)
        if isinstance(result, HttpResponseRedirect):
            url = result.url
        else:
            url = resolve_url(result if hasattr(result, "get_absolute_url") else back)
        return url, done(result) if callable(done) else done

    has_changed = not was_read(page) and (shows or step not in ("save", "edit"))
    if request.method == "POST" and form.is_valid() and not refusal and step != "edit":
        try:
            if step != "save" and not has_changed and (second := second_page()):
                return render(request, second.get("template", template), second)
            return _lead_on(request, _once(request, answer))
        except _PageChanged as changed:
            (page,), has_changed = changed.args, True
        except ValidationError as error:
            if "instead" in request.POST:
                return _open_afresh(request, error.messages[0])
            _refuse(form, error)
    elif answered := answered_before(request):
        return answered  # what the first press did is why the second would be refused
    if has_changed:
        warning = shows[1] if shows else HAS_CHANGED
        if "instead" in request.POST:
            return _open_afresh(request, warning)
        page |= {"warnings": [warning, *page["warnings"]], "has_changed": True}
    if refusal and request.method == "POST":
        written = [field for field in form if isinstance(field.field.widget, Textarea)]
        page |= {"is_too_late": True, "unsent": [(field.label, field.data) for field in written if field.data]}
    if form.errors or has_changed:
        _ask_again_for_files(form)
    return render(request, page.get("template", template), page)


def _open_afresh(request, warning):
    """Say why the second button did nothing, and open the page again: that button doesn't read the form."""
    messages.warning(request, warning)
    return redirect(request.get_full_path())


def _summary_of(page):
    """A hash of what `page` says its button will do, to notice later that the page has changed."""
    for name in ("warnings", "happens", "rows"):
        page[name] = list(page.get(name, ()))  # a generator can be read only once
    said = [page["title"], page["lead"], page["button"], *page["warnings"], *page["happens"]]
    said += [f"{label} {value}" for label, value in page["rows"]]
    said += [f"{heading} {sentence}" for heading, sentences in page["lists"] for sentence in sentences]
    return checksum(*sorted(map(str, said)))


def check_year(name):
    """For `check`: a second page if a day was typed into the field `name` whose year may be a mistake."""

    def check(form):
        warning = name in form.changed_data and dates.year_warning(form.cleaned_data[name])
        return warning and {"warnings": [warning], "template": "kit/form.html"}

    return check


def next_page(request):
    """The page of the portal that `?next=` names; empty if it names none."""
    page = request.GET.get("next", "")
    return page if page.startswith("/") and url_has_allowed_host_and_scheme(page, allowed_hosts=None) else ""


def checksum(*values):
    """A short text that changes with any of `values`, for `shows` where they are long."""
    return hashlib.sha256("\n".join(map(str, values)).encode()).hexdigest()[:16]


def press(request, act, done=""):
    """Call `act()` for a button that leads back to its page, and say there what is `done`, a sentence or a function of
    what `act` returned, or why it's refused; return whether it was done. Where the page itself shows what is done,
    `done` is left out. If `act` would add something again at a second press, the form needs `{% form_key %}`."""

    def answer():
        result = act()
        return request.path, done(result) if callable(done) else done

    try:
        _, message = _once(request, answer)
    except ValidationError as refusal:
        messages.error(request, refusal.messages[0])
        return False
    messages.success(request, message)
    return True


def answered_before(request):
    """What the same form was answered with when it was sent before; None if it wasn't. Also for a page whose thing is
    gone: the first press may have removed it."""
    answered = "form_key" in request.POST and caches["forms"].get(_key_of(request))
    return _lead_on(request, answered) if answered else None


def _lead_on(request, answered):
    url, message = answered
    if message:
        messages.success(request, message)
    return redirect(url)


def _once(request, answer):
    """Return `answer()`, or what it returned when the same page was sent before with the same contents.

    A second press that arrives while the first is still working waits for it. If the first was refused, it tries again.
    """
    if "form_key" not in request.POST:
        return answer()
    key, cache = _key_of(request), caches["forms"]
    while not cache.add(key, None, MINUTE):
        if first := cache.get(key):
            return first
        time.sleep(0.1)
    try:
        answered = answer()
    except BaseException:
        cache.delete(key)
        raise
    cache.set(key, answered, DAY)
    return answered


def _key_of(request):
    files = [(name, file.name, file.size) for name, chosen in request.FILES.lists() for file in chosen]
    sent = f"{request.user.pk} {request.path} {request.POST.urlencode()} {files}"
    return hashlib.sha256(sent.encode()).hexdigest()


def _refuse(form, error):
    """Put `error` into `form`: beside the field that its key or its code names, or else above the form."""
    errors = error.error_dict if hasattr(error, "error_dict") else {None: error.error_list}
    for key, problems in errors.items():
        for problem in problems:
            form.add_error(next((name for name in (key, problem.code) if name in form.fields), None), problem)


def _ask_again_for_files(form):
    """Say beside each file that was fine that it has to be chosen once more: no page can carry it."""
    for field in form:
        if field.html_name in form.files and not field.errors:
            files, them = ("files", "them") if len(form.files.getlist(field.html_name)) > 1 else ("file", "it")
            form.add_error(field.name, f"Choose the {files} again: browsers don’t keep {them}")


def lost_files(request, field):
    """For "kit/form_lost_files.html": the names of the good files that `field` had before the page was drawn again."""
    if field.errors:
        return []
    chosen = request.FILES.getlist(field.name) or request.POST.getlist(field.name)  # without multipart, only names
    return [str(file) for file in chosen if file] or request.POST.getlist(f"had_{field.name}")


def typed(form):
    """(name, text) of all that was typed, which the second page carries."""
    own = {"csrfmiddlewaretoken", "form_key", "visit_key", "typed_by", "shown", "step"}
    return [(name, text) for name, texts in form.data.lists() if name not in own for text in texts]
