"""Addresses of partnerships and what belongs to them."""

from django.urls import path

from partnerships import views
from partnerships.audits import views as audits
from partnerships.fees import views as fees
from partnerships.measures import views as measures
from partnerships.moving_up import views as moving_up
from partnerships.notices import views as notices
from partnerships.plans import views as plans
from partnerships.priorities import views as priorities
from partnerships.questions import views as questions
from partnerships.stories import views as stories
from partnerships.support import views as support
from partnerships.tallies import views as tallies

app_name = "partnerships"
urlpatterns = [
    path("partnerships/", views.list_, name="list"),
    path("area/<slug:code>/partnerships/new/", views.set_up, name="set_up"),
    path("partnerships/<slug:slug>/", views.moved, name="moved"),
    path("partnerships/<slug:slug>/members/", views.moved, name="moved"),
    path("partnerships/<slug:slug>/how-we-work/", views.how_we_work, name="how_we_work"),
    path("partnerships/<slug:slug>/describe/", views.describe, name="describe"),
    path("partnerships/<slug:slug>/constitution/", views.constitution, name="constitution"),
    path("partnerships/<slug:slug>/clusters/", views.clusters, name="clusters"),
    path("partnerships/<slug:slug>/working-parties/new/", views.new_working_party, name="new_working_party"),
    path("partnerships/<slug:slug>/membership/", views.membership, name="membership"),
    path("partnerships/<slug:slug>/membership/schools/", views.add_schools, name="add_schools"),
    path("partnership-memberships/<int:pk>/end/", views.end_membership, name="end_membership"),
    path("partnerships/<slug:slug>/questions/", questions.questions, name="questions"),
    path("partnerships/<slug:slug>/questions/new/", questions.new_question, name="new_question"),
    path("partnership-questions/<int:pk>/", questions.change_question, name="change_question"),
    path("partnership-questions/<int:pk>/up/", questions.move_question, name="move_question"),
    path("partnership-questions/<int:pk>/remove/", questions.remove_question, name="remove_question"),
    path("partnerships/<slug:slug>/fee/", fees.fee, name="fee"),
    path("partnerships/<slug:slug>/fee/rates/", fees.fee_scheme, name="fee_scheme"),
    path("partnerships/<slug:slug>/fee/collect/", fees.collect_fee, name="collect_fee"),
    path("partnerships/<slug:slug>/measures/", measures.measures, name="measures"),
    path("partnerships/<slug:slug>/measures/new/", measures.new_measure, name="new_measure"),
    path("partnership-measures/<int:pk>/", measures.measure, name="measure"),
    path("partnership-measures/<int:pk>/change/", measures.change_measure, name="change_measure"),
    path("partnership-measures/<int:pk>/figures/", measures.figures, name="figures"),
    path("partnership-measures/<int:pk>/remove/", measures.remove_measure, name="remove_measure"),
    path("groups/<slug:slug>/priorities/", priorities.priorities, name="priorities"),
    path("groups/<slug:slug>/priorities/new/", priorities.new_priority, name="new_priority"),
    path("priorities/<int:pk>/", priorities.change_priority, name="change_priority"),
    path("priorities/<int:pk>/up/", priorities.move_priority, name="move_priority"),
    path("priorities/<int:pk>/remove/", priorities.remove_priority, name="remove_priority"),
    path("groups/<slug:slug>/audits/", audits.audits, name="audits"),
    path("groups/<slug:slug>/audits/new/", audits.open_audit, name="open_audit"),
    path("audits/<int:pk>/", audits.audit, name="audit"),
    path("audits/<int:pk>/answer/", audits.answer_audit, name="answer_audit"),
    path("audits/<int:pk>/change/", audits.change_audit, name="change_audit"),
    path("audits/<int:pk>/close/", audits.close_audit, name="close_audit"),
    path("groups/<slug:slug>/stories/", stories.stories, name="stories"),
    path("groups/<slug:slug>/stories/new/", stories.share_story, name="share_story"),
    path("stories/<int:pk>/", stories.story, name="story"),
    path("stories/<int:pk>/picture.jpg", stories.picture, name="picture"),
    path("stories/<int:pk>/small-picture.jpg", stories.small_picture, name="small_picture"),
    path("stories/<int:pk>/picture/", stories.add_picture, name="add_picture"),
    path("stories/<int:pk>/picture/remove/", stories.remove_picture, name="remove_picture"),
    path("stories/<int:pk>/tried/", stories.try_story, name="try_story"),
    path("stories/<int:pk>/change/", stories.change_story, name="change_story"),
    path("stories/<int:pk>/withdraw/", stories.withdraw_story, name="withdraw_story"),
    path("groups/<slug:slug>/support/", support.support, name="support"),
    path("groups/<slug:slug>/support/ask/", support.ask_for_help, name="ask_for_help"),
    path("support/<int:pk>/close/", support.close_help_request, name="close_help_request"),
    path("support/offers/<int:pk>/", support.help_offer, name="help_offer"),
    path("support/offers/<int:pk>/accept/", support.accept_help, name="accept_help"),
    path("support/offers/<int:pk>/visits/new/", support.record_visit, name="record_visit"),
    path("support/offers/<int:pk>/visits/remove/", support.remove_visit, name="remove_visit"),
    path("support/offers/<int:pk>/what-changed/", support.write_what_changed, name="write_what_changed"),
    path("schools/<int:pk>/strengths/", support.strengths, name="strengths"),
    path("groups/<slug:slug>/plan/own/", plans.enter_plan, name="enter_plan"),
    path("groups/<slug:slug>/moving-up/", moving_up.moves, name="moves"),
    path("groups/<slug:slug>/moving-up/new/", moving_up.add_move, name="add_move"),
    path("moving-up/<int:pk>/", moving_up.move, name="move"),
    path("moving-up/<int:pk>/remove/", moving_up.remove_move, name="remove_move"),
    path("groups/<slug:slug>/numbers/", tallies.numbers, name="numbers"),
    path("groups/<slug:slug>/numbers/choose/", tallies.choose_tallies, name="choose_tallies"),
    path("groups/<slug:slug>/numbers/enter/", tallies.enter_numbers, name="enter_numbers"),
    path("notices/", notices.notices, name="notices"),
    path("notices/<int:pk>/", notices.notice, name="notice"),
    path("notices/<int:pk>/withdraw/", notices.withdraw_notice, name="withdraw_notice"),
    path("area/<slug:code>/notices/new/", notices.post_notice, name="post_notice"),
]
