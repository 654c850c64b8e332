"""The training app."""

from django.apps import AppConfig


class TrainingConfig(AppConfig):
    name = "training"

    def ready(self):
        """Let the ledger compare a course's invoice with its places."""
        from ledger.sources import SOURCES  # noqa: PLC0415 - models need the apps to be ready
        from training.costs.actions import source_of  # noqa: PLC0415 - models need the apps to be ready

        if source_of not in SOURCES:  # Django may call this again
            SOURCES.append(source_of)
