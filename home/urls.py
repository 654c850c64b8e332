from django.urls import path

from home import views
from home.away import views as away
from home.booking import views as booking
from home.calendars import views as calendars
from home.governors import views as governors
from home.leaving import views as leaving
from home.memberships import views as memberships
from home.personal_data import views as personal_data
from home.reorganising import views as reorganising
from home.rooms import views as rooms
from home.search import views as search

urlpatterns = [
    path("", views.home, name="home"),
    path("to-do/", views.to_do, name="to_do"),
    path("calendar/<str:token>.ics", calendars.feed, name="calendar_feed"),
    path("dates/", views.dates_, name="dates"),
    path("search/", search.search, name="search"),
    path("groups/<slug:slug>/", views.group, name="group"),
    path("decisions/<int:pk>/", views.decision, name="decision"),
    path("schools/<int:pk>/handover/", views.handover, name="handover"),
    path("schools/<int:pk>/give-and-take/", views.give_and_take, name="give_and_take"),
    path("schools/<int:pk>/closed-days/", views.closed_days, name="closed_days"),
    path("posts/<int:pk>/answer/", views.answer_post, name="answer_post"),
    path("posts/<int:pk>/end/", leaving.end_post, name="end_post"),
    path("posts/<int:pk>/note/", leaving.write_note, name="write_note"),
    path("posts/<int:pk>/withdraw/", leaving.withdraw_invitation, name="withdraw_invitation"),
    path("groups/<slug:slug>/report/", views.report, name="report"),
    path("groups/<slug:slug>/report.pdf", views.report_pdf, name="report_pdf"),
    path("groups/<slug:slug>/plan/", views.plan, name="plan"),
    path("groups/<slug:slug>/close/", views.close_group, name="close_group"),
    path("groups/<slug:slug>/reopen/", views.reopen_group, name="reopen_group"),
    path("area/<slug:code>/health/", views.health, name="health"),
    path("area/<slug:code>/clusters-at-work/", views.reach, name="reach"),
    path("area/<slug:code>/clusters-at-work.csv", views.reach_csv, name="reach_csv"),
    path("area/<slug:code>/governor-groups/", governors.governor_groups, name="governor_groups"),
    path("area/<slug:code>/governor-groups.csv", governors.governor_groups_csv, name="governor_groups_csv"),
    path("memberships/<int:pk>/leave/", memberships.leave_group, name="leave_group"),
    path("memberships/<int:pk>/end/", memberships.take_out, name="take_out"),
    path("memberships/<int:pk>/keep/", memberships.keep_in, name="keep_in"),
    path("groups/<slug:slug>/meetings/new/", booking.book, name="book_meeting"),
    path("meetings/away/", away.away, name="away"),
    path("meetings/new/", booking.start_booking, name="start_booking"),
    path("meetings/<int:pk>/move/", booking.move, name="move_meeting"),
    path("meetings/<int:pk>/room/", rooms.hold_room, name="hold_room"),
    path("meetings/<int:pk>/cancel/", rooms.cancel_meeting, name="cancel_meeting"),
    path("transfers/<int:pk>/", reorganising.transfer, name="transfer"),
    path("area/<slug:code>/reorganisation/", reorganising.reorganise, name="reorganise"),
    path("reorganisations/<int:pk>/", reorganising.reorganisation, name="reorganisation"),
    path("reorganisations/<int:pk>/day/", reorganising.move_reorganisation, name="move_reorganisation"),
    path("reorganisations/<int:pk>/councils/new/", reorganising.add_council, name="add_council"),
    path("reorganisations/<int:pk>/groups/", reorganising.place_groups, name="place_groups"),
    path("reorganisations/<int:pk>/withdraw/", reorganising.withdraw_reorganisation, name="withdraw_reorganisation"),
    path("reorganisation-parts/<int:pk>/", reorganising.reorganisation_part, name="reorganisation_part"),
    path("reorganisation-parts/<int:pk>/take-back/", reorganising.take_back_agreement, name="take_back_agreement"),
    path("reorganisation-parts/<int:pk>/change/", reorganising.change_council, name="change_council"),
    path("your-data.json", personal_data.own_data, name="own_data"),
    path("accessibility/", views.accessibility, name="accessibility"),
    path("privacy/", views.privacy, name="privacy"),
    path("cookies/", views.cookies, name="cookies"),
]
