"""The one table that answers "who may?". Jobs give roles; roles give permissions; nothing else does."""

from django.db.models import TextChoices


class Job(TextChoices):
    """What someone does at a school, in a group or at a local authority. What a council adds for its schools
    is kept by its name."""

    HEAD = "head", "Head teacher"
    DEPUTY = "deputy", "Deputy or assistant head"
    SBM = "sbm", "School business manager"
    CHAIR_OF_GOVERNORS = "chair_of_governors", "Chair of governors"
    GOVERNOR = "governor", "Governor"
    GOVERNORS_CLERK = "governors_clerk", "Clerk to the governors"
    SENCO = "senco", "SENCO"
    SAFEGUARDING = "safeguarding", "Designated safeguarding lead"
    SITE_MANAGER = "site_manager", "Site manager"
    TEACHER = "teacher", "Teacher"
    OTHER = "other", "Other member of staff"

    CHAIR = "chair", "Chair"
    VICE_CHAIR = "vice_chair", "Vice-chair"
    ORGANISER = "organiser", "Organiser"
    CLUSTER_SBM = "cluster_sbm", "Cluster business manager"
    CLERK = "clerk", "Clerk"

    OFFICER = "officer", "Governance officer"
    ADVISER = "adviser", "Adviser"


AUTHORITY_JOBS = [Job.OFFICER, Job.ADVISER]
GROUP_JOBS = [Job.CHAIR, Job.VICE_CHAIR, Job.ORGANISER, Job.CLUSTER_SBM, Job.CLERK]
SCHOOL_JOBS = [job for job in Job if job not in GROUP_JOBS + AUTHORITY_JOBS]

BOARD = [Job.CHAIR_OF_GOVERNORS, Job.GOVERNOR]
"""Who is a governor of a school: of one type or another, with interests to declare."""
SOLE = {Job.HEAD, Job.SBM, Job.CHAIR_OF_GOVERNORS, Job.GOVERNORS_CLERK, Job.SITE_MANAGER}
"""Jobs that one person at a time usually has."""
GOVERNORS = [*BOARD, Job.GOVERNORS_CLERK]
"""Who sits in a governor group; each is appointed for a term of office."""
LEADERS = {Job.HEAD, Job.CHAIR_OF_GOVERNORS, Job.CHAIR, Job.VICE_CHAIR}
"""Who leads a school or a group. A governance officer invites them, and in a group also its chair."""
OVERSEERS = LEADERS | {Job.GOVERNOR}
"""Who is removed only by those who invite leaders: they lead a school or a group, or oversee who leads it."""
ACCOUNTABLE = {Job.HEAD, Job.CHAIR_OF_GOVERNORS, Job.SBM}
"""Who is told when one of them joins: each of them can see or spend what the school has."""


JOB_NAMES = dict(Job.choices)
JOB_RANKS = {job: rank for rank, job in enumerate(JOB_NAMES)}
AT_PARTNERS = {Job.HEAD: "Manager", Job.DEPUTY: "Deputy manager", Job.SBM: "Finance manager"}
"""What members that are no schools call these jobs."""
BY_KIND = {
    "college": {Job.HEAD: "Principal", Job.DEPUTY: "Vice principal"},
    "council": {Job.HEAD: "Head of service"},
    "trust": {Job.HEAD: "Chief executive"},
    "diocese": {Job.HEAD: "Director of education"},
}
"""The same where one kind of them has another word."""


def job_name(job, kind="school"):
    """What people call `job`, one of the table's or one that a council added, at a school or another `kind` of
    member."""
    names = {} if kind == "school" else AT_PARTNERS | BY_KIND.get(kind, {})
    return names.get(job) or JOB_NAMES.get(job, job)


def job_rank(job):
    """Where `job` stands in lists. What a council added comes last."""
    return JOB_RANKS.get(job, len(JOB_RANKS))


class Profile(TextChoices):
    """The rules a group follows. A statutory board takes no substitutes; in an informal cluster all are peers."""

    INFORMAL = "informal", "Informal cluster"
    FORUM = "forum", "Forum run by an officer"
    STATUTORY = "statutory", "Statutory board"


class Role(TextChoices):
    """What a person is to one group, school, authority or row. Derived on every request, stored nowhere."""

    SELF = "self", "the person the row is about"
    NOTE_TAKER = "note_taker", "who takes the notes at the meeting"
    # to a school
    HEAD = "head", "its head teacher"
    COLLEAGUE = "colleague", "someone with a post at the school"
    SBM = "sbm", "its business manager"
    CHAIR_OF_GOVERNORS = "chair_of_governors", "its chair of governors"
    GOVERNORS_CLERK = "governors_clerk", "the clerk to its governors"
    LENDER = "lender", "the head teacher or business manager of the school that lends what the row is about"
    HELPER = "helper", "the business manager of its cluster, whom it lets book its training"
    NEIGHBOUR = "neighbour", "someone in a group that the school is in"
    # to a group
    CHAIR = "chair", "its chair"
    VICE_CHAIR = "vice_chair", "its vice-chair"
    ORGANISER = "organiser", "its organiser"
    MANAGER = "manager", "the chair or organiser of the group that it is a working party or network of"
    CLUSTER_SBM = "cluster_sbm", "its business manager"
    CLERK = "clerk", "its clerk"
    MEMBER = "member", "someone who holds a seat in it"
    PEER = "peer", "someone who holds a seat in an informal cluster"
    DELEGATE = "delegate", "a leader of a member school who may answer for the school"
    BUDGET_HOLDER = "budget_holder", "the head teacher or business manager of a member school"
    GOVERNOR = "governor", "a governor of a member school, or their clerk"
    READER = "reader", "someone whose group was granted its papers"
    AUDITOR = "auditor", "someone who was granted its accounts"
    # to an authority, and so to its groups and schools
    OFFICER = "officer", "a governance officer of the authority"
    ADVISER = "adviser", "an adviser of the authority"


class Permission(TextChoices):
    """What someone may do. The value is the code that `user.has_perm` and `{% may %}` take."""

    AREA_RUN = "clusters.run_area", "See the whole area, and make clusters"
    GROUP_VIEW = "clusters.view_group", "See that the group exists"
    GROUP_SEE_PEOPLE = "clusters.see_people", "See who is in a group"
    GROUP_SEE_HISTORY = "clusters.see_group_history", "Read the group's history"
    GROUP_WRITE_TO_ALL = "clusters.write_to_all", "Email everyone in a group"
    GROUP_EDIT = "clusters.edit_group", "Change a group's description"
    GROUP_SET_SCHOOLS = "clusters.set_schools", "Add schools to a group and remove them"
    GROUP_INVITE_SCHOOLS = "clusters.invite_schools", "Invite schools and organisations to a group"
    GROUP_CLOSE = "clusters.close_group", "Close a group, and open it again"
    GROUP_INVITE_PEOPLE = "clusters.invite_to_group", "Invite people to run a group"
    GROUP_START_NETWORK = "clusters.start_network", "Start a network of people who have one role at a group's schools"
    JOB_HAND_OVER = "clusters.hand_over", "Hand over a role in a group"
    POST_VIEW = "clusters.view_post", "See who does what at a school or in a group"
    POST_ANSWER = "clusters.answer_post", "Accept or decline a post"
    POST_NOTE = "clusters.write_note", "Leave a note for the next person in one's own role"
    POST_CHANGE = "clusters.change_post", "Invite people again, renew their terms and remove them"
    SCHOOL_INVITE_PEOPLE = "clusters.invite_to_school", "Invite people to roles at a school"
    LEADER_INVITE = "clusters.invite_leader", "Invite those who lead a school or a group, and remove them"
    SCHOOL_SEE_HISTORY = "clusters.see_school_history", "Read a school's history"
    INTERESTS_VIEW = "clusters.view_interests", "Read a school's register of interests"
    SCHOOL_TAKE_OVER = "clusters.take_over_school", "Read what a new head teacher or business manager needs to know"
    SCHOOL_EDIT = "clusters.edit_school", "Correct a school's name as used locally, and a partner's address"
    SCHOOL_JOIN_GROUP = "clusters.join_group", "Accept or decline an invitation of a school to a group"
    SCHOOL_LEAVE_GROUP = "clusters.leave_group", "Take one's school out of a group"
    SCHOOL_TRANSFER = "clusters.transfer_school", "Agree that a school moves to another authority"
    REGISTER_IMPORT = "clusters.import_register", "Import the school register"
    MEETING_VIEW = "meetings.view", "See a meeting, its papers and its answers"
    MEETING_SCHEDULE = "meetings.schedule", "Book a meeting of a group"
    MEETING_MOVE = "meetings.move", "Move or change a meeting"
    MEETING_CANCEL = "meetings.cancel", "Cancel a meeting"
    MEETING_ANSWER = "meetings.answer", "Answer for a school"
    AGENDA_SUGGEST = "meetings.suggest_item", "Suggest an item for a meeting's agenda, or a correction to its minutes"
    MEETING_RECORD = "meetings.record", "Write the minutes of a meeting, and record who came"
    FOLLOWUP_ANSWER = "meetings.answer_followup", "Accept an action, pass it on, finish or drop it"
    CLOSED_DAYS_SET = "meetings.set_closed_days", "Say on which days a school is closed"
    REQUEST_VIEW = "clusters.view_request", "Read a request for a governor group, and talk about it"
    REQUEST_DECIDE = "clusters.decide_request", "Establish a requested governor group, or decline it"
    GRANT_GIVE = "clusters.give_grant", "Let others see a group's meetings or accounts"
    ACCOUNTS_VIEW = "ledger.view_accounts", "See a group's shared invoices"
    INVOICE_VIEW = "ledger.view", "See a shared invoice: what it is, its total and how it is split"
    INVOICE_DRAFT = "ledger.draft", "Add a shared invoice"
    INVOICE_CHANGE = (
        "ledger.change",
        "Change or withdraw a shared invoice, ask the schools to agree it, change its shares",
    )
    INVOICE_SEE_LINES = "ledger.see_lines", "See every school's share of an invoice"
    INVOICE_ISSUE = "ledger.issue", "Issue the recharges"
    INVOICE_CANCEL = "ledger.cancel", "Cancel and credit a shared invoice"
    SHARE_VIEW = "ledger.view_share", "See one school's share and why it is that many pence"
    SHARE_AGREE = "ledger.agree", "Agree or query a school's own share"
    SILENCE_LIMIT_SET = "ledger.set_silence_limit", "Say up to what amount a school's silence counts as agreement"
    RECHARGE_VIEW = "ledger.view_recharge", "See what one school owes another, and its payments"
    RECHARGE_RECORD = "ledger.pay", "Record, confirm and undo a payment between two schools"
    TERMS_SET = "ledger.set_terms", "Say how a group's recharges are paid, and close its books"
    STATEMENT_VIEW = "ledger.view_statement", "Read a school's statement"
    FINANCE_SET = "ledger.set_finance", "Say how a school is paid, and what its finance files hold"
    FUND_VIEW = "ledger.view_fund", "See a group's fund and what went in and out"
    FUND_ENTER = "ledger.enter_fund", "Enter money in a group's fund"
    COURSE_VIEW = "training.view", "See a course, its sessions and how many places are left"
    COURSE_COMMISSION = "training.commission", "Commission a course for a group"
    COURSE_RUN = "training.run", "Change a course, confirm or cancel it, record who came"
    COURSE_SEE_PLACES = "training.see_places", "See every school's places on a course, by name"
    PLACE_RESERVE = "training.reserve", "Reserve, name and cancel a school's places on a course"
    PLACE_TAKE = "training.take_place", "Book one's own place on a course"
    PLACE_CANCEL = "training.cancel_place", "Cancel a place on a course"
    TRAINING_LET_BOOK = "training.let_book", "Let the business manager of one's cluster book training for one's school"
    TRAINING_BOOK_FOR = "training.book_for", "Agree to book training for a school"
    QUALIFICATION_VIEW = "training.view_qualifications", "See the staff qualifications of a school"
    QUALIFICATION_RECORD = "training.record_qualification", "Enter and correct a qualification that someone has"
    RESOURCE_VIEW = "resources.view", "See a shared resource and its calendar"
    RESOURCE_OFFER = "resources.offer", "Offer a school's room, vehicle, equipment or person to groups"
    RESOURCE_CHANGE = "resources.change", "Change a shared resource or take it out of sharing"
    RESOURCE_BOOK = "resources.book", "Book a shared resource for a school"
    BOOKING_VIEW = "resources.view_booking", "See a booking"
    BOOKING_MOVE = "resources.move_booking", "Move a booking to another time"
    BOOKING_CANCEL = "resources.cancel_booking", "Cancel a booking"
    BOOKING_DECIDE = "resources.decide_booking", "Approve or reject a booking"
    USE_AGREE = "resources.agree_use", "Agree how much of a booking or of cover was used"
    COVER_ASK = "resources.ask_cover", "Ask a group's schools for someone to cover"
    COVER_VIEW = "resources.view_cover", "See a request for cover"
    COVER_OFFER = "resources.offer_cover", "Accept a request for cover with someone of one's own school"
    COVER_CANCEL = "resources.cancel_cover", "Cancel a request for cover"
    COVER_SEE_PERSON = "resources.see_cover_person", "See who it is that covers"
    COVER_WITHDRAW = "resources.withdraw_cover", "Take back that a school gives cover"
    SUPPLY_ANSWER = "resources.answer_supply", "Agree to be on a group's list of supply staff, and leave it"
    SUPPLY_REMOVE = "resources.remove_supply", "Take someone off a group's list of supply staff"
    STAFF_SHARE = "resources.share_staff", "Share staff of one's school with a group's other schools"
    STAFF_VIEW = "resources.view_staff", "See where someone works whom several schools share"
    STAFF_RUN = "resources.run_staff", "Say when someone whom one's school shares works where, and stop it"
    STAFF_ANSWER = "resources.answer_staff", "Agree to share someone, leave, and say when they don't come"
    CONTRACT_VIEW = "resources.view_contract", "See a group's contract, its members and their savings"
    CONTRACT_RECORD = "resources.record_contract", "Record a group's contract, its members, renewal and notice"
    CONTRACT_JOIN = "resources.join_contract", "Put a school into a group's contract"
    CONTRACT_LEAVE = "resources.leave_contract", "Take a school out of a group's contract"
    CONTRACT_HELP = "resources.help_with_contract", "Agree to help others with what a contract is for, and stop it"
    DOCUMENT_VIEW = "documents.view", "Read a group's documents"
    DOCUMENT_VIEW_AS_GOVERNOR = (
        "documents.view_as_governor",
        "Read what a group shares with the governors of its schools",
    )
    DOCUMENT_MANAGE = "documents.manage", "Add a group's documents, replace and withdraw them"
    PARTNERSHIP_SET_UP = "partnerships.set_up", "Set up a partnership, and say which clusters it manages"
    PARTNERSHIP_VIEW = "partnerships.view", "Read a group's pages for members: plan, report, stories, numbers"
    PARTNERSHIP_LEAD = (
        "partnerships.lead",
        "Lead a group's work: purpose, priorities, measures, audits of need, numbers",
    )
    PARTNERSHIP_SET_FEE = "partnerships.set_fee", "Set a partnership's yearly fee and collect it"
    PARTNERSHIP_SET_MEMBERS = "partnerships.set_members", "Add members to a partnership, and end their membership"
    AUDIT_ANSWER = "partnerships.answer_audit", "Say what a school needs, has in its plan, and has tried too"
    STORY_SHARE = "partnerships.share_story", "Share a story of good practice, a problem or a solution with a group"
    AUDIT_SEE_ANSWERS = "partnerships.see_audit_answers", "See which school answered an audit of need, and what"
    STORY_CHANGE = "partnerships.change_story", "Change a story"
    STORY_WITHDRAW = "partnerships.withdraw_story", "Withdraw a story, or remove its picture"
    TALLY_SEE_SCHOOLS = "partnerships.see_school_numbers", "See what each school of a group counted"
    MOVE_TICK = "partnerships.tick_move", "Tick what a school has done for pupils who move up, and remove the list"
    HELP_ASK = "partnerships.ask_help", "Ask other schools for help, accept it, and say what one's own can help with"
    HELP_VIEW = "partnerships.view_help", "See what two schools do for each other, and record it"
    HELP_OFFER = "partnerships.offer_help", "Offer help to a school that asks for it"
    NOTICE_VIEW = "partnerships.view_notice", "Read a notice from the council"
    NOTICE_POST = "partnerships.post_notice", "Post a notice from the council to groups"
    FUNDING_VIEW = "funding.view", "See what money a group awards, who asks for it, and what came of it"
    FUNDING_SET = "funding.set", "Say how much money a group can award, and pay it to the schools"
    FUNDING_RUN = "funding.run", "Plan when a panel meets, choose who is on it, and record what it decides"
    FUNDING_ASK = "funding.ask", "Ask a group for money for one's school"
    FUNDING_WRITE = "funding.write", "Change what one's school asks for, and say what came of it"
    FUNDING_JOIN_PANEL = "funding.join_panel", "Accept or decline to be on a panel"
    FUNDING_HEAR = "funding.hear", "Answer a school that disagrees with what a panel decided"


GROUP_ROLES = {Role.CHAIR, Role.VICE_CHAIR, Role.ORGANISER, Role.CLUSTER_SBM, Role.CLERK}
MONEY_MANAGERS = {Role.ORGANISER, Role.CLUSTER_SBM}
PARTICIPANTS = {Role.MEMBER, Role.DELEGATE, Role.BUDGET_HOLDER, Role.OFFICER} | GROUP_ROLES
MEETING_ORGANISERS = {Role.CHAIR, Role.VICE_CHAIR, Role.ORGANISER, Role.CLERK, Role.OFFICER}

# Pages that anyone may read (the area, a cluster's public facts, a school's register entry) need no row here.
WHO_MAY = {
    Permission.AREA_RUN: {Role.OFFICER},
    Permission.GROUP_VIEW: {Role.MEMBER, Role.DELEGATE, Role.BUDGET_HOLDER, Role.READER, Role.AUDITOR}
    | {Role.MANAGER, Role.OFFICER, Role.ADVISER}
    | GROUP_ROLES,
    Permission.GROUP_SEE_PEOPLE: {Role.MEMBER, Role.DELEGATE, Role.MANAGER, Role.OFFICER, Role.ADVISER} | GROUP_ROLES,
    Permission.GROUP_SEE_HISTORY: {Role.MEMBER, Role.OFFICER} | GROUP_ROLES,
    Permission.GROUP_WRITE_TO_ALL: {Role.PEER} | MEETING_ORGANISERS,
    Permission.GROUP_EDIT: {Role.CHAIR, Role.ORGANISER, Role.OFFICER},
    Permission.GROUP_SET_SCHOOLS: {Role.OFFICER},
    Permission.GROUP_INVITE_SCHOOLS: {Role.CHAIR, Role.ORGANISER, Role.OFFICER},
    Permission.GROUP_CLOSE: {Role.OFFICER},
    Permission.GROUP_INVITE_PEOPLE: {Role.CHAIR, Role.ORGANISER, Role.MANAGER, Role.OFFICER},
    Permission.GROUP_START_NETWORK: {Role.CHAIR, Role.ORGANISER, Role.OFFICER},
    Permission.JOB_HAND_OVER: {Role.SELF, Role.OFFICER},
    Permission.POST_VIEW: {Role.SELF, Role.COLLEAGUE, Role.NEIGHBOUR, Role.MEMBER, Role.DELEGATE}
    | {Role.MANAGER, Role.OFFICER, Role.ADVISER}
    | GROUP_ROLES,
    Permission.POST_ANSWER: {Role.SELF},
    Permission.POST_NOTE: {Role.SELF},
    Permission.POST_CHANGE: {Role.HEAD, Role.CHAIR, Role.ORGANISER, Role.MANAGER, Role.OFFICER},
    Permission.SCHOOL_INVITE_PEOPLE: {Role.HEAD, Role.CHAIR_OF_GOVERNORS, Role.OFFICER},
    Permission.LEADER_INVITE: {Role.CHAIR, Role.CHAIR_OF_GOVERNORS, Role.MANAGER, Role.OFFICER},
    Permission.SCHOOL_SEE_HISTORY: {Role.COLLEAGUE, Role.OFFICER},
    Permission.INTERESTS_VIEW: {Role.HEAD, Role.CHAIR_OF_GOVERNORS, Role.GOVERNORS_CLERK, Role.OFFICER},
    Permission.SCHOOL_TAKE_OVER: {Role.HEAD, Role.SBM},
    Permission.SCHOOL_EDIT: {Role.HEAD, Role.OFFICER},
    Permission.SCHOOL_JOIN_GROUP: {Role.HEAD, Role.OFFICER},
    Permission.SCHOOL_LEAVE_GROUP: {Role.HEAD, Role.OFFICER},
    Permission.SCHOOL_TRANSFER: {Role.OFFICER},
    Permission.REGISTER_IMPORT: {Role.OFFICER},
    Permission.MEETING_VIEW: {Role.MEMBER, Role.DELEGATE, Role.READER, Role.OFFICER} | GROUP_ROLES,
    Permission.MEETING_SCHEDULE: {Role.PEER} | MEETING_ORGANISERS,
    Permission.MEETING_MOVE: {Role.SELF} | MEETING_ORGANISERS,
    Permission.MEETING_CANCEL: {Role.SELF} | MEETING_ORGANISERS,
    Permission.MEETING_ANSWER: {Role.MEMBER, Role.DELEGATE},
    Permission.AGENDA_SUGGEST: {Role.SELF, Role.MEMBER, Role.DELEGATE, Role.OFFICER} | GROUP_ROLES,
    Permission.MEETING_RECORD: {Role.SELF, Role.NOTE_TAKER} | MEETING_ORGANISERS,
    Permission.FOLLOWUP_ANSWER: {Role.SELF} | MEETING_ORGANISERS,
    Permission.CLOSED_DAYS_SET: {Role.HEAD, Role.SBM},
    Permission.REQUEST_VIEW: {Role.SELF, Role.OFFICER},
    Permission.REQUEST_DECIDE: {Role.OFFICER},
    Permission.GRANT_GIVE: {Role.CHAIR, Role.ORGANISER},
    Permission.ACCOUNTS_VIEW: {Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR} | MONEY_MANAGERS,
    Permission.INVOICE_VIEW: {Role.HEAD, Role.SBM, Role.SELF, Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR}
    | MONEY_MANAGERS,
    Permission.INVOICE_DRAFT: {Role.BUDGET_HOLDER} | MONEY_MANAGERS,
    Permission.INVOICE_CHANGE: {Role.SELF} | MONEY_MANAGERS,
    Permission.INVOICE_SEE_LINES: {Role.SELF, Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR} | MONEY_MANAGERS,
    Permission.INVOICE_ISSUE: MONEY_MANAGERS,
    Permission.INVOICE_CANCEL: {Role.HEAD, Role.SBM, Role.BUDGET_HOLDER} | MONEY_MANAGERS,
    Permission.SHARE_VIEW: {Role.HEAD, Role.SBM, Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR} | MONEY_MANAGERS,
    Permission.SHARE_AGREE: {Role.HEAD, Role.SBM},
    Permission.SILENCE_LIMIT_SET: {Role.HEAD, Role.SBM},
    Permission.RECHARGE_VIEW: {Role.HEAD, Role.SBM, Role.LENDER, Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR}
    | MONEY_MANAGERS,
    Permission.RECHARGE_RECORD: {Role.HEAD, Role.SBM, Role.LENDER} | MONEY_MANAGERS,
    Permission.TERMS_SET: MONEY_MANAGERS,
    Permission.STATEMENT_VIEW: {Role.HEAD, Role.SBM},
    Permission.FINANCE_SET: {Role.HEAD, Role.SBM},
    Permission.FUND_VIEW: {Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR} | MONEY_MANAGERS,
    Permission.FUND_ENTER: MONEY_MANAGERS,
    Permission.COURSE_VIEW: {Role.HEAD, Role.SBM, Role.HELPER} | PARTICIPANTS,
    Permission.COURSE_COMMISSION: {Role.BUDGET_HOLDER, Role.CHAIR, Role.OFFICER} | MONEY_MANAGERS,
    Permission.COURSE_RUN: {Role.SELF, Role.OFFICER} | MONEY_MANAGERS,
    Permission.COURSE_SEE_PLACES: {Role.SELF, Role.CHAIR, Role.OFFICER} | MONEY_MANAGERS,
    Permission.PLACE_RESERVE: {Role.HEAD, Role.SBM, Role.BUDGET_HOLDER, Role.HELPER},
    Permission.PLACE_TAKE: {Role.MEMBER},
    Permission.PLACE_CANCEL: {Role.HEAD, Role.SBM, Role.BUDGET_HOLDER, Role.HELPER, Role.SELF},
    Permission.TRAINING_LET_BOOK: {Role.HEAD},
    Permission.TRAINING_BOOK_FOR: {Role.CLUSTER_SBM},
    Permission.QUALIFICATION_VIEW: {Role.HEAD, Role.SBM, Role.HELPER},
    Permission.QUALIFICATION_RECORD: {Role.HEAD, Role.SBM, Role.HELPER},
    Permission.RESOURCE_VIEW: {Role.HEAD, Role.SBM} | PARTICIPANTS,
    Permission.RESOURCE_OFFER: {Role.HEAD, Role.SBM},
    Permission.RESOURCE_CHANGE: {Role.HEAD, Role.SBM},
    Permission.RESOURCE_BOOK: {Role.HEAD, Role.SBM, Role.MEMBER, Role.BUDGET_HOLDER},
    Permission.BOOKING_VIEW: {Role.SELF, Role.HEAD, Role.SBM, Role.LENDER},
    Permission.BOOKING_MOVE: {Role.SELF, Role.HEAD, Role.SBM},
    Permission.BOOKING_CANCEL: {Role.SELF, Role.HEAD, Role.SBM, Role.LENDER},
    Permission.BOOKING_DECIDE: {Role.LENDER},
    Permission.USE_AGREE: {Role.HEAD, Role.SBM, Role.LENDER},
    Permission.COVER_ASK: {Role.BUDGET_HOLDER},
    Permission.COVER_VIEW: {Role.SELF, Role.HEAD, Role.SBM, Role.LENDER} | PARTICIPANTS,
    Permission.COVER_OFFER: {Role.BUDGET_HOLDER},
    Permission.COVER_CANCEL: {Role.HEAD, Role.SBM},
    Permission.COVER_SEE_PERSON: {Role.SELF, Role.HEAD, Role.SBM, Role.LENDER},
    Permission.COVER_WITHDRAW: {Role.LENDER},
    Permission.SUPPLY_ANSWER: {Role.SELF},
    Permission.SUPPLY_REMOVE: {Role.SELF, Role.HEAD, Role.SBM},
    Permission.STAFF_SHARE: {Role.BUDGET_HOLDER},
    Permission.STAFF_VIEW: {Role.SELF, Role.HEAD, Role.SBM, Role.LENDER},
    Permission.STAFF_RUN: {Role.LENDER},
    Permission.STAFF_ANSWER: {Role.HEAD, Role.SBM, Role.LENDER},
    Permission.CONTRACT_VIEW: {Role.HEAD, Role.SBM, Role.BUDGET_HOLDER, Role.CHAIR, Role.AUDITOR} | MONEY_MANAGERS,
    Permission.CONTRACT_RECORD: MONEY_MANAGERS,
    Permission.CONTRACT_JOIN: {Role.BUDGET_HOLDER},
    Permission.CONTRACT_LEAVE: {Role.HEAD, Role.SBM},
    Permission.CONTRACT_HELP: {Role.SELF, Role.HEAD, Role.SBM},
    Permission.DOCUMENT_VIEW: {Role.MEMBER, Role.DELEGATE, Role.OFFICER} | GROUP_ROLES,
    Permission.DOCUMENT_VIEW_AS_GOVERNOR: {Role.GOVERNOR},
    Permission.DOCUMENT_MANAGE: {Role.CHAIR, Role.ORGANISER},
    Permission.PARTNERSHIP_SET_UP: {Role.OFFICER},
    Permission.PARTNERSHIP_VIEW: PARTICIPANTS,
    Permission.PARTNERSHIP_LEAD: {Role.CHAIR, Role.ORGANISER},
    Permission.PARTNERSHIP_SET_FEE: {Role.CHAIR, Role.ORGANISER},
    Permission.PARTNERSHIP_SET_MEMBERS: {Role.CHAIR, Role.ORGANISER, Role.OFFICER},
    Permission.AUDIT_ANSWER: {Role.MEMBER, Role.DELEGATE, Role.BUDGET_HOLDER},
    Permission.STORY_SHARE: PARTICIPANTS,
    Permission.AUDIT_SEE_ANSWERS: {Role.CHAIR, Role.VICE_CHAIR, Role.ORGANISER, Role.CLERK},
    Permission.STORY_CHANGE: {Role.SELF, Role.CHAIR, Role.ORGANISER},
    Permission.STORY_WITHDRAW: {Role.SELF, Role.LENDER, Role.CHAIR, Role.ORGANISER},
    Permission.TALLY_SEE_SCHOOLS: {Role.MEMBER, Role.DELEGATE, Role.BUDGET_HOLDER} | GROUP_ROLES,
    Permission.MOVE_TICK: {Role.HEAD, Role.SBM},
    Permission.HELP_ASK: {Role.HEAD},
    Permission.HELP_VIEW: {Role.HEAD, Role.LENDER},
    Permission.HELP_OFFER: {Role.LENDER},
    Permission.NOTICE_VIEW: PARTICIPANTS,
    Permission.NOTICE_POST: {Role.OFFICER},
    Permission.FUNDING_VIEW: {Role.SELF, Role.HEAD, Role.SBM, Role.ADVISER} | PARTICIPANTS,
    Permission.FUNDING_SET: {Role.OFFICER} | MONEY_MANAGERS,
    Permission.FUNDING_RUN: {Role.CHAIR, Role.VICE_CHAIR, Role.ORGANISER},
    Permission.FUNDING_ASK: {Role.MEMBER, Role.DELEGATE, Role.BUDGET_HOLDER},
    Permission.FUNDING_WRITE: {Role.SELF, Role.HEAD, Role.SBM},
    Permission.FUNDING_JOIN_PANEL: {Role.SELF},
    Permission.FUNDING_HEAR: {Role.CHAIR, Role.VICE_CHAIR, Role.ORGANISER, Role.OFFICER},
}
