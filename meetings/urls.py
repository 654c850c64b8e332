"""Addresses of meetings, answers and calendars."""

from django.urls import path

from meetings import views
from meetings.agenda import views as agenda
from meetings.answers import views as answers
from meetings.calendars import views as calendars
from meetings.decisions import views as decisions
from meetings.followups import views as followups
from meetings.minutes import views as minutes
from meetings.polls import views as polls
from meetings.reminders import views as reminders
from meetings.series import views as series
from meetings.terms import views as terms

app_name = "meetings"
urlpatterns = [
    path("meetings/", views.list_, name="list"),
    path("meetings/past/", views.past, name="past"),
    path("meetings/calendar/", calendars.settings, name="calendar_settings"),
    path("meetings/calendar/own/", calendars.own_calendar, name="own_calendar"),
    path("meetings/calendar/busy/", calendars.busy, name="busy"),
    path("meetings/<int:pk>/", views.detail, name="detail"),
    path("meetings/<int:pk>/meeting.ics", calendars.ics, name="ics"),
    path("meetings/<int:pk>/not-held/", views.not_held, name="not_held"),
    path("meetings/<int:pk>/groups/", views.invite, name="invite"),
    path("meetings/<int:pk>/remind/", reminders.remind, name="remind"),
    path("meetings/<int:pk>/answer/", answers.answer, name="answer"),
    path("meetings/<int:pk>/answer/details/", answers.answer_details, name="answer_details"),
    path("meetings/<int:pk>/agenda/", agenda.arrange, name="arrange"),
    path("meetings/<int:pk>/agenda/new/", agenda.add_item, name="add_item"),
    path("meetings/<int:pk>/views/", agenda.views, name="views"),
    path("meetings/<int:pk>/papers.pdf", agenda.pack, name="pack"),
    path("agenda/<int:pk>/", agenda.change_item, name="change_item"),
    path("agenda/<int:pk>/remove/", agenda.remove_item, name="remove_item"),
    path("papers/<int:pk>/", agenda.paper, name="paper"),
    path("papers/<int:pk>/remove/", agenda.remove_paper, name="remove_paper"),
    path("meetings/<int:pk>/minutes/", minutes.minutes, name="minutes"),
    path("meetings/<int:pk>/minutes.pdf", minutes.minutes_pdf, name="minutes_pdf"),
    path("meetings/<int:pk>/minutes/write/", minutes.write, name="write_minutes"),
    path("meetings/<int:pk>/minutes/notes/", minutes.note_taker, name="note_taker"),
    path("meetings/<int:pk>/minutes/word/", minutes.notes_from_word, name="notes_from_word"),
    path("meetings/<int:pk>/minutes/send/", minutes.send, name="send_minutes"),
    path("meetings/<int:pk>/minutes/correct/", minutes.correct, name="correct_minutes"),
    path("meetings/<int:pk>/minutes/share/", minutes.share, name="share_minutes"),
    path("meetings/<int:pk>/minutes/agree/", minutes.agree, name="agree_minutes"),
    path("meetings/<int:pk>/minutes/confidential/", minutes.add_confidential_part, name="add_confidential_part"),
    path("meetings/confidential/<int:pk>/", minutes.confidential_part, name="confidential_part"),
    path("meetings/corrections/<int:pk>/", minutes.answer_correction, name="answer_correction"),
    path("groups/<slug:slug>/meetings/", views.of_group, name="of_group"),
    path("groups/<slug:slug>/meetings/series/", series.book_series, name="book_series"),
    path("polls/<int:pk>/", polls.poll, name="poll"),
    path("polls/<int:pk>/answer/", polls.answer_poll, name="answer_poll"),
    path("polls/<int:pk>/remind/", polls.remind_poll, name="remind_poll"),
    path("polls/<int:pk>/cancel/", polls.cancel_poll, name="cancel_poll"),
    path("polls/dates/<int:pk>/choose/", polls.choose_date, name="choose_date"),
    path("polls/dates/<int:pk>/offer/", polls.offer_date, name="offer_date"),
    path("area/<slug:code>/terms/", terms.terms, name="terms"),
    path("answer/dates/<str:token>/", polls.answer_poll_by_email, name="answer_poll_by_email"),
    path("decisions/<int:pk>/reply/", decisions.reply, name="reply"),
    path("decisions/<int:pk>/again/", decisions.discuss_again, name="discuss_again"),
    path("actions/<int:pk>/", followups.followup, name="followup"),
    path("actions/<int:pk>/tick/", followups.tick, name="tick"),
    path("actions/<int:pk>/drop/", followups.drop, name="drop"),
    path("answer/decision/<str:token>/", decisions.reply_by_email, name="reply_by_email"),
    path("answer/<str:token>/", answers.answer_by_email, name="answer_by_email"),
    path("answer/<str:token>/views/", agenda.views_by_email, name="views_by_email"),
    path("answer/<str:token>/done/", answers.answered, name="answered"),
    path("answer/<str:token>/meeting.ics", answers.answered_ics, name="answered_ics"),
]
