"""The menu at the top of every page says where its reader works."""

from clusters.templatetags.may import workplace
from tests import factories


def test_the_school_or_how_many(cast):
    assert (workplace(cast.member), workplace(cast.officer)) == ("Moss Bank", "Governance officer")

    factories.post(cast.third, cast.moss_bank)

    assert workplace(cast.third) == "2 schools"
