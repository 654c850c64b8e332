"""Import files of the register: a file is tried out first, and brought in once an officer says so."""

import logging
import uuid
from datetime import timedelta
from functools import partial

from celery import current_app
from django.core.exceptions import ValidationError
from django.core.files import File
from django.core.files.storage import default_storage
from django.db import connection, transaction
from django.utils import timezone

from clusters.models import ImportRun, LocalAuthority
from clusters.register.files import LINKS, LIST, REGISTER, RegisterFile, Report, WrongFile, date_in_name
from clusters.register.links import import_links
from clusters.register.lists import ListImport
from clusters.register.schools import SchoolImport
from common.dates import short_day

logger = logging.getLogger(__name__)

KEPT_FOR = timedelta(days=7)
"""A file that was only tried out is deleted after this; one that was brought in, at once. Files name head teachers."""
READ_WITHIN = timedelta(hours=1)
"""A file that stops every worker that reads it is given up after this."""
GONE = "We no longer have this file. Upload it again."
FETCHED_AGAIN = "We couldn’t read this file in time. We’ll fetch it again."


@transaction.atomic
def ask(file, *, authority, kind, file_on, is_forced=False, by):
    """Have the uploaded `file` tried out over the schools of `authority`. A worker reads it."""
    run = ImportRun.objects.create(
        authority=authority,
        authority_codes=[authority.code],
        kind=kind,
        file=File(file, f"{uuid.uuid4().hex}.csv"),  # the storage refuses some names that people give
        file_name=file.name,
        file_on=file_on,
        is_forced=is_forced,
        started_by=by,
    )
    transaction.on_commit(partial(_read_soon, run.pk))
    return run


@transaction.atomic
def bring_in(run, *, by):
    """Have what trying out `run` found brought in. Asked twice, it happens once."""
    run = ImportRun.objects.select_for_update(no_key=True).get(pk=run.pk)
    if not run.is_dry_run:
        return run
    if not run.is_done or not run.file:
        raise ValidationError(GONE)
    run.is_dry_run, run.state, run.started_by, run.asked_at = False, ImportRun.State.WAITING, by, timezone.now()
    run.save(update_fields=["is_dry_run", "state", "started_by", "asked_at"])
    transaction.on_commit(partial(_read_soon, run.pk))
    return run


@transaction.atomic
def bring_in_later(path, *, authorities, file_on):
    """Queue an import of the file at `path` for each of `authorities`, without a preview. The runs share one copy of
    the file. An authority that already has a run for it is left out."""
    _wait_for_other_imports()
    runs = (ImportRun.objects.waiting() | ImportRun.objects.imported()).automatic().filter(file_on=file_on)
    have_it = set(runs.values_list("authority", flat=True))
    authorities = [authority for authority in authorities if authority.pk not in have_it]
    if not authorities:
        return
    with path.open("rb") as file:
        name = default_storage.save(f"register/{path.name}", File(file))
    for authority in authorities:
        ImportRun.objects.create(
            authority=authority,
            authority_codes=[authority.code],
            kind=REGISTER,
            file=name,
            file_name=path.name,
            file_on=file_on,
            is_dry_run=False,
        )


@transaction.atomic
def read_waiting(run):
    """Read the file of `run`, unless it is finished or another worker reads it now."""
    run = ImportRun.objects.waiting().select_for_update(skip_locked=True).filter(pk=run.pk).first()
    if run is None:
        return
    is_kept = run.file and run.file.storage.exists(run.file.name)
    if is_kept and run.asked_at > timezone.now() - READ_WITHIN:
        with run.file.open("rb") as file:
            _read(run, file)
    else:
        run.state, run.finished_at = ImportRun.State.FAILED, timezone.now()
        run.refusal = GONE if run.started_by_id else FETCHED_AGAIN
        run.save()
    if not (run.is_done and run.is_dry_run):
        delete_file(run)


@transaction.atomic
def read_at_once(path, *, kind, codes=(), file_on=None, is_dry_run=False, is_forced=False):
    """Read the file at `path` now, for the authorities of `codes` (all of them if empty); return the ImportRun, which
    may be refused."""
    run = ImportRun.objects.create(
        kind=kind,
        authority_codes=list(codes),
        file_name=path.name,
        file_on=file_on or date_in_name(path.name),
        is_dry_run=is_dry_run,
        is_forced=is_forced,
    )
    with path.open("rb") as file:
        _read(run, file)
    return run


@transaction.atomic
def delete_file(run):
    """Delete the run's file, which names head teachers, unless another run still needs it. The report stays."""
    ImportRun.objects.filter(pk=run.pk).update(file="")
    transaction.on_commit(partial(_delete_unless_needed, run.file.name))


def _delete_unless_needed(name):
    if not ImportRun.objects.filter(file=name).exists():
        default_storage.delete(name)


def refuse_older(codes, file_on):
    """Raise WrongFile if a newer file was brought in before for any authority of `codes`."""
    dates = ImportRun.objects.imported(codes).filter(file_on__isnull=False).values_list("file_on", flat=True)
    newest = max(dates, default=None)
    if newest and file_on is None:
        raise WrongFile(f"A file dated {short_day(newest)} has already been imported. Enter the date of this one.")
    if newest and file_on < newest:
        raise WrongFile(
            f"This file is dated {short_day(file_on)}, but one dated {short_day(newest)} has already been "
            "imported. Import the newer one."
        )


def _wait_for_other_imports():
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(hashtext('clusters.importrun'))")


def _read_soon(pk):
    """Ask a worker to read the file now. Waiting runs are looked for anyway, so a broker that is away stops nobody."""
    try:
        current_app.send_task("clusters.tasks.read_file", args=[pk])
    except Exception as error:  # whatever the broker's client raises, the run waits in the database
        logger.warning("The broker is away, so import %s waits: %s", pk, error)


def _read(run, file):
    """Read the open binary `file` for `run` and keep the outcome. All of it is brought in, or nothing."""
    first_code = run.authority_codes[:1]
    try:
        with transaction.atomic():
            report = _import(run, file)
            transaction.set_rollback(run.is_dry_run)
        run.counts, run.skipped_because, run.report = report.counts, report.skipped_because, list(report.kept_lines())
        run.state = ImportRun.State.DONE
    except WrongFile as error:
        run.state, run.refusal = ImportRun.State.REFUSED, error.messages[0][:500]
    except Exception:  # whatever went wrong, the officer must see that it ended and that nothing was changed
        logger.exception("Import %s", run.pk)
        run.state = ImportRun.State.FAILED
        run.refusal = "Something went wrong with the portal, and nothing was changed. Tell your IT team."
    run.finished_at = timezone.now()
    run.authority = run.authority or LocalAuthority.objects.filter(code__in=first_code).first()
    run.save()


def _import(run, file):
    opened, report = RegisterFile(file), Report()
    try:
        if opened.kind == LIST and run.kind == REGISTER:
            run.kind = LIST  # the command takes both
        if opened.kind != run.kind:
            found = ImportRun.Kind(opened.kind).label.lower()
            command = "import_links" if opened.kind == LINKS else "import_register"
            raise WrongFile(f"This is the register’s file of {found}. Use {command} for it.")
        if run.file_on and run.file_on > timezone.localdate():  # every later file would be refused as older
            raise WrongFile(f"This file is dated {short_day(run.file_on)}. Its date must be today or in the past.")
        _wait_for_other_imports()  # two at once would lock the same schools in different orders
        if run.kind == REGISTER and not run.is_forced:
            refuse_older(run.authority_codes, run.file_on)  # only now: a newer file may have come in meanwhile
        if run.kind == LINKS:
            import_links(run, opened, report)
        else:
            (ListImport if run.kind == LIST else SchoolImport)(run, report).read(opened)
    finally:
        opened.close()
    return report
