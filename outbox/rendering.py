"""From the Markdown template of an email to its text and its HTML.

The template is filled in the transaction of the news; text and HTML are made when the email leaves.
"""

import re
from itertools import pairwise
from urllib.parse import urljoin

from django import template
from django.conf import settings
from django.template.loader import render_to_string
from django.template.loaders import filesystem
from django.utils.html import escape
from django.utils.safestring import SafeString
from markdown_it import MarkdownIt

from common.links import SECRET
from common.money import NEGATIVE

register = template.Library()

VALUE = re.compile(r"{{(.+?)}}")
PUNCTUATION = re.compile(r"([!-/:-@\[-`{-~])")
LINK = re.compile(r"(?<!\\)\[((?:\\.|[^\\\]])*)\]\(((?:\\.|[^\\)])*)\)")

BUTTON = (
    "display:inline-block;margin:0 10px 10px 0;padding:10px 16px;border:2px solid {};border-radius:6px;background:{};"
    "color:{};font-weight:bold;text-align:center;text-decoration:none"
)
ONE_OF_THREE = ";min-width:148px;padding:10px 6px"
"""Three answers are equally wide, and fill the line."""
STYLES = {
    "h1": "margin:0 0 6px;font-size:26px;line-height:31px",
    "h2": "clear:both;margin:26px 0 10px;font-size:20px;line-height:26px",
    "p": "margin:0 0 14px",
    "ul": "margin:0 0 14px;padding-left:22px",
    "ol": "margin:0 0 14px;padding-left:22px",
    "li": "margin-bottom:4px",
    "a": "color:#1a65a6",
    "hr": "margin:24px 0 14px;border:0;border-top:1px solid #cddad8",
    "small print": "margin:0;font-size:14px;line-height:21px;color:#4a5c60",
    "first button": BUTTON.format("#0f7a52", "#0f7a52", "#ffffff"),
    "other button": BUTTON.format("#5f7376", "#ffffff", "#15262a"),
}


class Loader(filesystem.Loader):
    """Loads the templates of emails and has every {{ value }} escaped: what people type never becomes Markdown."""

    def get_contents(self, origin):
        return VALUE.sub(r"{{\1|as_typed}}", super().get_contents(origin))


@register.filter
def as_typed(value):
    """Markdown that shows `value` as it was typed, line by line."""
    return SafeString("&#10;".join(PUNCTUATION.sub(r"\\\1", str(value).strip()).splitlines()))


def fill(name, context):
    """The email template `name` as Markdown."""
    return render_to_string(f"{name}.md", context, using="emails").strip()


def subject_and_body(name, context):
    """The first line of the email template `name`, as text, and the rest as Markdown."""
    subject, _, body = fill(name, context).partition("\n")
    return " ".join(text_of(subject).split())[:250], body.strip()


def without_secrets(body):
    """The Markdown `body` without links that let in whoever has them."""
    return LINK.sub(lambda link: link[1] if _is_secret(link) else link[0], body)


def with_secrets_leading_to(url, body):
    """The Markdown `body`, in which the links that let someone in lead to `url` instead."""
    return LINK.sub(lambda link: f"[{link[1]}]({url})" if _is_secret(link) else link[0], body)


def _is_secret(link):
    return SECRET.search(link[2].replace("\\", ""))


def text_of(body):
    """The Markdown `body` as plain text. A link is followed by its address."""
    text, marker, was_item = "", "", False
    for token in _tokens(body):
        if token.type == "list_item_open":
            marker = f"{token.info}. " if token.info else "- "
        elif token.type in ("inline", "hr"):
            gap = "\n" if marker and was_item else "\n\n"
            text += gap + marker + (_words(token) if token.children else "--")
            marker, was_item = "", bool(marker)
    return text.strip()


def html_of(body):
    """The Markdown `body` as HTML for mail programs. One button is green, or the first of each row of answers."""
    tokens, paragraph, has_button = _tokens(body), "p", False
    for token in tokens:
        if token.type == "hr":
            paragraph = "small print"
        _set_style(token, paragraph if token.tag == "p" else token.tag)
        links = [child for child in token.children or [] if child.type == "link_open"]
        is_row = token.meta.get("is_buttons", False)
        for number, link in enumerate(links):
            is_other = number or (has_button and len(links) == 1)
            _set_style(link, ("other button" if is_other else "first button") if is_row else "a")
            if is_row and len(links) == 3:
                link.attrs["style"] += ONE_OF_THREE
        has_button |= is_row
    html = MARKDOWN.renderer.render(tokens, MARKDOWN.options, {})
    return SafeString(html.replace("</a><a ", "</a> <a "))  # Outlook leaves out the margins of buttons


def _tokens(body):
    """The parsed `body`, with whole addresses in its links. A paragraph that holds only links is a row of buttons."""
    tokens, is_small_print = MARKDOWN.parse(body), False
    for before, token in pairwise(tokens):
        is_small_print |= before.type == "hr"
        for child in token.children or []:
            if child.type == "link_open":
                child.attrs["href"] = urljoin(settings.PORTAL_URL, str(child.attrs["href"]))
        is_paragraph = before.type == "paragraph_open" and before.level == 0
        if is_paragraph and not is_small_print and _has_only_links(token):
            token.meta["is_buttons"] = True
            token.children = [child for child in token.children if child.level or child.type.startswith("link")]
    return tokens


def _has_only_links(token):
    outside = [child for child in token.children if child.level == 0]
    return any(child.type == "link_open" for child in outside) and not any(child.content.strip() for child in outside)


def _words(token):
    words, address, after = "", "", "\n" if token.meta.get("is_buttons") else ""
    for child in token.children:
        if child.type == "link_open":
            address = child.attrs["href"]
        words += f": {address}{after}" if child.type == "link_close" else "\n" if child.tag == "br" else child.content
    return words.strip()


def _set_style(token, name):
    if token.nesting >= 0 and name in STYLES:
        token.attrSet("style", STYLES[name])


def _as_html(text):
    return NEGATIVE.sub(r'<span style="white-space:nowrap">\g<0></span>', escape(text)).replace("\n", "<br>")


MARKDOWN = MarkdownIt("commonmark", {"breaks": True, "html": False})
MARKDOWN.add_render_rule("text", lambda _, tokens, number, *rest: _as_html(tokens[number].content))
