"""PDFs that screen readers can read too, drawn by Typst: https://typst.app/docs

    pdf.draw("meetings/agenda/pack.typ", title="Spring meeting", items=["Transition", "Budgets"])

draws templates/meetings/agenda/pack.typ, which finds these words as `data.title` and `data.items`. They stay text,
whatever people typed. templates/kit/pdf.typ has the look that all PDFs share.
"""

import json
import os
from functools import cache

import typst
from django.conf import settings

from common import separate

MOST_SECONDS = 15


def draw(template, *, title, **data):
    """The PDF that `template` makes of `data`, as bytes. Days, times and amounts come as people read them. Raises
    separate.StoppedError for text that Typst can't draw in time, such as a letter with thousands of accents."""
    return separate.call(_compile, settings.BASE_DIR, template, _inputs(title=title, **data), seconds=MOST_SECONDS)


def _compile(base, template, inputs):
    """Call this directly to read what Typst says about a mistake in a template."""
    os.environ["RAYON_NUM_THREADS"] = "1"  # with a thread for each core, a large server would pass the memory limit
    how = _options(base, template, inputs)
    try:
        return typst.compile(pdf_standards="ua-1", **how)
    except typst.TypstError:
        # The standard for readable PDFs refuses what no font has, such as an emoji. Without it, a box takes its place.
        return typst.compile(**how)


@cache
def picture(template):
    """The PNG that `template` draws of this portal. Drawn once: anyone can ask for it."""
    return typst.compile(format="png", ppi=72, **_options(settings.BASE_DIR, template, _inputs()))


def _inputs(**data):
    portal = {"portal": settings.PORTAL_NAME, "council": settings.COUNCIL["name"]}
    return {"data": json.dumps({"colours": settings.COUNCIL["colours"], **portal, **data})}


def _options(base, template, inputs):
    root = base / "templates"
    fonts = typst.Fonts(include_system_fonts=False, font_paths=[base / "build" / "static" / "pdf"])
    return {"input": root / template, "root": root, "font_paths": fonts, "sys_inputs": inputs}
