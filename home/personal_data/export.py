"""All that the portal holds about one person, for them to read."""

from django.contrib.postgres.fields import ArrayField
from django.db import models

from accounts.models import Invitation, User
from clusters.models import GroupRequest, RequestMessage
from clusters.permissions.table import Permission
from funding.models import Disagreement, FundingRequest
from ledger.models import Agreement, Share
from meetings.models import Correction, Followup, Meeting, Reply, View
from outbox.rendering import without_secrets
from resources.models import Absence, SharedPerson, WeeklyTime
from training.models import Certificate, Choice, Feedback

SECRET = {"password", "token_hash", "session_key", "data", "attachments", "encrypted", "answer_url"}
"""Columns with which someone could sign in as the person or read their calendar, or that hold files."""
OF_OTHERS = {"email", "address", "reply_to", "request", "substitute"}
"""Columns of related rows that may name someone else."""
ABOUT_THEM = {"actor", "given_by", "made_by", "owner", "person", "recipient", "to_person", "user"}
"""Columns that lead to the person from rows about them. Others, such as "sender" or "decided_by", lead from rows that
may be about someone else, or that the person may no longer read: their words and amounts are left out."""
OWN = {GroupRequest._meta.get_field("asked_by")}
"""Like ABOUT_THEM, but for one kind of row only: "asked_by" elsewhere leads from rows that may be about others."""
FOR_READERS = {
    Agreement: ({"reply", "share"}, "share", Share, Permission.SHARE_VIEW),
    Correction: ({"reply"}, "minutes__meeting", Meeting, Permission.MEETING_VIEW),
    Disagreement: ({"answer", "is_decided_again"}, "request", FundingRequest, Permission.FUNDING_WRITE),
    Followup: ({"item"}, "meeting", Meeting, Permission.MEETING_VIEW),
    Reply: ({"decision"}, "decision__meeting", Meeting, Permission.MEETING_VIEW),
    SharedPerson: ({"rate_pence", "rate_unit", "vat_percent"}, "pk", SharedPerson, Permission.STAFF_ANSWER),
    View: ({"item"}, "item__meeting", Meeting, Permission.MEETING_VIEW),
}
"""{model: (columns, path to a related row, its model, permission)}. Others fill in these columns, so the person gets
them only while they have that permission on the related row."""
WRITTEN = (models.CharField, models.TextField, models.JSONField, models.FileField, models.GeneratedField, ArrayField)


def relations():
    """What leads to people, also where nothing leads back (related_name="+"), as from the views that they sent."""
    fields = User._meta.get_fields(include_hidden=True)
    return [
        each for each in fields if each.auto_created and not each.concrete and not each.related_model._meta.auto_created
    ]


def data_of(user):
    """{kind of row: [{column: value}]}: the person's account, and each row that names them, such as their answers."""
    found = {"account": [_values(user, but=SECRET)]}
    for relation in relations():
        if relation not in User._meta.related_objects and relation.field.name not in ABOUT_THEM:
            continue  # such as who wrote down that others came
        if relation.field == Invitation._meta.get_field("invited_by"):
            continue  # it would say which of the people they invited had an account
        meta, but = relation.related_model._meta, SECRET | OF_OTHERS
        if relation.field.name not in ABOUT_THEM and relation.field not in OWN:
            but = but | {each.name for each in meta.concrete_fields if isinstance(each, WRITTEN) and not each.choices}
            but |= {each.name for each in meta.concrete_fields if each.name.endswith("pence")}
            but |= {"decision"}  # it would be printed as its text
        rows = relation.related_model.objects.filter(**{relation.field.name: user}).order_by("pk")
        if relation.related_model is Followup:  # until the minutes go out, only those who write them know
            rows = rows.announced()
        if named := _named(meta):
            rows = rows.select_related(*named).prefetch_related(*_schools_of_named(meta))
        hidden = _not_readable(rows, user)
        if values := [_values(row, but=but | hidden.get(row.pk, set())) for row in rows]:
            found[f"{meta.verbose_name}: {relation.field.verbose_name}"] = values
    written = RequestMessage.objects.filter(author=user, request__asked_by=user)
    if messages := written.select_related("request__cluster"):
        found["request message: author"] = [_values(each, but=SECRET) for each in messages]
    for name, rows in [
        ("feedback", Feedback.objects.written_by(user).select_related("place")),
        ("choice at an event", Choice.objects.filter(ticket__user=user).select_related("ticket", "item")),
        ("weekly time", WeeklyTime.objects.filter(shared__person=user).select_related("shared", "place")),
        ("days away", Absence.objects.filter(shared__person=user).select_related("shared", "school")),
    ]:
        if rows:
            found[name] = [_values(each, but=SECRET) for each in rows]
    if earlier := Feedback.objects.begun_by(user).select_related("place"):
        but = {"changed", "place_passed_on_at"}  # these may be the stand-in's
        found["feedback before a stand-in"] = [_values(each, but=but) for each in earlier]
    if later := Feedback.objects.continued_by(user).select_related("place"):
        found["feedback as a stand-in"] = [{"place": str(each.place), "changed": each.changed} for each in later]
    if certificates := Certificate.objects.filter(qualification__user=user).order_by("pk"):
        found["certificate files"] = [{"name": each.file_name, "address": each.link} for each in certificates]
    return found


def _not_readable(rows, user):
    """{id: columns to leave out} for those of `rows` that belong to something that `user` may not read now."""
    if rows.model not in FOR_READERS or not rows:
        return {}
    columns, path, model, permission = FOR_READERS[rows.model]
    visible = model.objects.where(user, may=permission)
    return dict.fromkeys(rows.exclude(**{f"{path}__in": visible}).values_list("pk", flat=True), columns)


def _named(meta):
    """The columns of a model that lead to other rows. Other people are left out: these data aren't about them."""
    return [field.name for field in meta.concrete_fields if field.is_relation and field.related_model is not User]


def _schools_of_named(meta):
    """The paths to the schools of those rows, after which many of them are called."""
    return [f"{name}__school" for name in _named(meta) if "school" in _named(meta.get_field(name).related_model._meta)]


def _values(row, *, but):
    if getattr(row, "is_secret", False):  # an email with a code that may not have been used yet
        but = but | {"body"}
    columns = {field.name for field in row._meta.concrete_fields if not field.is_relation} | {*_named(row._meta)}
    said = {name: getattr(row, name) for name in sorted(columns - but)}
    return {name: without_secrets(str(value)) for name, value in said.items() if value not in (None, "")}
