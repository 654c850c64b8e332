"""Pages that anyone may open, and pages of a signed-in person's own."""

from meetings.answers.links import answer_link
from meetings.links import reply_link
from meetings.models import CalendarAddress, Decision, Meeting, Poll
from outbox import actions as outbox
from outbox import delivery
from outbox.models import Email
from tests.matrix import meetings
from tests.matrix.outcomes import table

# Pages with a token ask for nothing else: whoever has the email, or the calendar's address, is let in. The invitation
# is one that was never written, and no organisation signs people in. Sending an email again is a press of a button,
# which nobody can open as a page. Nobody in the cast has a way to confirm who they are, which a new address takes.
PAGES = table(
    """
                                  anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
accessibility                     yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
account_confirm_login_code        in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
mfa_authenticate                  in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
account_email                     in   no  no   no  no  no  no   no   no  no    no   no   no    no   no    no  no
mfa_activate_totp                 in   no  no   no  no  no  no   no   no  no    no   no   no    no   no    no  no
mfa_download_recovery_codes       in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
account_logout                    yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:open_invitation          yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:join                     -    -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   -
accounts:name                     in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
accounts:stay                     in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
accounts:settings                 in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:contact                  yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:declare                  in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:find                     yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
group                             yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:clusters_and_schools     yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:clusters_and_schools_csv yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:request_group            yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
clusters:school                   yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
cookies                           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
council_colours                   yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
preview                           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
sitemap                           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
healthz                           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
metrics                           -    -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   -
meetings:answer_by_email          yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:answer_poll_by_email     yes yes yes yes yes yes yes yes yes yes yes yes  yes   yes  yes   yes yes
meetings:answered                 yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:answered_ics             yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:reply_by_email           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:views_by_email           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
calendar_feed                     yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
openid_connect_callback           -    -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   -
openid_connect_login              -    -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   -
openid_connect_logout             -    -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   -
outbox:detail                     in   -   -    -   -   -   yes  -    -   -     -    -    -     -    -     -   -
outbox:confirm_mobile             yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
outbox:mobile                     in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
outbox:list                       in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
outbox:send_again                 in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
outbox:sent                       in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
outbox:unsubscribe                yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
own_data                          in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
privacy                           yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
readyz                            yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
robots                            yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
"""
)


def stage(cast):
    """An email from the organiser to the head teacher of Moss Bank, who may answer for a meeting by a link."""
    stage = meetings.stage(cast)
    outbox.send("outbox/emails/foot", to=[cast.member], by=cast.organiser, about=cast.cluster)
    answer = _token_of(answer_link(Meeting.objects.get(pk=stage["meetings"]), cast.moss_bank, cast.member))
    poll = Poll.objects.get(pk=stage["meetings:poll"])
    reply = _token_of(reply_link(Decision.objects.get(meeting__group=cast.cluster), cast.moss_bank, cast.member))
    return stage | {
        "school": cast.moss_bank.pk,
        "code": cast.ashworth.code,
        "provider_id": "council",
        "clusters:open_invitation": "never-written",
        "outbox": Email.objects.to(cast.member).get().pk,
        "outbox:confirm_mobile": "never-written",
        "outbox:unsubscribe": _token_of(delivery.unsubscribe_url(cast.member)),
        "meetings:answer_by_email": answer,
        "meetings:answer_poll_by_email": _token_of(reply_link(poll, cast.moss_bank, cast.member)),
        "meetings:answered": answer,
        "meetings:reply_by_email": reply,
        "meetings:answered_ics": answer,
        "meetings:views_by_email": answer,
        "calendar_feed": CalendarAddress.objects.add(cast.member),
    }


def _token_of(url):
    return url.rstrip("/").rpartition("/")[2]
