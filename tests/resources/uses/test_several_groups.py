"""Two schools that help each other through more than one group."""

from datetime import UTC, datetime
from decimal import Decimal

from resources.cover import actions as cover
from resources.uses import actions
from tests.resources.helpers import at


def test_each_group_s_cover_goes_into_its_own_accounts(cast, need, now):
    groups = {14: cast.cluster, 15: cast.partnership}
    asked = [cover.ask(need(day=day, group=group, qualification=""), by=cast.sbm) for day, group in groups.items()]
    for request in asked:
        cover.accept(request, school=cast.brook_lane, name="Ann", by=cast.lender)
    now.move_to(at(20, 9))
    for request in asked:
        for by in (cast.sbm, cast.lender):
            actions.state(request, quantity=Decimal(3), by=by)
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))

    invoices = actions.charge(cast.moss_bank)

    assert {invoice.group for invoice in invoices} == set(groups.values())
