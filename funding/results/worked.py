"""What worked for whom, in all groups of an authority. Outside the group, fewer than five pupils are no figure."""

from dataclasses import dataclass

from django.db.models import Q

from funding.models import FundingRequest, Review

FEW = 5
LATEST = 500


@dataclass
class Kind:
    """One kind of support for one need."""

    support: str
    need: str
    reviews: list

    @property
    def reached(self):
        """ "9 of 11"."""
        return f"{sum(each.reached == Review.Reached.YES for each in self.reviews)} of {len(self.reviews)}"

    @property
    def pupils(self):
        return sum(each.request.pupils or 0 for each in self.reviews)

    @property
    def per_pupil(self):
        """In pence, to the pound; None where the number of pupils isn't known of all."""
        if all(each.request.pupils for each in self.reviews):
            return 100 * round(sum(each.spent_pence for each in self.reviews) / self.pupils / 100)
        return None

    @property
    def is_small(self):
        return is_small(self.reviews)


def is_small(reviews):
    """Whether `reviews` may be about fewer than five pupils, who could be recognised. A project is about none in
    particular."""
    has_project = any(each.request.kind == FundingRequest.Kind.PROJECT for each in reviews)
    return not has_project and sum(each.request.pupils or 0 for each in reviews) < FEW


def reviews_in(authority, group=None, *, q="", need=""):
    """The latest Reviews of all groups of `authority`. `readable` says which of them people may read. One query.

    For people of a `group`, `q` isn't looked for in the plans of other groups, which they can't open."""
    reviews = Review.objects.filter(request__budget__group__authority=authority)
    if need:
        reviews = reviews.filter(request__need=need)
    if q:
        shown = Q(text__icontains=q) | Q(request__title__icontains=q) | Q(request__school__name__icontains=q)
        own = Q(request__budget__group=group) if group else Q()
        reviews = reviews.filter(shown | own & Q(request__plan__icontains=q))
    reviews = reviews.select_related("request__school", "request__budget").order_by("-written_at")
    return list(reviews[:LATEST])


def kinds_of(reviews, group=None):
    """`reviews` as Kinds for people of `group`, those that most schools have tried first."""
    found = {}
    for each in reviews:
        found.setdefault((each.request.get_support_display(), each.request.get_need_display()), []).append(each)
    kinds = [Kind(support, need, _counted(those, group)) for (support, need), those in found.items()]
    return sorted(kinds, key=lambda kind: (-len(kind.reviews), kind.support))


def _counted(reviews, group):
    """Those of `reviews` that go into the figures for `group`. The ones it can't read count only once they cover five
    pupils together; otherwise subtracting the ones it can read would give one pupil's result away."""
    read = readable(reviews, group)
    return read if read and is_small(set(reviews) - set(read)) else reviews


def readable(reviews, group):
    """Those of `reviews` that people of `group` may read: their own, and of others what is about no few pupils."""
    return [each for each in reviews if (group and each.request.budget.group_id == group.pk) or not is_small([each])]
