"""What a file says, for the search."""

import io
import logging
import re
import time
import zipfile

from defusedxml import ElementTree
from pypdf import PdfReader

from common import separate, untrusted
from common.storage import FilesAwayError

logger = logging.getLogger(__name__)

MOST_CHARACTERS = 200_000
MOST_SECONDS = 20
SECONDS_TO_FINISH = 5  # the page or paragraph that is being read when the time is up
# The parts that hold the words of each kind of Office file, and the elements that are paragraphs.
PARTS = re.compile(r"word/document\.xml|ppt/slides/slide\d+\.xml|xl/sharedStrings\.xml|content\.xml")
PARAGRAPHS = {"p", "h", "si"}
# What a reader doesn't see as the text: tracked deletions, comments, field codes, and a second copy of each text box.
NOT_SHOWN = {"del", "moveFrom", "tracked-changes", "annotation", "instrText", "Fallback"}
NOT_SHOWN |= {"posOffset", "align", "pctWidth", "pctHeight"}  # where a picture floats
STRUCK_OUT_OR_HIDDEN = {"strike", "dstrike", "vanish"}
STYLES = "word/styles.xml"
MOST_BYTES_OF_STYLES = 2_000_000
DEEPEST_STYLE = 20  # styles may be based on each other in a circle
GAPS = {"tab": " ", "s": " ", "br": "\n", "cr": "\n", "line-break": "\n", "noBreakHyphen": "-"}


def text_of(stored):
    """The words in a StoredFile, as far as they are found in 20 seconds; empty for pictures and what can't be read."""
    if stored.kind in {"PNG", "JPG", "JPEG"}:
        return ""
    try:
        with stored.file.open() as file:
            return separate.call(_read, file.read(), stored.kind, seconds=MOST_SECONDS + SECONDS_TO_FINISH)
    except FilesAwayError:
        raise
    except Exception:  # whatever is wrong with it: the file can still be read by people
        logger.exception("The words of %s %s can't be read.", stored._meta.label, stored.pk)
        return ""


def _read(content, kind):
    reader = {"PDF": _of_pdf, "TXT": _of_text, "CSV": _of_text}.get(kind, _of_office)
    words, length, until = [], 0, time.monotonic() + MOST_SECONDS
    try:
        for piece in reader(io.BytesIO(content)):
            words.append(" ".join(piece[:MOST_CHARACTERS].replace("\0", "").split()))
            length += len(words[-1])
            if length > MOST_CHARACTERS or time.monotonic() > until:
                break
    except Exception:  # whatever is wrong with one page, keep those before it
        if not length:
            raise
    return "\n".join(filter(None, words))[:MOST_CHARACTERS]


def _of_pdf(file):
    for page in PdfReader(file).pages:
        yield page.extract_text()


def _of_text(file):
    yield untrusted.decode(file.read())


def _of_office(file):
    with zipfile.ZipFile(file) as packed:
        for name in packed.namelist():
            if name == STYLES or PARTS.fullmatch(name):  # those of a workbook weren't checked when it was uploaded
                untrusted.xml_parser(refusal=f"{name} isn’t safe to read").Parse(untrusted.unpack(packed, name))
        styles = _styles_in(packed)
        for name in packed.namelist():
            if PARTS.fullmatch(name):
                with packed.open(name) as part:
                    yield from _lines_of(part, styles)


def _styles_in(packed):
    """{id of each Word style: its `_effects`, with those of the styles that it is based on}."""
    if STYLES not in packed.namelist():
        return {}
    with packed.open(STYLES) as part:  # one that is cut short can't be parsed, so none of the file is read
        root = ElementTree.fromstring(part.read(MOST_BYTES_OF_STYLES))
    styles, parents = {}, {}
    for style in root.iterfind("{*}style"):
        if name := _attribute(style, "styleId"):
            styles[name], parents[name] = _effects(style), _attribute(style.find("{*}basedOn"))
    for _ in range(DEEPEST_STYLE):
        styles = {name: styles.get(parents[name], {}) | effects for name, effects in styles.items()}
    return styles


def _lines_of(part, styles):
    hidden_by = 0
    for event, element in ElementTree.iterparse(part, ["start", "end"]):
        if _name_of(element) in NOT_SHOWN:
            hidden_by += 1 if event == "start" else -1
        elif event == "end" and _name_of(element) in PARAGRAPHS:
            effects = styles.get(_attribute(element.find("{*}pPr/{*}pStyle")), {})
            yield from ("" if hidden_by else _words_in(element, styles, effects)).split("\n")
            element.clear()


def _words_in(element, styles, of_paragraph):
    if _name_of(element) in NOT_SHOWN:
        return ""
    if _name_of(element) == "r":
        of_style = styles.get(_attribute(element.find("{*}rPr/{*}rStyle")), {})
        if any((of_paragraph | of_style | _effects(element)).values()):
            return ""
    inside = "".join(_words_in(child, styles, of_paragraph) + (child.tail or "") for child in element)
    return GAPS.get(_name_of(element), "") + (element.text or "") + inside


def _effects(element):
    """Which of STRUCK_OUT_OR_HIDDEN a run of text or a style turns on or off: {"vanish": True}."""
    effects = [each for each in element.iterfind("{*}rPr/*") if _name_of(each) in STRUCK_OUT_OR_HIDDEN]
    return {_name_of(each): _attribute(each) not in {"0", "false", "off"} for each in effects}


def _attribute(element, name="val"):
    """An attribute in any namespace; None if it or the `element` is missing."""
    attributes = () if element is None else element.items()
    return next((value for key, value in attributes if key.rpartition("}")[2] == name), None)


def _name_of(element):
    return element.tag.rpartition("}")[2]
