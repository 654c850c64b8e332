"""Emails, for support staff to look at."""

import re

from django.contrib import admin

from common.admin import ReadOnlyAdmin
from outbox.models import Email, Text

MESSAGE_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.I)


@admin.register(Email)
class EmailAdmin(ReadOnlyAdmin):
    """Without the text, which is for its reader alone."""

    list_display = ["id", "subject", "address", "template", "state", "attempts", "created_at", "sent_at", "last_error"]
    list_filter = ["state"]
    search_fields = ["address"]
    search_help_text = "Part of an address, a whole Message-ID, or what the email is about, such as meetings.meeting:12"
    ordering = ["-id"]
    exclude = ["body", "attachments"]

    def get_search_results(self, request, queryset, search_term):
        """Search one column, by its index if it has one: three columns of a country's emails take ten seconds."""
        if found := MESSAGE_ID.search(search_term):
            return queryset.filter(message_id=found[0]), False
        if ":" in search_term:
            return queryset.filter(about=search_term.strip()), False
        return super().get_search_results(request, queryset, search_term)


@admin.register(Text)
class TextAdmin(ReadOnlyAdmin):
    """Without the text, as for emails."""

    list_display = ["id", "about", "state", "attempts", "created_at", "sent_at", "last_error"]
    list_filter = ["state"]
    ordering = ["-id"]
    exclude = ["body", "answer_url"]
