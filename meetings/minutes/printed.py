"""The minutes as templates/meetings/minutes/minutes.typ prints them."""

from common import dates


def words(*, meeting, minutes, parts, came, apologies, missed, confidential, corrections, **_):
    """What `common.pdf.draw` takes, from what the reader may see on the page."""
    return {
        "title": f"Minutes: {meeting}",
        "group": str(meeting.group),
        "mark": _state(minutes),
        "facts": _facts(meeting, minutes, came, apologies, missed),
        "parts": [_part(number, part) for number, part in enumerate(parts, start=1)],
        "confidential": [{"title": part.title, "text": part.text} for part in confidential],
        "corrections": [_correction(each) for each in corrections],
    }


def _state(minutes):
    if minutes.agreed_at:
        return f"Agreed on {dates.short_day(minutes.agreed_in.starts_at)}"
    return "Not agreed yet" if minutes.sent_at else "Draft"


def _facts(meeting, minutes, came, apologies, missed):
    there = [f"{each.who or 'Someone'} ({each.school.short_name})" for each in came]
    facts = {
        "When": meeting.when,
        "Where": meeting.where or "Online",
        "There": ", ".join([*there, *minutes.guests.splitlines()]),
        "Apologies": "; ".join(each.school.short_name for each in apologies),
        "Not there": "; ".join(each.school.short_name for each in missed),
        "Notes": str(minutes.taken_by),
    }
    return [(label, text) for label, text in facts.items() if text]


def _part(number, part):
    return {
        "number": number,
        "text": str(part.item or "Also"),
        "note": f"{part.text}\n\n{part.late_change}".strip(),
        "views": [{"text": view.text, "by": f"{view.given_by}, {view.school.short_name}"} for view in part.views],
        "decisions": [f"{decision}\n{decision.objected}".strip() for decision in part.decisions],
        "actions": [each.in_minutes for each in part.followups],
    }


def _correction(correction):
    return {
        "text": f"{dates.short_day(correction.accepted_at)}: {correction.text}",
        "by": str(correction.made_by),
        "reply": correction.reply,
    }
