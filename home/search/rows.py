"""What a search looks through, as SQL. docs/adr/0029-search-is-one-statement.md says why.

Each part reads the rows of one kind in those groups in which the permission table lets the person open them.
`%(meetings)s` and its like are the ids of these groups, from `home.search.results`. `one` is the same for rows that
lead to the same page and are one result. `invited` has the events that `Event.school_of()` opens by a person's jobs.
"""

OPEN = """
WITH meeting AS MATERIALIZED (
    SELECT m.id, m.group_id, m.starts_at, m.title, m.words, s.sent_at IS NOT NULL AS has_minutes,
        m.cancelled_at IS NOT NULL AS is_cancelled, s.id AS minutes_id
    FROM meetings_meeting m LEFT JOIN meetings_minutes s ON s.meeting_id = m.id
    WHERE m.group_id = ANY(%(meetings)s)
), item AS MATERIALIZED (
    SELECT i.id, i.position, i.text, i.detail, i.words, m.id AS meeting_id, m.group_id, m.starts_at, m.has_minutes,
        m.is_cancelled
    FROM meeting m JOIN meetings_agendaitem i ON i.meeting_id = m.id WHERE has_minutes OR NOT i.is_unplanned
), employed AS (
    SELECT m.group_id, held.job
    FROM unnest(%(held_at)s::bigint[], %(held)s::text[]) AS held (school_id, job)
    JOIN clusters_membership m ON m.school_id = held.school_id
    WHERE m.starts_on <= %(today)s AND (m.ends_on IS NULL OR m.ends_on > %(today)s)
), invited AS (
    SELECT e.course_id FROM (
        SELECT c.id, job FROM employed JOIN training_course c USING (group_id)
        UNION ALL SELECT course_id, job FROM employed JOIN training_course_other_groups USING (group_id)
    ) AS near JOIN training_event e ON e.course_id = near.id JOIN training_course c ON c.id = near.id
    WHERE c.opened_at IS NOT NULL AND (e.jobs = '{}' OR near.job = ANY(e.jobs))
), open AS (
    SELECT 'Decisions' AS kind, 'Decided' AS state, 'decision' AS page, d.id::text AS key,
        'decision' || d.id AS one, d.text AS title, '' AS text, m.group_id, m.starts_at AS at,
        0::bigint AS drawn_by, 3 AS weight, d.words
    FROM meeting m JOIN meetings_decision d ON d.meeting_id = m.id WHERE has_minutes

    UNION ALL
    SELECT 'Actions', CASE WHEN f.dropped_at IS NULL THEN 'Action' ELSE 'Dropped' END, 'meetings:detail', m.id::text,
        'action' || f.id, f.text, '', m.group_id, m.starts_at, 0, 1, f.words
    FROM meeting m JOIN meetings_followup f ON f.meeting_id = m.id WHERE has_minutes

    UNION ALL
    SELECT 'Meetings', CASE WHEN is_cancelled THEN 'Cancelled' ELSE 'Meeting' END, 'meetings:detail', id::text,
        'meeting' || id, title, '', group_id, starts_at, 0, 1, words
    FROM meeting

    UNION ALL
    SELECT 'Meetings', CASE WHEN is_cancelled THEN 'Cancelled' ELSE 'Agenda' END, 'meetings:detail', meeting_id::text,
        'meeting' || meeting_id, text, detail, group_id, starts_at, 0, 1, words
    FROM item WHERE position IS NOT NULL

    UNION ALL
    SELECT 'Meetings', 'Minutes', 'meetings:minutes', i.meeting_id::text, 'meeting' || i.meeting_id, i.text, n.text,
        i.group_id, i.starts_at, 0, 1, n.words
    FROM item i JOIN meetings_note n ON n.item_id = i.id WHERE has_minutes

    UNION ALL
    SELECT 'Meetings', 'Minutes', 'meetings:minutes', m.id::text, 'meeting' || m.id, 'Correction', c.text, m.group_id,
        m.starts_at, 0, 1, to_tsvector('english', c.text)
    FROM meeting m JOIN meetings_correction c ON c.minutes_id = m.minutes_id WHERE c.accepted_at IS NOT NULL

    UNION ALL
    SELECT 'Papers', 'Paper', 'meetings:paper', p.id::text, 'paper' || p.id, p.title, p.text, i.group_id,
        i.starts_at, 0, 1, p.words
    FROM item i JOIN meetings_paper p ON p.item_id = i.id

    UNION ALL
    SELECT 'Training',
        CASE WHEN cancelled_at IS NOT NULL THEN 'Cancelled'
            ELSE coalesce((SELECT 'Event' FROM training_event WHERE course_id = training_course.id), 'Course') END,
        coalesce((SELECT 'training:event' FROM training_event WHERE course_id = training_course.id), 'training:detail'),
        id::text, 'course' || id, title, description, group_id, NULL, 0, 1, words
    FROM training_course WHERE id IN (
        SELECT id FROM training_course WHERE group_id = ANY(%(courses)s)
        UNION ALL SELECT course_id FROM training_course_other_groups WHERE group_id = ANY(%(seated)s)
        UNION ALL SELECT course_id FROM training_place WHERE school_id = ANY(%(budgets)s)
        UNION ALL SELECT course_id FROM invited
    )

    UNION ALL
    SELECT 'Costs',
        CASE WHEN cancels_id IS NOT NULL THEN 'Credit note' WHEN withdrawn_at IS NOT NULL THEN 'Withdrawn'
            -- Asked with EXISTS, PostgreSQL may read the whole country's invoices.
            WHEN (SELECT true FROM ledger_sharedinvoice WHERE cancels_id = invoice.id) THEN 'Cancelled'
            WHEN corrects_id IS NOT NULL THEN 'Correction' ELSE 'Shared invoice' END,
        'ledger:detail', id::text, 'invoice' || id, title, 'From ' || supplier || '.', group_id, invoiced_on, 0, 1,
        words || to_tsvector('english', translate(invoice_reference, '/-', '  ')) -- "0042" of "LB/2027/0042"
    FROM ledger_sharedinvoice invoice
    WHERE id IN (
        SELECT id FROM ledger_sharedinvoice WHERE group_id = ANY(%(invoices)s)
        UNION ALL SELECT invoice_id FROM ledger_share WHERE school_id = ANY(%(budgets)s)
        UNION ALL SELECT invoice_id FROM ledger_paidline WHERE school_id = ANY(%(budgets)s)
    )

    UNION ALL
    SELECT 'Stories', 'Story', 'partnerships:story', id::text, 'story' || id, title,
        translate(text, '*#' || chr(92), ''), group_id, NULL, 0, 1, words
    FROM partnerships_story WHERE group_id = ANY(%(stories)s) AND withdrawn_at IS NULL

    UNION ALL
    SELECT 'Documents', 'Document', 'documents:document', id::text, 'document' || id, title, '', group_id, NULL, 0, 1,
        words
    FROM documents_document WHERE withdrawn_at IS NULL AND (
        group_id = ANY(%(documents)s) OR reach = 'governors' AND group_id = ANY(%(governed)s)
        OR reach = 'public' AND group_id = ANY(
            %(groups)s::bigint[] || ARRAY(SELECT group_id FROM clusters_membership WHERE school_id = ANY(%(own)s))
        )
    )

    UNION ALL
    SELECT 'Groups', 'Group', 'group', slug, 'group' || id, name, purpose, NULL, NULL, 0, 1,
        setweight(to_tsvector('english', name), 'A') || setweight(to_tsvector('english', purpose), 'D')
    FROM clusters_group WHERE id = ANY(%(groups)s) AND closed_at IS NULL

    UNION ALL
    SELECT 'Schools', CASE WHEN status = 'closed' THEN 'Closed'
            WHEN kind = 'school' THEN 'School' ELSE 'Organisation' END,
        'clusters:school', id::text, 'school' || id,
        concat(coalesce(nullif(local_name, ''), name), ' (' || nullif(told_apart_by, '') || ')'),
        'Formerly ' || array_to_string(former_names, ', ') || '.', NULL, NULL, coalesce(urn, id), 1,
        setweight(to_tsvector('english', concat_ws(' ', names, told_apart_by, urn, register_number, postcode)), 'A')
    FROM clusters_school WHERE id = ANY(%(schools)s)

    UNION ALL
    SELECT 'People', job.name, CASE WHEN s.id IS NULL THEN 'group' ELSE 'clusters:school' END,
        coalesce(s.id::text, g.slug), 'post' || p.id, u.name,
        concat_ws(', ', job.name, coalesce(s.name, g.name), nullif(s.told_apart_by, ''))
            || CASE s.status WHEN 'closed' THEN ', now closed.' ELSE '.' END, NULL, NULL, u.id, 1,
        to_tsvector('english', concat_ws(' ', u.name, unaccented.name, job.name, s.name, s.told_apart_by, g.name))
    FROM clusters_post p JOIN accounts_user u ON u.id = p.user_id
    LEFT JOIN clusters_school s ON s.id = p.school_id
    LEFT JOIN unnest(%(jobs)s::text[], %(job_names)s::text[]) AS known (job, name)
        ON known.job = coalesce(s.kind, 'school') || ' ' || p.job
    CROSS JOIN LATERAL (SELECT coalesce(known.name, p.job) AS name) AS job
    CROSS JOIN LATERAL (
        SELECT CASE WHEN octet_length(u.name) > length(u.name) -- a quick test that skips plain ASCII
            THEN regexp_replace(normalize(u.name, NFD), '[\u0300-\u036f]', '', 'g') END AS name
    ) AS unaccented
    LEFT JOIN clusters_group g ON g.id = p.group_id AND g.id = ANY(%(people)s)
    WHERE (p.school_id = ANY(%(colleagues)s) OR p.group_id = ANY(%(people)s)) AND u.is_active
        AND p.accepted_at IS NOT NULL AND p.starts_on <= %(today)s AND (p.ends_on IS NULL OR p.ends_on > %(today)s)
)
"""

FIND = """, found AS (
    SELECT DISTINCT ON (one) *, weight * ts_rank(words, to_tsquery('english', %(query)s), 1) AS likeness
    FROM open
    WHERE (%(group)s = 0 OR group_id = %(group)s) AND (
        %(query)s = '' OR words @@ to_tsquery('english', %(query)s)
        OR kind <> 'Papers' AND strpos(title || text, '/') > 0
            AND lower(title || ' ' || text) LIKE ANY(%(stems)s::text[])
            AND to_tsvector('english', translate(title || ' ' || text, '/', ' ')) @@ to_tsquery('english', %(query)s)
        OR %(letters)s <> '' AND title ~ ('[[:<:]]' || %(letters)s || '[[:>:]]')
    )
    ORDER BY one, likeness DESC
), placed AS (
    SELECT *, count(*) OVER (PARTITION BY kind) AS number,
        row_number() OVER (PARTITION BY kind ORDER BY likeness DESC) AS place_in_kind,
        row_number() OVER (ORDER BY %(only)s IN ('', kind) DESC, likeness DESC, at DESC NULLS LAST, one) AS place
    FROM found
)
SELECT kind, number, %(only)s IN ('', kind) AND place <= %(show)s, state, page, key, group_id, at, drawn_by,
    ts_headline('english', regexp_replace(title, %(slash)s, %(gap)s, 'g'), to_tsquery('english', %(query)s), %(whole)s),
    ts_headline(
        'english', regexp_replace(left(text, 20000), %(slash)s, %(gap)s, 'g'),
        to_tsquery('english', %(query)s), %(part)s
    )
FROM placed WHERE place_in_kind = 1 OR place <= %(show)s ORDER BY place
"""
"""Follows OPEN: how many rows of each kind match, and what the list says of the first. Without words, all of them do; a
`group` of 0 means any. Two `letters` are also looked for in titles, because PostgreSQL takes "IT" for "it". It takes
"English/maths" for one word, so text with a slash is read again if it has one of the `stems`, unless it's a paper,
which may be long."""

TITLES = """
SELECT title FROM open WHERE word_similarity(%(typed)s, title) > 0.3
ORDER BY word_similarity(%(typed)s, title) DESC LIMIT 100
"""
"""Follows OPEN: what may have been meant."""
