# What a person should hear of. Put it into `rule_files` of Prometheus.
groups:
  - name: portal
    rules:
      - alert: PortalAway
        expr: up{job="portal"} == 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} doesn't answer."
      - alert: PortalProblem
        expr: portal_problem == 1
        for: 3m
        annotations:
          summary: "{{ $labels.instance }} has a problem with its {{ $labels.check }}. /readyz says which."
      - alert: PortalNotice
        expr: portal_notice == 1
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} has a notice about its {{ $labels.notice }}. See /readyz in the morning."
      - alert: PortalErrors
        expr: sum(rate(portal_request_seconds_count{status=~"5.."}[5m])) > 0.01 * sum(rate(portal_request_seconds_count[5m]))
        for: 5m
        annotations:
          summary: "More than 1 request in 100 fails."
      - alert: PortalSlow
        expr: histogram_quantile(0.95, sum by (le) (rate(portal_request_seconds_bucket[10m]))) > 1
        for: 10m
        annotations:
          summary: "1 page in 20 takes longer than a second."
      - alert: PortalDatabaseBusy
        expr: sum(increase(portal_database_faults_total[10m])) > 5
        annotations:
          summary: "The database refuses requests: it is too busy, locked or away."
      - alert: PortalEmailsLate
        expr: max(portal_emails_oldest_due_seconds) > 180
        annotations:
          summary: "An email has been due for more than 3 minutes."
      - alert: PortalEmailsFailed
        expr: max(delta(portal_emails_failed[1h])) > 20
        annotations:
          summary: "More than 20 emails didn't arrive within an hour."
