# Prometheus alert rules for Coffer, for scrape jobs whose name contains "coffer". Rules with severity "page" need somebody
# now, the others within days. Memory and processor of the machines: use the rules of node_exporter.
groups:
  - name: coffer
    rules:
      # Kubernetes lists no pod that waits for a machine or a volume, so such a pod has no "up" at all.
      - alert: CofferDown
        expr: >-
          sum by (job) (up{job=~".*coffer.*"}) == 0
          or (count by (job) (last_over_time(up{job=~".*coffer.*"}[6h])) unless count by (job) (up))
        for: 2m
        labels: { severity: page }
        annotations:
          summary: No node of {{ $labels.job }} responds
          description: Clients get no response. Check the service and its log on each machine.

      # Takes over when CofferDown has forgotten the last job.
      - alert: CofferNotScraped
        expr: absent_over_time(up{job=~".*coffer.*"}[6h])
        for: 5m
        labels: { severity: page }
        annotations:
          summary: Prometheus finds no node of Coffer
          description: No other alert can fire. Check that the nodes exist, and that the name of their scrape job contains "coffer".

      - alert: CofferNodeDown
        expr: up{job=~".*coffer.*"} == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} does not respond
          description: >-
            The other nodes serve its buckets, and it catches up when it is back. Repair or replace it before another node fails.

      - alert: CofferNodesMissing
        expr: max by (job) (coffer_health_condition{condition="NODES_DOWN"}) > sum by (job) (1 - up)
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} has nodes that are down ({{ $value }})'
          description: Prometheus does not see all of them fail. "coffer status" names them; in Kubernetes, look for pods that are pending.

      # A node that is starved of CPU is slow on and off.
      - alert: CofferNodesSlow
        expr: max by (job) (avg_over_time((coffer_health_condition{condition="NODES_SLOW"} > bool 0)[15m:1m])) > 0.25
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Nodes of {{ $labels.job }} are slow to answer each other
          description: They are not down. "coffer status" names them; check their CPU, memory and network.

      - alert: CofferNoLeader
        expr: max by (job, group) (coffer_index_leader) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Group {{ $labels.group }} of {{ $labels.job }} has no leader
          description: >-
            Its buckets cannot be written. Most voters of the group are down or cannot reach each other; "coffer status" lists them.

      - alert: CofferBlobsLost
        expr: max by (job) (coffer_health_condition{condition="BLOBS_LOST"}) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.job }} has lost blobs ({{ $value }})'
          description: Their objects cannot be read. "coffer check --data DIR" lists them; restore them from a backup.

      - alert: CofferInvariantViolated
        expr: max by (job) (coffer_health_condition{condition="INVARIANT_VIOLATED"}) > 0
        labels: { severity: page }
        annotations:
          summary: A safety check of {{ $labels.job }} has stopped a write, move or deletion
          description: '"coffer status" names the nodes. Save their logs, make a backup, and report the bug.'

      # Conditions that have an alert of their own are left out of the next two.
      - alert: CofferHealthError
        expr: max by (job, condition) (coffer_health_condition{severity="error", condition!~"BLOBS_LOST|QUORUM_LOST|INVARIANT_VIOLATED"}) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.job }} reports {{ $labels.condition }} ({{ $value }})'
          description: Requests fail. "coffer status" says where, and what to do.

      - alert: CofferHealthWarning
        expr: >-
          max by (job, condition) (coffer_health_condition{severity="warning",
          condition!~"NODES_DOWN|NODES_SLOW|NO_LEADER|DRIVES_OUT_OF_SERVICE|SEAL_LOST|SWEEP_PAUSED|EVENTS_DROPPED|CERTIFICATE_.*"}) > 0
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} reports {{ $labels.condition }} ({{ $value }})'
          description: It has not gone away by itself within an hour. "coffer status" says where, and what to do.

      - alert: CofferHealthUnknown
        expr: max by (job) (coffer_health_condition{severity="unknown"}) > 0
        for: 2h
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} cannot tell whether any blobs are missing'
          description: Other alerts about blobs may stay silent meanwhile. "coffer status" shows what has not been counted.

      - alert: CofferSweepPaused
        expr: max by (job) (coffer_health_condition{condition="SWEEP_PAUSED"}) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} has {{ $value }} blobs that its index does not reference'
          description: >-
            That is more than interrupted writes can explain, so none of them is deleted. Make sure that the index is the right
            one; "coffer status" names the node, and "coffer quarantine list" the blobs.

      - alert: CofferScrubBehind
        expr: max by (job) (coffer_health_condition{condition="SCRUB_BEHIND"}) > 0
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: The scrub of {{ $labels.job }} is behind schedule
          description: Damage may go unnoticed. "coffer status" names the nodes, and "coffer pace" shows and changes their limits.

      - alert: CofferNotReady
        expr: coffer_ready == 0
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} is running but not ready
          description: It cannot serve any bucket, so load balancers skip it. "coffer status --url" with its URL shows why.

      - alert: CofferErrors
        expr: >-
          sum by (job) (rate(coffer_requests_total{status=~"5.."}[5m]))
          > 0.05 * sum by (job) (rate(coffer_requests_total[5m]))
        for: 10m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.job }} returns 5xx for more than 5% of requests'
          description: >-
            Status 503 usually means overload or a full disk; "coffer status" reports a full disk. For other errors, check the
            nodes' logs.

      - alert: CofferNodesSeparated
        expr: coffer_peers_reachable < on (job) group_left count by (job) (coffer_peers_reachable) - 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} can reach only {{ $value }} of the other nodes
          description: Prometheus reaches more. Check the network and firewalls between the nodes.

      - alert: CofferBlobsMissing
        expr: coffer_runs_missing > 0 and delta(coffer_runs_missing[30m]) >= 0
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} is missing blobs ({{ $value }}), and repair is making no progress
          description: They have fewer copies than they should. Bring back nodes that are down, and check the node's log.

      - alert: CofferDiskFull
        expr: coffer_disk_free_bytes < 0.1 * coffer_disk_bytes
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The disk of node {{ $labels.instance }} has {{ $value | humanize1024 }}B left
          description: >-
            Writes get 503 before the last GiB is used. Delete objects, let lifecycle rules expire them, or add drives or nodes.

      - alert: CofferDriveFull
        expr: >-
          coffer_drive_free_bytes < 0.1 * coffer_drive_bytes
          unless on (job, instance) coffer_disk_free_bytes < 0.1 * coffer_disk_bytes
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: Drive {{ $labels.drive }} of node {{ $labels.instance }} has {{ $value | humanize1024 }}B left
          description: >-
            Other drives have room, but each object needs several of them, and the index cannot leave its drive. Add a drive.

      - alert: CofferDriveOutOfService
        expr: coffer_drive_state{state!~"serving|full|draining|drained"} == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Drive {{ $labels.drive }} of node {{ $labels.instance }} is {{ $labels.state }}
          description: '"coffer drive list" on that node shows the cause. Mount or replace the drive before another one fails.'

      # Here and below: increase() does not count the first value of a series, such as what a new node finds at its start.
      - alert: CofferDriveErrors
        expr: >-
          increase(coffer_drive_errors_total[6h]) > 0 or (coffer_drive_errors_total > 0 unless coffer_drive_errors_total offset 6h)
        labels: { severity: ticket }
        annotations:
          summary: Drive {{ $labels.drive }} of node {{ $labels.instance }} had I/O errors
          description: Check the kernel's log and the disk's SMART data. "coffer drive drain" moves its data away while it still works.

      - alert: CofferReplicaBehind
        expr: max by (job, group) (coffer_index_position) - on (job, group) group_right coffer_index_position > 1000
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} is {{ $value }} entries behind in group {{ $labels.group }}
          description: >-
            It cannot take over from a node that fails. Check its log, its disk and its network connection to the other nodes.

      - alert: CofferSealLost
        expr: coffer_root_key_seal_reachable == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} would fail to restart
          description: >-
            The external key that seals its root key is unreachable; the node's log has the cause. The node keeps working, so do
            not stop it.

      - alert: CofferCertificateRefused
        expr: max by (job) (coffer_health_condition{condition="CERTIFICATE_REFUSED"}) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} cannot use a renewed certificate'
          description: >-
            The previous one stays in use, but a restart would fail. "coffer status" names the nodes, and their logs have the cause.

      - alert: CofferCertificateExpires
        expr: coffer_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: { severity: ticket }
        annotations:
          summary: The {{ $labels.certificate }} certificate of node {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: >-
            If "endpoint" is your own certificate, renew its files. Otherwise it should have been renewed automatically, like
            "node": check the log. For "authority", see docs/operate/authority.md.

      - alert: CofferDamagedData
        expr: >-
          increase(coffer_copies_damaged_total[6h]) > 0 or (coffer_copies_damaged_total > 0 unless coffer_copies_damaged_total offset 6h)
          or increase(coffer_index_damaged_total[6h]) > 0 or (coffer_index_damaged_total > 0 unless coffer_index_damaged_total offset 6h)
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} found damaged data on its disk
          description: >-
            It is repaired from other drives or nodes; a standalone node with one drive needs its backup. Check the disk, and replace
            it if this happens again.

      - alert: CofferEditedData
        expr: >-
          increase(coffer_index_refused_total[6h]) > 0 or (coffer_index_refused_total > 0 unless coffer_index_refused_total offset 6h)
        labels: { severity: page }
        annotations:
          summary: Index rows of node {{ $labels.instance }} were changed outside Coffer
          description: >-
            Something other than Coffer wrote to the data folder. "IndexRowRefused" in audit.log names the rows; see
            docs/design/security.md.

      - alert: CofferBucketLogsUndelivered
        expr: max_over_time(coffer_bucket_log_undelivered[5m]) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} cannot deliver the access logs of a bucket
          description: >-
            The node's log names the bucket and the cause. The log lines are queued in memory, so fix this before a restart.

      - alert: CofferQuotaNearlyFull
        expr: max by (job, scope, resource) (coffer_quota_used_percent) >= 90
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: The fullest {{ $labels.scope }} of {{ $labels.job }} uses {{ $value }}% of its quota of {{ $labels.resource }}
          description: >-
            Writes are refused at 100%. Raise the quota or delete data; see docs/reference/quotas.md.

      - alert: CofferQuotaRefusesWrites
        expr: sum by (job, scope) (increase(coffer_quota_refused_total[10m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: The {{ $labels.scope }} quotas of {{ $labels.job }} keep refusing writes
          description: >-
            The clients' errors name the quota. Raise it or delete data; see docs/reference/quotas.md.

      - alert: CofferEventsDelayed
        expr: max by (job, target) (coffer_events_oldest_seconds{target!="queues"}) > 900
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Events of {{ $labels.job }} have waited for {{ $labels.target }} for over 15 minutes
          description: The target is down or too slow. "coffer target list" shows its last error and its limits.

      # Not increase(): a target's series may begin with its first drop.
      - alert: CofferEventsDropped
        expr: max by (job, condition) (coffer_health_condition{condition=~"EVENTS_DROPPED|MESSAGES_DROPPED"}) > 0
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} has dropped events ({{ $value }})'
          description: They expired in a queue, or no target would take them. "coffer status" names the targets, and "coffer target acknowledge" ends this alert.

      - alert: CofferBackupOverdue
        expr: time() - max by (job) (coffer_backup_last_success_timestamp_seconds > 0) > 36 * 3600
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} has had no complete backup for 36 hours'
          description: Look at the output of the last "coffer backup".

      - alert: CofferNoBackup
        expr: max by (job) (coffer_backup_last_success_timestamp_seconds) == 0
        for: 36h
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} has never had a complete backup'
          description: A deletion is final, whatever the redundancy. Schedule "coffer backup"; see docs/operate/backup.md.

      - alert: CofferAuditLost
        expr: >-
          increase(coffer_audit_lost_total[6h]) > 0 or (coffer_audit_lost_total > 0 unless coffer_audit_lost_total offset 6h)
        labels: { severity: ticket }
        annotations:
          summary: Node {{ $labels.instance }} lost audit records
          description: They could not be written. Check the free disk space, and look for disk errors in the log.

      - alert: CofferExpiryPaused
        expr: coffer_expiry_paused == 1
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: Expiry is paused on node {{ $labels.instance }}
          description: >-
            Its system clock differs from its trusted clock. Check the clock, then run "coffer clock confirm" if it is correct.
