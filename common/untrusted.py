"""Read uploaded text, ZIP files and XML, refusing what lets a small file take minutes or gigabytes to read."""

import copy
import re
import zipfile
from xml.parsers import expat

from django.core.exceptions import ValidationError

LONGEST_NAMESPACE = 300
OLE = bytes.fromhex("d0cf11e0a1b11ae1")
"""How every part begins that holds Office macros or an object of another program, whatever the part is called."""
UNICODE_NAME = re.compile(rb"up..\x01", re.DOTALL)
"""How the extra field begins that gives a part of a ZIP file its name in Unicode."""


def refuse_password(content):
    """Raise ValidationError if `content` is an Office file that needs a password. Office wraps those in OLE."""
    if content.startswith(OLE) and "EncryptedPackage".encode("utf-16-le") in content:
        raise ValidationError("The file needs a password. Save it without one, then choose it again")


def refuse_other_compression(packed):
    """Raise BadZipFile unless `packed` is compressed as office programs do it. Python unpacks the other kinds without
    a limit."""
    if {part.compress_type for part in packed.infolist()} - {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}:
        raise zipfile.BadZipFile("A part is neither stored nor deflated")


def refuse_other_name(part):
    """Raise BadZipFile if `part` may have another name. Python goes by the last one, and other programs may not."""
    if part.filename != part.orig_filename or len(UNICODE_NAME.findall(part.extra)) > 1:
        raise zipfile.BadZipFile("A part has more than one name")


def refuse_false_size(packed, part):
    """Raise BadZipFile unless `part` unpacks to the size that the list of parts gives. Python stops there, and other
    programs may read on. The part's own header isn't compared (docs/known-limits.md)."""
    longer = copy.copy(part)
    longer.file_size += 1  # so that Python reads one byte more, if there is one
    with packed.open(longer) as content:
        size = sum(len(piece) for piece in iter(lambda: content.read(1_000_000), b""))
    if size != part.file_size:
        raise zipfile.BadZipFile("A part has a false size")


def unpack(packed, name):
    """The part `name`. Unlike `ZipFile.read`, this stops unpacking at the size that the part claims to have."""
    with packed.open(name) as part:
        return part.read(packed.getinfo(name).file_size)


def xml_parser(*, refusal):
    """An expat parser that raises ValidationError(`refusal`) for entities, default attributes and long namespaces.
    defusedxml stops only the first of these."""

    def refuse(*_):
        raise ValidationError(refusal)

    def check_doctype(name, system_id, public_id, has_declarations):
        if has_declarations:
            refuse()

    def check_namespace(prefix, address):
        if len(address or "") > LONGEST_NAMESPACE:  # it's repeated in the name of every element
            refuse()

    made = expat.ParserCreate(namespace_separator="}", intern=None)
    made.StartDoctypeDeclHandler = check_doctype
    made.StartNamespaceDeclHandler = check_namespace
    made.SkippedEntityHandler = refuse
    return made


def raise_if_out_of_memory(problem):
    """Raise MemoryError if that caused the ExpatError `problem`, which mustn't be taken to mean "this isn't XML"."""
    if problem.code == expat.errors.codes[expat.errors.XML_ERROR_NO_MEMORY]:
        raise MemoryError from problem


def decode(content):
    """The bytes `content` as text: UTF-8 or, as programs on Windows write it, UTF-16 or Windows-1252."""
    if content.startswith((b"\xff\xfe", b"\xfe\xff")):
        return content.decode("utf-16", "replace")
    try:
        return content.decode("utf-8-sig")
    except UnicodeDecodeError:
        return content.decode("cp1252", "replace")
