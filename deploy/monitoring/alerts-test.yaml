# Run by deploy/package/check-monitoring: promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: Backups stop in one store, and never begin in another.
    interval: 4m
    input_series:
      - { series: 'coffer_backup_last_success_timestamp_seconds{job="coffer", instance="a"}', values: '60x600' }
      - { series: 'coffer_backup_last_success_timestamp_seconds{job="never", instance="b"}', values: '0x600' }
    alert_rule_test:
      - { eval_time: 35h, alertname: CofferNoBackup }
      - eval_time: 37h
        alertname: CofferNoBackup
        exp_alerts:
          - exp_labels: { severity: ticket, job: never }
            exp_annotations:
              summary: never has never had a complete backup
              description: A deletion is final, whatever the redundancy. Schedule "coffer backup"; see docs/operate/backup.md.
      - { eval_time: 35h, alertname: CofferBackupOverdue }
      - eval_time: 37h
        alertname: CofferBackupOverdue
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer }
            exp_annotations:
              summary: coffer has had no complete backup for 36 hours
              description: Look at the output of the last "coffer backup".

  - name: A node is slow for a moment, and later half of the time.
    interval: 1m
    input_series:
      - series: 'coffer_health_condition{job="coffer", instance="a", condition="NODES_SLOW", severity="warning"}'
        values: 0x20 1 0x20 1x3 0x3 1x3 0x3 1x3 0x3 1x3 0x3 1x3 0x3
    alert_rule_test:
      - { eval_time: 40m, alertname: CofferNodesSlow }
      - eval_time: 75m
        alertname: CofferNodesSlow
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer }
            exp_annotations:
              summary: Nodes of coffer are slow to answer each other
              description: They are not down. "coffer status" names them; check their CPU, memory and network.

  - name: One node of three is down, and the others know.
    interval: 1m
    input_series:
      - { series: 'up{job="coffer", instance="a"}', values: '1x60' }
      - { series: 'up{job="coffer", instance="b"}', values: '1x60' }
      - { series: 'up{job="coffer", instance="c"}', values: '0x60' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="NODES_DOWN", severity="warning"}', values: '1x60' }
      - { series: 'coffer_peers_reachable{job="coffer", instance="a"}', values: '1x60' }
      - { series: 'coffer_peers_reachable{job="coffer", instance="b"}', values: '1x60' }
      - { series: 'coffer_index_leader{job="coffer", instance="a", group="region"}', values: '1x60' }
      - { series: 'coffer_index_leader{job="coffer", instance="b", group="region"}', values: '0x60' }
    alert_rule_test:
      - { eval_time: 50m, alertname: CofferDown }
      - { eval_time: 50m, alertname: CofferNotScraped }
      - { eval_time: 50m, alertname: CofferNodesMissing }
      - { eval_time: 50m, alertname: CofferNoLeader }
      - { eval_time: 50m, alertname: CofferNodesSeparated }
      - { eval_time: 10m, alertname: CofferNodeDown }
      - eval_time: 50m
        alertname: CofferNodeDown
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, instance: c }
            exp_annotations:
              summary: Node c does not respond
              description: >-
                The other nodes serve its buckets, and it catches up when it is back. Repair or replace it before another node
                fails.

  - name: A group lost its majority, and a standalone node is down.
    interval: 1m
    input_series:
      - { series: 'up{job="coffer-backup", instance="z"}', values: '0x10' }
      - { series: 'up{job="coffer", instance="a"}', values: '1x10' }
      - { series: 'coffer_index_leader{job="coffer", instance="a", group="region"}', values: '0x10' }
      - { series: 'coffer_index_leader{job="coffer", instance="a", group="zone/zone1-az1"}', values: '1x10' }
    alert_rule_test:
      - eval_time: 5m
        alertname: CofferDown
        exp_alerts:
          - exp_labels: { severity: page, job: coffer-backup }
            exp_annotations:
              summary: No node of coffer-backup responds
              description: Clients get no response. Check the service and its log on each machine.
      - eval_time: 5m
        alertname: CofferNoLeader
        exp_alerts:
          - exp_labels: { severity: page, job: coffer, group: region }
            exp_annotations:
              summary: Group region of coffer has no leader
              description: >-
                Its buckets cannot be written. Most voters of the group are down or cannot reach each other; "coffer status" lists
                them.

  - name: A tenth of the requests fails. Blobs are missing; node b heals them.
    interval: 1m
    input_series:
      - { series: 'up{job="coffer", instance="a"}', values: '1x140' }
      - { series: 'coffer_requests_total{job="coffer", instance="a", operation="GetObject", status="200"}', values: '0+90x120' }
      - { series: 'coffer_requests_total{job="coffer", instance="a", operation="PutObject", status="503"}', values: '0+10x120' }
      - { series: 'coffer_runs_missing{job="coffer", instance="a"}', values: '5x120' }
      - { series: 'coffer_runs_missing{job="coffer", instance="b"}', values: '500-4x120' }
      - { series: 'coffer_index_refused_total{job="coffer", instance="a"}', values: '0x60 1x60' }
    promql_expr_test:
      - expr: sort_desc(count by (alertname, instance) (ALERTS{alertstate="firing"}))
        eval_time: 115m
        exp_samples:
          - { labels: '{alertname="CofferErrors"}', value: 1 }
          - { labels: '{alertname="CofferBlobsMissing", instance="a"}', value: 1 }
          - { labels: '{alertname="CofferEditedData", instance="a"}', value: 1 }
      - expr: count(ALERTS{alertname="CofferEditedData"}) or vector(0)
        eval_time: 55m
        exp_samples: [{ labels: '{}', value: 0 }]

  - name: The disk of node a is nearly full, node b is behind, and the certificate of node c expires in 13 days.
    interval: 1m
    input_series:
      - { series: 'coffer_disk_bytes{job="coffer", instance="a"}', values: '107374182400x60' }
      - { series: 'coffer_disk_bytes{job="coffer", instance="b"}', values: '107374182400x60' }
      - { series: 'coffer_disk_free_bytes{job="coffer", instance="a"}', values: '5368709120x60' }
      - { series: 'coffer_disk_free_bytes{job="coffer", instance="b"}', values: '53687091200x60' }
      - { series: 'coffer_index_position{job="coffer", instance="a", group="region"}', values: '9000x60' }
      - { series: 'coffer_index_position{job="coffer", instance="b", group="region"}', values: '2000x60' }
      - { series: 'coffer_index_position{job="coffer", instance="b", group="zone/zone1-az1"}', values: '7x60' }
      - { series: 'coffer_certificate_expiry_timestamp_seconds{job="coffer", instance="c", certificate="endpoint"}', values: '1126800x60' }
      - { series: 'coffer_certificate_expiry_timestamp_seconds{job="coffer", instance="c", certificate="authority"}', values: '315360000x60' }
    alert_rule_test:
      - { eval_time: 5m, alertname: CofferDiskFull }
      - { eval_time: 10m, alertname: CofferReplicaBehind }
      - eval_time: 30m
        alertname: CofferDiskFull
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, instance: a }
            exp_annotations:
              summary: The disk of node a has 5GiB left
              description: >-
                Writes get 503 before the last GiB is used. Delete objects, let lifecycle rules expire them, or add drives or nodes.
      - eval_time: 30m
        alertname: CofferReplicaBehind
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, instance: b, group: region }
            exp_annotations:
              summary: Node b is 7000 entries behind in group region
              description: >-
                It cannot take over from a node that fails. Check its log, its disk and its network connection to the other nodes.
      - eval_time: 60m
        alertname: CofferCertificateExpires
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, instance: c, certificate: endpoint }
            exp_annotations:
              summary: The endpoint certificate of node c expires in 13d 0h 0m 0s
              description: >-
                If "endpoint" is your own certificate, renew its files. Otherwise it should have been renewed automatically, like
                "node": check the log. For "authority", see docs/operate/authority.md.

  - name: On node a one drive is missing, one is nearly full and one had errors. The only drive of node b is nearly full.
    interval: 1m
    input_series:
      - { series: 'up{job="coffer", instance="a"}', values: '1x140' }
      - { series: 'coffer_drive_state{job="coffer", instance="a", drive="/mnt/1", state="missing"}', values: '1x90' }
      - { series: 'coffer_drive_state{job="coffer", instance="a", drive="/mnt/2", state="missing"}', values: '0x90' }
      - { series: 'coffer_drive_state{job="coffer", instance="a", drive="/mnt/2", state="drained"}', values: '1x90' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="DRIVES_OUT_OF_SERVICE", severity="warning"}', values: '1x90' }
      - { series: 'coffer_drive_errors_total{job="coffer", instance="a", drive="/mnt/3"}', values: '0x30 2x60' }
      - { series: 'coffer_drive_errors_total{job="coffer", instance="a", drive="data"}', values: '0x90' }
      - { series: 'coffer_drive_bytes{job="coffer", instance="a", drive="data"}', values: '100x90' }
      - { series: 'coffer_drive_free_bytes{job="coffer", instance="a", drive="data"}', values: '5x90' }
      - { series: 'coffer_disk_bytes{job="coffer", instance="a"}', values: '900x90' }
      - { series: 'coffer_disk_free_bytes{job="coffer", instance="a"}', values: '500x90' }
      - { series: 'coffer_drive_bytes{job="coffer", instance="b", drive="data"}', values: '100x90' }
      - { series: 'coffer_drive_free_bytes{job="coffer", instance="b", drive="data"}', values: '5x90' }
      - { series: 'coffer_disk_bytes{job="coffer", instance="b"}', values: '100x90' }
      - { series: 'coffer_disk_free_bytes{job="coffer", instance="b"}', values: '5x90' }
    promql_expr_test:
      - expr: count by (alertname, instance, drive) (ALERTS{alertstate="firing"})
        eval_time: 80m
        exp_samples:
          - { labels: '{alertname="CofferDriveOutOfService", instance="a", drive="/mnt/1"}', value: 1 }
          - { labels: '{alertname="CofferDriveErrors", instance="a", drive="/mnt/3"}', value: 1 }
          - { labels: '{alertname="CofferDriveFull", instance="a", drive="data"}', value: 1 }
          - { labels: '{alertname="CofferDiskFull", instance="b"}', value: 1 }

  - name: Conditions that last fire once for the cluster; those that pass, and notes, do not.
    interval: 1m
    input_series:
      - { series: 'up{job="coffer", instance="a"}', values: '1x140' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="BLOBS_LOST", severity="error"}', values: '5x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="b", condition="BLOBS_LOST", severity="error"}', values: '5x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="DISK_FULL", severity="error"}', values: '1x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="BLOBS_UNAVAILABLE", severity="error"}', values: '0x126 9x3' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="INDEX_DAMAGED", severity="error"}', values: '0x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="BLOBS_DEGRADED", severity="warning"}', values: '18x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="BLOBS_MISPLACED", severity="warning"}', values: '0x100 7x29' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="SWEEP_PAUSED", severity="warning"}', values: '258x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="INVARIANT_VIOLATED", severity="error"}', values: '1x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="BLOBS_UNKNOWN", severity="unknown"}', values: '1x130' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="LIFECYCLE_DAY_SHORTENED", severity="info"}', values: '1x130' }
      - { series: 'coffer_ready{job="coffer", instance="a"}', values: '1x130' }
      - { series: 'coffer_ready{job="coffer", instance="b"}', values: '0x130' }
    promql_expr_test:
      - expr: count by (alertname, condition, instance) (ALERTS{alertstate="firing"})
        eval_time: 130m
        exp_samples:
          - { labels: '{alertname="CofferBlobsLost"}', value: 1 }
          - { labels: '{alertname="CofferHealthError", condition="DISK_FULL"}', value: 1 }
          - { labels: '{alertname="CofferHealthWarning", condition="BLOBS_DEGRADED"}', value: 1 }
          - { labels: '{alertname="CofferHealthUnknown"}', value: 1 }
          - { labels: '{alertname="CofferSweepPaused"}', value: 1 }
          - { labels: '{alertname="CofferInvariantViolated"}', value: 1 }
          - { labels: '{alertname="CofferNotReady", instance="b"}', value: 1 }
    alert_rule_test:
      - eval_time: 3m
        alertname: CofferBlobsLost
        exp_alerts:
          - exp_labels: { severity: page, job: coffer }
            exp_annotations:
              summary: coffer has lost blobs (5)
              description: Their objects cannot be read. "coffer check --data DIR" lists them; restore them from a backup.

  - name: A renewed certificate cannot be used.
    interval: 1m
    input_series:
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="CERTIFICATE_REFUSED", severity="warning"}', values: '1x90' }
    alert_rule_test:
      - { eval_time: 4m, alertname: CofferCertificateRefused }
      - { eval_time: 80m, alertname: CofferHealthWarning }
      - eval_time: 6m
        alertname: CofferCertificateRefused
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer }
            exp_annotations:
              summary: coffer cannot use a renewed certificate
              description: >-
                The previous one stays in use, but a restart would fail. "coffer status" names the nodes, and their logs have the
                cause.

  - name: The scrub of one cluster stays behind; that of another catches up.
    interval: 1m
    input_series:
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="SCRUB_BEHIND", severity="info"}', values: '1x90' }
      - { series: 'coffer_health_condition{job="coffer", instance="b", condition="SCRUB_BEHIND", severity="info"}', values: '1x90' }
      - { series: 'coffer_health_condition{job="coffer-2", instance="z", condition="SCRUB_BEHIND", severity="info"}', values: '1x40 0x50' }
    alert_rule_test:
      - { eval_time: 50m, alertname: CofferScrubBehind }
      - eval_time: 80m
        alertname: CofferScrubBehind
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer }
            exp_annotations:
              summary: The scrub of coffer is behind schedule
              description: >-
                Damage may go unnoticed. "coffer status" names the nodes, and "coffer pace" shows and changes their limits.

  - name: A webhook stays down until its events are dropped; a queue is not read.
    interval: 1m
    input_series:
      - { series: 'coffer_events_oldest_seconds{job="coffer", instance="a", target="webhook/scan"}', values: '0+60x60' }
      - { series: 'coffer_events_oldest_seconds{job="coffer", instance="a", target="queues"}', values: '0+60x60' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="EVENTS_DROPPED", severity="warning"}', values: '0x39 7x20' }
    alert_rule_test:
      - { eval_time: 18m, alertname: CofferEventsDelayed }
      - { eval_time: 30m, alertname: CofferEventsDropped }
      - eval_time: 30m
        alertname: CofferEventsDelayed
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, target: webhook/scan }
            exp_annotations:
              summary: Events of coffer have waited for webhook/scan for over 15 minutes
              description: The target is down or too slow. "coffer target list" shows its last error and its limits.
      - eval_time: 45m
        alertname: CofferEventsDropped
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, condition: EVENTS_DROPPED }
            exp_annotations:
              summary: coffer has dropped events (7)
              description: They expired in a queue, or no target would take them. "coffer status" names the targets, and "coffer target acknowledge" ends this alert.

  - name: A bucket fills its quota and keeps refusing writes; an account refuses a single one.
    interval: 1m
    input_series:
      - { series: 'coffer_quota_used_percent{job="coffer", instance="a", scope="bucket", resource="bytes"}', values: '89x20 95x40' }
      - { series: 'coffer_quota_used_percent{job="coffer", instance="b", scope="bucket", resource="bytes"}', values: '89x20 94x40' }
      - { series: 'coffer_quota_refused_total{job="coffer", instance="a", scope="bucket"}', values: '0x20 1+1x40' }
      - { series: 'coffer_quota_refused_total{job="coffer", instance="a", scope="account"}', values: '0x20 1x40' }
    alert_rule_test:
      - { eval_time: 30m, alertname: CofferQuotaNearlyFull }
      - eval_time: 40m
        alertname: CofferQuotaNearlyFull
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, scope: bucket, resource: bytes }
            exp_annotations:
              summary: The fullest bucket of coffer uses 95% of its quota of bytes
              description: Writes are refused at 100%. Raise the quota or delete data; see docs/reference/quotas.md.
      - eval_time: 40m
        alertname: CofferQuotaRefusesWrites
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer, scope: bucket }
            exp_annotations:
              summary: The bucket quotas of coffer keep refusing writes
              description: The clients' errors name the quota. Raise it or delete data; see docs/reference/quotas.md.

  - name: All pods of one cluster are pending, and one pod of another.
    interval: 1m
    input_series:
      - { series: 'up{job="coffer-gone", instance="a"}', values: '1x5 stale' }
      - { series: 'up{job="coffer", instance="a"}', values: '1x60' }
      - { series: 'up{job="coffer", instance="b"}', values: '1x60' }
      - { series: 'up{job="coffer", instance="c"}', values: '1x5 stale' }
      - { series: 'coffer_health_condition{job="coffer", instance="a", condition="NODES_DOWN", severity="warning"}', values: '0x5 1x55' }
    alert_rule_test:
      - { eval_time: 5m, alertname: CofferDown }
      - eval_time: 10m
        alertname: CofferDown
        exp_alerts:
          - exp_labels: { severity: page, job: coffer-gone }
            exp_annotations:
              summary: No node of coffer-gone responds
              description: Clients get no response. Check the service and its log on each machine.
      - { eval_time: 15m, alertname: CofferNodesMissing }
      - eval_time: 25m
        alertname: CofferNodesMissing
        exp_alerts:
          - exp_labels: { severity: ticket, job: coffer }
            exp_annotations:
              summary: coffer has nodes that are down (1)
              description: Prometheus does not see all of them fail. "coffer status" names them; in Kubernetes, look for pods that are pending.

  - name: No node is scraped.
    interval: 1m
    input_series:
      - { series: 'up{job="other", instance="a"}', values: '1x10' }
    alert_rule_test:
      - eval_time: 10m
        alertname: CofferNotScraped
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Prometheus finds no node of Coffer
              description: No other alert can fire. Check that the nodes exist, and that the name of their scrape job contains "coffer".

  - name: Node b has counted its troubles before its first scrape. Node a has none.
    interval: 1m
    input_series:
      - { series: 'coffer_index_refused_total{job="coffer", instance="a"}', values: '_x10 0x400' }
      - { series: 'coffer_index_refused_total{job="coffer", instance="b"}', values: '_x10 3x400' }
      - { series: 'coffer_index_damaged_total{job="coffer", instance="b"}', values: '_x10 3x400' }
      - { series: 'coffer_copies_damaged_total{job="coffer", instance="c"}', values: '_x10 3x400' }
      - { series: 'coffer_drive_errors_total{job="coffer", instance="b", drive="data"}', values: '_x10 3x400' }
      - { series: 'coffer_audit_lost_total{job="coffer", instance="b"}', values: '_x10 3x400' }
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", instance!=""})
        eval_time: 12m
        exp_samples:
          - { labels: '{alertname="CofferEditedData", instance="b"}', value: 1 }
          - { labels: '{alertname="CofferDamagedData", instance="b"}', value: 1 }
          - { labels: '{alertname="CofferDamagedData", instance="c"}', value: 1 }
          - { labels: '{alertname="CofferDriveErrors", instance="b"}', value: 1 }
          - { labels: '{alertname="CofferAuditLost", instance="b"}', value: 1 }
      - { expr: 'ALERTS{instance!=""}', eval_time: 380m, exp_samples: [] }
