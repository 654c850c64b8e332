"""An invitation to each kind of place."""

import pytest

from clusters.people import actions
from clusters.permissions.table import Job

NEW = "new@schools.example"


@pytest.fixture
def invite(cast):
    """Invite someone new to be deputy at Moss Bank: `invite(job=…)`."""

    def invited(place=None, **said):
        asked = {"email": NEW, "name": "Jo Smith", "job": Job.DEPUTY, "by": cast.officer, **said}
        return actions.offer(place or cast.moss_bank, **asked)

    return invited


@pytest.fixture(params=["school", "group"])
def post(request, cast, invite):
    """The post of someone new who has not answered: deputy at Moss Bank, or clerk of the cluster."""
    return invite() if request.param == "school" else invite(cast.cluster, job=Job.CLERK)


@pytest.fixture
def organising(cast):
    """What makes the head teacher of Brook Lane the only organiser of the cluster."""
    return cast.organiser.posts.in_groups().select_related("group", "user").get()
