"""Files as people upload them: harmless ones, as small as can be, and ones that do something to whoever opens them."""

import io
import zipfile
import zlib
from html import escape

from django.core.files.uploadedfile import SimpleUploadedFile
from openpyxl import Workbook
from PIL import ExifTags, Image

from documents import uploads

PDF = b"%PDF-1.7\n1 0 obj\n<<>>\nendobj\ntrailer\n<<>>\n%%EOF\n"
PNG = b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR" + bytes(20)
JPG = b"\xff\xd8\xff\xe0\x00\x10JFIF\x00\x01" + bytes(30) + b"\xff\xd9"
EXE = b"MZ\x90\x00\x03\x00\x00\x00\x04\x00\x00\x00\xff\xff\x00\x00" + bytes(200) + b"PE\x00\x00"

RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
OLE = bytes.fromhex("d0cf11e0a1b11ae1") + bytes(504)
WITH_PASSWORD = OLE + "EncryptedPackage".encode("utf-16-le")
WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"
ODT = "application/vnd.oasis.opendocument.text"
ODS = "application/vnd.oasis.opendocument.spreadsheet"


def upload(name="constitution.pdf", content=PDF):
    """The file that a browser sends."""
    return SimpleUploadedFile(name, content)


def checked(name="constitution.pdf", content=PDF):
    """The same, once it was checked."""
    return uploads.check(upload(name, content))


def package(parts, mimetype=""):
    """A ZIP file of {name: content}."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as file:
        if mimetype:
            file.writestr(zipfile.ZipInfo("mimetype"), mimetype)
        for name, part in parts.items():
            file.writestr(name, part)
    return content.getvalue()


def docx(*, kind=WORD, relation="", parts=None):
    """A Word document with one more relationship and more parts."""
    types = f'<Types><Override PartName="/word/document.xml" ContentType="{kind}"/></Types>'
    relations = f"<Relationships>{relation}</Relationships>"
    usual = {"[Content_Types].xml": types, "word/document.xml": "<w/>", "word/_rels/settings.xml.rels": relations}
    return package(usual | (parts or {}))


def relation(kind, target, mode="External"):
    return f'<Relationship Id="rId1" Type="{RELATIONS}/{kind}" Target="{target}" TargetMode="{mode}"/>'


def field(*pieces):
    """A Word document with a field, whose text Word writes in as many pieces as it likes."""
    said = "".join(f"<w:r>\n<w:instrText>{piece}</w:instrText>\n</w:r>" for piece in pieces)
    begins, ends = (f'<w:r><w:fldChar w:fldCharType="{kind}"/></w:r>' for kind in ("begin", "end"))
    text = f'<w:document xmlns:w="urn:w"><w:p>{begins}{said}{ends}</w:p></w:document>'
    return docx(parts={"word/document.xml": text})


def odt(parts):
    return package({"content.xml": "<x/>"} | parts, ODT)


def open_document(content, kind=ODT):
    """An OpenDocument file with this in its text, or on its sheet."""
    names = 'xmlns:xlink="http://www.w3.org/1999/xlink" xmlns:draw="urn:d" xmlns:script="urn:s" xmlns:table="urn:ta"'
    return package({"content.xml": f'<x {names} xmlns:text="urn:te">{content}</x>'}, kind)


def ods(formula):
    """An OpenDocument spreadsheet with this formula in its one cell."""
    return open_document(f'<table:table-cell table:formula="{escape(formula)}"/>', ODS)


def xlsx(kind):
    """An Excel workbook with one more part, of this kind."""
    relations = f"<Relationships>{relation(kind, 'more.xml', 'Internal')}</Relationships>"
    return package({"xl/workbook.xml": "<x/>", "xl/_rels/workbook.xml.rels": relations})


def pptx(action):
    """A PowerPoint presentation in which a click does `action`."""
    return package({"ppt/presentation.xml": "<p/>", "ppt/slides/slide1.xml": f'<p><hlinkClick action="{action}"/></p>'})


def pdf(*objects):
    """A PDF of these objects, numbered from 1; the first is its catalogue."""
    written, places = b"%PDF-1.7\n", []
    for number, each in enumerate(objects, start=1):
        places.append(len(written))
        written += b"%d 0 obj\n%s\nendobj\n" % (number, each)
    table = b"".join(b"%010d 00000 n \n" % place for place in places)
    begins, size = len(written), len(objects) + 1
    written += b"xref\n0 %d\n0000000000 65535 f \n%s" % (size, table)
    return written + b"trailer\n<</Size %d /Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n" % (size, begins)


def packed_pdf(hidden, startxref=None):
    """A PDF whose catalogue opens the object `hidden`, which lies in a compressed object stream."""
    objects = b"2 0 " + hidden
    packed = zlib.compress(objects)
    written = b"%PDF-1.7\n1 0 obj\n<</Type /Catalog /OpenAction 2 0 R>>\nendobj\n"
    stream = len(written)
    head = b"<</Type /ObjStm /N 1 /First 4 /Filter /FlateDecode /Length %d>>" % len(packed)
    written += b"3 0 obj\n%s\nstream\n%s\nendstream\nendobj\n" % (head, packed)
    begins = len(written)
    rows = [(0, 0, 255), (1, 9, 0), (2, 3, 0), (1, stream, 0), (1, begins, 0)]
    listed = b"".join(kind.to_bytes(1) + place.to_bytes(4) + more.to_bytes(1) for kind, place, more in rows)
    head = b"<</Type /XRef /Size 5 /W [1 4 1] /Root 1 0 R /Length %d>>" % len(listed)
    written += b"4 0 obj\n%s\nstream\n%s\nendstream\nendobj\n" % (head, listed)
    return written + b"startxref\n%d\n%%%%EOF\n" % (begins if startxref is None else startxref)


def photo(width=60, height=40):
    """A photo that a phone took, held sideways, with the place in it."""
    content, exif = io.BytesIO(), Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    exif.get_ifd(ExifTags.IFD.GPSInfo)[ExifTags.GPS.GPSLatitude] = (53.0, 35.0, 0.0)
    Image.new("RGB", (width, height), "green").save(content, "JPEG", exif=exif, comment="By Ada")
    return content.getvalue()


def spreadsheet(rows, *, hidden=()):
    """An uploaded Excel file, in which the rows with the numbers in `hidden` are hidden, as by a filter."""
    book, file = Workbook(), io.BytesIO()
    for number, row in enumerate(rows, start=1):
        book.active.append(row)
        book.active.row_dimensions[number].hidden = number in hidden
    book.save(file)
    return upload("list.xlsx", file.getvalue())
