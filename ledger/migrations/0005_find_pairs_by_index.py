"""What is left between two parties is found by an index, not by reading the recharges of everyone."""

from django.db import migrations

# A party is either a school or a fund, so of each OR one half compares with NULL.
FIND = """
CREATE OR REPLACE FUNCTION ledger_nothing_is_lost(one ledger_recharge) RETURNS void LANGUAGE plpgsql AS $$
DECLARE too_much bigint;
BEGIN
    SELECT sum(left_pence - net_pence - CASE route WHEN 'journal' THEN 0 ELSE vat_pence END + coalesce((
        SELECT sum(amount_pence) FROM ledger_payment
        WHERE recharge_id = recharge.id AND confirmed_at IS NOT NULL AND undone_at IS NULL
    ), 0)) INTO too_much FROM ledger_recharge recharge
    WHERE (debtor_school_id = one.debtor_school_id OR debtor_fund_id = one.debtor_fund_id)
        AND (creditor_school_id = one.creditor_school_id OR creditor_fund_id = one.creditor_fund_id);
    IF too_much <> 0 THEN
        RAISE EXCEPTION 'What is left between the parties of recharge % is % pence too much.', one.id, too_much
            USING ERRCODE = 'check_violation', CONSTRAINT = 'recharges_less_payments_are_left';
    END IF;
END $$;
"""


class Migration(migrations.Migration):
    dependencies = [("ledger", "0004_find_newest_of_group")]

    operations = [migrations.RunSQL(FIND, migrations.RunSQL.noop)]
