import io

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from clusters.models import Grant
from common import pdf
from config.celery import app
from documents import uploads
from meetings import actions as meetings_actions
from meetings import tasks
from meetings.agenda import actions
from meetings.agenda import actions as agenda
from meetings.answers.links import answer_link
from meetings.models import AgendaItem, View
from meetings.reminders.actions import remind_schools
from tests import factories
from tests.documents.files import docx, upload
from tests.documents.files import pdf as pdf_with
from tests.meetings.changing import lines
from tests.pages import pages_in, press, send, submit, text, words

page = pages_in("meetings")


def pdf_of(*paragraphs):
    """A PDF that someone may upload."""
    items = [
        {"text": each, "minutes": "", "brought_by": "", "detail": "", "papers": [], "views": []} for each in paragraphs
    ]
    return pdf.draw("meetings/agenda/pack.typ", title="Paper", facts=[], items=items)


def pack_for(client, meeting):
    return PdfReader(io.BytesIO(b"".join(client.get(page("pack", meeting)).streaming_content)))


def test_a_member_suggests_an_item_with_a_paper_and_an_organiser_accepts_it(cast, sign_in, meeting):
    typed = {"text": "Buses", "detail": "To decide: who pays", "minutes": "20"}

    sent = send(
        sign_in(cast.member), page("add_item", meeting), **typed, paper=upload("Bus times.pdf", pdf_of("Line 7"))
    )

    assert "Your suggestion has been sent." in text(sent)
    assert "Put it on the agenda" not in text(sent)
    organiser = sign_in(cast.organiser)
    item = AgendaItem.objects.get(text="Buses")
    shown = organiser.post(page("arrange", meeting), {"accept": item.pk}, follow=True)
    assert lines(meeting) == ["Transition", "Moderation", "Buses"]
    assert all(each in text(shown) for each in ("To decide: who pays", "20 min", "Bus times</a> <small>PDF"))
    paper = organiser.get(page("paper", item.papers.get()))
    assert paper["Content-Disposition"] == 'attachment; filename="Bus times.pdf"'
    assert "place" not in sign_in(cast.member).get(page("change_item", item)).context["form"].fields


def test_the_page_says_when_the_items_take_longer_than_the_meeting(cast, sign_in, meeting):
    client = sign_in(cast.organiser)
    first, second = meeting.agenda.all()

    send(client, page("change_item", first), text="Transition", minutes="60", place="2")
    assert "longer than the meeting" not in text(client.get(meeting.get_absolute_url()))
    changed = send(client, page("change_item", second), text="Moderation", minutes="45", place="1")

    assert "The items take 15 minutes longer than the meeting." in text(changed)


def test_an_item_is_removed_or_with_the_views_of_schools_only_moved(cast, sign_in, meeting):
    client = sign_in(cast.organiser)
    first, second = meeting.agenda.all()
    actions.give_views(meeting, cast.moss_bank, {second.pk: "Yes"}, by=cast.member)

    send(client, page("remove_item", first))
    moved = send(client, page("remove_item", second))

    assert "The item has been moved." in text(moved)
    assert list(AgendaItem.objects.put_off()) == [second]
    assert AgendaItem.objects.count() == 1


def test_what_became_of_an_item_that_is_put_off_is_not_scrolled_past(cast, sign_in, meeting):
    pressed = {"put_off": meeting.agenda.first().pk}

    answer = sign_in(cast.organiser).post(reverse("meetings:arrange", args=[meeting.pk]), pressed)

    assert answer.url == meeting.get_absolute_url()


def test_a_school_that_cannot_come_gives_its_view_from_the_email_in_one_press(cast, client, sign_in, meeting):
    link = reverse(
        "meetings:answer_by_email",
        args=[answer_link(meeting, cast.moss_bank, cast.member).rstrip("/").rpartition("/")[2]],
    )
    first = meeting.agenda.first()

    answered = client.post(link, {"answer": "cant_come"}, follow=True)
    assert f"{link}views/" in text(answered)
    asked = client.get(f"{link}views/")
    assert "Transition" in text(asked)
    press(client, asked, **{str(first.pk): "Not on a Monday"})

    shown = text(sign_in(cast.officer).get(meeting.get_absolute_url()))
    assert "“Not on a Monday”" in shown
    assert "Moss Bank, can’t come" in shown


def test_a_colleagues_view_that_came_meanwhile_stays(cast, sign_in, meeting):
    first, second = meeting.agenda.all()
    client = sign_in(cast.member)
    asked = client.get(page("views", meeting))
    actions.give_views(meeting, cast.moss_bank, {first.pk: "Theirs"}, by=cast.sbm)

    press(client, asked, **{str(second.pk): "Mine"})

    assert {view.text for view in View.objects.all()} == {"Theirs", "Mine"}


def test_a_school_takes_back_only_its_own_view_of_one_item(cast, meeting):
    first, second = meeting.agenda.all()
    actions.give_views(meeting, cast.brook_lane, {first.pk: "Theirs"}, by=cast.organiser)
    actions.give_views(meeting, cast.moss_bank, {first.pk: "Wrong", second.pk: "Mine"}, by=cast.member)

    actions.give_views(meeting, cast.moss_bank, {first.pk: ""}, by=cast.member)

    assert {view.text for view in View.objects.all()} == {"Theirs", "Mine"}


def test_what_is_only_suggested_is_in_no_email_calendar_or_pack(cast, client, sign_in, meeting, emails_to):
    actions.add(AgendaItem(meeting=meeting, text="Buses"), by=cast.member)
    remind_schools(meeting, by=cast.organiser)

    member = sign_in(cast.member)
    pack = pack_for(member, meeting)

    said = [
        emails_to(cast.member)[-1].body,
        member.get(page("ics", meeting)).content.decode(),
        pack.pages[0].extract_text(),
    ]
    assert all("Moderation" in each and "Buses" not in each for each in said)


def test_the_pack_holds_the_agenda_and_every_pdf_and_names_the_rest(cast, sign_in, meeting):
    item = meeting.agenda.first()
    factories.paper(item, "Plan.pdf", pdf_of("We begin in June"))
    factories.paper(item, "Figures.txt")
    factories.paper(item, "Broken.pdf", b"%PDF-1.7\nnothing\n%%EOF")
    actions.give_views(meeting, cast.moss_bank, {item.pk: "Not on a Monday"}, by=cast.member)

    answer = sign_in(cast.member).get(page("pack", meeting))

    pack = PdfReader(io.BytesIO(b"".join(answer.streaming_content)))
    agenda, paper = (each.extract_text() for each in pack.pages)
    assert all(
        each in agenda for each in ("Not on a Monday", "Plan from page 2", "Figures TXT file", "Broken PDF file")
    )
    assert "We begin in June" in paper
    assert pack.trailer["/Root"]["/MarkInfo"]["/Marked"]


@pytest.mark.parametrize(
    ("name", "content", "words"),
    [
        ("plan.pdf", pdf_of("We begin in June"), "We begin in June"),
        (
            "plan.docx",
            docx(parts={"word/document.xml": "<w><p><t>We begin </t><t>in June</t></p></w>"}),
            "We begin in June",
        ),
        ("plan.txt", "We begin in June – €5".encode(), "We begin in June – €5"),
        ("plan.pdf", b"%PDF-1.7\nnothing\n%%EOF", ""),
    ],
)
def test_what_a_paper_says_is_kept_for_the_search(meeting, name, content, words):
    paper = factories.paper(meeting.agenda.first(), name, content)

    tasks.read_papers()

    paper.refresh_from_db()
    assert words in paper.text
    assert (paper.text != "") == (words != "")


def test_reading_and_removing_a_paper_leave_the_others_alone(cast, meeting):
    item = meeting.agenda.first()
    paper, other = factories.paper(item), factories.paper(item, "menu.txt", b"Soup")

    actions.read_paper(paper)
    actions.remove_paper(paper, by=cast.member)

    assert item.papers.values_list("pk", "text").get() == (other.pk, "")


def test_papers_of_an_item_with_the_same_name_are_numbered(cast, sign_in, meeting):
    for _ in range(3):
        actions.add_paper(meeting, uploads.check(ContentFile(b"Figures", "Budget.txt")), by=cast.organiser)

    shown = words(sign_in(cast.member).get(meeting.get_absolute_url()))

    assert "Budget TXT Budget (2) TXT Budget (3) TXT" in shown


def test_a_paper_that_takes_for_ever_leaves_a_worker_for_the_emails():
    # There are two, and each run keeps one busy.
    assert tasks.read_papers.time_limit < app.conf.beat_schedule["meetings-papers"]["schedule"]


@pytest.mark.parametrize("count", [1, 5])
def test_an_agenda_with_papers_and_views_takes_few_queries(cast, sign_in, meeting, count, django_assert_num_queries):
    for number in range(count):
        item = actions.add(AgendaItem(meeting=meeting, text=f"Item {number}"), by=cast.organiser)
        factories.paper(item)
        actions.give_views(meeting, cast.moss_bank, {item.pk: "Yes"}, by=cast.member)
    client = sign_in(cast.organiser)

    with django_assert_num_queries(11):
        client.get(meeting.get_absolute_url())


def test_a_paper_with_more_pages_than_anyone_reads_is_only_named_in_the_pack(cast, sign_in, meeting):
    pages = b"<</Type /Pages /Count 3000 /Kids [%s]>>" % (b"3 0 R " * 3000)
    paper = pdf_with(b"<</Type /Catalog /Pages 2 0 R>>", pages, b"<</Type /Page /MediaBox [0 0 9 9]>>")
    factories.paper(meeting.agenda.first(), "Long.pdf", paper)

    pack = pack_for(sign_in(cast.member), meeting)

    assert len(pack.pages) == 1
    assert "Long PDF file" in pack.pages[0].extract_text()


def test_a_small_paper_that_would_make_an_enormous_pack_is_only_named(cast, sign_in, meeting):
    kids = b" ".join(b"%d 0 R" % number for number in range(3, 1503))
    pages = b"<</Type /Pages /Count 1500 /Kids [%s] /Resources <</X <%s>>>>>" % (kids, b"7f" * 100_000)
    paper = pdf_with(b"<</Type /Catalog /Pages 2 0 R>>", pages, *[b"<</Type /Page /MediaBox [0 0 9 9]>>"] * 1500)
    factories.paper(meeting.agenda.first(), "Small.pdf", paper)

    pack = pack_for(sign_in(cast.member), meeting)

    assert "Small PDF file" in pack.pages[0].extract_text()


@pytest.mark.parametrize(("items", "changed"), [("ABCD", "B"), ("ABCDEFGHI", "I")])
def test_changing_an_item_after_another_was_removed_leaves_the_order(cast, draft, sign_in, items, changed):
    meeting = meetings_actions.schedule(draft(), agenda=list(items), by=cast.organiser)
    actions.remove(meeting.agenda.get(text="A"), by=cast.organiser)
    client, item = sign_in(cast.organiser), meeting.agenda.get(text=changed)

    press(client, client.get(page("change_item", item)), minutes="10", paper=[])

    item.refresh_from_db()
    assert [each.position for each in meeting.agenda.accepted()] == list(range(1, len(items)))
    assert ("".join(lines(meeting)), item.minutes) == (items[1:], 10)


def test_going_back_to_change_an_item_again_does_not_add_its_paper_twice(cast, sign_in, meeting):
    client, item = sign_in(cast.organiser), meeting.agenda.create(text="Buses", position=9)

    for minutes, content in (("5", b"Monday"), ("10", b"Monday"), ("15", b"Friday")):
        submit(client, "meetings:change_item", item.pk, minutes=minutes, paper=upload("week.txt", content))

    assert [paper.file.read() for paper in item.papers.order_by("pk")] == [b"Monday", b"Friday"]


def test_changing_an_item_of_an_agenda_with_gaps_leaves_the_order(cast, draft, sign_in):
    meeting = meetings_actions.schedule(draft(), agenda=list("ABCD"), by=cast.organiser)
    meeting.agenda.filter(text="A").delete()  # as releases before 1.14.8 did, without numbering the others anew
    client = sign_in(cast.organiser)

    press(client, client.get(page("change_item", meeting.agenda.get(text="B"))), minutes="10", paper=[])

    assert ("".join(lines(meeting)), meeting.agenda.get(text="B").minutes) == ("BCD", 10)


def test_a_view_on_an_item_that_was_put_off_meanwhile_is_not_lost_unseen(cast, meeting, sign_in):
    client, (first, second) = sign_in(cast.member), meeting.agenda.accepted()
    form = client.get(page("views", meeting))
    actions.put_off(second, by=cast.organiser)

    response = press(client, form, **{str(first.pk): "Fine", str(second.pk): "We object strongly"})

    assert "You wrote about it: “We object strongly”" in text(response)
    assert "Everyone can read your view" in text(press(client, response))


def test_who_brought_an_item_and_left_is_told_nothing(cast, meeting, news_to):
    item = actions.add(AgendaItem(meeting=meeting, text="Swimming"), by=cast.member)
    cast.member.posts.update(ends_on=timezone.localdate())
    item.text = "Swimming: the complaint about Mr Jones"
    actions.change(item, seen=item.version, by=cast.organiser)

    actions.accept(item, by=cast.organiser)

    assert news_to(cast.member) == []


def test_an_item_kept_for_next_time_by_mistake_can_be_put_on_the_agenda(cast, meeting, sign_in):
    item = agenda.add(AgendaItem(meeting=meeting, text="Minibus"), by=cast.member)
    client = sign_in(cast.organiser)
    page = client.post(reverse("meetings:arrange", args=[meeting.pk]), {"put_off": item.pk}, follow=True)
    assert "Held over to the next meeting" in words(page)
    assert 'name="accept"' in text(page)

    client.post(reverse("meetings:arrange", args=[meeting.pk]), {"accept": item.pk})
    item.refresh_from_db()
    assert item.is_accepted
    assert not item.put_off_at


def test_a_suggestion_is_not_promised_to_a_booker_who_has_left(cast, sign_in, meeting):
    cast.cluster.meetings.update(booked_by=cast.outsider)

    form = sign_in(cast.member).get(page("add_item", meeting))

    assert "Whoever runs the meeting puts it on the agenda" in text(form)


def test_nobody_puts_their_own_suggestion_on_the_next_agenda(cast, sign_in, meeting):
    following = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-03-04")
    item, client = actions.add(AgendaItem(meeting=meeting, text="Uniforms"), by=cast.member), sign_in(cast.member)
    page = client.get(reverse("meetings:remove_item", args=[item.pk]))

    press(client, page, instead="1")

    assert "Move it" not in words(page)
    assert list(meeting.agenda.filter(text="Uniforms")) == [item]
    assert not following.agenda.filter(text="Uniforms")


def test_whoever_goes_back_to_correct_an_item_is_stopped(cast, sign_in, meeting):
    client = sign_in(cast.member)
    opened = client.get(page("add_item", meeting))

    for typed in ("Bsues", "Buses"):
        shown = press(client, opened, text=typed)

    assert "You’ve already saved an item" in text(shown)


def test_two_copies_of_one_form_keep_their_own_answers_in_the_pack(cast, sign_in, meeting):
    for amount in (b"500", b"9000"):
        form = pdf_with(
            b"<</Type /Catalog /Pages 2 0 R /AcroForm <</Fields [4 0 R]>>>>",
            b"<</Type /Pages /Count 1 /Kids [3 0 R]>>",
            b"<</Type /Page /Parent 2 0 R /MediaBox [0 0 99 99] /Annots [4 0 R]>>",
            b"<</Subtype /Widget /FT /Tx /T (Amount) /V (%s) /Rect [0 0 9 9]>>" % amount,
        )
        factories.paper(meeting.agenda.first(), f"Bid {amount.decode()}.pdf", form)

    pack = pack_for(sign_in(cast.member), meeting)

    assert pack.get_form_text_fields(full_qualified_name=True) == {"paper0.Amount": "500", "paper1.Amount": "9000"}


def test_the_pack_promises_all_papers_only_if_they_are_pdfs(cast, sign_in, meeting):
    client, item = sign_in(cast.member), meeting.agenda.first()

    factories.paper(item, "Figures.txt")
    assert "Agenda as a PDF" in text(client.get(meeting.get_absolute_url()))
    factories.paper(item, "Plan.pdf", pdf_of("We begin in June"))
    assert "Agenda with the PDF papers" in text(client.get(meeting.get_absolute_url()))
    item.papers.get(title="Figures").delete()
    assert "All papers in one PDF" in text(client.get(meeting.get_absolute_url()))


def test_whoever_may_now_only_read_the_papers_cannot_change_the_item_that_they_brought(cast, sign_in, meeting):
    item = meeting.agenda.create(text="Buses", position=9, brought_by=cast.member)
    paper = factories.paper(item, "Routes.txt")
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())
    readers = factories.cluster("New", cast.moss_bank)
    Grant.objects.create(group=cast.cluster, what="papers", to_group=readers, granted_by=cast.organiser)
    client, urls = sign_in(cast.member), [page("change_item", item), page("remove_item", item)]

    shown = text(client.get(meeting.get_absolute_url()))

    assert "Buses" in shown
    assert urls[0] not in shown
    assert {client.post(url).status_code for url in [*urls, page("remove_paper", paper)]} == {403}


def test_a_paper_with_a_broken_form_is_still_in_the_pack(cast, sign_in, meeting):
    form = pdf_with(
        b"<</Type /Catalog /Pages 2 0 R /AcroForm <</Fields [null]>>>>",
        b"<</Type /Pages /Count 1 /Kids [3 0 R]>>",
        b"<</Type /Page /Parent 2 0 R /MediaBox [0 0 99 99]>>",
    )
    factories.paper(meeting.agenda.first(), "Bid.pdf", form)

    pack = pack_for(sign_in(cast.member), meeting)

    assert len(pack.pages) == 2


@pytest.mark.parametrize(
    ("layers", "pages"), [(b"/OFF [4 0 R]", 1), (b"/BaseState /OFF", 1), (b"/OFF []", 2), (b"", 2)]
)
def test_a_paper_with_hidden_layers_is_only_named_in_the_pack(cast, sign_in, meeting, layers, pages):
    plan = pdf_with(
        b"<</Type /Catalog /Pages 2 0 R /OCProperties <</OCGs [4 0 R] /D <<%s>>>>>>" % layers,
        b"<</Type /Pages /Count 1 /Kids [3 0 R]>>",
        b"<</Type /Page /Parent 2 0 R /MediaBox [0 0 99 99]>>",
        b"<</Type /OCG /Name (Notes)>>",
    )
    factories.paper(meeting.agenda.first(), "Plan.pdf", plan)

    assert len(pack_for(sign_in(cast.member), meeting).pages) == pages


def test_the_pack_of_a_cancelled_meeting_says_so_and_has_no_link_to_join(cast, sign_in, draft):
    meeting = meetings_actions.schedule(draft(join_link="https://meet.example/1"), agenda=["Buses"], by=cast.organiser)
    assert "meet.example" in pack_for(sign_in(cast.member), meeting).pages[0].extract_text()

    meetings_actions.cancel(meeting, reason="Snow", by=cast.organiser)

    said = " ".join(pack_for(sign_in(cast.member), meeting).pages[0].extract_text().split())
    assert ("Cancelled Snow" in said, "meet.example" in said) == (True, False)


def test_nobody_gives_the_view_of_another_school(cast, sign_in, meeting):
    typed = {str(meeting.agenda.first().pk): "We are against it."}

    sign_in(cast.member).post(f"{page('views', meeting)}?school={cast.brook_lane.pk}", typed)

    assert not View.objects.exists()
