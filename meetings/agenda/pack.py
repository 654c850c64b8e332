"""The agenda pack: agenda, views and papers as one PDF.

Papers are read in a separate process (ADR 37), so this module imports no models.
"""

import io
import logging
from contextlib import suppress

from pypdf import PdfReader, PdfWriter

from common import pdf, separate
from common.storage import FileRefusedError, FilesAwayError

logger = logging.getLogger(__name__)

MOST_BYTES = 100_000_000
"""Papers beyond these are only named, so that no pack takes all of a server's memory."""
MOST_PAGES = 2_000
"""The same for papers with more pages than this together: a small file can have 100,000."""
LIMITS = {"seconds": 25, "memory": 2**30}


def pack_of(meeting):
    """The pack of `meeting`, as an open file. Papers that aren't PDFs are only named in it, and so are all of them if
    they take too much time or memory."""
    items = list(meeting.agenda.accepted().for_listing())
    if contents := _contents([*item.papers.all() for item in items]):
        with suppress(separate.StoppedError):
            return io.BytesIO(_with_papers(meeting, items, contents))
    return io.BytesIO(_agenda(meeting, items, {}))


def _contents(papers):
    """{paper: its bytes} of the PDFs among `papers`."""
    contents, size = {}, 0
    for paper in papers:
        if paper.kind == "PDF" and size + paper.size <= MOST_BYTES:
            size += paper.size
            try:
                contents[paper] = paper.file.read()
            except FileRefusedError:
                logger.exception("The bucket refuses paper %s for a pack.", paper.pk)
            except FilesAwayError:  # waiting for each paper in turn would take minutes
                logger.exception("Paper %s and those after it can't be fetched for a pack.", paper.pk)
                break
            except Exception:  # whatever the storage raises for one file must not keep people from the others
                logger.exception("Paper %s can't be put into a pack.", paper.pk)
    return contents


def _with_papers(meeting, items, contents):
    counted = separate.call(_count_pages, list(contents.values()), **LIMITS)
    lengths = {paper: pages for paper, pages in zip(contents, counted, strict=True) if pages}
    for paper in contents.keys() - lengths.keys():
        logger.warning("Paper %s can't be read, hides layers or has too many pages for a pack.", paper.pk)
    first = len(PdfReader(io.BytesIO(_agenda(meeting, items, dict.fromkeys(lengths, 1)))).pages) + 1
    begins = {}
    for paper, pages in lengths.items():
        begins[paper] = first
        first += pages
    papers = [(str(paper), contents[paper]) for paper in lengths]
    return separate.call(_join, _agenda(meeting, items, begins), papers, **LIMITS)


def _count_pages(contents):
    """How many pages each PDF adds to the pack: 0 if it can't be read, has hidden layers, or doesn't fit."""
    counted = [0] * len(contents)
    for number, content in enumerate(contents):
        with suppress(Exception):  # whatever is wrong with one file must not keep people from the others
            reader = _read(content, number)
            if sum(counted) + len(reader.pages) <= MOST_PAGES and not _hides_layers(reader):
                PdfWriter().append(reader)
                counted[number] = len(reader.pages)
    return counted


def _hides_layers(reader):
    """A pack would show them: which layers are off isn't copied with the pages."""
    with suppress(KeyError):
        layers = reader.root_object["/OCProperties"]["/D"]
        return layers.get("/BaseState") == "/OFF" or len(layers["/OFF"]) > 0
    return False


def _read(content, number):
    """Boxes of a form get names of their own. Two schools' copies of one form would otherwise show the same answers."""
    reader = PdfReader(io.BytesIO(content))
    try:
        reader.add_form_topname(f"paper{number}")
    except Exception:  # a form that is broken is still worth reading
        return PdfReader(io.BytesIO(content))
    return reader


def _join(agenda, papers):
    pack, whole = PdfWriter(clone_from=io.BytesIO(agenda)), io.BytesIO()  # a clone keeps what screen readers need
    for number, (title, content) in enumerate(papers):
        pack.append(_read(content, number), outline_item=title)
    pack.write(whole)
    if whole.tell() > 2 * MOST_BYTES:  # each page gets its own copy of what a paper's pages share
        raise MemoryError
    return whole.getvalue()


def _agenda(meeting, items, begins):
    """The pages that come first. `begins`: {paper: the page on which it begins}."""

    def where(paper):
        return f"from page {begins[paper]}" if paper in begins else f"{paper.kind} file, on the meeting’s page"

    return pdf.draw(
        "meetings/agenda/pack.typ",
        title=meeting.title,
        group=str(meeting.group),
        facts=_facts(meeting),
        items=[
            {
                "text": item.text,
                "minutes": f"{item.minutes} min" if item.minutes else "",
                "brought_by": str(item.brought_by or ""),
                "detail": item.detail,
                "papers": [{"title": paper.title, "where": where(paper)} for paper in item.papers.all()],
                "views": [
                    {"text": view.text, "by": f"{view.given_by}, {view.school.short_name}"} for view in item.views.all()
                ],
            }
            for item in items
        ],
    )


def _facts(meeting):
    shown = [(fact.label, fact.value) for fact in meeting.facts_shown]
    return [("Cancelled", meeting.cancel_reason), *shown] if meeting.cancelled_at else shown
