"""Fill more of the nation's tables: each cluster gets a copy of the demo's newest rows.

The copies only make tables large. They needn't make sense, and one that breaks a unique constraint is left out."""

from django.apps import apps
from django.db.models import UUIDField

from bench.tables import MEMBERS, PAST

COPIED = {
    "accounts": "Invitation",
    "clusters": "HistoryLine Declaration Grant",
    "documents": "Document Version",
    "meetings": "Term ClosedDay Attendance Poll PollDate PollAnswer",
    "ledger": "Fund",
    "funding": "Budget PanelMember Round FundingRequest FundingRequest_partners CostLine Vote",
    "resources": """Contract ContractMember CoverRequest SupplyPerson
        SharedPerson WeeklyTime SharingSchool SharingSchool_times Absence""",
    "partnerships": """NeedsAudit Theme AuditAnswer Ranking Measure Comparator Figure Priority PlanItem Question Story
        Notice Notice_groups HelpRequest HelpOffer HelpDay Strengths""",
    "training": "Course Course_other_groups Session Place Feedback Event ProgrammeItem Ticket Choice",
}
"""Each comes after those that it refers to."""
MODELS = [apps.get_model(app, name) for app, names in COPIED.items() for name in names.split()]
MOST_ROWS = 400
"""Of one table, for one cluster."""


class Copies:
    """Create this before the nation is loaded. In the SQL, `d` is a row of the demo and `g` a cluster."""

    def __init__(self, nation):
        self.nation = nation
        self.after_demo = self.next_ids()

    def next_ids(self):
        return {model: self.nation.next_id(model._meta.db_table, model._meta.pk.column) for model in MODELS}

    def load(self):
        self.first_ids = self.next_ids()
        for model in MODELS:
            table, pk = model._meta.db_table, model._meta.pk.column
            fields = [field for field in model._meta.concrete_fields if not field.generated]
            demo = f"SELECT * FROM {table} WHERE {pk} < {self.after_demo[model]} ORDER BY {pk} DESC LIMIT {MOST_ROWS}"
            wanted = ["NOT governs", *(self.was_copied(field) for field in fields if field.related_model in MODELS)]
            source = f"({demo}) d, nation g WHERE {' AND '.join(wanted)} ON CONFLICT DO NOTHING"
            self.nation.fill(table, source, **{field.column: self.value(field) for field in fields})

    def was_copied(self, field):
        """Whether there is a copy of the row that `field` refers to, if it refers to any."""
        table, pk = field.related_model._meta.db_table, field.target_field.column
        return f"(d.{field.column} IS NULL OR EXISTS (SELECT FROM {table} WHERE {pk} = {self.value(field)}))"

    def value(self, field):
        """What the copy has in `field`."""
        old = f'd."{field.column}"'
        if field.is_relation or field.primary_key:
            return f"CASE WHEN {old} IS NOT NULL THEN {self.new_id(field.related_model or field.model, old)} END"
        if isinstance(field, UUIDField):
            return "gen_random_uuid()"
        if field.name == "about":  # a label, which ends in an id
            return f"{old} || (10000 + g.number)"
        if field.name == "places_per_school":  # several of the demo's schools may become one
            return "d.maximum"
        return f"md5({old} || g.number)" if field.unique else old

    def new_id(self, model, old):
        """The id of the cluster's row that stands for the demo's row `old`."""
        if model._meta.pk.is_relation:
            return self.new_id(model._meta.pk.related_model, old)
        if model in MODELS:
            return f"{self.first_ids[model]} + g.number * {self.after_demo[model]} + {old}"
        nation = self.nation
        works_at = f"(SELECT coalesce(min(school_id), 0) FROM clusters_post WHERE user_id = {old})"
        return {
            "LocalAuthority": f"{nation.authority0} + g.area",
            "Group": "g.id",
            "School": nation.member(f"{old} % {MEMBERS}"),
            "User": nation.person(nation.member(f"{works_at} % {MEMBERS}")),
            "Meeting": f"{nation.meeting0} + {old} % {PAST} * {nation.groups} + g.number",
        }.get(model.__name__, "NULL::bigint")
