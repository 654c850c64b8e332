"""The qualifications of a school's staff, until when they hold, and their certificates."""

from django.http import Http404
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse

from clusters import members
from clusters.models import Group, Qualification, School
from clusters.permissions.guard import gone_or_hidden, requires
from clusters.permissions.table import Permission
from common.exports import csv_response
from common.guards import signed_in
from common.pages import checksum, form_page
from common.pagination import page_of
from documents.views import download
from training.attendance.forms import LIST_CHANGED
from training.models import Course, Session
from training.qualifications import actions
from training.qualifications.forms import NameForm, QualificationForm, ResultsForm
from training.qualifications.models import Certificate
from training.qualifications.overview import awards_in


@requires(Permission.QUALIFICATION_VIEW, on=School)
def qualifications(request, school):
    """Those to be renewed soonest first; with ?show=replaced, those that another has replaced, perhaps by mistake."""
    is_replaced = request.GET.get("show") == "replaced"
    page = page_of(_of_staff(school, is_replaced=is_replaced), request)
    context = {"school": school, "page": page, "is_replaced": is_replaced, "is_latest": not is_replaced}
    return render(request, "training/qualifications/list.html", context)


@requires(Permission.QUALIFICATION_VIEW, on=School)
def qualifications_csv(request, school):
    """The same as a file."""
    header = ["Name", "Qualification", "Awarded by", "Awarded on", "Renew by", "Certificate number"]
    rows = [
        [each.holder, each.title, each.awarded_by, each.awarded_on, each.renew_by, each.number]
        for each in _of_staff(school)
    ]
    return csv_response(f"qualifications-{school.number or school.pk}", header, rows)


@requires(Permission.COURSE_COMMISSION, on=Group)
def group_qualifications(request, group):
    """Which schools of a group have someone certified for what, and who must renew it soon. Names only of people at
    the schools whose qualifications the person may see."""
    awards, before = awards_in(group)
    schools = list(members.member_schools(group))
    context = {
        "group": group,
        "awards": awards,
        "before": before,
        "own": [school for school in schools if request.user.has_perm(Permission.QUALIFICATION_VIEW, school)],
        "number": len(schools),
        "has_partners": any(school.is_partner for school in schools),
    }
    return render(request, "training/qualifications/group.html", context)


def _of_staff(school, *, is_replaced=False):
    held = Qualification.objects.of_staff_of(school)
    held = held.replaced() if is_replaced else held.not_replaced()
    return held.with_who_entered(school).select_related("user", "certificate").soonest_to_renew()


@requires(Permission.QUALIFICATION_RECORD, on=School)
def record_qualification(request, school):
    """Enter a certificate that someone at the school has already."""
    return _entry(request, Qualification(), school, title="Add a qualification")


@signed_in
def correct_qualification(request, pk):
    """Correct or delete what a school entered, for those who may enter it there. One from a course can only be deleted,
    and only if its holder has no account: nothing else says that they have left."""
    try:
        return _correct(request, Qualification.objects.kept_by_schools().select_related("user", "school").get(pk=pk))
    except Qualification.DoesNotExist:  # also if someone deletes it while it is being saved
        return gone_or_hidden(request)


def _correct(request, entered):
    schools = [each for each in entered.corrected_by() if request.user.has_perm(Permission.QUALIFICATION_RECORD, each)]
    if not schools:
        return gone_or_hidden(request)
    if entered.source or "delete" in request.GET:
        when = "Do this if they have left your school, or have renewed it with an account of their own."
        return form_page(
            request,
            None,
            lambda _: actions.remove(entered, school=schools[0], by=request.user),
            title=f"Delete “{entered.title}” of {entered.holder}?",
            lead=when if entered.source else "",
            happens=["Its certificate is deleted too, and nobody is reminded to renew it", "You can’t undo this"],
            button="Delete it",
            stops=True,
            refusal=actions.OWN if entered.user == request.user else "",
            done="The qualification has been deleted.",
            back=reverse("training:qualifications", args=[schools[0].pk]),
            back_name="Staff qualifications",
        )
    return _entry(
        request,
        entered,
        schools[0],
        title="Correct a qualification",
        instead=("Delete it", lambda _: redirect(f"{request.path}?delete"), ""),
    )


def _entry(request, qualification, school, **page):
    user = request.user
    return form_page(
        request,
        QualificationForm(request.POST or None, request.FILES or None, instance=qualification, school=school, by=user),
        lambda form: actions.keep(form.instance, form.cleaned_data["file"], school=school, by=user),
        lead=f"For someone who works at {school}. Those from courses booked here are added for you.",
        about="training/qualifications/_titles.html",
        happens=["You’re reminded 60 days and 14 days before a renewal. So is the person, if they have an account"],
        refusal=actions.OWN if qualification.user == user else "",
        done=_saved,
        back=reverse("training:qualifications", args=[school.pk]),
        back_name="Staff qualifications",
        titles=Course.objects.awards_known_at(school),
        **page,
    )


def _saved(qualification):
    where = " It’s under “Replaced”, because they have another of the same name that lasts at least as long."
    return f"The qualification is saved.{where if qualification.is_replaced() else ''}"


@requires(Permission.COURSE_RUN, on=Session)
def results(request, session):
    """Enter what people achieved on a course: results, and the numbers and files of their certificates."""
    course, user = session.course, request.user
    all_places = session.places.attended().for_listing()
    attended = [place for place in all_places if not place.is_of(user)]
    why_nobody = actions.OWN_RESULT if all_places else "Record attendance first."
    refusal = course.why_closed or ("" if attended else why_nobody)
    if not course.award:
        refusal = "This course doesn’t lead to a qualification. Change the course if it does."
    happens = [
        "Only the person, those who lead their school or book its training, the course’s organisers and governance "
        "officers can see a result"
    ]
    if course.pass_mark:
        happens.insert(0, f"Anyone who scores at least {course.pass_mark}% gets a qualification: {course.award}")
        happens.insert(1, "If you lower a result below that, the qualification and its certificate are deleted")
    if len(attended) < len(all_places):
        happens.append(actions.OWN_RESULT.rstrip("."))
    return form_page(
        request,
        ResultsForm(
            request.POST or None,
            request.FILES or None,
            course=course,
            places=attended,
            held=actions.awarded_at(attended),
            own=set(all_places) - set(attended),
        ),
        lambda form: actions.enter(session, form.entered, by=user),
        title="Results and certificates" if course.pass_mark else "Certificates",
        lead=f"{course}, {session}",
        happens=happens,
        # Not their names, which are corrected in another tab: whoever came instead is marked anew.
        shows=(checksum(*happens, *sorted((place.pk, place.marked_at) for place in attended)), LIST_CHANGED),
        refusal=refusal,
        back=course,
        template="training/qualifications/results.html",
    )


@requires(Permission.COURSE_RUN, on=Session)
def correct_name(request, session):
    """Correct the spelling of the name that was typed for the place that the address names."""
    typed = (place for place in session.places.attended().for_listing() if place.typed_name)
    place = next((each for each in typed if str(each.pk) == request.GET.get("place")), None)
    back = reverse("training:results", args=[session.pk])
    if place is None:
        return redirect(back)
    return form_page(
        request,
        NameForm(request.POST or None, initial={"name": place.typed_name}),
        lambda form: actions.correct_name(place, **form.cleaned_data, by=request.user),
        title="Correct the name",
        happens=["It changes on their qualification too", f"{place.school} sees this in its daily summary"],
        back=back,
    )


@signed_in
def certificate(request, pk):
    """The file of a qualification, for those who can read it."""
    related = ("qualification__user", "qualification__school")
    certificate = get_object_or_404(Certificate.objects.select_related(*related), qualification=pk)
    if not certificate.may_be_read_by(request.user):
        raise Http404
    return download(certificate)
