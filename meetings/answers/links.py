"""How a person answers for their school without signing in: by links in emails, and from their own calendar."""

import hashlib
import re
from secrets import compare_digest

from django.conf import settings
from django.core import signing
from django.urls import reverse

from accounts.models import User
from clusters.models import Succession
from common.links import absolute
from meetings.answers.questions import answers_to, questions_for
from meetings.models import Meeting
from outbox.tokens import read_token, token_for

PURPOSE = "meetings.answer"
REPLY_TOKEN = re.compile(r"\+(\d{1,18})-(\d{1,18})-([0-9a-f]{24})@", re.IGNORECASE)


def answer_link(meeting, school, person):
    """The address of the page that asks whether `school` is coming. It signs nobody in."""
    token = token_for(person, [meeting.pk, school.pk], purpose=PURPOSE)
    return absolute(reverse("meetings:answer_by_email", args=[token]))


def read_link(token):
    """The Question of a link; None for one that we never wrote, or whose reader no longer answers for the school,
    nor for the academy that it has become."""
    try:
        person, (meeting, school) = read_token(token, purpose=PURPOSE)
    except signing.BadSignature:
        return None
    questions = {question.school.pk: question for question in _questions(person, meeting)}
    return questions.get(school) or questions.get(Succession.objects.became([school]).get(school))


def reply_address(meeting, person):
    """Where the calendar program of `person` sends what they answer; empty where no address for replies is set.

    It names no school: calendars take changes only from the address that invited, and schools change.
    """
    name, _, domain = settings.REPLY_ADDRESS.partition("@")
    return f"{name}+{meeting.pk}-{person.pk}-{_signature(meeting.pk, person)}@{domain}" if domain else ""


def read_reply_address(text):
    """The Questions that a reply to such an address answers, one for each school of its person; none if we never wrote
    the address, or if they no longer answer for a school."""
    person, meeting = owner_of_reply_address(text)
    return _questions(person, meeting) if person else []


def owner_of_reply_address(text):
    """(the person, the id of the meeting) of such an address; (None, None) if we never wrote it."""
    found = REPLY_TOKEN.search(text)
    person = found and User.objects.filter(pk=found[2]).first()
    keys = [settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS]
    is_ours = person and any(compare_digest(found[3].lower(), _signature(found[1], person, key)) for key in keys)
    return (person, found[1]) if is_ours else (None, None)


def _signature(meeting, person, key=None):
    """Short and in small letters, because it stands before the @ of an address."""
    signed = signing.Signer(key=key, salt=f"{PURPOSE}.reply{person.link_salt}").sign(f"{meeting}-{person.pk}")
    return hashlib.sha256(signed.encode()).hexdigest()[:24]


def _questions(person, meeting):
    if not (person.is_active and person.has_joined):
        return []
    return questions_for(person, answers_to(Meeting.objects.for_guard().filter(pk=meeting)))
