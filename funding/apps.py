"""The funding app."""

from django.apps import AppConfig


class FundingConfig(AppConfig):
    name = "funding"

    def ready(self):
        """Let the ledger keep what is awarded in its fund, and tell whoever holds the money."""
        from funding.emails import holders_of  # noqa: PLC0415 - models need the apps to be ready
        from funding.payments.models import promised_from  # noqa: PLC0415 - models need the apps to be ready
        from ledger.emails import FUND_HOLDERS  # noqa: PLC0415 - models need the apps to be ready
        from ledger.funds.models import OTHER_PROMISES  # noqa: PLC0415 - models need the apps to be ready

        if promised_from not in OTHER_PROMISES:  # Django may call this again
            OTHER_PROMISES.append(promised_from)
            FUND_HOLDERS.append(holders_of)
