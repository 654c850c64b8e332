"""Schools, groups and posts, for support staff to look at. Authorities have no pages of their own yet, so support keeps
them here."""

from django.contrib import admin

from clusters.models import (
    Grant,
    Group,
    GroupRequest,
    HistoryLine,
    ImportRun,
    LocalAuthority,
    Membership,
    Post,
    School,
    Succession,
)
from common.admin import ReadOnlyAdmin, SupportAdmin


@admin.register(LocalAuthority)
class LocalAuthorityAdmin(SupportAdmin):
    list_display = ["code", "name", "nation"]
    search_fields = ["code", "name"]

    def has_delete_permission(self, request, obj=None):
        return False


@admin.register(School)
class SchoolAdmin(ReadOnlyAdmin):
    list_display = ["number", "name", "local_name", "kind", "authority", "status", "register_on"]
    list_filter = ["kind", "status", "authority"]
    list_select_related = ["authority"]
    search_fields = ["urn", "register_number", "name", "local_name", "postcode"]


@admin.register(Group)
class GroupAdmin(ReadOnlyAdmin):
    list_display = ["name", "kind", "authority", "managed_by", "created_at", "closed_at"]
    list_filter = ["kind", "authority"]
    list_select_related = ["authority", "managed_by"]
    search_fields = ["name", "slug"]


@admin.register(Membership)
class MembershipAdmin(ReadOnlyAdmin):
    list_display = ["group", "school", "starts_on", "ends_on"]
    list_select_related = ["group", "school"]
    search_fields = ["group__name", "school__name", "=school__urn"]


@admin.register(Post)
class PostAdmin(ReadOnlyAdmin):
    """`manage.py appoint_officer` makes the first officer. The note is between the two who hand over."""

    list_display = ["user", "job", "place", "starts_on", "ends_on", "offered_by", "accepted_at"]
    list_filter = ["job"]
    list_select_related = ["user", "school", "group", "authority", "offered_by"]
    search_fields = ["user__email", "user__name", "school__name", "=school__urn", "group__name"]
    exclude = ["note"]


@admin.register(GroupRequest)
class GroupRequestAdmin(ReadOnlyAdmin):
    """What was said is between the asker and the officers."""

    list_display = ["cluster", "email", "asked_at", "governor_group", "decided_by", "decided_at"]
    list_select_related = ["cluster", "governor_group", "decided_by"]
    search_fields = ["cluster__name", "email"]
    exclude = ["why", "reason"]


@admin.register(Grant)
class GrantAdmin(ReadOnlyAdmin):
    list_display = ["group", "what", "to_group", "to_person", "granted_by", "starts_on", "ends_on"]
    list_filter = ["what"]
    list_select_related = ["group", "to_group", "to_person", "granted_by"]
    search_fields = ["group__name", "to_group__name", "to_person__email"]


@admin.register(HistoryLine)
class HistoryLineAdmin(ReadOnlyAdmin):
    """A trigger keeps lines from being changed even by hand."""

    list_display = ["at", "actor", "text", "group", "school"]
    list_select_related = ["actor", "group", "school"]
    search_fields = ["text", "about", "actor__email"]


@admin.register(ImportRun)
class ImportRunAdmin(ReadOnlyAdmin):
    list_display = ["file_name", "kind", "state", "is_dry_run", "started_by", "finished_at"]
    list_filter = ["kind", "state"]
    list_select_related = ["started_by"]


@admin.register(Succession)
class SuccessionAdmin(ReadOnlyAdmin):
    list_display = ["predecessor", "successor_urn", "successor", "link_type", "confirmed_at", "dismissed_at"]
    list_select_related = ["predecessor", "successor"]
    search_fields = ["predecessor__name", "=predecessor__urn", "=successor_urn"]
