"""Addresses of the area, its groups and its schools. The page of a group itself is in `home`."""

from django.urls import path

from clusters import views
from clusters.area import views as area
from clusters.contact import views as contact
from clusters.governors import views as governors
from clusters.grants import views as grants
from clusters.interests import views as interests
from clusters.joining import views as joining
from clusters.maps import views as maps
from clusters.networks import views as networks
from clusters.partners import views as partners
from clusters.people import views as people
from clusters.register import views as register
from clusters.reorganisations import views as reorganisations
from clusters.requests import views as requests
from clusters.schools import views as schools
from clusters.successions import views as successions

app_name = "clusters"
urlpatterns = [
    path("account/invitation/", joining.join, name="join"),
    path("account/invitation/<str:token>/", joining.open_invitation, name="open_invitation"),
    path("your-interests/", interests.declare, name="declare"),
    # This address must stay: deploy/portal opens it to check a release, and older releases have no other.
    path("grouping-model/", maps.clusters_and_schools, name="clusters_and_schools"),
    path("grouping-model-<slug:code>.csv", maps.clusters_and_schools_csv, name="clusters_and_schools_csv"),
    path("find-a-school/", schools.find, name="find"),
    path("area/", area.areas, name="areas"),
    path("area/<slug:code>/", area.area, name="area"),
    path("area/<slug:code>/without-a-cluster/", area.without_cluster, name="without_cluster"),
    path("area/<slug:code>/without-a-head/", area.without_head, name="without_head"),
    path("area/<slug:code>/clusters/new/", views.new_cluster, name="new_cluster"),
    path("area/<slug:code>/governor-groups/new/", views.new_governor_group, name="new_governor_group"),
    path("area/<slug:code>/invite/", joining.invite_all, name="invite_all"),
    path("area/<slug:code>/governors/import/", governors.import_governors, name="import_governors"),
    path("area/<slug:code>/remind/", joining.remind_all, name="remind_all"),
    path("area/<slug:code>/officers/", people.officers, name="officers"),
    path("area/<slug:code>/roles/", people.jobs, name="jobs"),
    path("area/<slug:code>/register/", register.register, name="register"),
    path("area/<slug:code>/requests/", requests.requests, name="requests"),
    path("area/<slug:code>/successions/", successions.successions, name="successions"),
    path("area/register/<int:pk>/", register.register_run, name="register_run"),
    path("area/successions/<int:pk>/", successions.succession, name="succession"),
    path("area/successions/<int:pk>/reopen/", successions.reopen_succession, name="reopen_succession"),
    path("reorganised/<slug:code>/", reorganisations.reorganised, name="reorganised"),
    path("groups/<slug:slug>/edit/", views.edit_group, name="edit_group"),
    path("groups/<slug:slug>/features/", views.features, name="features"),
    path("groups/<slug:slug>/history/", views.group_history, name="group_history"),
    path("groups/<slug:slug>/schools/add/", views.put_in, name="put_in"),
    path("groups/<slug:slug>/organisations/add/", partners.add_partner, name="add_partner"),
    path("groups/<slug:slug>/invited/", views.invited_schools, name="invited_schools"),
    path("groups/<slug:slug>/contact/", contact.contact, name="contact"),
    path("groups/<slug:slug>/write/", contact.write_to_all, name="write_to_all"),
    path("groups/<slug:slug>/grants/", grants.grants, name="grants"),
    path("groups/<slug:slug>/people/new/", people.invite_to_group, name="invite_to_group"),
    path("groups/<slug:slug>/networks/new/", networks.start, name="start_network"),
    path("groups/<slug:slug>/governor-group/new/", requests.request_group, name="request_group"),
    path("requests/<int:pk>/", requests.request_, name="request"),
    path("requests/<int:pk>/decline/", requests.decline_request, name="decline_request"),
    path("requests/<int:pk>/establish/", requests.establish_request, name="establish_request"),
    path("invited-schools/<int:pk>/", views.school_invitation, name="school_invitation"),
    path("memberships/<int:pk>/correct/", partners.correct_partner, name="correct_partner"),
    path("memberships/<int:pk>/leader/", partners.invite_leader, name="invite_leader"),
    path("memberships/<int:pk>/representatives/", people.invite_representatives, name="invite_representatives"),
    path("grants/<int:pk>/invite-again/", grants.invite_reader_again, name="invite_reader_again"),
    path("grants/<int:pk>/last-day/", grants.change_grant, name="change_grant"),
    path("grants/<int:pk>/end/", grants.end_grant, name="end_grant"),
    path("schools/<int:pk>/", schools.school, name="school"),
    path("schools/<int:pk>/people/", schools.people, name="people"),
    path("schools/<int:pk>/interests/", interests.interests, name="interests"),
    path("schools/<int:pk>/history/", schools.school_history, name="school_history"),
    path("schools/<int:pk>/name/", schools.rename_school, name="rename_school"),
    path("schools/<int:pk>/address/", partners.partner_address, name="partner_address"),
    path("schools/<int:pk>/people/new/", people.invite_to_school, name="invite_to_school"),
    path("posts/<int:pk>/invite-again/", people.invite_again, name="invite_again"),
    path("posts/<int:pk>/hand-over/", people.hand_over, name="hand_over"),
    path("posts/<int:pk>/term/", people.term, name="term"),
]
