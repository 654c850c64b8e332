"""What the demo's partnerships have in common, and the one that manages the primary clusters."""

import csv
import io

from django.core.files.base import ContentFile

from clusters.maps import grouping
from clusters.models import Group, School
from clusters.partners.actions import add as add_partner
from clusters.permissions.table import Job
from common import pdf
from devtools.demo.lookup import accept_invitations, accepted, appointed, holder, on, school_day
from devtools.demo.people import PRIMARY, SINCE
from documents import actions as documents
from documents import uploads
from documents.models import Document
from partnerships import actions as partnerships
from partnerships.models import Question
from partnerships.questions import actions as questions

PURPOSE = (
    "The head teachers of all primary schools in Northmoor meet once a term, settle what the ten clusters do together, "
    "and speak for primary schools to the council."
)
VALUES = [
    "Every school counts, whatever its size",
    "What one cluster learns, all ten may use",
    "We decide in the open, and write it down",
]
QUESTIONS = [
    (
        "Which cluster is my school in?",
        "Each primary school belongs to the cluster of its part of the town. The list under Documents has them all.",
    ),
    (
        "Can a school change its cluster?",
        "Yes, from the start of a school year. Ask the organisers by Easter, so that both clusters can talk about it.",
    ),
]


def build(made, *, officer):
    """Found the primary heads' partnership and let it manage the ten clusters; `made` gets it by its name."""
    partnership = Group(
        kind=Group.Kind.PARTNERSHIP,
        name="Northmoor Primary Heads",
        summary="The head teachers of Northmoor’s primary schools. It manages the ten primary clusters.",
        purpose=PURPOSE,
        values=VALUES,
        seats=[Job.HEAD],
    )
    schools = School.objects.filter(authority=officer_authority(made), phase="Primary")
    made[partnership.name] = found(partnership, made, schools, organisers=[990008, 990003], by=officer)
    with on(school_day(-70)):
        partnerships.manage(partnership, [made[name] for name in PRIMARY], by=officer)
        _file_clusters_and_schools(partnership)
        answer_questions(partnership, QUESTIONS)


def officer_authority(made):
    """The authority in which the demo takes place."""
    return made["North primary cluster"].authority


def found(partnership, made, schools, *, organisers, by, partners=(), password=None):
    """Found `partnership` with its members since SINCE; the heads of the schools `organisers` run it. Return it.

    `partners` are [(name, kind, (name, email) of who leads it, or None)]. They sign in with the `password`.
    """
    partnership.authority = officer_authority(made)
    with on(SINCE):
        _found(partnership, schools, *map(holder, organisers), by=by)
        for name, kind, leader in partners:
            new = School(name=name, kind=kind, authority=partnership.authority)
            partner = School.objects.partners().filter(name=name).first() or new
            add_partner(partnership, partner, starts_on=SINCE, leader=leader, by=by)
            for post in partner.posts.offered():
                accepted(post, password)
        accept_invitations(partnership)
    return partnership


def _found(partnership, schools, first, *others, by):
    partnerships.set_up(partnership, email=first.email, name=first.name, by=by)
    accepted(partnership.posts.get())
    for person in others:
        appointed(partnership, person, Job.ORGANISER, by=by)
    partnerships.add_schools(partnership, list(schools), starts_on=SINCE, by=by)
    accept_invitations(partnership)


def answer_questions(partnership, asked):
    """Put `asked`, pairs of a question and its answer, on the public page."""
    for text, answer in asked:
        questions.answer(Question(group=partnership, text=text, answer=answer), by=first_organiser(partnership))


def paper(title, rows):
    """A PDF with `rows` of (heading, text)."""
    return pdf.draw("meetings/agenda/pack.typ", title=title, facts=rows, items=[])


def put_on_file(partnership, name, content, *, title, kind, reach=Document.Reach.PUBLIC):
    """Put a file called `name` with the bytes of `content` on file under its `title`. Nobody is written to."""
    document = Document(group=partnership, title=title, kind=kind, reach=reach)
    upload = uploads.check(ContentFile(content, name=name))
    documents.add(document, upload, is_quiet=True, by=first_organiser(partnership))


def first_organiser(partnership):
    return partnership.posts.filter(job=Job.ORGANISER).order_by("pk").first().user


def _file_clusters_and_schools(partnership):
    """As it stands today, so that later versions show what changed."""
    text = io.StringIO()
    csv.writer(text).writerows([grouping.HEADER, *grouping.rows(partnership.authority)])
    put_on_file(
        partnership,
        "clusters-and-schools.csv",
        text.getvalue().encode(),
        title="Clusters and schools",
        kind=Document.Kind.GROUPING,
    )
