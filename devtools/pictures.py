"""Take the pictures of README.md anew, from a demo that `make run` has just begun and shows at PORT:

.venv/bin/python -m devtools.pictures
"""

from io import BytesIO

from PIL import Image
from playwright.sync_api import sync_playwright

from devtools import environment
from devtools.install import CHECKOUT, find_chromium

IMAGES = CHECKOUT / "docs" / "images"
WIDTH = 1280
PICTURES = {
    "area": ("", "/", [], 1080),
    "home": ("head", "/", [], 1785),
    "booking": ("head", "/", ["Book a meeting"], 1400),
    "meeting": ("head", "/", ["Head teachers’ meeting"], 1500),
    "afterwards": ("head", "/meetings/past/", ["Head teachers’ meeting"], 1590),
    "cost": ("head", "/costs/", ["First aid at work"], 1650),
    "week": ("head", "/resources/", ["Minibus, 16 seats", "Week after"], 1080),
    "measure": (
        "lead",
        "/partnerships/northmoor-learning-partnership/measures/",
        ["Progress 8, disadvantaged pupils"],
        1165,
    ),
}
"""{name: (who signs in, where they begin, the links they press, how high it is)}."""


def sign_in(page, person):
    """Sign in as someone of the demo."""
    page.goto("/account/login/")
    page.fill("input[name=login]", f"{person}@demo.example")
    page.fill("input[name=password]", environment.kept_secret("demo-password", 9))
    page.press("input[name=password]", "Enter")
    page.wait_for_url("/")


def main():
    """Take them all."""
    address = f"http://localhost:{environment.host_and_port()[1]}"
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_chromium())
        for name, (person, begin, links, height) in PICTURES.items():
            page = browser.new_page(base_url=address, viewport={"width": WIDTH, "height": height})
            if person:
                sign_in(page, person)
            page.goto(begin)
            for link in links:
                page.get_by_role("link", name=link, exact=True).first.click()
            page.wait_for_load_state("networkidle")
            part = {"x": 0, "y": 0, "width": WIDTH, "height": height}
            picture = Image.open(BytesIO(page.screenshot(full_page=True, clip=part))).convert("RGB")
            # A third as large with 256 colours.
            picture.quantize(256, dither=Image.Dither.NONE).save(IMAGES / f"{name}.png", optimize=True)
            page.close()
        browser.close()


if __name__ == "__main__":
    main()
