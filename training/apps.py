"""The training app."""

from django.apps import AppConfig


class TrainingConfig(AppConfig):
    name = "training"

    def ready(self):
        """Let the ledger compare a course's invoice with its places."""
        from ledger.sources import SOURCES  # noqa: PLC0415 - models need the apps to be ready
        from training.costs.actions import course_as_source  # noqa: PLC0415 - models need the apps to be ready

        if course_as_source not in SOURCES:  # Django may call this again
            SOURCES.append(course_as_source)
