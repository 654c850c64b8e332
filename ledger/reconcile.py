"""What must add up in the ledger, for `manage.py reconcile`. Amounts are in pence."""

CHECKS = {
    "Shared invoice {} is of {} + {} VAT, and its shares add up to {} + {}.": """
        SELECT id, net_pence, vat_pence, coalesce(net, 0) + subsidy_net_pence, coalesce(vat, 0) + subsidy_vat_pence
        FROM ledger_sharedinvoice LEFT JOIN (
            SELECT invoice_id, sum(net_pence) net, sum(vat_pence) vat FROM ledger_share GROUP BY invoice_id
        ) shared ON invoice_id = id
        WHERE (net_pence, vat_pence) <> (coalesce(net, 0) + subsidy_net_pence, coalesce(vat, 0) + subsidy_vat_pence)
    """,
    "Shared invoice {} is of {} + {} VAT, and what was paid for it adds up to {} + {}.": """
        SELECT id, net_pence, vat_pence, coalesce(net, 0), coalesce(vat, 0)
        FROM ledger_sharedinvoice LEFT JOIN (
            SELECT invoice_id, sum(net_pence) net, sum(vat_pence) vat FROM ledger_paidline GROUP BY invoice_id
        ) paid ON invoice_id = id
        WHERE into_fund_id IS NULL AND (net_pence, vat_pence) <> (coalesce(net, 0), coalesce(vat, 0))
    """,
    "The recharges of shared invoice {} leave school {} with {} + {} VAT too much.": """
        WITH line AS (
            SELECT invoice_id, school_id, net_pence net, vat_pence vat FROM ledger_share
            UNION ALL SELECT invoice_id, school_id, -net_pence, -vat_pence FROM ledger_paidline
            UNION ALL SELECT invoice_id, debtor_school_id, -net_pence, -vat_pence FROM ledger_recharge
            UNION ALL SELECT invoice_id, creditor_school_id, net_pence, vat_pence FROM ledger_recharge
            ORDER BY invoice_id, school_id  -- for speed: without it, PostgreSQL builds a hash table that spills to disk
        ), difference AS (
            SELECT invoice_id, school_id, sum(net) net, sum(vat) vat FROM line WHERE school_id IS NOT NULL
            GROUP BY invoice_id, school_id HAVING sum(net) <> 0 OR sum(vat) <> 0
        )
        SELECT difference.* FROM difference JOIN ledger_sharedinvoice ON id = invoice_id WHERE issued_at IS NOT NULL
    """,
    "Between the debtor and the creditor of recharge {}, {} are left to pay, and {} should be.": """
        SELECT min(id), sum(left_pence), sum(payable - coalesce(paid, 0))
        FROM (
            SELECT *, net_pence + CASE route WHEN 'journal' THEN 0 ELSE vat_pence END payable FROM ledger_recharge
        ) recharge LEFT JOIN (
            SELECT recharge_id, sum(amount_pence) paid FROM ledger_payment
            WHERE confirmed_at IS NOT NULL AND undone_at IS NULL GROUP BY recharge_id
        ) payment ON recharge_id = id
        GROUP BY debtor_school_id, debtor_fund_id, creditor_school_id, creditor_fund_id
        HAVING sum(left_pence) <> sum(payable - coalesce(paid, 0))
    """,
    "Fund {} is overdrawn by {}.": """
        SELECT fund_id, -sum(amount_pence) FROM ledger_fundline GROUP BY fund_id HAVING sum(amount_pence) < 0
    """,
}
