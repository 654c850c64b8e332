"""The resources app."""

from django.apps import AppConfig


class ResourcesConfig(AppConfig):
    name = "resources"

    def ready(self):
        """Let the ledger compare a contract's invoice with its others."""
        from ledger.sources import SOURCES  # noqa: PLC0415 - models need the apps to be ready
        from resources.contracts.actions import contract_as_source  # noqa: PLC0415 - models need the apps to be ready

        if contract_as_source not in SOURCES:  # Django may call this again
            SOURCES.append(contract_as_source)
