"""Pages that prepare a meeting: its agenda, its papers, and what schools that can't come think."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import FileResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.text import slugify
from django.views.decorators.cache import never_cache

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.guards import public
from common.pages import answered_before, checksum, form_page, press
from common.pagination import id_in
from common.typed import what_was_typed
from documents.views import download
from meetings.agenda import actions
from meetings.agenda.forms import ChangeItemForm, ItemForm, ViewsForm
from meetings.agenda.models import AgendaItem, Paper
from meetings.agenda.pack import pack_of
from meetings.answers.links import read_link
from meetings.answers.questions import answers_to, questions_for
from meetings.answers.views import closed
from meetings.invited import takes_part
from meetings.models import Meeting


@requires(Permission.AGENDA_SUGGEST, on=Meeting)
def add_item(request, meeting):
    """Put an item on the agenda; whoever only takes part suggests it."""
    may_decide = request.user.has_perm(Permission.MEETING_MOVE, meeting)

    def act(form):
        actions.add(form.instance, paper=form.cleaned_data["paper"], by=request.user)

    return form_page(
        request,
        ItemForm(request.POST or None, request.FILES or None, instance=AgendaItem(meeting=meeting)),
        act,
        title="Add an item to the agenda" if may_decide else "Suggest an item for the agenda",
        adds="an item",
        lead="" if may_decide else "Whoever runs the meeting puts it on the agenda, or moves it to the next one.",
        refusal=meeting.why_closed,
        button="Add it" if may_decide else "Suggest it",
        done="It’s on the agenda." if may_decide else "Your suggestion has been sent.",
        back=meeting,
    )


@requires(Permission.MEETING_MOVE, on=Meeting)
def arrange(request, meeting):
    """Accept the item whose button was pressed, or move it to the next meeting."""
    if pressed := id_in(request.POST.get("accept") or request.POST.get("put_off", "")):
        item = next((each for each in meeting.agenda.all() if each.pk == pressed), None)
        if not item and answered_before(request):
            return redirect(meeting)
        if not item:
            messages.warning(request, "That item has already been moved or removed.")
        elif "accept" not in request.POST:
            press(request, lambda: actions.put_off(item, by=request.user), lambda following: _put_off(item, following))
        elif press(request, lambda: actions.accept(item, by=request.user)):
            return redirect(f"{meeting.get_absolute_url()}#agenda")
    return redirect(meeting)  # to the top, where the message is


def _put_off(item, following):
    return f"“{item}” is now {f'on the agenda of {following.when}' if following else 'waiting for the next meeting'}."


@requires(Permission.MEETING_MOVE, on=AgendaItem)
def change_item(request, item):
    """Change what an item says and its papers; for those who run the meeting also its place on the agenda."""
    _refuse_onlookers(request, item)
    may_arrange = item.is_accepted and request.user.has_perm(Permission.MEETING_MOVE, item.meeting)
    agenda = list(item.meeting.agenda.accepted()) if may_arrange else []

    def act(form):
        more = {"place": form.cleaned_data.get("place"), "paper": form.cleaned_data["paper"]}
        actions.change(form.instance, **more, seen=form.seen, by=request.user)

    return form_page(
        request,
        ChangeItemForm(request.POST or None, request.FILES or None, instance=item, agenda=agenda),
        act,
        title="Change the item",
        about="meetings/agenda/_papers.html",
        papers=item.papers.all(),
        refusal=item.meeting.why_closed,
        instead=("Take it off the agenda", lambda _: redirect("meetings:remove_item", item.pk), ""),
        back=item.meeting,
    )


@requires(Permission.MEETING_MOVE, on=AgendaItem)
def remove_item(request, item):
    """Remove an item with its papers, or move it to the next meeting. One with schools' views can only be moved."""
    _refuse_onlookers(request, item)
    why_kept = actions.why_kept_of(item)
    move = "Move it to the next meeting", lambda _: actions.put_off(item, by=request.user), "The item has been moved."
    remove = "Remove it", lambda _: actions.remove(item, by=request.user), "The item has been removed."
    # What is moved is on the next agenda, so nobody may move their own suggestion.
    may_move = item.is_accepted or request.user.has_perm(Permission.MEETING_MOVE, item.meeting)
    button, act, done = move if why_kept and may_move else remove
    happens = ["If you move it, its papers and views go with it"] if may_move else []
    return form_page(
        request,
        None,
        act,
        title=f"Take “{item}” off the agenda?",
        lead="" if item.meeting.why_closed else why_kept,
        rows=[("Meeting", item.meeting.when), *(("Paper", paper) for paper in item.papers.all())],
        happens=[*happens, "If you remove it, its papers are deleted"],
        refusal=item.meeting.why_closed,
        button=button,
        instead=move if may_move and not why_kept else None,
        stops=not why_kept,
        done=done,
        back=item.meeting,
    )


def _refuse_onlookers(request, item):
    """Whoever brought `item` may have left the group since, and only be allowed to read its papers."""
    if not takes_part(request.user, item.meeting):
        raise PermissionDenied


@requires(Permission.MEETING_VIEW, on=Paper)
def paper(request, paper):
    """A paper as a file."""
    return download(paper)


@requires(Permission.MEETING_MOVE, on=Paper)
def remove_paper(request, paper):
    """Delete a paper."""
    _refuse_onlookers(request, paper.item)
    meeting = paper.item.meeting
    return form_page(
        request,
        None,
        lambda _: actions.remove_paper(paper, by=request.user),
        title=f"Remove “{paper}”?",
        happens=["The file is deleted", "Nobody gets an email"],
        refusal=actions.why_paper_stays(meeting, by=request.user),
        button="Remove it",
        stops=True,
        done="The paper has been removed.",
        back=meeting,
    )


@requires(Permission.MEETING_VIEW, on=Meeting)
def pack(request, meeting):
    """The agenda, what schools think, and all papers as one PDF."""
    name = f"{slugify(meeting.title)}-{timezone.localdate(meeting.starts_at)}.pdf"
    return FileResponse(pack_of(meeting), as_attachment=True, filename=name, content_type="application/pdf")


@requires(Permission.MEETING_ANSWER, on=Meeting)
def views(request, meeting):
    """What the school ?school=, by default the first that the person answers for, thinks of each item."""
    questions = questions_for(request.user, answers_to([meeting]))
    asked = [each for each in questions if request.GET.get("school") in (None, str(each.school.pk))]
    return _views(request, asked[0], back=meeting) if asked else redirect(meeting)


@public
@never_cache
def views_by_email(request, token):
    """The same without signing in, from the link in an email."""
    question = read_link(token)
    if question is None or not question.meeting.is_open:
        views = [("Your view", text) for item, text in what_was_typed(request) if item.isdecimal()]
        return closed(request, question, typed=views)
    return _views(request, question, back=redirect("meetings:answered", token).url)


def _views(request, question, *, back):
    meeting, school = question.meeting, question.school
    items = meeting.agenda.accepted().prefetch_related("views")
    return form_page(
        request,
        ViewsForm(request.POST or None, items=items, school=school),
        lambda form: actions.give_views(meeting, school, form.texts, by=question.person),
        title=f"What does {school.short_name} think?",
        lead="Comment on any item. Your view is read out at the meeting and goes in the minutes.",
        refusal=meeting.why_closed or ("" if items else "There’s no agenda yet. Check again nearer the time."),
        shows=(
            checksum(*sorted(item.text for item in items)),
            "The agenda has changed. Check that your view still fits.",
        ),
        button="Send your view",
        done="Everyone can read your view on the agenda.",
        back=back,
    )
