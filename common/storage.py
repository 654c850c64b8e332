"""The folder in which uploaded files are kept. What can't be kept leaves nothing behind, and the form says so."""

import logging
import os
import shutil
from contextlib import suppress
from pathlib import Path

from django.apps import apps
from django.core.exceptions import SuspiciousFileOperation, ValidationError
from django.core.files.storage import FileSystemStorage
from django.db import models

logger = logging.getLogger(__name__)

LEAST_ROOM = 1_000_000_000
"""Bytes: fifty of the largest documents."""
NO_ROOM = "We can’t store files at the moment, so nothing was saved. Please try again in an hour."


class FilesAwayError(Exception):
    """The server that has the files doesn't answer."""


class FileRefusedError(FilesAwayError):
    """The server answers with an error, so other files may still be available."""


def file_fields():
    """The FileFields of all models."""
    fields = [*model._meta.concrete_fields for model in apps.get_models()]
    return [field for field in fields if isinstance(field, models.FileField)]


def is_in_use(name):
    """Whether any row of the database names this file."""
    return any(field.model.objects.filter(**{field.name: name}).exists() for field in file_fields())


class Folder(FileSystemStorage):
    """MEDIA_ROOT, on this machine's disk or a shared one."""

    def path(self, name):
        """Where the file is. No link may lead out of the folder: root, who makes the backups, would follow it."""
        path = super().path(name)
        folder = Path(self.location)
        if folder.is_symlink() and folder.lstat().st_uid not in (0, os.geteuid()):
            raise SuspiciousFileOperation("MEDIA_ROOT is a link that another account has made.")
        if not Path(path).resolve().is_relative_to(folder.resolve()):
            raise SuspiciousFileOperation(f"{name} leads out of MEDIA_ROOT.")
        return path

    def _save(self, name, content):
        try:
            return super()._save(name, content)
        except OSError as fault:
            logger.exception("An upload can't be kept in MEDIA_ROOT")
            self.delete(name)
            raise ValidationError(NO_ROOM) from fault

    def sizes(self):
        """{name: bytes} of all files."""
        found = {}
        for file in filter(Path.is_file, Path(self.location).rglob("*")):
            with suppress(FileNotFoundError):  # deleted just now
                found[str(file.relative_to(self.location))] = file.stat().st_size
        return found

    def trouble(self):
        """Why uploads may soon fail; empty if they won't."""
        folder = Path(self.location)
        free = shutil.disk_usage(next(each for each in (folder, *folder.parents) if each.exists())).free
        return f"There are only {free // 1_000_000} MB left for files." if free < LEAST_ROOM else ""
