"""An officer invites all head teachers from one list."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from openpyxl import Workbook

from accounts import actions as accounts
from accounts.models import User
from clusters.joining import actions
from clusters.models import Group, Post, School
from clusters.people import actions as people
from clusters.permissions.table import Job
from outbox.models import Email
from tests import factories
from tests.pages import press, text


@pytest.fixture
def page(cast):
    return f"/area/{cast.ashworth.code}/invite/"


@pytest.fixture
def schools(cast):
    """Four schools that nobody leads here."""
    names = ["Abbey Road Primary School", "Beck Side CofE Primary School", "St Mary’s Catholic Primary School"]
    return [factories.school(name, area=cast.ashworth) for name in [*names, "St Mary’s CofE Primary School"]]


def heads():
    return {(post.school.name, post.user.email, post.name) for post in Post.objects.offered().filter(job=Job.HEAD)}


def test_rows_of_a_spreadsheet_are_recognised_without_headings(cast, schools, page, sign_in):
    client = sign_in(cast.officer)
    pasted = f"Abbey Road\tA. Tate\tHead@AbbeyRoad.example\t\n{schools[1].urn}\tB. Aziz\thead@beckside.example"

    checked = press(client, client.get(page), text=pasted)
    assert "Send 2 invitations?" in text(checked)
    assert heads() == set()
    sent = press(client, checked)

    assert "2 invitations are on the way" in text(sent)
    assert heads() == {
        ("Abbey Road Primary School", "head@abbeyroad.example", "A. Tate"),
        ("Beck Side CofE Primary School", "head@beckside.example", "B. Aziz"),
    }


def test_an_excel_file_with_headings_names_people_in_two_columns_and_their_roles(cast, schools, page, sign_in):
    book = Workbook()
    book.active.append(["Establishment", "First name", "Surname", "E-mail", "Role"])
    book.active.append(["Abbey Road Primary School", "A.", "Tate", "head@abbeyroad.example", "Headteacher"])
    book.active.append(["Abbey Road Primary School", "C.", "Rudd", "office@abbeyroad.example", "Business manager"])
    book.save(content := BytesIO())
    client = sign_in(cast.officer)

    checked = press(client, client.get(page), file=SimpleUploadedFile("heads.xlsx", content.getvalue()))
    press(client, checked)

    posts = Post.objects.offered().filter(school=schools[0]).order_by("job")
    assert [(post.job, post.name) for post in posts] == [("head", "A. Tate"), ("sbm", "C. Rudd")]


def test_the_column_head_of_school_holds_names(cast, schools, page, sign_in):
    content = "School,Head of school,Email\nAbbey Road Primary School,A. Tate,head@abbeyroad.example"
    client = sign_in(cast.officer)

    press(client, press(client, client.get(page), file=SimpleUploadedFile("heads.csv", content.encode())))

    assert heads() == {("Abbey Road Primary School", "head@abbeyroad.example", "A. Tate")}


def test_a_title_is_no_name_and_the_commas_of_an_address_part_no_columns(cast, schools, page, sign_in):
    address = '"1 High Street, Moss Bank, Ashworth, Lancashire, AS1 1AA, England, UK"'
    rows = [f"{school.urn},Mrs,A.,Tate,head@{school.urn}.example,{address},{address}" for school in schools[:2]]
    content = "\r\n".join(["URN,Head title,Head first name,Head last name,Email,Address,Deliveries", *rows])
    client = sign_in(cast.officer)

    press(client, press(client, client.get(page), file=SimpleUploadedFile("heads.csv", content.encode())))

    assert [name for _, _, name in heads()] == ["A. Tate", "A. Tate"]


def test_a_question_about_a_file_keeps_its_rows(cast, schools, page, sign_in):
    client, file = sign_in(cast.officer), SimpleUploadedFile("heads.csv", b"Abbey Road,L. Baxter,\n")

    asked = text(press(client, client.get(page), file=file))

    assert "What is L. Baxter’s email address?" in asked
    assert "Your list doesn’t say. Leave it empty" in asked
    assert "Choose the file again" not in asked


def test_roles_in_a_list_are_those_at_a_school(cast, schools, page, sign_in):
    clerk, chair = "Abbey Road,A. Tate,a@abbeyroad.example,Clerk", "Abbey Road,B. Aziz,b@abbeyroad.example,Chair"
    client = sign_in(cast.officer)

    press(client, press(client, client.get(page), text=f"School,Name,Email,Role\n{clerk}\n{chair}"))

    jobs = set(Post.objects.offered().filter(school=schools[0]).values_list("job", flat=True))
    assert jobs == {Job.GOVERNORS_CLERK, Job.CHAIR_OF_GOVERNORS}


def test_doubtful_rows_are_asked_about(cast, schools, page, sign_in):
    client = sign_in(cast.officer)
    rows = ["St Mary’s\tC. Whitaker\thead@stmarys.example", "Abbey Road\tL. Baxter\tl.baxter@"]
    pasted = "\n".join([*rows, "Nowhere at all\tD. Osei\td@nowhere.example"])

    asked = press(client, client.get(page), text=pasted)
    said = text(asked)
    assert "Which school is C. Whitaker at?" in said
    assert "What is L. Baxter’s email address?" in said
    answers = {"school-1": schools[3].pk, "email-2": "l.baxter@abbeyroad.example", "school-3": "leave-out"}
    press(client, press(client, asked, **answers))

    assert {(school, email) for school, email, _ in heads()} == {
        ("St Mary’s CofE Primary School", "head@stmarys.example"),
        ("Abbey Road Primary School", "l.baxter@abbeyroad.example"),
    }


def test_nobody_becomes_head_teacher_because_their_role_is_not_known(cast, schools, page, sign_in):
    client = sign_in(cast.officer)
    rows = ["Abbey Road,A. Tate,a@abbeyroad.example,Acting Headteacher", "Abbey Road,B. Oak,b@abbeyroad.example,Cook"]

    asked = press(client, client.get(page), text="\n".join(["School,Name,Email,Role", *rows]))
    assert "What is B. Oak’s role?" in text(asked)
    checked = press(client, asked, **{"job-2": "leave-out"})

    assert "B. Oak is left out" in text(checked)
    assert "Send 1 invitation?" in text(checked)


@pytest.mark.parametrize("address", ["bob@beckside", "bob@beckside.example; office@beckside.example"])
def test_an_address_that_cannot_be_read_is_asked_about_before_its_row_is_left_out(
    cast, schools, page, sign_in, address
):
    client, rows = sign_in(cast.officer), ["Abbey Road\tAnn Lee\tann@abbey.example", f"Beck Side\tBob Ray\t{address}"]

    asked = press(client, client.get(page), text="\n".join(rows))
    assert "Enter Bob Ray’s email address, or continue without them" in text(asked)
    checked = press(client, asked)
    assert "Bob Ray is left out" in text(checked)
    press(client, checked)

    assert heads() == {("Abbey Road Primary School", "ann@abbey.example", "Ann Lee")}


@pytest.mark.parametrize("name", ["Vacant", "TBC", "(to be appointed)"])
def test_a_vacancy_is_not_invited(cast, schools, page, sign_in, name):
    client = sign_in(cast.officer)

    asked = press(client, client.get(page), text=f"School\tHead\tEmail\nAbbey Road\t{name}\toffice@abbey.example")

    assert f"Enter a name in place of “{name}”, or delete that row" in text(asked)


@pytest.mark.parametrize("vacancy", ["Vacant\t", "TBC\tTBC"])
def test_a_vacancy_without_an_address_is_left_out(cast, schools, page, sign_in, vacancy):
    client, rows = sign_in(cast.officer), ["School\tHead\tEmail", "Abbey Road\tAnn Lee\tann@abbey.example"]

    checked = press(client, client.get(page), text="\n".join([*rows, f"Beck Side\t{vacancy}"]))

    assert "Send 1 invitation?" in text(checked)


def test_an_old_list_is_noticed_where_someone_else_is_head_teacher(cast, page, sign_in):
    client = sign_in(cast.officer)

    checked = press(client, client.get(page), text=f"{cast.moss_bank.urn}\tThe last head\tlast@mossbank.example")

    assert "Someone else has this role, and keeps it until you remove them, at Moss Bank Primary School" in text(
        checked
    )


def test_who_has_joined_or_is_invited_gets_no_second_email(cast, schools, page, sign_in):
    User.objects.filter(pk=cast.member.pk).update(name="Jo Bell")
    client = sign_in(cast.officer)
    pasted = f"{cast.moss_bank.urn}\tMrs Bell\t{cast.member.email}\nAbbey Road\tA. Tate\thead@abbeyroad.example"

    checked = press(client, client.get(page), text=pasted)
    assert "Mrs Bell has already joined or been invited" in text(checked)
    press(client, checked)
    again = press(client, client.get(page), text=pasted)

    assert "Everyone in the list has already joined or been invited" in text(again)
    assert Email.objects.filter(address="head@abbeyroad.example").count() == 1


def test_a_school_of_another_authority_is_refused(cast, page, sign_in):
    elsewhere = factories.school("Far Away Primary School", area=cast.elsewhere)
    client = sign_in(cast.officer)

    refused = press(client, client.get(page), text=f"{elsewhere.urn}\tA. Tate\thead@far.example")

    assert "isn’t a school of Ashworth" in text(refused)
    assert not Post.objects.offered().filter(school=elsewhere).exists()


def test_whoever_has_not_answered_is_reminded_twice_and_each_time_once(cast, schools, time_machine):
    start = timezone.now()
    invitation = {"place": schools[0], "job": Job.HEAD, "email": "head@abbeyroad.example", "name": "A. Tate"}
    actions.invite_all([invitation], by=cast.officer)
    reminders = Email.objects.filter(subject__startswith="Reminder")

    for day, sent in [(6, 0), (7, 1), (8, 1), (20, 1), (22, 2), (27, 2), (29, 2)]:
        time_machine.move_to(start + timedelta(days=day, minutes=1))
        for post in Post.objects.to_remind():
            actions.remind(post)
            actions.remind(post)
        assert reminders.count() == sent, day


def test_a_closed_account_keeps_nobody_else_from_being_reminded(cast, schools, time_machine):
    closed = factories.person("closed@beckside.example")
    invitations = [
        {"place": schools[0], "job": Job.HEAD, "email": "head@abbeyroad.example", "name": "A. Tate"},
        {"place": schools[1], "job": Job.HEAD, "email": closed.email, "name": "B. Aziz"},
    ]
    actions.invite_all(invitations, by=cast.officer)
    accounts.close_account(closed, by=None)
    time_machine.move_to(timezone.now() + timedelta(days=8))

    assert [post.name for post in Post.objects.to_remind()] == ["A. Tate"]
    assert actions.remind_all(cast.ashworth, by=cast.officer) == 1


def test_everyone_is_reminded_at_one_press_but_not_within_a_day(cast, schools, sign_in, time_machine):
    invitation = {"place": schools[0], "job": Job.HEAD, "email": "head@abbeyroad.example", "name": "A. Tate"}
    actions.invite_all([invitation], by=cast.officer)
    client, page = sign_in(cast.officer), f"/area/{cast.ashworth.code}/remind/"
    assert "or got an email in the last day" in text(client.get(page))
    people.offer(schools[1], job=Job.HEAD, email="closed@beckside.example", name="B. Aziz", by=cast.officer)
    School.objects.filter(pk=schools[1].pk).update(status=School.Status.CLOSED)

    time_machine.move_to(timezone.now() + timedelta(days=2))
    client = sign_in(cast.officer)
    said = text(press(client, client.get(page)))

    assert "1 reminder is on the way" in said
    assert Email.objects.filter(address="head@abbeyroad.example").count() == 2


def test_who_was_just_invited_again_is_not_reminded_at_once(cast, schools, time_machine):
    start = timezone.now()
    invitation = {"place": schools[0], "job": Job.HEAD, "email": "head@abbeyroad.example", "name": "A. Tate"}
    actions.invite_all([invitation], by=cast.officer)
    time_machine.move_to(start + timedelta(days=8))
    actions.remind(Post.objects.to_remind().get())

    time_machine.move_to(start + timedelta(days=23))
    actions.remind_all(cast.ashworth, by=cast.officer)

    assert not Post.objects.to_remind().exists()


def test_one_address_for_two_people_is_pointed_out(cast, schools, page, sign_in):
    client = sign_in(cast.officer)
    pasted = f"{cast.ferndale.urn}\tSam One\tsam@q.example\nAbbey Road\tPat Two\tsam@q.example"

    assert "Pat Two and Sam One have the same address" in text(press(client, client.get(page), text=pasted))


def test_an_answer_does_not_pass_to_the_next_person_when_a_line_is_deleted(cast, schools, page, sign_in):
    client, rows = sign_in(cast.officer), ["Abbey Road\tAnn Lee\tann@", "Beck Side\tBob Ray\tbob@"]
    asked = press(client, client.get(page), text="\n".join(rows))

    again = press(client, asked, text=rows[1], **{"email-1": "ann@abbeyroad.example"})

    assert "What is Bob Ray’s email address?" in text(again)
    assert "ann@abbeyroad.example" not in text(again)


@pytest.mark.parametrize("names", [("Ann Lee", "Bob Ray"), ("Head Teacher", "Head Teacher"), ("", "")])
def test_an_answer_follows_its_row_when_a_line_above_is_deleted(cast, schools, page, sign_in, names):
    client, headings = sign_in(cast.officer), "School\tName\tEmail\n"
    first, second = f"Abbey Road\t{names[0]}\t\n", f"Beck Side\t{names[1]}\t\n"
    asked = press(client, client.get(page), text=headings + first + second)
    answers = {"email-1": "head@abbey.example", "email-2": "head@beck.example"}

    press(client, press(client, asked, text=headings + second, **answers))

    assert heads() == {("Beck Side CofE Primary School", "head@beck.example", names[1])}


def test_postal_addresses_and_phone_numbers_are_left_out(cast, schools, page, sign_in):
    client = sign_in(cast.officer)
    pasted = "School,Address,Post code,Phone number,Head,Email\n"
    pasted += "Abbey Road,1 High St,NM1 1AA,01632 960144,Ann Lee,a@x.example"

    press(client, press(client, client.get(page), text=pasted))

    assert heads() == {("Abbey Road Primary School", "a@x.example", "Ann Lee")}


def test_the_link_of_a_late_reminder_ends_with_the_invitation(cast, time_machine):
    post = people.offer(cast.cluster, job=Job.CLERK, email="new@schools.example", name="New", by=cast.organiser)
    time_machine.move_to(timezone.now() + timedelta(days=21))

    actions.remind(post)

    assert timezone.localdate(post.user.invitations.latest("pk").expires_at) == post.last_day_to_accept


def test_nobody_is_reminded_of_a_role_in_a_closed_group(cast, time_machine):
    people.offer(cast.cluster, job=Job.CLERK, email="new@schools.example", name="New", by=cast.organiser)
    time_machine.move_to(timezone.now() + timedelta(days=8))
    assert Post.objects.to_remind().exists()

    Group.objects.filter(pk=cast.cluster.pk).update(closed_at=timezone.now())

    assert not Post.objects.to_remind().exists()


@pytest.mark.parametrize(("name", "is_warned"), [("Nia New", True), ("Mrs Former", False)])
def test_inviting_the_next_head_at_the_last_ones_address_says_whose_account_it_is(cast, sign_in, name, is_warned):
    former, school = (
        factories.person("head@hilltop.example", "Olive Former"),
        factories.school("Hill Top", area=cast.ashworth),
    )
    people.end(factories.post(former, school, Job.HEAD), by=cast.officer)
    client = sign_in(cast.officer)
    form = client.get(reverse("clusters:invite_to_school", args=[school.pk]))

    check = text(press(client, form, job=Job.HEAD, name=name, email="Head@hilltop.example"))

    assert ("Olive Former signs in with head@hilltop.example" in check) == is_warned


def test_the_next_head_is_not_named_at_the_address_of_the_one_who_leaves(cast, sign_in):
    post, client = cast.member.posts.get(school=cast.moss_bank), sign_in(cast.officer)
    form = client.get(reverse("end_post", args=[post.pk]))

    refused = press(client, form, next_name="Nia New", next_email=cast.member.email)

    assert f"{cast.member} signs in with this address" in text(refused)


@pytest.mark.parametrize(
    "pasted",
    [
        "School business manager,School,Email\nAnn Lee,Moss Bank,a@x.example",
        "School,Governor,Chair,Email\nMoss Bank,Ann Lee,Yes,a@x.example",
        "School,Head,SBM,SBM email\nMoss Bank,Bob Ray,Ann Lee,a@x.example",
        "School,Clerk,Forenames,Surname,Email\nMoss Bank,Bob Ray,Ann,Lee,a@x.example",
        "Moss Bank,Ann Lee <a@x.example>",
        'School\tEmail\nMoss Bank\t"Lee, Ann" <a@x.example>;',
        "School,Business manager name\nMoss Bank,Ann Lee <a@x.example>",
        "Moss Bank,Ann Lee,The office <a@x.example>",
    ],
)
def test_the_name_is_found_wherever_the_list_has_it(cast, page, sign_in, pasted):
    client = sign_in(cast.officer)

    checked = press(client, client.get(page), job=Job.SBM, text=pasted)

    assert "Ann Lee, school business manager<br>a@x.example" in text(checked)


@pytest.mark.parametrize(
    ("headings", "cells", "said"),
    [("Name", "Ann Lee", "several columns of one kind"), ("First name,Surname", "Ann,Lee", "Ann Lee, governor")],
)
def test_names_are_not_dropped_where_two_columns_may_have_them(cast, page, sign_in, headings, cells, said):
    client = sign_in(cast.officer)
    pasted = f"School,{headings},Governor,Governor email\nMoss Bank,{cells},Local authority,a@x.example"

    assert said in text(press(client, client.get(page), job=Job.GOVERNOR, text=pasted))


@pytest.mark.parametrize(
    "pasted",
    [
        "School,Chair,Headteacher email\nMoss Bank,Ann Lee,a@x.example",
        "Moss Bank Primary,Headteacher <a@x.example>",
        "Moss Bank Primary,Moss Bank Office <a@x.example>",
    ],
)
def test_nobody_is_invited_under_a_name_that_is_not_theirs(cast, page, sign_in, pasted):
    client = sign_in(cast.officer)

    press(client, press(client, client.get(page), job=Job.HEAD, text=pasted))

    assert Post.objects.get(user__email="a@x.example").holder == "a@x.example"


def test_names_under_the_heading_of_another_role_get_a_warning(cast, page, sign_in):
    client = sign_in(cast.officer)

    def check(heading, job):
        return text(press(client, client.get(page), job=job, text=f"School,{heading},Email\nMoss Bank,Ann Lee,a@b.uk"))

    assert "has Ann Lee under “Chair of governors”, but" in check("Chair of governors", Job.SBM)
    assert "has Ann Lee under" not in check("Chair of governors", Job.CHAIR_OF_GOVERNORS)
    assert "has Ann Lee under" not in check("Governor", Job.CHAIR_OF_GOVERNORS)


def test_the_second_person_at_one_address_is_named_as_left_out(cast, schools, page, sign_in):
    client = sign_in(cast.officer)
    rows = [f"Abbey Road,{name},office@abbeyroad.example,Teacher" for name in ("Ann Lee", "Bob Roy", "Ann Lee")]

    checked = text(press(client, client.get(page), text="\n".join(["School,Name,Email,Role", *rows])))

    assert "Send 1 invitation?" in checked
    assert "Bob Roy has the same address as Ann Lee, so is left out" in checked


def test_a_list_sends_an_invitation_again_once_it_has_expired(cast, schools, page, sign_in, time_machine):
    row = "Abbey Road\tA. Tate\thead@abbeyroad.example"
    post = people.offer(place=schools[0], job=Job.HEAD, email="head@abbeyroad.example", name="A. Tate", by=cast.officer)
    time_machine.move_to(timezone.now() + timedelta(days=40))
    client = sign_in(cast.officer)

    checked = press(client, client.get(page), text=row)
    press(client, checked)

    assert "An invitation to the same role" not in text(checked)
    assert Post.objects.offered().get(school=schools[0]) == post
    assert not Post.objects.get(pk=post.pk).has_expired


def test_a_new_head_at_the_old_heads_address_is_not_said_to_have_joined(cast, page, sign_in):
    client = sign_in(cast.officer)

    shown = text(press(client, client.get(page), text=f"Moss Bank\tNina New\t{cast.member.email}"))

    assert f"{cast.member} signs in with {cast.member.email}, so Nina New is left out" in shown
    assert "already joined" not in shown


def test_a_list_does_not_send_someone_elses_expired_invitation_again(cast, schools, page, sign_in, time_machine):
    people.offer(place=schools[0], job=Job.HEAD, email="head@abbeyroad.example", name="Alan Tate", by=cast.officer)
    time_machine.move_to(timezone.now() + timedelta(days=40))
    client = sign_in(cast.officer)

    shown = text(press(client, client.get(page), text="Abbey Road\tNina New\thead@abbeyroad.example"))

    assert "Alan Tate was invited at head@abbeyroad.example, so Nina New is left out" in shown


def test_a_closed_account_with_an_expired_invitation_holds_up_nobody(cast, schools, page, sign_in, time_machine):
    gone = factories.person()
    people.offer(place=schools[0], job=Job.HEAD, email=gone.email, name="Alan Tate", by=cast.officer)
    accounts.close_account(gone, by=cast.officer)
    time_machine.move_to(timezone.now() + timedelta(days=40))
    client, rows = sign_in(cast.officer), f"Abbey Road\tAlan Tate\t{gone.email}\nBeck Side\tB. Aziz\tb@beckside.example"

    assert "1 invitation is on the way" in text(press(client, press(client, client.get(page), text=rows)))
