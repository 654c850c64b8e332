"""Read uploaded text, ZIP files and XML, refusing what lets a small file take minutes or gigabytes to read."""

import struct
import zipfile
import zlib
from xml.parsers import expat

from django.core.exceptions import ValidationError

LONGEST_NAMESPACE = 300
OLE = bytes.fromhex("d0cf11e0a1b11ae1")
"""How every part begins that holds Office macros or an object of another program, whatever the part is called."""
ZIP = b"PK\x03\x04"
"""How a ZIP file begins, and each of its parts."""
HEADER = struct.Struct("<6xHH8xLLHH")
"""A part's own header: flags, compression, packed size, size, and the lengths of its name and of its extra fields."""
SIZES_FOLLOW = 0x08
"""The flag of a part whose sizes come after its content. Its header may give 0 for them."""
LARGE_SIZES, UNICODE_NAME = 0x0001, 0x7075
"""The ids of two extra fields."""


def refuse_password(content):
    """Raise ValidationError if `content` is an Office file that needs a password. Office wraps those in OLE."""
    if content.startswith(OLE) and "EncryptedPackage".encode("utf-16-le") in content:
        raise ValidationError("The file needs a password. Save it without one, then choose it again")


def refuse_other_compression(packed):
    """Raise BadZipFile unless `packed` is compressed as office programs do it. Python unpacks the other kinds without
    a limit."""
    if {part.compress_type for part in packed.infolist()} - {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}:
        raise zipfile.BadZipFile("A part is neither stored nor deflated")


def refuse_hidden_content(packed, content):
    """Raise BadZipFile if another program might unpack something else from `content` than Python does. Python goes by
    the list of parts at the end of a ZIP file. Others read it from the front, and go by each part's own header."""
    end = 0
    for part in sorted(packed.infolist(), key=lambda part: part.header_offset):
        if not content.startswith(ZIP, part.header_offset) or content.find(ZIP, end) != part.header_offset:
            raise zipfile.BadZipFile("A part isn't listed, or lies inside another")
        flags, compression, *sizes, name_length, extra_length = HEADER.unpack_from(content, part.header_offset)
        start = part.header_offset + HEADER.size + name_length + extra_length
        extra, data = content[start - extra_length : start], content[start : start + part.compress_size]
        _refuse_other_name(part, extra)
        _refuse_other_sizes(part, sizes, extra, may_be_zero=flags & SIZES_FOLLOW)
        if compression != part.compress_type:
            raise zipfile.BadZipFile("A part's header names another compression")
        if compression == zipfile.ZIP_DEFLATED:
            end = start + _deflated_length(part, data)
        elif len(data) != part.file_size:
            raise zipfile.BadZipFile("A part has a false size")
        else:  # Without a size in the header, other programs guess where it ends, and may find a part inside it.
            end = start if flags & SIZES_FOLLOW else start + len(data)
    if ZIP in content[end:]:
        raise zipfile.BadZipFile("A part isn't listed")


def _refuse_other_name(part, extra):
    names = {field[5:].decode() for each in (part.extra, extra) for field in _fields(each, UNICODE_NAME)}
    if names | {part.filename} != {part.orig_filename}:
        raise zipfile.BadZipFile("A part has more than one name")


def _refuse_other_sizes(part, sizes, extra, *, may_be_zero):
    large = [struct.unpack_from("<QQ", field)[::-1] for field in _fields(extra, LARGE_SIZES)]
    for pair in [sizes, *large]:
        for given, listed in zip(pair, (part.compress_size, part.file_size), strict=True):
            is_elsewhere = given == 0xFFFFFFFF and large and pair is sizes
            if given != listed and not is_elsewhere and not (given == 0 and may_be_zero):
                raise zipfile.BadZipFile("A part's header gives another size")


def _fields(extra, wanted):
    """The content of each of a part's `extra` fields whose id is `wanted`."""
    start = 0
    while start + 4 <= len(extra):
        found, length = struct.unpack_from("<HH", extra, start)
        start += 4 + length
        if found == wanted:
            yield extra[start - length : start]


def _deflated_length(part, data):
    """How much of `data` is the part. Raises BadZipFile unless it unpacks to the size that is listed: Python stops
    there, and other programs may read on."""
    inflater, size = zlib.decompressobj(-zlib.MAX_WBITS), 0
    piece = inflater.decompress(data, 1_000_000)
    while piece and size <= part.file_size:
        size += len(piece)
        piece = b"" if inflater.eof else inflater.decompress(inflater.unconsumed_tail, 1_000_000)
    if size != part.file_size or piece or (data and not inflater.eof):
        raise zipfile.BadZipFile("A part has a false size")
    return len(data) - len(inflater.unused_data)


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
