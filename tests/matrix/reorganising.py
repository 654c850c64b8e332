"""Pages by which councils are reorganised."""

from datetime import timedelta

from django.utils import timezone

from clusters.reorganisations import actions
from tests import factories
from tests.matrix.outcomes import table

PAGES = table(
    """
                        anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
add_council             in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
change_council          in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
move_reorganisation     in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
place_groups            in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
reorganisation          in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
reorganisation_part     in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
reorganise              in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
take_back_agreement     in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
withdraw_reorganisation in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:reorganised    yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
"""
)


def stage(cast):
    """Ashworth plans to give schools to Nearby, and Nearby to Ashworth."""
    day, nearby = timezone.localdate() + timedelta(days=30), factories.authority("803", "Nearby")
    ours, theirs = [actions.plan(each, takes_effect_on=day, by=cast.officer) for each in (cast.ashworth, nearby)]
    actions.give(ours, nearby, schools=[cast.moss_bank], by=cast.officer)
    actions.give(theirs, cast.ashworth, takes_rest=True, by=cast.officer)
    return {
        "code": cast.ashworth.code,
        **dict.fromkeys(PAGES, ours.pk),
        "change_council": ours.parts.get(authority=nearby).pk,
        **dict.fromkeys(["reorganisation_part", "take_back_agreement"], theirs.parts.get(authority=cast.ashworth).pk),
    }
