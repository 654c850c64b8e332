"""The kit says in words what it shows in shapes and colours."""

import re
from datetime import UTC, date, datetime

import pytest
from django.template import engines
from django.test import RequestFactory
from django.utils.html import strip_tags

from accounts.models import User
from common.components import LONG_ROLL, ROLL, SCHOOLS, ExampleSchool

RUTH = User(pk=3, name="Ruth Ashworth")


def draw(template, **context):
    return engines["django"].from_string(template).render(context, RequestFactory().get("/"))


def test_a_tile_reads_as_one_says_the_date(time_machine):
    time_machine.move_to(datetime(2027, 1, 7, 12, tzinfo=UTC))

    assert draw("{% tile day %}", day=date(2027, 1, 7)) == (
        '<time class="tile" datetime="2027-01-07"><span>Thu</span> <b>7</b> <span>Jan</span></time>'
    )
    assert 'class="tile tile--l tile--past"' in draw('{% tile day size="l" %}', day=date(2027, 1, 6))


def test_a_tile_of_a_day_long_ago_has_its_year(time_machine):
    time_machine.move_to(datetime(2027, 1, 7, 12, tzinfo=UTC))

    assert strip_tags(draw("{% tile day %}", day=date(2026, 1, 8))) == "Thu 8 Jan 2026"


def test_a_tile_shows_the_day_in_london():
    assert "<b>1</b> <span>Jul</span>" in draw("{% tile at %}", at=datetime(2027, 6, 30, 23, 30, tzinfo=UTC))


def test_a_tile_of_several_days_says_how_many():
    days = [datetime(2027, 1, day, 14, tzinfo=UTC) for day in (12, 14)]

    assert "<span>Jan</span> <b>2</b> <span>dates</span>" in draw("{% tile days %}", days=days)


def test_a_school_looks_the_same_everywhere():
    here, there = ExampleSchool(105200, "Moss Bank"), ExampleSchool(105200, "Moss Bank Primary School")

    assert draw("{% mark school %}", school=here) == draw("{% mark school %}", school=there)
    assert draw("{% mark school %}", school=here) != draw("{% mark school %}", school=SCHOOLS[0])


def test_schools_lie_on_the_map_as_they_do_in_the_world():
    west, east = ExampleSchool(100001, "West", 400_000, 400_000), ExampleSchool(100002, "East", 410_000, 402_000)
    nowhere = ExampleSchool(100003, "Nowhere")

    drawn = draw("{% pins schools %}", schools=[west, east, nowhere])

    places = re.findall(r'class="pin" x="(\d+)" y="(\d+)"', drawn)
    assert places == [("20", "194"), ("460", "106")]
    assert draw("{% pins schools %}", schools=[west, nowhere]).strip() == ""


def test_a_person_looks_the_same_everywhere():
    assert draw("{% face who school=school %}", who=RUTH, school=SCHOOLS[4]) == draw("{% face who %}", who=RUTH)


def test_someone_of_whom_only_the_name_is_known_wears_the_colour_of_their_school():
    hue = draw("{% mark school %}", school=SCHOOLS[4]).split("hue-")[1].split('"')[0]

    assert f'hue-{hue}" aria-hidden="true">KN</span>' in draw(
        "{% face who school=school %}", who="Kasia Nowak", school=SCHOOLS[4]
    )


def test_a_title_is_no_initial():
    assert ">BL</span>" in draw('{% face "Dr Beth Lawson" %}')


def test_the_roll_says_every_answer_in_words():
    html = draw("{% roll answers %}", answers=ROLL)

    assert html.count("<li>") == 7
    assert 'aria-label="St Aidan’s CofE: yet to reply"' in html
    assert "4 coming, 1 if need be, Upper Holme can’t come, 1 yet to reply" in html


def test_the_roll_of_many_schools_is_a_bar():
    html = draw('{% roll answers yes="free" %}', answers=LONG_ROLL)

    assert "<li>" not in html
    assert 'viewBox="0 0 64 4"' in html
    assert "41 free, 6 can’t come, 17 yet to reply" in html


@pytest.mark.parametrize(("given", "pressed"), [(None, 0), ("come", 1)])
def test_answers_are_buttons_and_show_the_one_given(given, pressed):
    options = [("come", "Coming", "yes"), ("no", "Can’t come", "no")]

    html = draw('{% answers "/answer/" options about="the meeting" given=given %}', options=options, given=given)

    assert html.count('aria-pressed="true"') == pressed
    assert 'name="answer" value="no"' in html
    assert 'aria-label="Your answer: the meeting"' in html


def test_steps_mark_where_one_is():
    html = draw('{% steps "Asked" "3 December" "Agreed" "By 5 January" "Paid" "" at=2 %}')

    assert html.count('class="is-done"') == 1
    assert '<li aria-current="step">' in html


@pytest.mark.parametrize(
    ("shape", "drawn"),
    [(SCHOOLS[0], "mark"), (RUTH, "face"), (date(2027, 1, 7), "tile"), ("file-text", "disc"), ("", None)],
)
def test_an_item_of_a_list_begins_with_its_shape(shape, drawn):
    html = draw('{% item "Title" "/x/" shape=shape %}{% state "Coming" "yes" %}{% enditem %}', shape=shape)

    assert [name for name in ("mark", "face", "tile", "disc") if f'class="{name}' in html] == [drawn] * bool(drawn)
    assert '<a href="/x/">Title</a>' in html
    assert "state--yes" in html


def test_bars_are_as_long_as_their_part_of_the_longest():
    html = draw("{% bars rows %}", rows=[("Speech", 200, "£200"), ("Autism", 50, "£50")])

    assert 'width="100.0"' in html
    assert 'width="25.0"' in html


def test_what_people_typed_is_never_markup():
    typed = "<script>alert(1)</script>"
    tags = (
        "{% mark school label=t %}{% who school t %}{% roll answers %}{% tally 1 2 3 t %}"
        "{% state t %}{% done t %}{{ t }}{% enddone %}{% tip %}{{ t }}{% endtip %}{% quote by=school small=t %}{{ t }}"
        "{% endquote %}{% steps t t at=1 %}{% empty t t t title=t %}{% box t url=t %}{{ t }}{% endbox %}"
        "{% ask t t day small=t schools=answers %}{{ t }}{% endask %}"
        "{% rows %}{% item t t small=t %}{{ t }}{% enditem %}{% endrows %}"
        "{% picks %}{% pick t t t %}{% endpicks %}{% tick t t small=t name=t %}"
        "{% figures %}{% figure t t %}{% endfigures %}{% bars rows %}{% answers t options about=t name=t %}"
    )
    school = ExampleSchool(1, typed)
    context = {"answers": [(school, "yes")], "rows": [(typed, 1, typed)], "options": [(typed, typed, "yes")]}

    assert "<script>" not in draw(tags, t=typed, school=school, day=date(2027, 1, 7), **context)
