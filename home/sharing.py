"""What a school gave others and got from them in a school year. Only its own leaders read it: nobody is ranked."""

from collections import Counter
from datetime import date, timedelta

from django.db.models import Count, DecimalField, F, Q, Sum
from django.db.models.functions import Round
from django.utils import timezone

from common import dates
from partnerships import years
from partnerships.models import HelpDay
from resources.models import Booking, CoverRequest
from training.models import Place

ROWS = ["Cover, in hours", "Rooms, in hours", "Trips in vehicles", "Miles in vehicles", "Bookings of other things"]
ROWS += ["Places on courses", "Help, in days"]
AGREED = Q(agreed_at__isnull=False)
PENCE = Round(F("rate_pence") * F("used_quantity"), output_field=DecimalField())  # each use, as it is charged
CHARGED = AGREED & Q(recharge__invoice__credit_note=None)
HOUR = timedelta(hours=1)


def page_of(school, chosen=""):
    """All that the template needs about the school year `chosen`, such as "2025"; by default this one."""
    year = years.shown(chosen)
    begins, ends = (dates.midnight(date(each, 9, 1)) for each in (year, year + 1))
    during = {"starts_at__gte": begins, "starts_at__lt": min(ends, timezone.now())}
    given, got = Counter(), Counter()
    for count in (_count_cover, _count_bookings, _count_places):
        count(school, during, given, got)
    days = HelpDay.objects.of_schools([school], since=begins.date()).filter(on__lt=ends.date()).by_school()[school.pk]
    given["Help, in days"], got["Help, in days"] = days["given"], days["received"]
    return {
        "school": school,
        "year": years.label(year),
        "picks": years.picks(year),
        "rows": [(name, given[name], got[name]) for name in ROWS if given[name] or got[name]],
        "charged": (round(given["pence"]), round(got["pence"])),
    }


def _count_cover(school, during, given, got):
    agreed = CoverRequest.objects.filter(Q(lender=school) | Q(school=school), AGREED, **during).order_by()
    sums = agreed.values_list("lender").annotate(Sum("used_quantity"), pence=Sum(PENCE, filter=CHARGED))
    for lender, hours, pence in sums:
        side = given if lender == school.pk else got
        side.update({"Cover, in hours": hours, "pence": pence or 0})


def _count_bookings(school, during, given, got):
    booked = Booking.objects.any_of(Q(resource__owner=school), Q(school=school)).used().filter(**during)
    booked = booked.exclude(school=F("resource__owner")).order_by().values_list("resource__owner", "resource__kind")
    miles = Sum("used_quantity", filter=AGREED & Q(rate_unit="mile"))
    for owner, kind, number, time, driven, pence in booked.annotate(
        number=Count("pk"), time=Sum(F("ends_at") - F("starts_at")), driven=miles, pence=Sum(PENCE, filter=CHARGED)
    ):
        side = given if owner == school.pk else got
        if kind == "room":
            side["Rooms, in hours"] += time / HOUR
        elif kind == "vehicle":
            side.update({"Trips in vehicles": number, "Miles in vehicles": driven or 0})
        else:
            side["Bookings of other things"] += number
        side["pence"] += pence or 0


def _count_places(school, during, given, got):
    """Places that others had in sessions at the school, and that its staff had elsewhere."""
    sessions = {f"session__{lookup}": moment for lookup, moment in during.items()}
    ids = list(Place.objects.any_of(Q(session__host_school=school), Q(school=school)).values_list("pk", flat=True))
    came = Place.objects.attended().filter(pk__in=ids, **sessions)
    came = came.exclude(school=F("session__host_school")).order_by().values_list("school")
    for guest, number in came.annotate(Count("pk")):
        (got if guest == school.pk else given)["Places on courses"] += number
