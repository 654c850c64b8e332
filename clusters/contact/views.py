"""Writing to the organisers of a group, for anyone."""

from django.shortcuts import get_object_or_404
from django.views.decorators.cache import never_cache

from accounts import attempts
from clusters import members
from clusters.contact import actions
from clusters.contact.forms import ContactForm
from clusters.models import Group
from common.guards import public
from common.pages import form_page
from common.wording import listed


@public
@never_cache
def contact(request, slug):
    """Write to those who organise the group, without learning who they are."""
    group = get_object_or_404(Group.objects.active().for_guard(), slug=slug)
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
