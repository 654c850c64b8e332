"""Two people edit the same row: what each of them changed is kept, and what both changed is asked."""

import pytest

from clusters import actions as groups
from clusters.forms import ClusterForm
from clusters.models import Group
from common import editing
from tests.forms import sent


@pytest.fixture
def cluster(cast):
    return Group.objects.get(pk=cast.cluster.pk)


def opened(cluster, **typed):
    """What a browser sends from a page that was opened now, with what was `typed`."""
    return sent(ClusterForm(instance=cluster), **typed)


def save(cast, data):
    """Send `data` as the view does; return the form."""
    form = ClusterForm(data, instance=Group.objects.get(pk=cast.cluster.pk))
    if form.is_valid():
        groups.change(form.instance, seen=form.seen, by=cast.officer)
    return form


def test_changes_to_different_fields_are_both_kept(cast, cluster):
    first, second = opened(cluster, area="Upper valley"), opened(cluster, purpose="To share what works")

    assert save(cast, first).is_valid()
    assert save(cast, second).is_valid()

    cluster.refresh_from_db()
    assert (cluster.area, cluster.purpose, cluster.version) == ("Upper valley", "To share what works", 3)


@pytest.mark.parametrize(("keep", "purpose"), [("yours", "The second purpose"), ("theirs", "The first purpose")])
def test_what_both_changed_is_asked(cast, cluster, keep, purpose):
    first, second = opened(cluster, purpose="The first purpose"), opened(cluster, purpose="The second purpose")
    save(cast, first)

    form = save(cast, second)

    assert form.both_changed == [
        {"name": "purpose", "label": "Purpose", "yours": "The second purpose", "theirs": "The first purpose"}
    ]
    assert form["purpose"].value() == "The second purpose"
    cluster.refresh_from_db()
    assert cluster.purpose == "The first purpose"

    answered = form.data.copy()
    answered["keep_purpose"] = keep
    assert save(cast, answered).is_valid()
    cluster.refresh_from_db()
    assert cluster.purpose == purpose


def test_ticked_boxes_are_told_by_their_labels(cast, cluster):
    first, second = opened(cluster, seats=["head", "sbm"]), opened(cluster, seats=["head", "deputy"])
    save(cast, first)

    (asked,) = save(cast, second).both_changed

    assert (asked["yours"], asked["theirs"]) == (
        "Head teacher, Deputy or assistant head",
        "Head teacher, School business manager",
    )


def test_whoever_saves_at_the_same_moment_is_refused(cast, cluster):
    first, second = opened(cluster, purpose="The first purpose"), opened(cluster, purpose="The second purpose")
    form = ClusterForm(second, instance=cluster)
    assert form.is_valid()
    save(cast, first)

    with pytest.raises(editing.Overtaken, match="Someone else saved this at the same moment"):
        groups.change(form.instance, seen=form.seen, by=cast.officer)
