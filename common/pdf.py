"""PDFs that screen readers can read too, drawn by Typst: https://typst.app/docs

    pdf.draw("meetings/agenda/pack.typ", title="Spring meeting", items=["Transition", "Budgets"])

draws templates/meetings/agenda/pack.typ, which finds these words as `data.title` and `data.items`. They stay text,
whatever people typed. templates/kit/pdf.typ has the look that all PDFs share.
"""

import json
from functools import cache

import typst
from django.conf import settings

TEMPLATES = settings.BASE_DIR / "templates"


def draw(template, *, title, **data):
    """The PDF that `template` makes of `data`, as bytes. Days, times and amounts come as people read them."""
    source, how = TEMPLATES / template, {"root": TEMPLATES, "font_paths": _fonts()}
    inputs = _inputs(title=title, **data)
    try:
        return typst.compile(source, sys_inputs=inputs, pdf_standards="ua-1", **how)
    except typst.TypstError:
        # The standard for readable PDFs refuses what no font has, such as an emoji. Without it, a box takes its place.
        return typst.compile(source, sys_inputs=inputs, **how)


@cache
def picture(template):
    """The PNG that `template` draws of this portal. Drawn once: anyone can ask for it."""
    how = {"root": TEMPLATES, "font_paths": _fonts(), "sys_inputs": _inputs()}
    return typst.compile(TEMPLATES / template, format="png", ppi=72, **how)


def _inputs(**data):
    portal = {"portal": settings.PORTAL_NAME, "council": settings.COUNCIL["name"]}
    return {"data": json.dumps({"colours": settings.COUNCIL["colours"], **portal, **data})}


@cache
def _fonts():
    return typst.Fonts(include_system_fonts=False, font_paths=[settings.BASE_DIR / "build" / "static" / "pdf"])
