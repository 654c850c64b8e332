"""Is an upload what its name says, and safe to open? Its name, its first bytes and what it holds must agree, and
nothing in it may run or be loaded from elsewhere when a reader opens it."""

import io
import re
import struct
import unicodedata
import zipfile
import zlib
from contextlib import suppress
from dataclasses import dataclass
from urllib.parse import unquote
from xml.parsers import expat

import puremagic
from django.core.exceptions import ValidationError
from django.core.files import File
from pypdf import PdfReader
from pypdf.errors import PdfReadError
from pypdf.generic import IndirectObject, StreamObject, read_object

from common import separate, untrusted
from documents.antivirus import refuse_virus

MOST_BYTES = 20_000_000
MOST_SECONDS = 20
LONGEST_NAME = 100
ENDINGS = "PDF, DOCX, XLSX, PPTX, ODT, ODS, PNG, JPG, TXT or CSV"


@dataclass(frozen=True)
class Upload:
    """A file that passed `check`. Nothing else is stored."""

    content: File
    name: str
    content_type: str


@dataclass(frozen=True)
class FileKind:
    """A kind of file that is taken. `magic`: the ending that puremagic knows its first bytes by. `part`: a file that
    must be inside it, for kinds that are packed; `mimetype` is what the packed file of that name must say."""

    content_type: str
    magic: str = ""
    part: str = ""
    mimetype: str = ""


OFFICE = "application/vnd.openxmlformats-officedocument"
OPEN = "application/vnd.oasis.opendocument"
KINDS = {
    "pdf": FileKind("application/pdf", ".pdf"),
    "png": FileKind("image/png", ".png"),
    "jpg": FileKind("image/jpeg", ".jpg"),
    "docx": FileKind(f"{OFFICE}.wordprocessingml.document", ".docx", "word/document.xml"),
    "xlsx": FileKind(f"{OFFICE}.spreadsheetml.sheet", ".docx", "xl/workbook.xml"),
    "pptx": FileKind(f"{OFFICE}.presentationml.presentation", ".docx", "ppt/presentation.xml"),
    "odt": FileKind(f"{OPEN}.text", ".docx", "content.xml", f"{OPEN}.text"),
    "ods": FileKind(f"{OPEN}.spreadsheet", ".docx", "content.xml", f"{OPEN}.spreadsheet"),
    "txt": FileKind("text/plain"),
    "csv": FileKind("text/csv"),
}
KINDS["jpeg"] = KINDS["jpg"]

TOO_BIG = "The file is {} MB. Choose one of up to 20 MB: save it with smaller pictures, or split it"
EMPTY = "The file is empty. Choose another one"
UNKNOWN = f"You can’t upload this type of file. Save it as {ENDINGS}, then choose it again"
DISGUISED = "The file’s name ends in .{ending}, but it is not a {kind} file. Open it, save it as {kind}, then choose it"
MACROS = "The file contains macros or parts made with another program. Save it without them, then choose it again"
LOADS = "The file loads a template, picture or data from elsewhere. Put it into the file, or save the file as a PDF"
STARTS = "The file contains a formula that starts another program. Delete the formula, then choose the file again"
SCRIPTS = "The PDF runs or sends something, or opens another file. Print it to a new PDF, then choose that"
LOCKED = "The PDF needs a password. Save it without one, then choose it again"
CUT_OFF = "The PDF is incomplete. Download or save it again, then choose the new copy"
TOO_LONG = "The file is too long to be checked. Split it, or print it to a new PDF, then choose that"
UNUSUAL_PDF = "We can’t check part of this PDF. Print it to a new PDF, then choose that"
CANT_BE_CHECKED = "We can’t check part of this file. Save it as a PDF, then choose that"

UNREADABLE = (RuntimeError, EOFError, LookupError, OSError, ValueError, struct.error, zlib.error)
"""What reading a damaged ZIP file raises."""
MOST_UNPACKED, MOST_XML, MOST_PARTS = 300_000_000, 20_000_000, 10_000
RUNS = "macro|vba|activex|oleobject|afchunk"
"""Stands in what an Office file says its parts are, where one of them can run or hide something."""
OWN_DISK = "file:///([A-Z]:|Users/)"
"""Where programs note the template that a document was made from. Nothing is fetched from another computer."""
COMMAND = r"""\|\s*('(?:[^']++|'')*+'|[^\s'"|!]+)![\w$'"]"""
"""How a formula in a spreadsheet starts a program: =cmd|'/c calc'!A1."""
REFUSED = {
    MACROS: {
        "Type": RUNS,
        "ContentType": RUNS,
        "action": "^ppaction://program",  # a click in PowerPoint
        "event-name": "",  # an event in LibreOffice, such as opening the file
    },
    LOADS: {
        "Type": "/(externalLink|connections|queryTable)$",  # Excel
        # Fields in Word. One beside a pasted picture may name the reader's own disk, or the email it came in.
        "instr": r"""^[\s"]*(DDE|DDEAUTO|DATABASE|IMPORT|INCLUDE|INCLUDETEXT|LINK"""
        r"""|INCLUDEPICTURE(?!\s+"(cid:|/\w|[A-Z]:)))\b""",
        "xlink:href": rf"^(?!data:|{OWN_DISK})\s*(\w[\w+.-]*:|[/\\]{{2}})",  # pictures and more in LibreOffice
        "dde-application": "",
        "formula": r"'\w+:/",  # LibreOffice: a cell of another file
    },
    # LibreOffice, where a command may also be =DDE("cmd"; "/c calc"; "x").
    STARTS: dict.fromkeys(["formula", "expression"], rf"\bDDE\s*\(|{COMMAND}"),
}
"""What no attribute in the XML of an Office or OpenDocument file may say, in capitals or not, by the refusal."""
BASIC = re.compile(r"(basic|scripts)/.*(?<!/)(?<!/script-l[bc]\.xml)", re.IGNORECASE | re.DOTALL)
"""The macros of an OpenDocument file, without the lists of them, which may be empty."""
UNCLEAR_NAME = re.compile(r"\.piece\Z|[\0-\x1f\x7f]|;\d*\Z|(\A|/)\.\.?(/|\Z)")
"""A part that is split into pieces, as the format allows, or from whose name some programs drop something."""
MODULE = "http://openoffice.org/2000/script}module"
"""The element that holds such a macro, whatever its part is called."""
SCRIPT = re.compile(
    rb"/(JavaScript|Launch|SubmitForm|ImportData|GoToR|Rendition|RichMedia|EmbeddedFiles?|XFA)([\0\s()<>\[\]{}/%]|\Z)"
)
"""The names by which a PDF runs or sends something, or opens or carries another file."""
OBJECT = re.compile(rb"obj(?:[\0\s]|%[^\r\n]*+)*+(?=<<)")
NUMBERS = re.compile(rb"\s*\d+\s+\d")
"""How an object stream begins, if it was unpacked as a PDF viewer would."""
ESCAPED = re.compile(rb"#([0-9A-Fa-f]{2})")


def ending_of(name):
    """What follows the last dot of `name`, in small letters; "" without one."""
    return name.rpartition(".")[2].lower() if "." in name else ""


def clean_name(name):
    """`name` as it can be shown and saved anywhere: no folders, no marks that hide or turn letters round, not long."""
    name = name.replace("\\", "/").rpartition("/")[2]
    kept = "".join(each for each in name if each not in '<>:"|?*' and unicodedata.category(each)[0] != "C")
    stem, _, ending = " ".join(kept.split()).rpartition(".")
    return f"{stem.strip(' .')[:LONGEST_NAME] or 'document'}.{ending.lower()}"


def check(file):
    """The Django `file` as an Upload. Raises ValidationError unless it is of a kind that is taken and safe to open."""
    if not file.size:
        raise ValidationError(EMPTY)
    if file.size > MOST_BYTES:
        raise ValidationError(TOO_BIG.format(-(-file.size // 1_000_000)))
    name = clean_name(file.name)
    ending = ending_of(name)
    if ending not in KINDS:
        raise ValidationError(UNKNOWN)
    file.seek(0)
    content = file.read()
    untrusted.refuse_password(content)
    kind = KINDS[ending]
    if not (_has_magic(content, kind.magic) if kind.magic else _is_text(content)):
        raise ValidationError(DISGUISED.format(ending=ending, kind=ending.upper()))
    if kind.part or ending in ("pdf", "csv"):
        try:
            separate.call(_look_inside, content, ending, seconds=MOST_SECONDS)
        except separate.StoppedError as stopped:
            raise ValidationError(TOO_LONG) from stopped
    refuse_virus(content)
    file.seek(0)
    return Upload(file, name, kind.content_type)


def _look_inside(content, ending):
    if KINDS[ending].part:
        _check_package(content, KINDS[ending], ending)
    elif ending == "pdf":
        _check_pdf(content)
    else:
        _check_csv(content)


def _check_csv(content):
    """Raise ValidationError for a formula that starts a program, also if a spreadsheet ignores the file's encoding."""
    for text in {untrusted.decode(content), content.replace(b"\0", b"").decode("latin-1")}:
        if re.search(COMMAND, text, re.IGNORECASE):
            raise ValidationError(STARTS)


def _has_magic(content, magic):
    try:
        return magic in {found.extension for found in puremagic.magic_string(content)}
    except puremagic.PureError:
        return False


def _is_text(content):
    """Whether `content` is text in UTF-8, UTF-16 or Windows-1252, without control characters."""
    text = untrusted.decode(content)
    return all(each in "\t\r\n\f" or unicodedata.category(each) != "Cc" for each in set(text)) and "\ufffd" not in text


def _is_stored(packed, names):
    """Whether what says the kind is there and not compressed, as the OpenDocument format (part 2, 3.3) has it."""
    return "mimetype" in names and packed.getinfo("mimetype").compress_type == zipfile.ZIP_STORED


def _check_package(content, kind, ending):
    """Raise ValidationError unless the packed file holds what files of its kind hold, and nothing that runs."""
    disguised = ValidationError(DISGUISED.format(ending=ending, kind=ending.upper()))
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as packed:
            names = set(packed.namelist())
            said = packed.read("mimetype").decode("ascii", "replace") if _is_stored(packed, names) else ""
            if kind.part not in names or said != kind.mimetype:
                raise disguised
            _refuse_what_runs(packed, content, _XMLReader(), ending)
    except (zipfile.BadZipFile, expat.ExpatError, *UNREADABLE) as broken:
        raise disguised from broken


def _refuse_what_runs(packed, content, reader, ending=""):
    """Raise ValidationError for macros, objects, commands and what is loaded from elsewhere, also in a file that is
    packed inside: that has no `ending`. Raises BadZipFile for one that would unpack to too much or hides a part."""
    untrusted.refuse_other_compression(packed)
    parts = packed.infolist()
    names = {part.filename.lower() for part in parts}
    if len(names) < len(parts) or len(parts) > MOST_PARTS or sum(part.file_size for part in parts) > MOST_UNPACKED:
        raise zipfile.BadZipFile("Two parts have one name, or they are too many or unpack to too much")
    untrusted.refuse_hidden_content(packed, content)
    for part in parts:
        # Some programs read a name like this, and others as it is written.
        name = unquote(part.filename).replace("\\", "/").lstrip("/").lower()
        with packed.open(part) as file:
            begins = file.read(len(untrusted.OLE))
            if begins == untrusted.OLE or _is_macro(name) or _is_macro(part.filename.lower()):
                raise ValidationError(MACROS)
            if UNCLEAR_NAME.search(name):
                raise ValidationError(CANT_BE_CHECKED)
            # The sheets of a workbook are long, and whatever they load is in the lists of parts.
            if begins and (ending != "xlsx" or name.endswith((".rels", "[content_types].xml"))):
                file.seek(0)
                reader.read(file, is_xml=name.endswith((".xml", ".rels")))
        if begins.startswith(untrusted.ZIP):
            if not ending or part.file_size > MOST_BYTES:
                raise ValidationError(MACROS)
            inside = untrusted.unpack(packed, part.filename)
            with zipfile.ZipFile(io.BytesIO(inside)) as inner:
                _refuse_what_runs(inner, inside, reader)


def _is_macro(name):
    return re.search(RUNS, name) or BASIC.fullmatch(name)


class _XMLReader:
    """Looks through the XML of one upload. It keeps no element: there may be millions."""

    def __init__(self):
        self.length, self.field, self.is_in_field = 0, [], False

    def read(self, part, *, is_xml):
        """Raise ValidationError for what is REFUSED in `part`. Any may be XML; one that says so in its name must be."""
        parser = untrusted.xml_parser(refusal=CANT_BE_CHECKED)
        parser.StartElementHandler, parser.EndElementHandler = self.start, self.end
        parser.CharacterDataHandler, parser.buffer_text = self.data, True
        try:
            while piece := part.read(1_000_000):
                parser.Parse(piece)
                self.length += len(piece)
                if self.length > MOST_XML:
                    raise ValidationError(TOO_LONG)
            parser.Parse(b"", True)
        except expat.ExpatError as problem:
            untrusted.raise_if_out_of_memory(problem)
            if is_xml:
                raise

    def start(self, tag, attributes):
        if tag == MODULE:
            raise ValidationError(MACROS)
        element = _without_namespace(tag)
        self.is_in_field = element == "instrText"
        if element == "fldChar":  # Before the next of these, all pieces of what a Word field says have come.
            _refuse("instr", "".join(self.field))
            self.field = []
        if attributes.get("TargetMode") == "External" and not _may_be_elsewhere(attributes):
            raise ValidationError(LOADS)
        if element != "a":  # a link to click on
            for name, value in attributes.items():
                _refuse(_without_namespace(name), value)

    def data(self, text):
        if self.is_in_field:
            self.field.append(text)

    def end(self, tag):
        self.is_in_field = False


def _may_be_elsewhere(relation):
    kind, target = relation.get("Type", ""), relation.get("Target", "")
    is_own = re.match(OWN_DISK, target, re.IGNORECASE)
    is_pasted_from_email = kind.endswith("/image") and target.startswith("cid:")
    return is_own or is_pasted_from_email or kind.endswith("/hyperlink")


def _refuse(attribute, value):
    for refusal, patterns in REFUSED.items():
        if attribute in patterns and re.search(patterns[attribute], value, re.IGNORECASE):
            raise ValidationError(refusal)


def _without_namespace(name):
    """`name` alone, but "xlink:href" in full: Word has another href, which loads nothing."""
    return name.replace("http://www.w3.org/1999/xlink}", "xlink:").rpartition("}")[2]


def _check_pdf(content):
    """Raise ValidationError for a PDF that runs something or was cut off. What it says plainly is looked through
    whether or not it is in the PDF's list of objects; what it packs is unpacked."""
    plain = _without_escapes(content)
    if any(SCRIPT.search(part) for part in [plain, *map(_without_escapes, _packed_objects(content, plain))]):
        raise ValidationError(SCRIPTS)
    if OBJECT.search(content.rpartition(b"%%EOF")[2]):  # pypdf often reads what is left without complaint
        raise ValidationError(CUT_OFF)


def _packed_objects(content, plain):
    """The object streams of a PDF, unpacked."""
    try:
        reader = PdfReader(io.BytesIO(content))
        if reader.is_encrypted and not reader.decrypt(""):
            raise ValidationError(LOCKED)
        numbers = [(number, generation) for generation, listed in reader.xref.items() for number in listed]
        objects = [reader.get_object(IndirectObject(*each, reader)) for each in numbers]
        objects += _unlisted_objects(content, reader)
        unpacked, length = [], 0
        for each in objects:
            if isinstance(each, StreamObject) and "/First" in each:
                unpacked.append(_unpack(each))
                length += len(unpacked[-1])
                if length > MOST_XML:
                    raise ValidationError(TOO_LONG)
        return unpacked
    except ValidationError, MemoryError:
        raise
    except Exception as broken:  # whatever is wrong with it
        if b"%%EOF" not in content.rstrip(b"\0 \t\r\n")[-1024:]:  # one for "fast web view" has another near its start
            raise ValidationError(CUT_OFF) from broken
        if b"/First" in plain or b"/XRef" in plain:
            raise ValidationError(DISGUISED.format(ending="pdf", kind="PDF")) from broken
        return []


def _unpack(stream):
    """What an object stream holds. Raises ValidationError where a PDF viewer may find something else in it."""
    data = stream.get_data()
    has_short_keys = "/F" in stream or "/DP" in stream  # for /Filter and /DecodeParms, which pypdf ignores
    if has_short_keys or (stream.get("/N") != 0 and not NUMBERS.match(data)):
        raise ValidationError(UNUSUAL_PDF)
    return data


def _unlisted_objects(content, reader):
    """Possible objects that `reader` missed. pypdf skips an index that it can't read; a PDF viewer may not. They aren't
    decrypted, so an encrypted PDF with such an object stream is refused even if it's harmless."""
    listed = {content.find(b"obj", offset) for offsets in reader.xref.values() for offset in offsets.values()}
    file = io.BytesIO(content)
    for start in OBJECT.finditer(content):
        if start.start() not in listed:
            file.seek(start.end())
            with suppress(PdfReadError):  # it only looked like an object
                yield read_object(file, reader)


def _without_escapes(part):
    """`part` of a PDF with "#4A", which may stand for any letter of a name, as that letter."""
    return ESCAPED.sub(lambda found: bytes.fromhex(found[1].decode()), part)
