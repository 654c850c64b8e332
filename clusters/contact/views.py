"""Writing to the organisers of a group, which anyone can do, and to everyone in it."""

from allauth.core import ratelimit
from django.core.exceptions import ValidationError
from django.views.decorators.cache import never_cache

from accounts import attempts
from clusters import members
from clusters.contact import actions
from clusters.contact.forms import ContactForm, WriteToAllForm
from clusters.models import Group
from clusters.permissions.guard import gone_or_hidden, requires
from clusters.permissions.table import Permission
from clusters.schools.models import in_number
from common.guards import public
from common.pages import form_page
from common.templatetags.kit import MOST_MARKS
from common.wording import listed


@public
@never_cache
def contact(request, slug):
    """Write to those who organise the group, without learning who they are."""
    try:
        group = Group.objects.active().for_guard().get(slug=slug)
    except Group.DoesNotExist:
        return gone_or_hidden(request)
    readers, are_officers = actions.readers_of(group)
    schools = members.member_schools(group)
    titles = members.job_titles(readers, schools)
    roles = dict.fromkeys(
        titles.get(reader.pk, "Governance officer" if are_officers else "Organiser") for reader in readers
    )
    known = {"name": request.user.name, "email": request.user.email} if request.user.is_authenticated else {}

    def send(form):
        attempts.refuse_too_many(request, "contact", f"{group.pk}:{form.cleaned_data['email']}")
        actions.send_message(group, **form.cleaned_data)

    refusal = ""
    if not readers:
        refusal = f"There’s nobody at {group} to read your message at the moment. Ask one of its schools instead: "
        refusal += listed([f"{school}, {school.telephone or school.postcode}" for school in schools] or ["it has none"])
    return form_page(
        request,
        ContactForm(request.POST or None, initial=known),
        send,
        title=f"Contact {group}",
        lead=f"Nobody organises {group} at the moment, so the council reads your message." if are_officers else "",
        happens=[f"Your message goes to: {'; '.join(roles)}", "You’ll get the reply by email"],
        button="Send the message",
        refusal=refusal,
        done="Your message is on its way. If you hear nothing within two weeks, look in your junk mail.",
        back=group,
    )


@requires(Permission.GROUP_WRITE_TO_ALL, on=Group)
def write_to_all(request, group):
    """Email everyone in the group."""
    told = list(members.who_is_told(group))
    is_alone = all(person == request.user for person in told)

    def send(form):
        if not ratelimit.consume(request, action="write_to_all", key=f"{group.pk}:{request.user.pk}"):
            raise ValidationError("You’ve sent this group too many messages. Wait an hour, then send it")
        actions.write_to_all(group, **form.cleaned_data, by=request.user)

    return form_page(
        request,
        WriteToAllForm(request.POST or None),
        send,
        title=f"Write to everyone in {group}",
        warnings=_unreached_schools(group, told),
        happens=[
            "It’s sent straight away, and you can’t take it back",
            f"A copy and any replies go to {request.user.email}",
        ],
        told=told,
        button="Send the message",
        refusal=group.why_closed or ("Nobody else in this group has signed up yet." if is_alone else ""),
        done="Your message is on its way.",
        back=group,
        back_label="Back without sending",
    )


def _unreached_schools(group, told):
    """The page's warnings: one if any school has nobody who is `told`."""
    seated, told = members.seated_posts(group), set(told)
    missed = [school for school, posts in seated.items() if not any(post.user in told for post in posts)]
    if not missed:
        return []
    which = in_number(missed) if len(missed) > MOST_MARKS else listed([school.short_name for school in missed])
    return [f"This won’t reach {which}, where nobody in this group has signed up yet. Please contact them."]
