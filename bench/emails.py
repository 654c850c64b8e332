"""The emails that the nation has sent, and what waits for its daily summaries."""

from bench.tables import series


def load_emails(nation):
    """To the head teachers of five schools about each past meeting of a cluster; and about each meeting ahead to
    everyone but those who came in lately, as if the portal had invited them."""
    nation.fill(
        "outbox_email",
        """meetings_meeting m JOIN nation g ON g.id = m.group_id JOIN clusters_group c ON c.id = g.id
        JOIN clusters_membership s ON s.group_id = g.id
        JOIN clusters_post p ON p.school_id = s.school_id AND p.job = ANY (c.seats)
        WHERE m.starts_at > now() AND p.accepted_at < now() - interval '4 days'""",
        recipient_id="p.user_id",
        sender_id="m.booked_by_id",
        address="'head@nation.example'",
        about="'meetings.meeting:' || m.id",
        template="'meetings/emails/invitation'",
        subject="m.title",
        body="'You are invited to a meeting of your group.'",
        state="'sent'",
        created_at="now() - interval '5 days'",
        sent_at="now() - interval '5 days'",
        expires_at="m.starts_at",
    )
    nation.fill(
        "outbox_email",
        """meetings_meeting m JOIN nation g ON g.id = m.group_id AND NOT governs, generate_series(0, 4) k
        WHERE m.starts_at < now()""",
        recipient_id=nation.person(nation.member("k")),
        sender_id="m.booked_by_id",
        address="'head@nation.example'",
        about="'meetings.meeting:' || m.id",
        template="'meetings/emails/invitation'",
        subject="m.title",
        body="repeat('You are invited to a meeting of your cluster. ', 20)",
        state="'sent'",
        created_at="m.starts_at - interval '30 days'",
        sent_at="m.starts_at - interval '30 days'",
        expires_at="m.starts_at",
    )


def load_news(nation):
    """Three lines for every head teacher's daily summary, which is due."""
    nation.fill(
        "outbox_news",
        f"{series('s', nation.schools)}, {series('n', 3)}",
        reader_id=nation.person(f"{nation.school0} + s"),
        about="'nation.news:' || s / 10 * 3 + n",
        title="'A meeting of your cluster'",
        url="'/'",
        line="'Another school is coming.'",
        created_at="now() - interval '4 days'",
    )
