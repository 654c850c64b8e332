"""What the admin pages of all apps have in common."""

from django.contrib import admin


class SupportAdmin(admin.ModelAdmin):
    """Rows that support staff find by the search and the filters beside the list, and in no other way."""

    def lookup_allowed(self, lookup, value, request):
        """Django would filter by any column: `?body__startswith=` gives away hidden text, letter by letter."""
        field, _, how = lookup.partition("__")
        is_offered = field in self.list_filter and how in ("", "exact", "id__exact", "isnull")
        return is_offered and "\0" not in value and super().lookup_allowed(lookup, value, request)

    def view_on_site(self, obj):
        """A direct link, because `PortalAdminSite` has no redirect for it."""
        return obj.get_absolute_url() if hasattr(obj, "get_absolute_url") else None


class ReadOnlyAdmin(SupportAdmin):
    """Rows that support staff look at. They change only through the portal's own pages, where history and emails
    follow."""

    show_full_result_count = False

    def has_add_permission(self, request):
        return False

    def has_change_permission(self, request, obj=None):
        return False

    def has_delete_permission(self, request, obj=None):
        return False
