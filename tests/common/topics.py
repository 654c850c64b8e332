"""A small site with one form, which the tests of the form page send."""

from django import forms
from django.core.exceptions import ValidationError
from django.urls import include, path

from common.forms import DateField, FormLayout
from common.guards import public
from common.pages import form_page
from config.urls import urlpatterns as portal

ADDED = []


class TopicForm(forms.Form):
    title = forms.CharField()
    tags = forms.MultipleChoiceField(choices=[("new", "New"), ("long", "Long")], required=False)
    on = DateField(required=False)
    paper = forms.FileField(required=False)

    helper = FormLayout("on", "title", "tags", "paper")


def add(form):
    if len(form.cleaned_data["title"]) > 20:
        raise ValidationError({"title": "Make it shorter", "minutes": "There is no time left"})
    ADDED.append(form.cleaned_data)


def check(form):
    return {"rows": [("Topic", form.cleaned_data["title"])], "happens": ["Everyone gets an email"], "button": "Add it"}


@public
def new_topic(request, **words):
    form = TopicForm(request.POST or None, request.FILES or None)
    return form_page(request, form, add, title="Add a topic", done="It’s on the agenda.", back="/", **words)


@public
def single_topic(request):
    return new_topic(request, refusal="The agenda is full." if ADDED else "")


@public
def numbered_topic(request):
    said = {"happens": [f"It will be item {len(ADDED) + 1}"]}
    return new_topic(request, **({"check": lambda _: said} if "check" in request.GET else said))


@public
def add_nothing(request):
    return form_page(request, None, ADDED.append, title="Add nothing", check=lambda _: {"button": "Yes"}, back="/")


urlpatterns = [
    path("nothing/", add_nothing),
    path("numbered/", numbered_topic),
    path("single/", single_topic),
    path("topic/", new_topic),
    path("checked/", new_topic, {"check": check}),
    path("closed/", new_topic, {"refusal": "The agenda is closed."}),
    path("either/", new_topic, {"instead": ("Leave it out", lambda form: ADDED.append("nothing"), "It’s left out.")}),
    path("", include(portal)),
]
