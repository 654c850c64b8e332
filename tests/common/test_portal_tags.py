"""The components are drawn as GOV.UK's own examples are."""

import re
from datetime import UTC, datetime

import pytest
from django import forms
from django.core.cache import caches
from django.core.paginator import Paginator
from django.template import engines
from django.test import RequestFactory
from django.urls import resolve, reverse

from tests import factories
from tests.common.golden import example, shape

START = datetime(2027, 1, 14, 13, 30, tzinfo=UTC)


def draw(template, **context):
    return engines["django"].from_string(template).render(context, RequestFactory().get("/?q=moss&page=3"))


@pytest.mark.parametrize(
    ("tag", "drawn"),
    [
        ('{% button "Save" %}', '<button type="submit" class="btn btn--go"'),
        ('{% button "Save as draft" kind="secondary" %}', '<button type="submit" class="btn"'),
        ('{% button "Cancel it" kind="warning" %}', '<button type="submit" class="btn btn--stop"'),
        ('{% button "Book" href="/book/" %}', '<a href="/book/" role="button" draggable="false" class="btn btn--go"'),
        ('{% button "Yes" name="answer" value="yes" %}', 'name="answer" value="yes"'),
    ],
)
def test_button(tag, drawn):
    assert drawn in draw(tag)


@pytest.mark.parametrize("contact", ["+44 (0)1632 960144", "https://help.council.example/form/0123456789"])
def test_no_link_dials_what_is_not_a_whole_phone_number(contact):
    assert "tel:" not in draw("{{ contact|with_links }}", contact=contact)


def test_phone_numbers_and_addresses_are_links():
    html = draw("{{ contact|with_links }}", contact="Jo <Field>: 01632 960144 or clusters1632960144@council.example")

    assert html == (
        'Jo &lt;Field&gt;: <a href="tel:01632960144">01632 960144</a> or '
        '<a href="mailto:clusters1632960144@council.example">clusters1632960144@council.example</a>'
    )


@pytest.mark.parametrize(("path", "marked"), [("/meetings/", "page"), ("/meetings/3/", "true"), ("/costs/", None)])
def test_a_tab_is_marked_on_its_page_and_below(path, marked):
    template = engines["django"].from_string('{% tab "Meetings" "/meetings/" icon="calendar" %}')
    request = RequestFactory().get(path)
    request.resolver_match = resolve(path)

    html = template.render({}, request)

    assert (f'aria-current="{marked}"' in html) if marked else ("aria-current" not in html)


def test_menus_are_drawn_once_and_still_fit_the_page_and_the_person(cast, sign_in):
    caches["frame"].clear()
    officer, member = sign_in(cast.officer), sign_in(cast.member)

    def marked(address):
        return re.findall(r'<li><a href="([^"]*)" aria-current', member.get(address).content.decode())

    assert [marked(address) for address in ("/nowhere/", "/", "/costs/", "/nowhere/")] == [[], ["/"], ["/costs/"], []]
    assert ["Your area" in person.get("/cookies/").content.decode() for person in (officer, member)] == [True, False]


def test_officers_have_their_own_tabs_unless_they_also_have_a_school(cast, sign_in):
    client = sign_in(cast.officer)

    def menus():
        own, _, tabs = client.get("/cookies/").content.decode().partition('<nav class="tabs"')
        return [" ".join(re.findall(r">(\w+)</a></li>", menu)) for menu in (tabs.partition("</nav>")[0], own)]

    assert menus() == ["Home Groups Schools Meetings Training", "Costs Sharing Partnerships"]
    factories.post(cast.officer, factories.school("Quiet Lane Primary School"))
    assert menus() == ["Home Meetings Training Costs Sharing Schools", "Partnerships"]


@pytest.mark.parametrize("name", ["ledger:list", "resources:list", "meetings:terms"])
def test_costs_sharing_and_term_dates_are_under_groups_for_an_officer(cast, sign_in, name):
    address = reverse(name, args=[cast.ashworth.code] if name == "meetings:terms" else [])

    page = sign_in(cast.officer).get(address).content.decode()

    assert re.findall(r'aria-current="true"><svg.*?</svg>(\w+)</a></li>', page) == ["Groups"]


def test_an_officer_is_under_groups_or_schools_by_what_the_page_is_about(cast, sign_in):
    client = sign_in(cast.officer)

    def marked(name, *args):
        return re.findall(r'aria-current="\w+"><svg.*?</svg>(\w+)</a></li>', client.get(reverse(name, args=args)).text)

    assert marked("clusters:put_in", cast.cluster.slug) == ["Groups"]
    assert marked("clusters:invite_to_school", cast.moss_bank.pk) == ["Schools"]
    assert marked("clusters:clusters_and_schools") == ["Schools"]


def test_details():
    options, golden = example("details", "default")
    tag = "{% details summary %}{{ text }}{% enddetails %}"

    assert shape(draw(tag, summary=options["summaryText"], text=options["text"])) == shape(golden)


def test_pagination_keeps_the_rest_of_the_address():
    page = Paginator(range(60), 20).page(2)

    assert 'href="?q=moss&amp;page=3"' in draw("{% pagination page %}", page=page)


def test_pagination_of_one_page_is_nothing():
    assert draw("{% pagination page %}", page=Paginator(range(3), 20).page(1)) == ""


def test_summary_list_marks_the_rows_without_a_link():
    html = draw(
        '{% summary_list %}{% row "Name" %}Moss Bank{% change "/x" "the name" %}{% endrow %}'
        '{% row "Phase" %}Primary{% endrow %}{% endsummary_list %}'
    )

    assert shape(html) == shape(
        '<dl class="govuk-summary-list"><div class="govuk-summary-list__row">'
        '<dt class="govuk-summary-list__key">Name</dt><dd class="govuk-summary-list__value">Moss Bank</dd>'
        '<dd class="govuk-summary-list__actions"><a href="/x">Change'
        '<span class="hide"> the name</span></a></dd></div>'
        '<div class="govuk-summary-list__row govuk-summary-list__row--no-actions">'
        '<dt class="govuk-summary-list__key">Phase</dt><dd class="govuk-summary-list__value">Primary</dd></div></dl>'
    )


class MeetingForm(forms.Form):
    title = forms.CharField()
    kind = forms.ChoiceField(choices=[("a", "A")], widget=forms.RadioSelect)
    secret = forms.CharField(widget=forms.HiddenInput)

    def clean(self):
        raise forms.ValidationError("The meeting clashes with another one.")


def test_error_summary_links_each_error_to_its_control():
    html = draw("{% error_summary %}", form=MeetingForm({}))

    assert shape(html) == shape(
        '<div class="govuk-error-summary" data-module="govuk-error-summary"><div role="alert">'
        '<h2 class="govuk-error-summary__title">Four things to put right</h2><div class="govuk-error-summary__body">'
        '<ul class="govuk-list govuk-error-summary__list"><li>The meeting clashes with another one.</li>'
        '<li><a href="#id_title">Enter the title</a></li><li><a href="#id_kind_0">Choose the kind</a></li>'
        "<li>Enter the secret</li></ul></div></div></div>"
    )


def test_error_summary_is_drawn_like_the_example():
    options, golden = example("error-summary", "mixed with and without links")
    problems = [(error["text"], error.get("href", "").removeprefix("#")) for error in options["errorList"]]

    html = draw('{% include "govuk/error_summary.html" %}', problems=problems)

    assert shape(html) == shape(golden.replace("There is a problem", "Two things to put right"))


def test_error_summary_speaks_for_formsets_and_lists_of_forms():
    formset = forms.formset_factory(MeetingForm)(
        {"form-TOTAL_FORMS": "1", "form-INITIAL_FORMS": "0", "form-0-kind": "a"}
    )

    assert '<a href="#id_form-0-title">Enter the title</a>' in draw("{% error_summary %}", formset=formset)
    assert '<a href="#id_title">Enter the title</a>' in draw(
        "{% error_summary %}", forms=[MeetingForm(), MeetingForm({})]
    )


def test_error_summary_of_a_fresh_form_is_nothing():
    assert draw("{% error_prefix %}{% error_summary %}", form=MeetingForm()) == ""


@pytest.mark.parametrize(
    ("template", "reads"),
    [
        ("{{ start|london_date }}", "Thursday 14 January 2027"),
        ("{{ start|london_time }}", "1:30pm"),
        ("{{ start|london_datetime }}", "Thursday 14 January 2027, 1:30pm"),
        ("{{ start|london_range:start }}", "Thursday 14 January 2027, 1:30pm to 1:30pm"),
        ("{{ start|date_only }}", "14 January 2027"),
        ("{{ nothing|london_datetime }}", ""),
    ],
)
def test_dates_in_templates(template, reads):
    assert draw(template, start=START, nothing=None) == reads


def test_what_people_typed_is_never_markup():
    typed = "<script>alert(1)</script>"
    tags = (
        "{% button t %}{% back t t %}"
        "{% tab t t icon='house' %}"
        "{% details t %}{{ t }}{% enddetails %}{% change t t %}"
        "{% table t %}{% columns t %}{% endtable %}{% row t %}{{ t }}{% endrow %}"
        "{% show_more t t %}"
    )

    assert "<script>" not in draw(tags, t=typed)
