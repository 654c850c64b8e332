"""Text that people write in Markdown (CommonMark and tables) as HTML."""

import re

import nh3
from django.core.exceptions import ValidationError
from django.utils.html import escape
from django.utils.safestring import SafeString
from django.utils.text import normalize_newlines
from markdown_it import MarkdownIt

CLASSES = {"div": {"table"}, "table": {"list"}, "th": {"num"}, "td": {"num"}}
HEADINGS = {"h2", "h3", "h4", "h5", "h6"}
ATTRIBUTES = {
    "*": set(),
    "a": {"href"},
    "th": {"scope"},
    "div": {"role", "aria-label", "tabindex"},
    "ol": {"start"},
}
TAGS = {
    *CLASSES,
    *HEADINGS,
    *("p", "a", "strong", "em", "code", "br", "ul", "ol", "li", "blockquote", "pre", "hr", "thead", "tbody", "tr"),
}
MOST_MARKUP = 300_000
"""Four times what the longest ordinary constitution takes."""
MOST_CELLS = 20_000
TABLE = '<div class="table" role="group" aria-label="Table" tabindex="0"><table class="list">'


def html_of(text, level=3):
    """The HTML of `text`, safe to put on a page. Its first headings are of `level` (2 to 6), and none skips one.

    HTML in the text is shown as it was typed. Pictures become their descriptions. Links lead to web pages and email
    addresses only.
    """
    tokens = READER.parse(text)
    _set_headings(tokens, level)
    for token in tokens:
        if token.type in ("th_open", "td_open"):
            is_number = "right" in str(token.attrGet("style") or "")
            token.attrs = ({"class": "num"} if is_number else {}) | ({"scope": "col"} if token.tag == "th" else {})
    markup = READER.renderer.render(tokens, READER.options, {})
    # nh3 has removed everything else, so this is safe.
    return SafeString(
        nh3.clean(
            markup,
            tags=TAGS,
            attributes=ATTRIBUTES,
            attribute_filter=_whole_address,
            allowed_classes=CLASSES,
            url_schemes={"http", "https", "mailto"},
            link_rel="nofollow noopener",
        )
    )


def escaped(text):
    """Markdown that shows plain `text` with its signs and line breaks, such as the grades “A*–C”. Unlike `as_typed`
    of emails, it leaves other punctuation alone, because the result is stored and searched."""
    paragraphs = re.split(r"\n\s*\n", normalize_newlines(text).strip())
    return "\n\n".join("  \n".join(map(_escaped_line, each.split("\n"))) for each in paragraphs)


def _escaped_line(line):
    line = re.sub(r"[\\`*_\[<>&|#~=]", r"\\\g<0>", line.strip())
    return re.sub(r"^(\d+(?=[.)])|(?=[-+]))", r"\1\\", line)  # or it would begin a list


def _whole_address(tag, attribute, value):
    """People write "www.school.example" or "office@school.example", which a browser would look for in the portal."""
    start = re.split("[/?#]", value)[0]
    if attribute != "href" or "." not in start.strip(".") or ":" in start:
        return value
    return f"mailto:{value}" if "@" in start else f"https://{value}"


def refuse_if_long(text):
    """Raise ValidationError where a few characters make a page that nobody can read, such as a table of empty cells."""
    if _most_cells(text) > MOST_CELLS or len(html_of(text)) > MOST_MARKUP:
        raise ValidationError("This page would be too long. Shorten its tables and lists, or add it as a document")


def _most_cells(text):
    """How many cells the tables of `text` can have, without parsing it: short rows are filled up to the widest."""
    blocks = [block.split("\n") for block in normalize_newlines(text).split("\n\n")]
    return sum(len(lines) * max(line.count("|") for line in lines) for lines in blocks)


def _set_headings(tokens, level):
    """Give every heading the level that follows from those above it."""
    open_levels = []
    for token in tokens:
        if token.type == "heading_open":
            asked = int(token.tag[1])
            open_levels = [*(each for each in open_levels if each < asked), asked]
        if token.type in ("heading_open", "heading_close"):
            token.tag = f"h{min(level + len(open_levels) - 1, 6)}"


def _described(renderer, tokens, number, options, env):
    """The description of a picture, which takes its place."""
    return escape(tokens[number].content)


# Text from Word has no empty lines between its paragraphs and bullets, so line breaks are kept.
# A link by reference could repeat one very long address thousands of times.
READER = MarkdownIt("commonmark", {"html": False, "breaks": True}).enable("table").disable("reference")
READER.add_render_rule("image", _described)
READER.add_render_rule("table_open", lambda renderer, tokens, number, options, env: TABLE)
READER.add_render_rule("table_close", lambda renderer, tokens, number, options, env: "</table></div>")
