"""What is left of a picture once it is drawn anew."""

import io

import pytest
from django.core.exceptions import ValidationError
from PIL import ExifTags, Image

from documents import pictures
from tests.documents.files import PNG, checked, photo


def test_it_stands_upright_is_small_and_says_nothing_of_where_it_was_taken():
    picture = pictures.drawn_anew(checked("Day out.jpeg", photo(width=3000, height=2000)))

    large, small = (Image.open(file) for file in (picture.large.content, picture.small))
    assert (large.size, small.size) == ((853, 1280), (720, 432))  # it was held sideways
    assert picture.large.name == "Day out.jpg"
    for image in (large, small):
        assert (dict(image.getexif()), image.info.get("comment")) == ({}, None)


def test_what_a_png_lets_through_becomes_white():
    content = io.BytesIO()
    Image.new("RGBA", (20, 20)).save(content, "PNG")

    picture = pictures.drawn_anew(checked("logo.png", content.getvalue()))

    assert Image.open(picture.large.content).getpixel((5, 5)) == (255, 255, 255)


@pytest.mark.parametrize(
    ("name", "content", "said"),
    [
        ("rules.txt", b"Rules", "Choose a picture"),
        ("broken.png", PNG, "can’t be read"),
        ("cut.jpg", photo()[:400], "can’t be read"),
    ],
)
def test_what_is_no_whole_picture_is_refused_kindly(name, content, said):
    with pytest.raises(ValidationError, match=said):
        pictures.drawn_anew(checked(name, content))


@pytest.mark.parametrize(
    ("kind", "mode", "size", "options"),
    [
        ("jpeg", "L", (8000, 8000), {}),
        ("jpeg", "L", (5001, 5000), {"progressive": True}),  # read whole, like a PNG
        ("png", "L", (5001, 5000), {}),
        # Few enough pixels, but each row takes memory too.
        pytest.param("png", "RGBA", (1, 25_000_000), {}, marks=pytest.mark.trial),
    ],
)
def test_a_small_file_that_would_fill_the_memory_is_refused(kind, mode, size, options):
    white = io.BytesIO()
    Image.new(mode, size, "white").save(white, kind, **options)

    with pytest.raises(ValidationError, match="too large"):
        pictures.drawn_anew(checked(f"white.{kind}", white.getvalue()))


def test_the_largest_picture_that_is_allowed_fits_into_the_memory():
    white = io.BytesIO()
    Image.new("RGBA", (5000, 5000), "white").save(white, "png")

    assert Image.open(pictures.drawn_anew(checked("white.png", white.getvalue())).large.content).size == (1280, 1280)


def test_damaged_exif_data_is_refused_kindly():
    content, exif = io.BytesIO(), Image.Exif()
    exif.update({ExifTags.Base.Orientation: 6, ExifTags.Base.Make: "Phone"})
    text_for_a_number = exif.tobytes().replace(b"\x01\x0f", b"\x01\x1a")  # the make stands under XResolution
    Image.new("RGB", (8, 8)).save(content, "JPEG", exif=text_for_a_number, dpi=(72, 72))

    with pytest.raises(ValidationError, match="can’t be read"):
        pictures.drawn_anew(checked("photo.jpg", content.getvalue()))


def test_a_grey_scan_with_16_bits_does_not_turn_white():
    content = io.BytesIO()
    Image.new("I;16", (20, 20), 128 * 256).save(content, "PNG")

    picture = pictures.drawn_anew(checked("scan.png", content.getvalue()))

    assert Image.open(picture.large.content).getpixel((5, 5)) == (128, 128, 128)
