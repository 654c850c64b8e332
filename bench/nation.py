"""A whole country beside the demo: 150 authorities, 24,000 schools, 3,600 groups, 400,000 meetings, 200,000 costs.

PostgreSQL makes the rows itself, with triggers off, in a few minutes. An authority always has the same size, so a
smaller nation is fewer authorities. Nobody of the nation can sign in: pages are measured as people of the demo.
"""

from bench import emails, sharing
from bench.copies import Copies
from bench.tables import (
    CHAIR,
    CLUSTERS,
    COSTS,
    GOVERNOR_GROUPS,
    HEAD,
    JOBS,
    MEETINGS,
    MEMBERS,
    PAST,
    SBM,
    SCHOOLS,
    Tables,
    series,
)

PLACES = "Moss Brook Ash Elm Oak Hill Park Mill Church Station Green North South East West Long Fair White Black Red "
PLACES += "Holly Thorn King Queen Abbey Castle Bridge Ford Well Stone Marsh Heath Wood Lake Spring Meadow Rose Birch"
ENDS = "bank field wood ton ley ham worth dale side hurst bury combe mere wick den thorpe by stead borough well"
SAINTS = "Mary John Peter Paul Thomas James Joseph Anne Luke Mark Matthew Michael George Andrew Patrick Teresa"
FIRST = "Ada Ben Cara Dev Eve Finn Gita Hal Iris Jo Kit Lena Max Nia Omar Pia Raj Sue Tom Una Vic Wyn Yasmin Zoe"
TOPICS = (
    "phonics attendance safeguarding swimming transport catering budgets staffing playgrounds libraries handwriting "
)
TOPICS += "numeracy reading music cricket gardening lunches uniforms trips transition assessment behaviour wellbeing "
TOPICS += (
    "coding heating cleaning insurance recruitment appraisal governance therapy dyslexia languages drama athletics"
)
LAST = "Ahmed Baker Clark Davies Evans Foster Green Hughes Iqbal Jones Khan Lewis Moore Nolan Owen Patel Quinn Reid"


def load(authorities=150):
    """Fill the portal's database, which has been migrated and has no nation yet."""
    Nation(authorities).load()


def pick(words, number):
    """One of `words`, by an SQL expression that gives a number."""
    words = [f"'{word}'" for word in words.split()]
    return f"(ARRAY[{', '.join(words)}])[1 + abs({number}) % {len(words)}]"


class Nation(Tables):
    """Ids follow from numbers, so that rows can refer to each other without being looked up."""

    def __init__(self, authorities):
        super().__init__()
        self.authorities, self.schools = authorities, authorities * SCHOOLS
        self.clusters = authorities * CLUSTERS
        self.groups = self.clusters + authorities * GOVERNOR_GROUPS
        self.authority0, self.school0, self.user0, self.group0, self.meeting0, self.cost0, self.course0 = (
            self.next_id(table)
            for table in (
                "clusters_localauthority",
                "clusters_school",
                "accounts_user",
                "clusters_group",
                "meetings_meeting",
                "ledger_sharedinvoice",
                "training_course",
            )
        )

    def load(self):
        self.cursor.execute(
            "SET session_replication_role = replica; SET synchronous_commit = off; SET work_mem = '256MB'"
        )
        copies = Copies(self)
        self.load_schools()
        self.load_people()
        self.load_groups()
        self.load_meetings()
        self.load_minutes()
        emails.load_emails(self)
        emails.load_news(self)
        sharing.load_resources(self)
        self.load_costs()
        sharing.load_training(self)
        copies.load()
        self.set_next_ids()
        self.cursor.execute("RESET ALL")
        self.cursor.execute("VACUUM ANALYZE")

    def member(self, number):
        """The id of one of the schools in the group `g`: ten of its own, the others of the next cluster."""
        return f"({self.school0} + g.area * {SCHOOLS} + (g.place * 10 + ({number})) % {SCHOOLS})"

    def person(self, school, job=HEAD):
        """The id of the person with one of JOBS at a school."""
        return f"({self.user0} + ({school} - {self.school0}) * 5 + {job})"

    # --- who there is -----------------------------------------------------------------------------

    def load_schools(self):
        self.fill(
            "clusters_localauthority",
            series("a", self.authorities),
            id=f"{self.authority0} + a",
            code="(100 + a)::text",
            nation="'ENG'",
            name=f"{pick(PLACES, 'a')} || {pick(ENDS, 'a / 7 + a')} || ' ' || (100 + a)",
        )
        place = f"{pick(PLACES, 'hashint4(s)')} || {pick(ENDS, 'hashint4(s + 7)')}"
        self.fill(
            "clusters_school",
            series("s", self.schools),
            id=f"{self.school0} + s",
            kind="'school'",
            urn="100000 + s",
            authority_id=f"{self.authority0} + s / {SCHOOLS}",
            name=f"""CASE WHEN s % 8 = 7 THEN {place} || ' High School'
                WHEN s % 4 = 1 THEN 'St ' || {pick(SAINTS, "hashint4(s)")} || '’s Catholic Primary School'
                ELSE {place} || ' Primary School' END""",
            phase="CASE WHEN s % 8 = 7 THEN 'Secondary' ELSE 'Primary' END",
            status="CASE WHEN s % 40 = 39 OR s % 80 = 18 THEN 'closed' ELSE 'open' END",
            closes_on="CASE WHEN s % 80 = 18 THEN current_date + 5 END",  # 300 at once, as on 31 August
            town=f"{pick(PLACES, f's / {SCHOOLS}')} || 'ton'",
            postcode="'AB' || (1 + s % 90) || ' ' || (1 + s % 9) || 'CD'",
            easting=f"200000 + s / {SCHOOLS} % 15 * 28000 + abs(hashint4(s)) % 26000",
            northing=f"60000 + s / {SCHOOLS * 15} * 50000 + abs(hashint4(s + 1)) % 48000",
            latitude=f"50.4 + s / {SCHOOLS * 15} * 0.45 + abs(hashint4(s + 1)) % 43000 / 100000.0",
            longitude=f"-4.6 + s / {SCHOOLS} % 15 * 0.42 + abs(hashint4(s)) % 39000 / 100000.0",
            pupils="90 + abs(hashint4(s + 2)) % 400",
            version="1",
        )

    def load_people(self):
        jobs = f"{series('s', self.schools)}, generate_series(0, 4) j WHERE j < 4 OR s % 4 = 0"
        self.fill(
            "accounts_user",
            jobs,
            id=f"{self.user0} + s * 5 + j",
            password="'!'",
            email=f"({JOBS})[j + 1] || '.' || (100000 + s) || '@nation.example'",
            name=f"{pick(FIRST, 'hashint4(s * 5 + j)')} || ' ' || {pick(LAST, 'hashint4(s * 5 + j + 1)')}",
            joined_at="CASE WHEN (s + j * 3) % 7 > 0 THEN now() - interval '1 day' * (s % 1500 + 1) END",
            is_active="true",
        )
        self.fill(
            "clusters_post",
            jobs,
            user_id=f"{self.user0} + s * 5 + j",
            school_id=f"{self.school0} + s",
            job=f"({JOBS})[j + 1]",
            accepted_at="CASE WHEN (s + j * 3) % 7 > 0 THEN now() - interval '1 day' * (s % 1500 + 1) END",
            starts_on="current_date - 60 - abs(hashint4(s)) % 2500",
            ends_on="CASE WHEN j IN (2, 4) THEN current_date + 60 + abs(hashint4(s * 5 + j)) % 1400 END",
        )

    def load_groups(self):
        self.cursor.execute(
            f"""CREATE TEMP TABLE nation AS
            SELECT g AS number, {self.group0} + g AS id, g >= {self.clusters} AS governs,
                CASE WHEN g < {self.clusters} THEN g / {CLUSTERS}
                    ELSE (g - {self.clusters}) / {GOVERNOR_GROUPS} END AS area,
                CASE WHEN g < {self.clusters} THEN g % {CLUSTERS}
                    ELSE (g - {self.clusters}) % {GOVERNOR_GROUPS} END AS place
            FROM {series("g", self.groups)}; ANALYZE nation"""
        )
        self.fill(
            "clusters_group",
            "nation g",
            id="g.id",
            kind="CASE WHEN governs THEN 'governors' ELSE 'cluster' END",
            authority_id=f"{self.authority0} + area",
            name=f"{pick(PLACES, 'place')} || CASE WHEN governs THEN ' governors’ group' ELSE ' cluster' END",
            slug="'nation-' || number",
            purpose="'To learn together and share what one school alone can’t afford.'",
            seats="""CASE WHEN governs THEN ARRAY['chair_of_governors', 'governor', 'governors_clerk']
                ELSE ARRAY['head'] END""",
            profile="CASE WHEN governs THEN 'forum' ELSE 'informal' END",
            phase="CASE WHEN governs THEN '' ELSE 'primary' END",
            area=f"CASE WHEN governs THEN '' ELSE {pick(PLACES, 'place')} END",
            state="CASE WHEN governs THEN 'established' ELSE '' END",
            matched_cluster_id=f"CASE WHEN governs THEN {self.group0} + area * {CLUSTERS} + place END",
            version="1",
        )
        self.fill(
            "clusters_membership",
            f"nation g, generate_series(0, {MEMBERS} - 1) k",
            group_id="g.id",
            school_id=self.member("k"),
            starts_on="current_date - 900 - number % 900",
            accepted_at="now() - interval '900 days'",
        )
        self.fill(
            "clusters_post",
            "nation g, generate_series(0, 1) k",
            group_id="g.id",
            job="'organiser'",
            user_id=f"{self.person(self.member('k'))} + CASE WHEN governs THEN {CHAIR} ELSE {HEAD} END",
            starts_on="current_date - 400",
            accepted_at="now() - interval '400 days'",
        )

    # --- what they do -----------------------------------------------------------------------------

    def load_meetings(self):
        """Of each group one every three weeks, in the order of time, as in real life."""
        days = f"interval '1 day' * ((m / {self.groups} - {PAST}) * 20 + g.number % 19 + 1)"
        minutes = "interval '1 minute' * (g.number % 480)"
        self.fill(
            "meetings_meeting",
            f"""{series("m", self.groups * MEETINGS)} JOIN nation g ON g.number = m % {self.groups}
            CROSS JOIN LATERAL (SELECT now() + {days} + {minutes} AS at) b""",
            id=f"{self.meeting0} + m",
            group_id="g.id",
            title="CASE WHEN governs THEN 'Governors’ meeting' ELSE 'Head teachers’ meeting' END",
            starts_at="at",
            ends_at="at + interval '2 hours'",
            host_school_id=self.member(f"m / {self.groups} % {MEMBERS}"),
            place="'The hall'",
            booked_by_id=self.person(self.member("0")),
            schedule_version="0",
            version="1",
        )
        self.fill(
            "meetings_answer",
            f"""meetings_meeting m JOIN nation g ON g.id = m.group_id, generate_series(0, {MEMBERS} - 1) k
            WHERE m.starts_at < now() OR k < 5""",
            meeting_id="m.id",
            school_id=self.member("k"),
            schedule_version="0",
            version="1",
            choice="CASE WHEN (m.id + k) % 9 = 0 THEN 'cant_come' ELSE 'coming' END",
            given_by_id=self.person(self.member("k")),
        )
        self.fill(
            "meetings_reminder",
            f"meetings_meeting m, (VALUES ('week', 7), ('day', 1)) r (kind, days) WHERE m.id >= {self.meeting0}",
            meeting_id="m.id",
            kind="kind",
            schedule_version="0",
            due_at="starts_at - interval '1 day' * days",
            sent_at="CASE WHEN starts_at < now() + interval '1 day' * days - interval '1 hour' THEN now() END",
        )

    def load_minutes(self):
        """Of each past meeting: two items with notes, a decision and an action, and a paper of every second one."""
        item0, clerk = self.next_id("meetings_agendaitem"), self.person(self.member("0"))
        meetings = "meetings_meeting m JOIN nation g ON g.id = m.group_id AND m.starts_at < now()"
        items = f"{meetings}, generate_series(0, 1) i"
        item = f"{item0} + (m.id - {self.meeting0}) * 2"
        topic, other = (pick(TOPICS, f"hashint8(m.id + {salt})") for salt in (0, 7))
        of_meeting = {"meeting_id": "m.id", "item_id": item, "recorded_by_id": clerk}
        self.fill("meetings_minutes", meetings, meeting_id="m.id", started_by_id=clerk, sent_at="ends_at")
        self.fill(
            "meetings_agendaitem",
            items,
            id=f"{item} + i",
            meeting_id="m.id",
            position="i + 1",
            text=f"CASE i WHEN 0 THEN 'How we pay for ' || {topic} ELSE 'Any other business' END",
        )
        self.fill(
            "meetings_note",
            items,
            item_id=f"{item} + i",
            changed_by_id=clerk,
            text=f"""'The schools compared what they spend on ' || {topic} || ' and ' || {other} || '. Two of them would
                share the cost from next term if the others agree. The clerk asks for figures.'""",
        )
        self.fill("meetings_decision", meetings, text=f"'We share the cost of ' || {topic}", **of_meeting)
        self.fill(
            "meetings_followup",
            meetings,
            text=f"'Ask three firms what they charge for ' || {topic}",
            owner_id=clerk,
            due_on="starts_at + interval '14 days'",
            done_at="CASE WHEN m.id % 5 > 0 THEN starts_at + interval '9 days' END",
            **of_meeting,
        )
        self.fill(
            "meetings_paper",
            f"{meetings} AND m.id % 2 = 0",
            item_id=item,
            uploaded_by_id=clerk,
            title=f"'Quotes for ' || {topic}",
            file_name="'quotes.pdf'",
            text=f"repeat('Two days a week of ' || {topic} || ', with travel between schools. ', 20)",
            read_at="starts_at",
        )

    def load_costs(self):
        """Six schools share each cost, which the first of them paid. The last two of a group are asked, and a draft."""
        is_issued, is_asked = f"c / {self.groups} < {COSTS - 2}", f"c / {self.groups} = {COSTS - 2}"
        day = f"(current_date - 30 * ({COSTS} - c / {self.groups}))"
        self.fill(
            "ledger_sharedinvoice",
            f"{series('c', self.groups * COSTS)} JOIN nation g ON g.number = c % {self.groups}",
            id=f"{self.cost0} + c",
            group_id="g.id",
            number=f"1 + c / {self.groups}",
            title=f"'Managing safely ' || (1 + c / {self.groups})",
            net_pence="120000",
            vat_pence="24000",
            split="'equal'",
            invoiced_on=day,
            drafted_by_id=self.person(self.member("0")),
            version="1",
            asked_at=f"CASE WHEN {is_asked} THEN now() - interval '3 days' END",
            answer_by=f"CASE WHEN {is_asked} THEN current_date + 11 END",
            issued_at=f"CASE WHEN {is_issued} THEN {day} + interval '9 hours' END",
            issued_by_id=f"CASE WHEN {is_issued} THEN {self.person(self.member('0'))} END",
            posting_on=f"CASE WHEN {is_issued} THEN {day} END",
        )
        costs = "ledger_sharedinvoice c JOIN nation g ON g.id = c.group_id, generate_series(0, 5) k"
        share = {"invoice_id": "c.id", "net_pence": "20000", "vat_pence": "4000"}
        self.fill("ledger_share", costs, school_id=self.member("k"), weight="1", needs_agreement="k > 0", **share)
        self.fill(
            "ledger_paidline",
            f"ledger_sharedinvoice c JOIN nation g ON g.id = c.group_id WHERE c.id >= {self.cost0}",
            invoice_id="c.id",
            school_id=self.member("0"),
            net_pence="c.net_pence",
            vat_pence="c.vat_pence",
        )
        self.fill(
            "ledger_agreement",
            f"""ledger_share s JOIN ledger_sharedinvoice c ON c.id = s.invoice_id
            WHERE c.id >= {self.cost0} AND c.issued_at IS NOT NULL""",
            share_id="s.id",
            agreed_at="issued_at",
            given_by_id=self.person("s.school_id"),
        )
        self.fill(
            "ledger_recharge",
            f"{costs} WHERE k > 0 AND c.issued_at IS NOT NULL",
            number="c.id * 6 + k",
            left_pence=f"CASE WHEN c.number < {COSTS - 4} THEN 0 ELSE 20000 END",
            due_on="c.posting_on + 30",
            # Late ones are reminded every 14 days, and each hour it is the turn of a few.
            reminded_at=f"now() - interval '1 hour' * (c.id % {14 * 24 + 1})",
            debtor_school_id=self.member("k"),
            creditor_school_id=self.member("0"),
            route="'journal'",
            **share,
        )
        self.fill(
            "ledger_payment",
            f"""ledger_recharge s JOIN ledger_sharedinvoice c ON c.id = s.invoice_id
            WHERE c.id >= {self.cost0} AND c.number < {COSTS - 4}""",
            recharge_id="s.id",
            amount_pence="20000",
            paid_on="c.posting_on",
            reference="'Journal ' || c.number",
            recorded_by_id=self.person("s.debtor_school_id", SBM),
            recorded_by_payer="true",
            confirmed_by_id=self.person("s.creditor_school_id", SBM),
            confirmed_at="issued_at",
        )
