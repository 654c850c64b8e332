"""Erase a person, and keep minutes, decisions and accounts correct: where their name stood, it says what they were."""

import re
from functools import reduce
from operator import or_

from django.apps import apps
from django.contrib.admin.models import LogEntry
from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import ValidationError
from django.db import connection, models, transaction
from django.db.models import F, Q
from django.utils import timezone

from accounts.models import ERASED, User
from clusters.models import Group, HistoryLine, LocalAuthority, Qualification, School
from clusters.permissions.table import Job
from common.replacing import by_itself, replace, text_fields, with_either_apostrophe
from home.personal_data.export import relations
from meetings.models import Answer, Attendance
from outbox.models import Email, label_of
from outbox.rendering import as_typed
from resources.models import SharedPerson
from training.models import Place
from training.qualifications import actions as qualifications

NO_NAMES = {"Post.job", "Event.jobs", "LocalAuthority.added_jobs", "Group.seats", "School.former_names"}
"""Columns that name jobs and schools, whatever a person is called."""


@transaction.atomic
def erase(user):
    """Delete what is `user`'s alone, and write "Former head teacher at Moss Bank" wherever their name or address stood.

    Only the owner of the tables can do this, because triggers keep history and agreed minutes from everyone else.
    Returns how many rows were changed or deleted. Raises ValidationError while the person has a job here.
    """
    _refuse_while_in_post(user)
    before = _offers_to(user)
    # The search reads every table, so it comes first: nobody can save anything while the triggers are off.
    found = [_rows_that_may_name(user, model) for model in apps.get_models() if _fields_with_names(model)]
    _refuse_while_in_post(user)  # they may have accepted one meanwhile
    if _offers_to(user) - before:
        raise ValidationError(f"{user} has just been invited back, so nothing was erased.")
    names_in_history = _names_in_history(user)
    to_addresses = list(_emails_to_addresses(user).values_list("pk", flat=True))
    user.posts.not_ended().delete()
    # What someone did for groups ends with their job at the school, which says more.
    last = user.posts.exclude(accepted_at=None).order_by("ends_on", F("school").asc(nulls_first=True)).last()
    former = f"Former {last.title}" if last else "Someone who has left"
    new_name, new_email = former[: User._meta.get_field("name").max_length], f"{user.pk}{ERASED}"
    instead = {user.name: new_name, user.email: new_email}
    means_others = _may_mean_others(user)
    qualifications.delete(user.qualifications.all())
    user.grants_received.not_ended().update(ends_on=timezone.localdate())
    user.grants_received.update(name="Someone who has left")  # instead of the name that was typed
    earlier = user.emails.exclude(address__in=User.objects.values("email")).values("address")
    Email.objects.filter(Q(sender=user) | Q(reply_to__in=earlier)).update(reply_to="")
    guarded = _tables_with_triggers()
    _set_triggers("DISABLE", guarded)
    number = _delete_what_is_theirs(user) + Email.objects.filter(pk__in=to_addresses).delete()[0]
    for lines, name in names_in_history:
        number += _replace_in(lines, HistoryLine._meta.get_field("text"), name, new_name)
    number += HistoryLine.objects.filter(actor=user).update(actor_name=new_name)  # also under a former name
    corrections = LogEntry.objects.filter(content_type=ContentType.objects.get_for_model(User), object_id=user.pk)
    number += corrections.update(object_repr=new_name)
    user.posts.update(name="")
    number += sum(_replace(rows, user, instead, means_others=means_others) for rows in found if rows.exists())
    user.name, user.email, user.is_active = new_name, new_email, False
    user.set_unusable_password()
    user.save()
    _set_triggers("ENABLE", guarded)
    return number


def _refuse_while_in_post(user):
    if post := user.posts.not_ended().filter(accepted_at__isnull=False).first():
        raise ValidationError(f"{user} is {post.title}. Remove them from that role first.")


def _offers_to(user):
    """The posts and grants of `user` that haven't ended, to notice new ones and invitations that are sent again."""
    return {*user.posts.not_ended().values_list("pk", "offered_at"), *user.grants_received.not_ended()}


def _names_in_history(user):
    """[(history of posts or qualifications of `user`, a name that means them there)]: their own, and the one
    that was typed to invite them. The longest comes first, or replacing "Ann" would leave the rest of "Ann Lee"."""
    posts = user.posts.all()
    names = [(HistoryLine.objects.filter(about=label_of(post)), post.name) for post in posts if post.name]
    if not _may_mean_a_thing(user):
        theirs = [label_of(row) for row in [*posts, *user.qualifications.all()]]
        lines = HistoryLine.objects.filter(about__in=theirs)
        names += [(lines.filter(text__contains=name), name) for name in with_either_apostrophe(user.name)]
    return sorted(names, key=lambda pair: -len(pair[1]))


def _fields_with_names(model):
    return [field for field in text_fields(model) if f"{field.model.__name__}.{field.name}" not in NO_NAMES]


def _rows_that_may_name(user, model):
    """The rows of `model` that contain the name or address of `user` now, and any with a later id."""
    ids = model.objects.order_by().values_list("pk", flat=True)
    last = ids.order_by("pk").last()
    if last is None:
        return model.objects.all()
    names_them = Q()
    for field in _fields_with_names(model):
        for text in _spellings(user.name, field) | _spellings(user.email, field):
            names_them |= Q(**{f"{field.name}__icontains": text})
    return model.objects.filter(Q(pk__in=list(ids.filter(names_them))) | Q(pk__gt=last))


def _tables_with_triggers():
    with connection.cursor() as cursor:
        cursor.execute("SELECT DISTINCT tgrelid::regclass::text FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1")
        return [table for (table,) in cursor.fetchall()]


def _set_triggers(state, tables):
    with connection.cursor() as cursor:
        cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")  # a table can't be altered while it has anything to check
        for table in tables:
            cursor.execute(f"ALTER TABLE {table} {state} TRIGGER USER")


def _emails_to_addresses(user):
    """Emails that went to an address of the person, perhaps an earlier one, and not to their account: invitations, and
    the news that their address has changed."""
    invited = Q(template="clusters/people/emails/invitation", about__in=[label_of(post) for post in user.posts.all()])
    grants = [label_of(grant) for grant in user.grants_received.all()]
    invited |= Q(template="clusters/grants/emails/invitation", about__in=grants)
    notices = ["account/email/email_changed", "account/email/email_corrected"]
    changed = Q(template__in=notices, body__regex=by_itself(str(as_typed(user.email))))
    changed &= ~Q(address=user.email)  # that went to whoever had the address before them
    return Email.objects.filter(invited | changed, recipient=None)


def _delete_what_is_theirs(user):
    """Delete emails to the person, and rows that would go with their account: calendar addresses, keys, sessions."""
    number = user.emails.all().delete()[0]
    for relation in relations():
        if relation.on_delete is models.CASCADE:
            number += relation.related_model.objects.filter(**{relation.field.name: user}).delete()[0]
    return number


def _may_mean_others(user):
    """Whether the person's name may also stand for someone or something else. They typed it themselves; unless they
    joined, whoever invited them did."""
    return not user.has_joined or _may_mean_a_thing(user) or _any_called(user.name, User.objects.exclude(pk=user.pk))


def _may_mean_a_thing(user):
    """Whether their name may stand for a thing, such as "May", "Head teacher" or a school named after someone."""
    words = user.name.split()
    if len(words) < 2 or words[0].islower() or words[-1].islower() or re.search(r"\b\d", user.name):
        return True
    if any(user.name.lower() in job.label.lower() for job in Job):
        return True
    return any(_any_called(user.name, model.objects) for model in (School, Group, LocalAuthority))


def _any_called(name, rows):
    spellings = with_either_apostrophe(name)
    return any(rows.filter(name__icontains=each, name__regex=by_itself(each)).exists() for each in spellings)


def _rows_of_namesakes(user):
    """{model: rows} of staff with the same name, at schools where the person never worked."""
    own = user.posts.exclude(school=None).values("school")

    def same_name(column):
        return reduce(or_, [Q(**{f"{column}__iexact": name}) for name in with_either_apostrophe(user.name)])

    return {
        Qualification: Qualification.objects.filter(same_name("name")).exclude(school__in=own),
        Place: Place.objects.filter(same_name("typed_name")).exclude(school__in=own),
        Answer: Answer.objects.filter(same_name("substitute")).exclude(school__in=own),
        Attendance: Attendance.objects.filter(same_name("name")).exclude(school__in=own),
        SharedPerson: SharedPerson.objects.filter(same_name("person_name")).exclude(employer__in=own),
    }


def _replace(rows, user, instead, *, means_others):
    """Replace the person's name and address in every text of `rows` as `instead` says. Returns in how many places.

    In rows that don't lead to the person, the name must have the same capitals, and stays if it `means_others`. The
    address stays in payment details, which are printed on invoices: it may be one such as office@ that is still in use.
    """
    model = rows.model
    rows = rows.exclude(pk=user.pk) if model is User else rows
    if (namesakes := _rows_of_namesakes(user).get(model)) is not None:
        rows = rows.exclude(pk__in=namesakes)
    to_user = [Q(**{field.name: user}) for field in model._meta.concrete_fields if field.related_model is User]
    theirs = rows.filter(reduce(or_, to_user)) if to_user else rows.none()
    number = 0
    for field in _fields_with_names(model):
        for name in _spellings(user.name, field):
            same_capitals = rows.filter(**{f"{field.name}__regex": re.escape(name)})
            number += _replace_in(theirs if means_others else theirs | same_capitals, field, name, instead[user.name])
        for address in () if field.name == "pay_to" else _spellings(user.email, field):
            number += _replace_in(rows, field, address, instead[user.email])
    return number


def _spellings(text, field):
    """How `text` may be written in the column `field`. An email is Markdown, in which "O'Neil" has a backslash."""
    spellings = with_either_apostrophe(text)
    if field == Email._meta.get_field("body"):
        spellings |= {str(as_typed(each)) for each in spellings}
    return spellings - {""}


def _replace_in(rows, field, text, new):
    return replace(rows.filter(**{f"{field.name}__icontains": text}), field, by_itself(text), new)
