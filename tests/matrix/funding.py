"""Pages of the money that a group awards. The draft and the request are of the head teacher of Moss Bank."""

from funding.models import Question
from funding.results import actions as results
from tests.funding.conftest import give_money
from tests.matrix.outcomes import table

PAGES = table(
    """
                            anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
funding:answer_disagreement in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  yes
funding:answer_panel        in   -   -    -   -   -   yes  -    -   -     -    -     -     -    -     -   -
funding:area                in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
funding:area_csv            in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
funding:ask                 in   -   -    -   yes yes yes  yes  yes no    no   no   no    -    -     no  no
funding:budget              in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:change_budget       in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     no  yes
funding:change_round        in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  no
funding:choose_panel        in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  no
funding:decide              in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:declare             in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:disagree            in   -   -    -   yes no  yes  no   no  no    no   no   no    -    -     no  no
funding:give                in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
funding:group               in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   no   no    yes yes
funding:move_award          in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  no
funding:move_request        in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  no
funding:new_budget          in   -   -    -   no  no  no   no   yes no    no   yes  no    no   no    no  yes
funding:pay                 in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     no  yes
funding:new_round           in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  no
funding:plan_rounds         in   -   -    -   no  no  no   no   yes yes   yes  no   no    -    -     no  no
funding:questions           in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
funding:remark              in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:remove_budget       in   -   -    -   no  no  no   no   yes no    no   yes  no    -    -     no  yes
funding:remove_name         in   -   -    -   no  no  no   no   yes yes   yes  no   no    no   no    no  no
funding:remove_question     in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
funding:remove_review       in   -   -    -   yes no  yes  no   no  no    no   no   no    -    -     no  no
funding:request             in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:review              in   -   -    -   yes no  yes  no   no  no    no   no   no    -    -     no  no
funding:take_back           in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:vote                in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     yes yes
funding:what_worked         in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   no   no    yes yes
funding:withdraw            in   -   -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
funding:write               in   -   -    -   yes -   yes  -    -   -     -    -    -     -    -     -   -
"""
)

OF_AWARD = ["answer_disagreement", "disagree", "move_award", "remove_review", "review"]
OF_REQUEST = ["decide", "declare", "move_request", "remark", "request", "take_back", "vote"]


def stage(cast):
    """The cluster has £10,000.00 and a panel in three weeks."""
    money = give_money(cast)
    draft, sent, member = money.draft(), money.request(), money.sits(cast.member)
    awarded = money.award(money.request(), by=cast.of_cluster.chair)
    results.disagree(awarded, text="It is urgent", by=cast.member)
    question = Question.objects.create(authority=cast.ashworth, text="Is there a plan?")
    return {
        "slug": cast.cluster.slug,
        "funding": money.budget.pk,
        "funding:change_round": money.round.pk,
        "funding:answer_panel": member.pk,
        **dict.fromkeys([f"funding:{name}" for name in OF_AWARD], awarded.pk),
        "funding:remove_question": question.pk,
        "code": cast.ashworth.code,
        **dict.fromkeys([f"funding:{name}" for name in OF_REQUEST], sent.pk),
        "funding:write": draft.pk,
        "funding:withdraw": draft.pk,
    }
