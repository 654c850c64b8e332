"""Pictures for pages. Each is drawn anew and smaller, so that nothing else that is in the file comes along, such as
where and when it was taken."""

import io
import struct
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.core.files.base import ContentFile
from PIL import Image, ImageOps

from common import separate
from documents.uploads import MOST_SECONDS, Upload, ending_of

ENDINGS = ("jpg", "jpeg", "png")
LARGEST, SMALL = (1280, 1280), (720, 432)
MOST_PIXELS, MOST_AT_ONCE = 60_000_000, 25_000_000
"""More than any phone takes; and for files that can only be read whole, which takes up to 12 bytes for each pixel."""
UNREADABLE = (AttributeError, OSError, SyntaxError, TypeError, ValueError, struct.error, Image.DecompressionBombError)
"""What Pillow raises for a damaged picture, or for damaged EXIF data in it."""
UNKNOWN = "Choose a picture: a JPG or PNG file"
BROKEN = "The picture can’t be read. Open it, save it as JPG, then choose that"
TOO_MANY_PIXELS = "The picture is too large. Save a smaller version, then choose it again"


@dataclass(frozen=True)
class Picture:
    """A picture to store: `large`, an Upload, fills a page, and `small` is cut to stand in a list."""

    large: Upload
    small: ContentFile


def drawn_anew(upload):
    """The Picture that a checked `upload` shows. Raises ValidationError if it isn't one or can't be read."""
    if ending_of(upload.name) not in ENDINGS:
        raise ValidationError(UNKNOWN)
    try:
        large, small = separate.call(_draw, b"".join(upload.content.chunks()), seconds=MOST_SECONDS)
    except separate.StoppedError as stopped:
        raise ValidationError(TOO_MANY_PIXELS) from stopped
    name = f"{upload.name.rpartition('.')[0]}.jpg"
    return Picture(Upload(ContentFile(large, name), name, "image/jpeg"), ContentFile(small, name))


def _draw(content):
    try:
        with Image.open(io.BytesIO(content), formats=["JPEG", "PNG"]) as found:
            is_whole = found.format == "PNG" or "progressive" in found.info
            if found.width * found.height > (MOST_AT_ONCE if is_whole else MOST_PIXELS):
                raise ValidationError(TOO_MANY_PIXELS)
            found.draft("RGB", LARGEST)  # reads no more of a large JPEG than is needed
            found.thumbnail(LARGEST)
            image = ImageOps.exif_transpose(found)
    except UNREADABLE as broken:
        raise ValidationError(BROKEN) from broken
    if image.mode == "I;16":  # Pillow would turn every grey above 255 white
        image = image.point(lambda grey: grey / 256)
    image = image.convert("RGBA")
    paper = Image.new("RGB", image.size, "white")
    paper.paste(image, mask=image)
    return _jpeg(paper), _jpeg(ImageOps.fit(paper, SMALL, centering=(0.5, 0.4)))


def _jpeg(image):
    written = io.BytesIO()
    image.save(written, "JPEG", quality=82, optimize=True, progressive=True)
    return written.getvalue()
