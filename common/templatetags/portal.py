"""The components of the portal's pages, each a tag with named arguments. `/components/` shows them all."""

import re
import secrets

from django import template
from django.template.defaultfilters import urlize
from django.template.loader import render_to_string
from django.utils.html import conditional_escape, escape, format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe

from common import dates, wording
from common.markdown import html_of
from common.money import NEGATIVE, pounds, short_pounds
from common.templatetags import kit

register = template.Library()

FORMS_IN_CONTEXT = ("form", "formset", "forms", "verify_form", "change_form")
PHONE = re.compile(r"(?<![\w.+/=#-])((?:\+\d|0)[\d ]{8,13}\d)(?![\w@])")
DATE_EXAMPLE = re.compile(r"\b\d\d? \d\d? \d{4}\b")
BUTTONS = {"primary": "go", "secondary": "", "warning": "stop", "plain": "plain"}
VISITOR = "visitor"

register.filter("london_date", lambda value: dates.day(value) if value else "")
register.filter("london_time", lambda value: dates.clock(value) if value is not None else "")
register.filter("london_datetime", lambda value: dates.moment(value) if value else "")
register.filter("london_range", dates.span)
register.filter("browser_name", wording.browser)
register.filter("lower_first", wording.lower_first)
register.filter("possessive", wording.possessive)
register.filter("near_day", lambda value: dates.near_day(value) if value else "")
register.filter("date_only", lambda value: dates.short_day(value) if value else "")
register.filter("markdown", html_of)
register.filter("pounds", lambda value: pounds(value) if value is not None and value != "" else "")
register.filter("short_pounds", short_pounds)


@register.filter
def unbroken(text):
    """The plain `text`, in which no line ends between a minus sign and its amount. Not needed inside class="num"."""
    return SafeString(NEGATIVE.sub(r'<span class="num">\g<0></span>', escape(text)))


@register.filter
def without(people, person):
    """`people` except `person`."""
    return [each for each in people or () if each != person]


@register.filter
def with_links(text):
    """`text` with links from its phone numbers, email addresses and web addresses."""
    parts = enumerate(PHONE.split(text))  # every other one is a number
    return _joined(
        format_html('<a href="tel:{}">{}</a>', part.replace(" ", ""), part) if at % 2 else urlize(part)
        for at, part in parts
    )


@register.filter
def with_spaced_dates(hint):
    """`hint` with wider spaces in a date such as "14 1 2027"."""
    return SafeString(DATE_EXAMPLE.sub(r'<span class="date-example">\g<0></span>', conditional_escape(hint)))


# --- the frame of a page ----------------------------------------------------------------------------


@register.simple_tag
def back(label, url):
    """The link at the top of a page to the one above it."""
    return format_html('<a class="back" href="{}">{}{}</a>', url, kit.icon("chevron-left"), label)


@register.simple_tag(takes_context=True)
def tab(context, label, url, icon, pages="", except_pages=""):
    """A tab of the main menu, marked when the page is at `url` or below it, or one of `pages`: names of pages, or of
    apps for all of theirs other than `except_pages`. It depends only on the page's route and name, by which base.html
    caches the menu."""
    page = getattr(context.get("request"), "resolver_match", None)
    path, names = (f"/{page.route}", {page.view_name, page.namespace}) if page else ("", set())
    is_named = names & set(pages.split()) and page.view_name not in except_pages.split()
    is_here = path == url or (url != "/" and path.startswith(url)) or is_named
    here = format_html(' aria-current="{}"', "page" if path == url else "true") if is_here else ""
    return format_html('<li><a href="{}"{}>{}{}</a></li>', url, here, kit.icon(icon), label)


@register.simple_tag(takes_context=True)
def banners(context):
    """What has just been done, or could not be. What a second press says again is shown once."""
    said = {str(message): message for message in context.get("messages") or []}
    return _joined(_banner(message, done="success" in message.tags) for message in said.values())


def _banner(text, done):
    if done:
        return format_html('<div class="done" role="alert">{}<p>{}</p></div>', kit.icon("check"), text)
    return format_html('<div class="tip" role="status">{}<p>{}</p></div>', kit.icon("info"), text)


@register.simple_tag(takes_context=True)
def error_prefix(context):
    """ "Error: " in the page's title when a form on the page was refused."""
    return "Error: " if _problems(context) else ""


@register.simple_tag(takes_context=True)
def error_summary(context):
    """Every error of the forms in the context; each links to the control it is about."""
    problems = _problems(context)
    if not problems:
        return ""
    return render_to_string("govuk/error_summary.html", {"problems": problems})


def _problems(context):
    """(sentence, id of the control or "") for every error of the page's forms, worked out once a page."""
    known = context.render_context.get("problems")
    if known is None:
        # Some of allauth's views hand one form over under two names.
        forms = {id(context[name]): context[name] for name in FORMS_IN_CONTEXT if context.get(name)}
        known = context.render_context["problems"] = [*_of(form) for form in forms.values()]
    return known


def _of(form):
    if isinstance(form, list | tuple):
        return [*_of(each) for each in form]
    if hasattr(form, "non_form_errors"):
        return [(message, "") for message in form.non_form_errors()] + _of(form.forms)
    if not getattr(form, "is_bound", False) or not hasattr(form, "non_field_errors"):
        return []
    whole = [(message, "") for message in form.non_field_errors()]
    return whole + [(message, field.first_control_id) for field in form for message in field.plain_errors]


# --- small components -------------------------------------------------------------------------------


@register.simple_tag(takes_context=True)
def typed_by(context):
    """A hidden field that says who opened the form. If it fails the CSRF check, only that person sees what they typed.
    A visitor's text is shown to anyone. `form_key` includes this field."""
    return format_html('<input type="hidden" name="typed_by" value="{}">', context["request"].user.pk or VISITOR)


@register.simple_tag(takes_context=True)
def form_key(context):
    """Hidden fields by which `form_page` and `press` know that a form is sent a second time. `form_key` is new each
    time the page is drawn; `visit_key` lasts through its refusals and its second page."""
    keys = {"form_key": secrets.token_urlsafe(), "visit_key": context.get("visit_key")}
    boxes = format_html_join("", '<input type="hidden" name="{}" value="{}">', (key for key in keys.items() if key[1]))
    return boxes + typed_by(context)


@register.simple_tag
def button(text, href=None, kind="primary", name=None, value=None, form=None, action=None, icon_name=None):
    """A button, or with `href` a link that looks like one. `kind`: primary, secondary, warning or plain."""
    css, words = kit.classes("btn", BUTTONS[kind]), format_html("{}{}", kit.icon(icon_name) if icon_name else "", text)
    if href:
        html = '<a href="{}" role="button" draggable="false" class="{}" data-module="govuk-button">{}</a>'
        return format_html(html, href, css, words)
    extra = [("name", name), ("value", value), ("form", form), ("formaction", action)]
    given = format_html_join("", ' {}="{}"', [pair for pair in extra if pair[1] is not None])
    html = '<button type="submit"{} class="{}" data-module="govuk-button" data-prevent-double-click="true">{}</button>'
    return format_html(html, given, css, words)


@register.simple_block_tag
def button_group(content):
    """Buttons and links in one row."""
    return format_html('<div class="btns">{}</div>', content)


@register.simple_block_tag
def details(content, summary, open_=False):
    """More about something, for those who want it. It's open where a field in it has a mistake."""
    return format_html(
        '<details class="govuk-details"{}><summary class="govuk-details__summary">'
        '<span class="govuk-details__summary-text">{}</span></summary>'
        '<div class="govuk-details__text">{}</div></details>',
        " open" if open_ or "govuk-error-message" in content else "",
        summary,
        content,
    )


# --- lists and tables -------------------------------------------------------------------------------


@register.simple_block_tag
def summary_list(content):
    """Facts about one thing, a `row` each."""
    return format_html('<dl class="govuk-summary-list">{}</dl>', content)


@register.simple_block_tag
def row(content, key):
    """One fact of a summary list; a `change` link may end it."""
    return format_html(
        '<div class="govuk-summary-list__row{}"><dt class="govuk-summary-list__key">{}</dt>'
        '<dd class="govuk-summary-list__value">{}</dd></div>',
        "" if "govuk-summary-list__actions" in content else " govuk-summary-list__row--no-actions",
        key,
        content,
    )


@register.simple_tag
def change(url, what, text="Change"):
    """The link that ends a row of a summary list; `what` is heard, not seen: "the meeting's date"."""
    return format_html(
        '</dd><dd class="govuk-summary-list__actions"><a href="{}">{}<span class="hide"> {}</span></a>',
        url,
        text,
        what,
    )


@register.simple_block_tag
def table(content, caption, hidden_caption=False, stack=False):
    """A table that scrolls sideways on a narrow screen, by keyboard too. Inside: `thead` and `tbody` as usual.

    With `stack`, a phone shows each row as a block, and each cell after the words in its `data-th`.
    """
    return format_html(
        '<div class="table" role="region" aria-label="{}" tabindex="0"><table class="{}">'
        '<caption class="{}">{}</caption>{}</table></div>',
        caption,
        kit.classes("list", "stack" if stack else ""),
        "hide" if hidden_caption else "h3",
        caption,
        content,
    )


@register.simple_tag
def columns(*labels):
    """The head of a table; a label that ends in "#" heads a column of numbers."""
    return format_html(
        "<thead><tr>{}</tr></thead>",
        format_html_join(
            "",
            '<th scope="col"{}>{}</th>',
            [(mark_safe(' class="num"') if label.endswith("#") else "", label.rstrip("#")) for label in labels],
        ),
    )


@register.simple_tag(takes_context=True)
def pagination(context, page):
    """Links to the pages before and after `page` (a django Page); nothing when there is only one."""
    if page.paginator.num_pages < 2:
        return ""
    previous = _at_page(context, page.number - 1) if page.has_previous() else ""
    following = _at_page(context, page.number + 1) if page.has_next() else ""
    return render_to_string("kit/pages.html", {"page": page, "previous": previous, "next": following})


@register.simple_tag
def show_more(url, text="Show more"):
    """The link to the next rows of a long list; nothing when `url` is empty."""
    return format_html('<p><a class="more" href="{}">{}</a></p>', url, text) if url else ""


def _at_page(context, number):
    query = context["request"].GET.copy()
    query["page"] = number
    return f"?{query.urlencode()}"


def _joined(parts):
    return format_html_join("", "{}", [(part,) for part in parts])
