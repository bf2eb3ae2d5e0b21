# Alerts about the cluster as a whole. "critical" means that clients cannot read or write, or that records are at risk; "warning" means that this may follow.
# Every node exports its own view, so a cluster-wide value is the maximum across nodes. The labels cluster, namespace and release tell clusters apart.
groups:
  - name: taffrail-cluster
    rules:
      - alert: TaffrailNodeDown
        expr: up{job=~"taffrail.*"} < 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          description: "The node has not responded to a scrape for a minute. Other brokers lead its partitions if their replicas were in sync. Check its log, and restart it."

      # A pod without an address is not a target, so TaffrailNodeDown misses it. Fenced gateways can leave the count, so only live ones matter.
      - alert: TaffrailNodeMissing
        expr: |
          (max by (cluster, namespace, release, role) (taffrail_nodes{role="broker", state="fenced"}) > 0)
            or (max by (cluster, namespace, release, role) (taffrail_nodes{role="gateway", state="up"}) < 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Nodes with the role {{ $labels.role }} are not in contact with the controller"
          description: "A broker is down, or all gateways are. Start them, or decommission a broker that will not return."

      - alert: TaffrailControllerMissing
        expr: max by (cluster, namespace, release, node) (taffrail_controller_silence_seconds) > 30
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Controller {{ $labels.node }} has not responded to the active controller for {{ $value | humanizeDuration }}"
          description: "Another failure may cost the quorum. Start it, or check its log and the network between the controllers."

      - alert: TaffrailNoController
        expr: (sum by (cluster, namespace, release) (taffrail_controller_is_leader) or 0 * count by (cluster, namespace, release) (taffrail_build_info)) < 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No active controller"
          description: "Topics cannot be changed and no partition leader can be elected. A partition that has lost an in-sync replica cannot be written with acks=all, and may be unreadable; taffrail cluster health counts them. A majority of the controllers must be running and able to reach each other."

      - alert: TaffrailTwoControllers
        expr: sum by (cluster, namespace, release) (taffrail_controller_is_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} controllers report being active"
          description: "This is normal briefly after an election. If it persists, nodes of two clusters are being scraped as one: give each cluster its own label."

      - alert: TaffrailOfflinePartitions
        expr: max by (cluster, namespace, release) (taffrail_offline_partitions) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: "Clients cannot read or write them. Start the brokers that host their replicas; GET /controller/v1/partitions?offline=true lists them."

      - alert: TaffrailUnderMinIsr
        expr: max by (cluster, namespace, release) (taffrail_under_min_isr_partitions) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions reject writes with acks=all"
          description: "Fewer replicas are in sync than min.insync.replicas requires. Start the missing brokers, or reduce the load on slow ones."

      - alert: TaffrailUnderReplicated
        expr: max by (cluster, namespace, release) (taffrail_under_replicated_partitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions are under-replicated"
          description: "One more failure may stop writes. A broker is down, slow, or new and still catching up."

      # increase() misses what a process counted before its first scrape, so the total of a new process counts too.
      - alert: TaffrailUncleanElection
        expr: |
          sum by (cluster, namespace, release) (
            (taffrail_partition_leader_elections_total{unclean="true"} and on (cluster, namespace, release, instance) process_uptime_seconds < 600)
              or increase(taffrail_partition_leader_elections_total{unclean="true"}[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "An unclean leader election may have lost acknowledged records"
          description: "A topic has unclean.leader.election.enable set, and no complete replica was available. The controller's events show the partition and its replicas."

      # A rolling restart can cause three elections, which increase() extrapolates to slightly more.
      - alert: TaffrailElectionsOften
        expr: round(sum by (cluster, namespace, release) (increase(taffrail_controller_elections_total[15m]))) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} controller elections in 15 minutes"
          description: "Each election blocks metadata changes for about a second. Check for long pauses, a slow metadata log disk, or network problems."

      # A restart shrinks the ISRs of all its partitions, so the alert waits longer than the window and a short rollout together.
      - alert: TaffrailIsrFlaps
        expr: sum by (cluster, namespace, release) (rate(taffrail_isr_changes_total{kind="shrink"}[5m])) > 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Replicas are repeatedly falling out of sync"
          description: "More than six ISR shrinks per minute. A broker or its disk is overloaded, or replica.lag.time.max.ms is too short for it."

      - alert: TaffrailControllerBehind
        expr: max by (cluster, namespace, release, node) (taffrail_metadata_lag_records) > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Controller {{ $labels.node }} is {{ $value }} entries behind in the metadata log"
          description: "It cannot contribute to a majority in time. It is down, partitioned from the others, or has a slow disk."

      - alert: TaffrailNodeBehind
        expr: max by (cluster, namespace, release) (taffrail_metadata_applied_index) - on (cluster, namespace, release) group_right () max by (cluster, namespace, release, instance, service) (taffrail_metadata_applied_index) > 1000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} {{ $labels.instance }} is {{ $value }} metadata changes behind"
          description: "It is using stale metadata, because it cannot reach a controller or is too slow."

      - alert: TaffrailBackupOverdue
        expr: time() - max by (cluster, namespace, release) (taffrail_backup_last_success_timestamp_seconds) - max by (cluster, namespace, release) (taffrail_backup_max_age_seconds) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The last successful backup is older than backup.max.age.ms"
          description: "Records written since then cannot be restored. Check the output of taffrail backup create (docs/guides/backup.md)."

      - alert: TaffrailCertificateExpires
        expr: min by (cluster, namespace, release, instance) (taffrail_certificate_expiry_timestamp_seconds) - time() < 30 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires in less than 30 days"
          description: "New connections fail once it has expired. Replace its files, or run taffrail secure --renew (docs/guides/certificates.md)."
