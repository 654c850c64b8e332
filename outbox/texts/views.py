"""Where a person gets texts."""

from django.conf import settings

from common.guards import public, signed_in
from common.pages import form_page
from outbox.texts import actions
from outbox.texts.forms import MobileForm


@signed_in
def mobile(request):
    """Choose to get texts, or stop them."""
    chosen = getattr(request.user, "mobile", None)
    if chosen and not settings.NOTIFY_KEY:
        return form_page(
            request,
            None,
            lambda _: actions.stop(by=request.user),
            title=f"Remove {chosen}?",
            lead="This portal doesn’t send texts at the moment.",
            button="Remove it",
            stops=True,
            done="Your number has been removed.",
            back="accounts:settings",
            back_name="Your account",
        )
    return form_page(
        request,
        MobileForm(request.POST or None, initial={"number": chosen}),
        lambda form: actions.choose(**form.cleaned_data, by=request.user),
        title="Texts to your phone",
        lead="We text you only when something needs an answer within a day, such as cover for tomorrow.",
        happens=[
            "We’ll text you a link now. Open it within 3 days to confirm your number",
            *([f"If you enter another number, texts to {chosen} stop now"] if chosen and chosen.confirmed_at else []),
            "Nobody else sees your number",
        ],
        button="Text me the link",
        instead=("Stop the texts", lambda _: actions.stop(by=request.user), "You won’t get any more texts.")
        if chosen
        else None,
        refusal="" if settings.NOTIFY_KEY else "This portal doesn’t send texts.",
        done="We’re sending you a text. Open the link in it.",
        back="accounts:settings",
        back_name="Your account",
    )


@public
def confirm_mobile(request, token):
    """Where the link in the first text leads. Nobody is signed in by it."""
    mobile = actions.mobile_of(token)
    if_unasked = "If you didn’t ask for this, close this page. You won’t get any more texts"
    return form_page(
        request,
        None,
        lambda _: actions.confirm(mobile),
        title=f"Get texts at {mobile}?" if mobile else "This link no longer works",
        lead="Only when something needs an answer within a day. You can stop them in your account." if mobile else "",
        happens=[if_unasked] if mobile and not mobile.confirmed_at else [],
        button="Yes, text me",
        refusal="" if mobile else "Enter your number again in your account.",
        done=f"You’ll now get texts at {mobile}.",
        back="home",
    )
