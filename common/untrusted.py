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
IS_ENCRYPTED, SIZES_FOLLOW = 0x01, 0x08
"""Flags of a part. If its sizes come after its content, its header may give 0 for them."""
TOO_LARGE = 0xFFFFFFFF
"""Stands for a size or a position that is given in a larger field elsewhere."""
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
    parts, end = sorted(packed.infolist(), key=lambda part: part.header_offset), 0
    if sum(part.compress_size for part in parts) > len(content):
        raise zipfile.BadZipFile("The parts are longer than the file")
    for part in parts:
        if part.header_offset < 0 or content.find(ZIP, end) != part.header_offset:
            raise zipfile.BadZipFile("A part isn't listed, or lies inside another")
        end = _end_of(part, content)
    (list_begins,) = struct.unpack_from("<16xL", content, content.rindex(b"PK\x05\x06"))
    if ZIP in content[end:] or (parts and list_begins not in (content.find(b"PK\x01\x02", end), TOO_LARGE)):
        raise zipfile.BadZipFile("A part isn't listed, or there are two lists")


def _end_of(part, content):
    """Where a program that reads from the front may look for the part after this one."""
    flags, compression, *sizes, name_length, extra_length = HEADER.unpack_from(content, part.header_offset)
    start = part.header_offset + HEADER.size + name_length + extra_length
    end, extra = start + part.compress_size, content[start - extra_length : start]
    _refuse_other_name(part, extra)
    _refuse_other_sizes(part, *sizes, extra, flags)
    if compression != part.compress_type or flags & IS_ENCRYPTED:
        raise zipfile.BadZipFile("A part's header says that it's packed in another way")
    if compression == zipfile.ZIP_DEFLATED and (part.compress_size or flags & SIZES_FOLLOW):
        return start + _deflated_length(part, content[start:end])
    is_marked = content.startswith(b"PK\x07\x08" + part.CRC.to_bytes(4, "little"), end)
    if part.compress_size != part.file_size or (flags & SIZES_FOLLOW and not is_marked):
        raise zipfile.BadZipFile("A part has a false size")
    return start if flags & SIZES_FOLLOW else end  # without a size, they may take it to end anywhere before that mark


def _refuse_other_name(part, extra):
    names = {field[5:].decode() for each in (part.extra, extra) for field in _fields(each, UNICODE_NAME)}
    if names | {part.filename} != {part.orig_filename}:
        raise zipfile.BadZipFile("A part has more than one name")


def _refuse_other_sizes(part, packed_size, size, extra, flags):
    packed_sizes, sizes = {packed_size}, {size}
    for field in _fields(extra, LARGE_SIZES):
        size, packed_size = struct.unpack_from("<QQ", field)
        packed_sizes, sizes = (packed_sizes - {TOO_LARGE}) | {packed_size}, (sizes - {TOO_LARGE}) | {size}
    unknown = {0} if flags & SIZES_FOLLOW else set()
    if not (packed_sizes <= {part.compress_size, *unknown} and sizes <= {part.file_size, *unknown}):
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
    if size != part.file_size or not inflater.eof:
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
