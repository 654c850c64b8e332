"""Addresses of courses, places and qualifications."""

from django.urls import path

from training import views
from training.attendance import views as attendance
from training.costs import views as costs
from training.events import views as events
from training.feedback import views as feedback
from training.helpers import views as helpers
from training.places import views as places
from training.qualifications import views as qualifications
from training.sessions import views as sessions
from training.swaps import views as swaps
from training.tickets import views as tickets

app_name = "training"
urlpatterns = [
    path("training/", views.list_, name="list"),
    path("training/<int:pk>/", views.detail, name="detail"),
    path("training/<int:pk>/open/", views.open_, name="open"),
    path("training/<int:pk>/groups/", views.invite, name="invite"),
    path("training/<int:pk>/change/", views.change, name="change"),
    path("training/<int:pk>/confirm/", views.confirm, name="confirm"),
    path("training/<int:pk>/cancel/", views.cancel, name="cancel"),
    path("training/<int:pk>/sessions/new/", sessions.add_session, name="add_session"),
    path("training/<int:pk>/names/", places.names, name="names"),
    path("training/<int:pk>/reserve/", places.reserve, name="reserve"),
    path("training/<int:pk>/take/", places.take, name="take"),
    path("training/<int:pk>/stop-waiting/", places.stop_waiting, name="stop_waiting"),
    path("training/<int:pk>/cost/", costs.share_cost, name="share_cost"),
    path("training/sessions/<int:pk>/change/", sessions.change_session, name="change_session"),
    path("training/sessions/<int:pk>/cancel/", sessions.cancel_session, name="cancel_session"),
    path("training/sessions/<int:pk>/room/", sessions.hold_session_room, name="hold_session_room"),
    path("training/sessions/<int:pk>/attendance/", attendance.attendance, name="attendance"),
    path("training/sessions/<int:pk>/stand-in/", attendance.stand_in, name="stand_in"),
    path("training/sessions/<int:pk>/everyone/", attendance.everyone, name="everyone"),
    path("training/sessions/<int:pk>/results/", qualifications.results, name="results"),
    path("training/sessions/<int:pk>/name/", qualifications.correct_name, name="correct_name"),
    path("training/places/<int:pk>/cancel/", places.cancel, name="cancel_place"),
    path("training/places/<int:pk>/swap/", swaps.swap_days, name="swap_days"),
    path("training/places/<int:pk>/give/", swaps.give_place, name="give_place"),
    path("training/swaps/<int:pk>/", swaps.swap, name="swap"),
    path("events/", events.events, name="events"),
    path("events.ics", events.events_ics, name="events_ics"),
    path("events/<int:pk>/", events.event, name="event"),
    path("events/<int:pk>/event.ics", events.event_ics, name="event_ics"),
    path("events/<int:pk>/programme.pdf", events.programme, name="programme"),
    path("events/<int:pk>/change/", events.change_event, name="change_event"),
    path("events/<int:pk>/publish/", events.publish_event, name="publish_event"),
    path("events/<int:pk>/groups/", events.invite_groups, name="invite_groups"),
    path("events/<int:pk>/cancel/", events.cancel_event, name="cancel_event"),
    path("events/<int:pk>/guests/", tickets.guests, name="guests"),
    path("events/<int:pk>/guests/remove/", tickets.remove_guest, name="remove_guest"),
    path("events/<int:pk>/guests/let-in/", tickets.let_in, name="let_in"),
    path("events/<int:pk>/guests/add/", tickets.add_walk_in, name="add_walk_in"),
    path("answer/ticket/<str:token>/", tickets.ticket, name="ticket"),
    path("answer/ticket/<str:token>/cancel/", tickets.cancel_ticket, name="cancel_ticket"),
    path("answer/feedback/<str:token>/", feedback.feedback, name="feedback"),
    path("groups/<slug:slug>/events/new/", events.plan_event, name="plan_event"),
    path("groups/<slug:slug>/training/", views.group, name="group"),
    path("groups/<slug:slug>/training/new/", views.commission, name="commission"),
    path("training/schools/<int:pk>/", helpers.book_for, name="book_for"),
    path("schools/<int:pk>/training-help/", helpers.let_book, name="let_book"),
    path("groups/<slug:slug>/qualifications/", qualifications.group_qualifications, name="group_qualifications"),
    path("schools/<int:pk>/qualifications/", qualifications.qualifications, name="qualifications"),
    path("schools/<int:pk>/qualifications.csv", qualifications.qualifications_csv, name="qualifications_csv"),
    path("schools/<int:pk>/qualifications/add/", qualifications.record_qualification, name="record_qualification"),
    path("qualifications/<int:pk>/correct/", qualifications.correct_qualification, name="correct_qualification"),
    path("qualifications/<int:pk>/certificate/", qualifications.certificate, name="certificate"),
]
