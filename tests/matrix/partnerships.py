"""Pages of partnerships. The lead is organiser of the partnership, and nothing else anywhere."""

from django.utils import timezone

from documents import pictures
from partnerships.fees import actions as fees
from partnerships.models import FeeScheme, HelpRequest, Measure, Move, NeedsAudit, Notice, Priority, Question, Story
from partnerships.stories import actions as stories
from tests import factories
from tests.documents.files import checked, photo
from tests.matrix import outcomes
from tests.matrix.outcomes import table

PEOPLE = {name: who.replace("of_cluster", "of_partnership") for name, who in outcomes.PEOPLE.items()} | {"lead": "lead"}
"""Those who hold an office, or were granted something, hold it of the partnership."""

PAGES = table(
    """
                               anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off lead
partnerships:accept_help       in   -   -    -   -   -   yes  no   no  -     -    -     -     -    -     -   -   -
partnerships:ask_for_help      in   -   -    -   no  no  yes  no   yes no    no   no    no    -    -     -   no  no
partnerships:close_help_request in   -   -    -   -   -   yes  -    -   -     -    -     -     -    -     -   -   -
partnerships:help_offer        in   -   -    -   -   -   yes  yes  yes -     -    -     -     -    -     -   -   -
partnerships:record_visit      in   -   -    -   -   -   yes  yes  yes -     -    -     -     -    -     -   -   -
partnerships:remove_visit      in   -   -    -   -   -   yes  yes  yes -     -    -     -     -    -     -   -   -
partnerships:strengths         in   no  no   no  no  no  yes  no   no  no    no   no    no    no   no    no  no  no
partnerships:support           in   -   -    -   yes yes yes  yes  yes yes   yes  yes   yes   -    -     -   yes yes
partnerships:write_what_changed in   -   -    -   -   -   yes  yes  yes -     -    -     -     -    -     -   -   -
partnerships:add_schools       in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   yes yes
partnerships:answer_audit      in   -   -    -   yes yes yes  yes  yes no    no   no   no    -    -     -   no  no
partnerships:audit             in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:audits            in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:change_measure    in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:change_priority   in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:change_question   in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:change_story      in   -   -    -   no  no  yes  no   no  yes   no   no   no    -    -     -   no  yes
partnerships:choose_tallies    in   -   -    -   no  no  no   no   no  yes   no   no    no    -    -     -   no  yes
partnerships:enter_numbers     in   -   -    -   yes no  yes  yes  yes no    no   no    no    -    -     -   no  no
partnerships:numbers           in   -   -    -   yes yes yes  yes  yes yes   yes  yes   yes   -    -     -   yes yes
partnerships:change_audit      in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:close_audit       in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:clusters          in   -   -    -   no  no  no   no   no  no    no   no   no    -    -     -   yes no
partnerships:collect_fee       in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:constitution      in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:describe          in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:end_membership    in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   yes yes
partnerships:enter_plan        in   -   -    -   yes yes yes  yes  yes no    no   no    no    -    -     -   no  no
partnerships:fee               in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:fee_scheme        in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:figures           in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:list              yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes yes
partnerships:measure           in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:measures          in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:membership        in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:move_priority     in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:move_question     in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:add_move          in   -   -    -   yes no  yes  yes  yes no    no   no    no    -    -     -   no  no
partnerships:move              in   -   -    -   yes -   yes  yes  yes -     -    -     -     -    -     -   -   -
partnerships:moves             in   -   -    -   yes yes yes  yes  yes yes   yes  yes   yes   -    -     -   yes yes
partnerships:remove_move       in   -   -    -   yes -   yes  yes  yes -     -    -     -     -    -     -   -   -
partnerships:new_measure       in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:new_priority      in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:new_question      in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:new_working_party in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:notice            in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:notices           in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes yes
partnerships:open_audit        in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:post_notice       in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes -
partnerships:priorities        in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:moved             yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes yes
partnerships:how_we_work       yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes yes
partnerships:questions         in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:remove_measure    in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:remove_priority   in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:remove_question   in   -   -    -   no  no  no   no   no  yes   no   no   no    -    -     -   no  yes
partnerships:set_up            in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes -
partnerships:share_story       in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:stories           in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:picture           in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:small_picture     in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:add_picture       in   -   -    -   no  no  yes  no   no  yes   no   no   no    -    -     -   no  yes
partnerships:remove_picture    in   -   -    -   -   -   yes  -    -   yes   -    -    -     -    -     -   -   yes
partnerships:story             in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes yes
partnerships:try_story         in   -   -    -   yes yes yes  yes  yes no    no   no    no    -    -     -   no  no
partnerships:withdraw_notice   in   -   -    -   no  no  no   no   no  no    no   no   no    -    -     -   yes no
partnerships:withdraw_story    in   -   -    -   -   -   yes  -    -   yes   -    -    -     -    -     -   -   yes
""",
    PEOPLE,
)


def stage(cast):
    """A partnership of the two schools of Ashworth in which the outsider has no part."""
    partnership = cast.partnership
    question = Question.objects.create(group=partnership, text="What does it cost?", answer="Nothing")
    priority = Priority.objects.create(group=partnership, title="Reading", reason="Results", year=2026)
    day = "2030-01-14"
    audit = NeedsAudit.objects.create(group=partnership, year=2027, closes_on=day, opened_by=cast.lead)
    story = Story.objects.create(group=partnership, title="Reading", text="Well", shared_by=cast.member)
    notice = Notice.objects.create(authority=cast.ashworth, title="Grants", text="Apply", posted_by=cast.officer)
    notice.groups.add(partnership)
    measure = Measure.objects.create(group=partnership, title="Attendance", source="The register")
    FeeScheme.objects.create(group=partnership, school_pence=15_000)
    fees.collect(partnership, year=2026, seen_pence=30_000, by=cast.lead)
    factories.working_party(partnership)
    asked = HelpRequest.objects.create(
        group=partnership, school=cast.moss_bank, theme="Maths", text="Tables", asked_by=cast.member
    )
    schools = {"school": cast.moss_bank, "next_school": cast.brook_lane}
    move = Move.objects.create(group=partnership, year=2026, **schools)
    now = timezone.now()
    offer = asked.offers.create(school=cast.brook_lane, offered_by=cast.organiser, offered_at=now, accepted_at=now)
    shelf = pictures.drawn_anew(checked("shelf.jpg", photo()))
    stories.add_picture(story, shelf, shows="A shelf", by=cast.member)
    of_story = ["change_story", "story", "try_story", "withdraw_story"]
    of_story += ["picture", "small_picture", "add_picture", "remove_picture"]
    of_offer = ["accept_help", "help_offer", "record_visit", "remove_visit", "write_what_changed"]
    return {
        "slug": partnership.slug,
        "school": cast.moss_bank.pk,
        "partnerships:close_help_request": asked.pk,
        **dict.fromkeys(["partnerships:move", "partnerships:remove_move"], move.pk),
        **dict.fromkeys([f"partnerships:{name}" for name in of_offer], offer.pk),
        "code": cast.ashworth.code,
        "partnerships:change_priority": priority.pk,
        "partnerships:move_priority": priority.pk,
        "partnerships:remove_priority": priority.pk,
        **{f"partnerships:{page}": audit.pk for page in ("answer_audit", "audit", "change_audit", "close_audit")},
        **dict.fromkeys(["partnerships:notice", "partnerships:withdraw_notice"], notice.pk),
        **dict.fromkeys([f"partnerships:{name}" for name in of_story], story.pk),
        "partnerships:change_measure": measure.pk,
        "partnerships:figures": measure.pk,
        "partnerships:measure": measure.pk,
        "partnerships:remove_measure": measure.pk,
        "partnerships:change_question": question.pk,
        "partnerships:move_question": question.pk,
        "partnerships:remove_question": question.pk,
        "partnerships:end_membership": partnership.memberships.get(school=cast.moss_bank).pk,
    }
