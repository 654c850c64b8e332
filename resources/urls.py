"""Addresses of shared resources, bookings, cover and contracts."""

from django.urls import path

from resources import views
from resources.bookings import views as bookings
from resources.contracts import views as contracts
from resources.cover import views as cover
from resources.staff import views as staff
from resources.supply import views as supply
from resources.trained_users import views as trained_users

app_name = "resources"
urlpatterns = [
    path("resources/", views.list_, name="list"),
    path("resources/<int:pk>/", views.detail, name="detail"),
    path("resources/<int:pk>/calendar/", views.calendar, name="calendar"),
    path("calendar/resources/<str:token>.ics", views.feed, name="feed"),
    path("resources/<int:pk>/change/", views.change, name="change"),
    path("resources/<int:pk>/withdraw/", views.withdraw, name="withdraw"),
    path("schools/<int:pk>/resources/new/", views.offer, name="offer"),
    path("resources/bookings/", bookings.bookings, name="bookings"),
    path("resources/bookings/<int:pk>/", bookings.booking, name="booking"),
    path("resources/bookings/<int:pk>/decide/", bookings.decide, name="decide"),
    path("resources/bookings/<int:pk>/move/", bookings.move, name="move"),
    path("resources/bookings/<int:pk>/cancel/", bookings.cancel, name="cancel"),
    path("resources/bookings/<int:pk>/used/", bookings.used, name="used"),
    path("groups/<slug:slug>/cover/", cover.cover, name="cover"),
    path("groups/<slug:slug>/cover/ask/", cover.ask_cover, name="ask_cover"),
    path("cover/<int:pk>/", cover.cover_request, name="cover_request"),
    path("answer/cover/<str:token>/", cover.answer_cover, name="answer_cover"),
    path("cover/<int:pk>/widen/", cover.widen_cover, name="widen_cover"),
    path("cover/<int:pk>/accept/", cover.offer_cover, name="offer_cover"),
    path("cover/<int:pk>/who/", cover.send_someone_else, name="send_someone_else"),
    path("cover/<int:pk>/withdraw/", cover.withdraw_cover, name="withdraw_cover"),
    path("cover/<int:pk>/cancel/", cover.cancel_cover, name="cancel_cover"),
    path("cover/<int:pk>/hours/", cover.confirm_cover, name="confirm_cover"),
    path("cover/<int:pk>/carry-on/", cover.carry_on_cover, name="carry_on_cover"),
    path("groups/<slug:slug>/supply/", supply.supply, name="supply"),
    path("groups/<slug:slug>/supply/new/", supply.ask_supply_person, name="ask_supply_person"),
    path("supply/<int:pk>/", supply.supply_person, name="supply_person"),
    path("supply/<int:pk>/remove/", supply.remove_supply_person, name="remove_supply_person"),
    path("groups/<slug:slug>/staff/", staff.shared_staff, name="shared_staff"),
    path("groups/<slug:slug>/staff/new/", staff.share_person, name="share_person"),
    path("staff/<int:pk>/", staff.shared_person, name="shared_person"),
    path("staff/<int:pk>/add/", staff.add_weekly_time, name="add_weekly_time"),
    path("staff/<int:pk>/ask/", staff.ask_to_share, name="ask_to_share"),
    path("staff/<int:pk>/away/", staff.be_away, name="be_away"),
    path("staff/<int:pk>/name/", staff.correct_name, name="correct_name"),
    path("staff/<int:pk>/price/", staff.change_price, name="change_price"),
    path("staff/<int:pk>/last-day/", staff.change_last_day, name="change_last_day"),
    path("staff/<int:pk>/stop/", staff.stop_sharing, name="stop_sharing"),
    path("staff/times/<int:pk>/end/", staff.end_weekly_time, name="end_weekly_time"),
    path("staff/schools/<int:pk>/agree/", staff.agree_to_share, name="agree_to_share"),
    path("staff/schools/<int:pk>/leave/", staff.leave_shared_person, name="leave_shared_person"),
    path("staff/away/<int:pk>/remove/", staff.remove_absence, name="remove_absence"),
    path("groups/<slug:slug>/contracts/", contracts.contracts, name="contracts"),
    path("groups/<slug:slug>/contracts/new/", contracts.record_contract, name="record_contract"),
    path("contracts/<int:pk>/", contracts.contract, name="contract"),
    path("contracts/<int:pk>.csv", contracts.contract_csv, name="contract_csv"),
    path("contracts/<int:pk>/change/", contracts.change_contract, name="change_contract"),
    path("contracts/<int:pk>/join/", contracts.join_contract, name="join_contract"),
    path("contracts/<int:pk>/trained/", trained_users.add_trained_user, name="add_trained_user"),
    path("contracts/trained/<int:pk>/", trained_users.trained_user, name="trained_user"),
    path("contracts/schools/<int:pk>/leave/", contracts.leave_contract, name="leave_contract"),
    path("contracts/schools/<int:pk>/stay/", contracts.stay_in_contract, name="stay_in_contract"),
]
