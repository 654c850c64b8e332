"""Schools of the North cluster that help each other: one pair has finished, one school waits for offers."""

from decimal import Decimal

from clusters import actions as groups
from clusters import members
from devtools.demo.lookup import holder, on, school_day
from partnerships.models import HelpDay, HelpRequest
from partnerships.support import actions

CHANGED = {
    "title": "Maths without worksheets",
    "changed": "Our year 3 teachers came for two days. They now start each lesson with ten minutes of talk.",
    "figure": "41% to 63% of the class know their tables",
}


def build(made):
    north = made["North primary cluster"]
    moss_bank, *others = members.member_schools(north).filter(urn__gte=990001).order_by("urn")
    helper = next(school for school in others if school.posts.current().accepted().filter(job="head").exists())
    ruth, neighbour = holder(moss_bank.urn), holder(helper.urn)
    with on(school_day(-45)):
        groups.use(north, ["plan", "support", "stories"], by=ruth)
        actions.set_strengths(moss_bank, ["Maths in years 3 and 4", "Outdoor learning"], by=ruth)
        asked = HelpRequest(group=north, school=helper, theme="Maths", text="Few children in year 3 know their tables.")
        (offer,) = actions.ask(asked, [moss_bank], by=neighbour).offers.all()
        actions.offer(offer, text="Come and see Daniel teach, and talk it through afterwards.", by=ruth)
        actions.accept(offer, by=neighbour)
    with on(school_day(-30)):
        day = HelpDay(offer=offer, on=school_day(-31), days=Decimal(2), what="Two days in year 3")
        actions.record_visit(day, by=neighbour)
    with on(school_day(-10)):
        actions.write(offer, **CHANGED, school=helper, by=neighbour)
        actions.write(offer, **CHANGED, school=moss_bank, by=ruth)
    with on(school_day(-1)):  # on one day: the request would expire over the summer holidays
        text = "Lunchtimes are noisy and end in arguments. We’d like to see a school where they are calm."
        asked = HelpRequest(group=north, school=moss_bank, theme="Behaviour", text=text)
        (offer,) = actions.ask(asked, [helper], by=ruth).offers.all()
        actions.offer(offer, text="Spend a lunchtime with us. Our midday staff would love to show you.", by=neighbour)
