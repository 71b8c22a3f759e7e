# Alert rules for Prometheus. They expect that the scrape job is named "tracd".
groups:
  - name: tracd
    rules:
      - alert: TracdDown
        expr: up{job="tracd"} == 0
        for: 5m
        annotations:
          summary: "The node does not answer. Run systemctl status tracd there."
      - alert: TracdServerUnconnected
        expr: tracd_links == 0 and tracd_server == 1 and tracd_members > 1
        for: 15m
        annotations:
          summary: "This server has no connection. Run trac peers there."
      - alert: TracdNeedsAttention
        expr: tracd_alerts_by_cause > 0
        for: 5m
        annotations:
          summary: "The node has an alert. Run trac status there."
      - alert: TracdDeviceAlarm
        expr: tracd_own_alarms > 0
        annotations:
          summary: "A device has changed hands without a recorded wipe. Run trac alarms there."
      - alert: TracdForkedLog
        expr: delta(tracd_forked_logs[1d]) > 0
        annotations:
          summary: "A log has forked. Run trac evidence there."
      - alert: TracdRejectsPeers
        expr: increase(tracd_rejected_total[1h]) > 0
        annotations:
          summary: "The node has rejected messages. Run trac peers --detail there."
      - alert: TracdBehind
        expr: tracd_missing_entries > 0
        for: 1h
        annotations:
          summary: "The node has lacked entries for an hour. Run trac peers there."
      - alert: TracdUnsigned
        expr: tracd_own_entries > tracd_published_entries
        for: 1h
        annotations:
          summary: "The node has not signed its events for an hour. Run trac status there."
      - alert: TracdWorkshopSilent
        expr: time() - tracd_last_contact_seconds > 31 * 86400
        for: 1h
        annotations:
          summary: "Workshop {{ $labels.member }} has been silent for a month. Run trac workshops at the server."
      - alert: TracdSqlCopyOld
        expr: tracd_sql_age_seconds > 900
        annotations:
          summary: "The copy in PostgreSQL is out of date. Run trac status there."
