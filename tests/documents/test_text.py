"""The words of a file are those that its reader sees."""

import pytest
from django.core.files.base import ContentFile

from documents.text import text_of
from meetings.models import Paper
from tests.documents import files


@pytest.mark.parametrize(
    ("body", "words"),
    [
        ("<p><t>Each pays </t><del><delText>£500</delText></del><ins><t>£300</t></ins></p>", "Each pays £300"),
        ("<tracked-changes><p>Tom is off sick.</p></tracked-changes><p>Tom spoke.</p>", "Tom spoke."),
        ("<p><t>Year 6</t><tab/><t>28 pupils</t><br/><t>Year 5</t></p>", "Year 6 28 pupils\nYear 5"),
        ("<p><t>See </t><instrText> REF _Ref1234 </instrText><t>Appendix 1</t></p>", "See Appendix 1"),
        ("<p><Choice><p>In a box</p></Choice><Fallback><p>In a box</p></Fallback></p>", "In a box"),
    ],
    ids=["deleted in Word", "deleted in LibreOffice", "tabs and breaks", "fields", "text boxes"],
)
def test_only_what_a_document_shows_is_read(body, words):
    content = files.docx(parts={"word/document.xml": f"<document>{body}</document>"})

    assert text_of(Paper(file=ContentFile(content, name="notes.docx"), file_name="notes.docx")) == words


STYLES = """<styles xmlns:w="word">
<style w:styleId="Aside"><basedOn w:val="Private"/></style>
<style w:styleId="Private"><rPr><vanish/></rPr></style>
<style w:styleId="Public"><basedOn w:val="Private"/><rPr><vanish w:val="0"/></rPr></style>
<style w:styleId="Loop"><basedOn w:val="Loop"/></style>
</styles>"""


@pytest.mark.parametrize(
    ("paragraph", "run", "is_read"),
    [
        ("Normal", '<rStyle w:val="Private"/>', False),
        ("Private", "", False),
        ("Aside", "", False),
        ("Private", '<strike w:val="false"/>', False),
        ("Private", '<vanish w:val="false"/>', True),
        ("Public", "", True),
        ("Loop", "", True),
    ],
)
def test_what_a_word_style_hides_is_not_read(paragraph, run, is_read):
    body = f'<p><pPr><pStyle w:val="{paragraph}"/></pPr><hyperlink><r><rPr>{run}</rPr><t>Tom</t></r></hyperlink></p>'
    parts = {"word/document.xml": f'<document xmlns:w="word">{body}<p>End</p></document>', "word/styles.xml": STYLES}
    paper = Paper(file=ContentFile(files.docx(parts=parts), name="notes.docx"), file_name="notes.docx")

    assert text_of(paper) == ("Tom\nEnd" if is_read else "End")


@pytest.mark.parametrize(
    "styles",
    [f"<styles>{'<style/>' * 300_000}</styles>", '<!DOCTYPE styles [<!ENTITY a "<style/>">]><styles>&a;</styles>'],
    ids=["too long", "entities"],
)
def test_a_file_whose_styles_could_exhaust_a_worker_is_not_read(styles):
    parts = {"word/document.xml": "<p>Tom</p>", "word/styles.xml": styles}

    assert text_of(Paper(file=ContentFile(files.docx(parts=parts), name="notes.docx"), file_name="notes.docx")) == ""


@pytest.mark.parametrize(("length", "words"), [(300, "Budget"), (301, "")])
def test_a_workbook_with_a_very_long_namespace_is_not_read(length, words):
    content = files.package({"xl/sharedStrings.xml": f'<sst xmlns="{"u" * length}"><si>Budget</si></sst>'})

    assert text_of(Paper(file=ContentFile(content, name="sums.xlsx"), file_name="sums.xlsx")) == words


def test_a_text_file_from_windows_keeps_its_accents():
    file = ContentFile("Siân’s café".encode("cp1252"), name="notes.txt")

    assert text_of(Paper(file=file, file_name="notes.txt")) == "Siân’s café"


def test_a_workbook_that_would_use_up_the_memory_is_not_read(caplog):
    content = files.package({"xl/sharedStrings.xml": "<sst><si>Budget</si>" + "<a>" * 10_000_000})

    assert text_of(Paper(file=ContentFile(content, name="sums.xlsx"), file_name="sums.xlsx")) == ""
    assert "was stopped" in caplog.text
