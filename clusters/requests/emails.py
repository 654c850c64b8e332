"""Who is told what about requests for governor groups."""

from clusters import members
from outbox import actions as outbox


def confirmed(asked):
    """The asker knows that the request arrived."""
    _to_asker(asked, "received")


def asked(asked, officers):
    """The officers answer, decline or set up the group."""
    _to_officers(asked, officers, "asked")


def said(message):
    """What the asker wrote goes to the officers, and what an officer wrote to the asker."""
    asked = message.request
    if message.is_from_asker:
        _to_officers(asked, members.officers_of(asked.cluster.authority), "message", message=message)
    else:
        _to_asker(asked, "message", by=message.author, message=message)


def decided(asked, *, by):
    """The asker learns that the group exists and what comes next, or why there is none for now."""
    _to_asker(asked, "decided", by=by)


def _to_asker(asked, email, *, by=None, **context):
    """Who has no account answers by email, so the answer goes to the officer who wrote."""
    outbox.send(
        f"clusters/requests/emails/{email}",
        to=[asked.asked_by] if asked.asked_by else asked.email,
        about=asked,
        by=by,
        reply_to=by.email if by and not asked.asked_by else "",
        asked=asked,
        role=members.job_title_of(by),
        **context,
    )


def _to_officers(asked, officers, email, **context):
    """The answer to someone without an account goes straight to them."""
    outbox.send(
        f"clusters/requests/emails/{email}",
        to=officers,
        about=asked,
        reply_to="" if asked.asked_by else asked.email,
        asked=asked,
        is_for_officers=True,
        **context,
    )
