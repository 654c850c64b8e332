"""A request for cover, and someone who covers."""

import pytest

from resources.cover import actions


@pytest.fixture
def request_(cast, need, site_manager):
    """What Moss Bank's business manager asks for; Brook Lane's site manager could come."""
    return actions.ask(need(), by=cast.sbm)


@pytest.fixture
def accepted(cast, request_, site_manager):
    """The same, accepted by Brook Lane."""
    return actions.accept(request_, school=cast.brook_lane, person=site_manager, by=cast.lender)
