"""One Markdown template becomes the subject, the text and the HTML of an email."""

import pytest

from outbox import rendering

TYPED = [
    "# No heading",
    "1. No list",
    "- No list\n- either",
    "*no* **stress** __at__ _all_ `code`",
    "[no link](https://evil.example)",
    "<https://evil.example> <b>no HTML</b> &amp; &#42;",
    "```\nno code\n```",
    "No heading\n====\n---\n> no quote",
    "![no picture](https://evil.example/x.png)",
    "{{ portal_name }} {% now 'Y' %} \\*",
    "| no | table |\n|---|---|",
]


@pytest.mark.parametrize("typed", TYPED)
def test_what_people_type_is_shown_as_they_typed_it(template, typed):
    name = template("About {{ typed }}\n\n{{ typed }}\n\n- {{ typed }}\n\n[{{ typed }}](/page/)")

    subject, body = rendering.subject_and_body(name, {"typed": typed})
    text, html = rendering.text_of(body), rendering.html_of(body)

    assert subject == " ".join(f"About {typed}".split())
    assert text == f"{typed}\n\n- {typed}\n\n{typed}: http://localhost:8000/page/"
    assert html.count("<a ") == 1
    assert not any(f"<{tag}" in html for tag in ("h1", "h2", "b>", "em", "strong", "code", "img", "ol", "blockquote"))


def test_an_author_writes_markdown(template):
    name = template(
        "Subject\n\n# Heading\n\nLine one\nLine two\n\n1. First\n2. Second\n\nRead the [papers](/papers/).\n\n---\nWhy"
    )

    _, body = rendering.subject_and_body(name, {})
    html = rendering.html_of(body)

    assert rendering.text_of(body) == (
        "Heading\n\nLine one\nLine two\n\n1. First\n2. Second\n\n"
        "Read the papers: http://localhost:8000/papers/.\n\n--\n\nWhy"
    )
    assert "Heading</h1>" in html
    assert "Line one<br" in html
    assert 'href="http://localhost:8000/papers/" style="color:#1a65a6"' in html


def test_a_paragraph_of_links_becomes_buttons(template):
    name = template("Subject\n\n[Coming](/yes/)\n[Can’t come](/no/)\n\nOr [write](/write/).")

    _, body = rendering.subject_and_body(name, {})

    assert rendering.html_of(body).count("display:inline-block") == 2
    assert rendering.text_of(body).startswith(
        "Coming: http://localhost:8000/yes/\nCan’t come: http://localhost:8000/no/"
    )


def test_one_button_is_green_or_the_first_of_each_row_of_answers(template):
    name = template("Subject\n\n[Offer](/offer/)\n\n[See it](/it/)\n\n[Agree](/yes/)\n[Object](/no/)")

    _, body = rendering.subject_and_body(name, {})
    links = rendering.html_of(body).split("<a ")[1:]

    assert [link.rpartition("</a>")[0].partition(">")[2] for link in links if "background:#0f7a52" in link] == [
        "Offer",
        "Agree",
    ]


def test_links_in_headings_lists_and_small_print_are_no_buttons(template):
    name = template("Subject\n\n## [Heading](/a/)\n\n- [Item](/b/)\n\n---\n\n[Your emails](/emails/)")

    _, body = rendering.subject_and_body(name, {})

    assert "inline-block" not in rendering.html_of(body)


def test_links_that_let_someone_in_are_removed_and_others_stay(template):
    name = template("Subject\n\n[{{ label }}]({{ link }}) or [the meeting](/meetings/17/)")

    _, body = rendering.subject_and_body(name, {"label": "Answer [now]", "link": "https://a.example/answer/1:x-Y_z/"})

    assert "x-Y_z" in rendering.text_of(body)
    assert rendering.text_of(rendering.without_secrets(body)) == (
        "Answer [now] or the meeting: http://localhost:8000/meetings/17/"
    )
