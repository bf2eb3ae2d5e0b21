# Alerts about the disks, replicas and requests of single brokers.
groups:
  - name: taffrail-brokers
    rules:
      - alert: TaffrailLogDirectoryOffline
        expr: taffrail_log_directory_offline > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: log directory {{ $labels.directory }} has failed"
          description: "Its partitions are no longer served by this broker. Replace the disk and restart the broker: the replicas come back from the others."

      - alert: TaffrailStrayLogs
        expr: taffrail_stray_logs > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} stray logs"
          description: "They use disk space, and clients cannot read their records. Run taffrail stray list, then adopt or remove them (docs/RECOVERY.md)."

      - alert: TaffrailDiskAlmostFull
        expr: taffrail_disk_free_bytes / taffrail_disk_total_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanizePercentage }} of the disk of {{ $labels.directory }} are left"
          description: "A full disk refuses writes until there is room. Lower retention.ms or retention.bytes, move partitions, or add disk."

      - alert: TaffrailDiskFillsSoon
        expr: predict_linear(taffrail_disk_free_bytes[1h], 4 * 3600) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the disk of {{ $labels.directory }} is full within four hours"
          description: "As it has filled in the last hour. Lower retention.ms or retention.bytes, move partitions, or add disk."

      - alert: TaffrailReplicaLag
        expr: max by (instance, topic) (taffrail_replica_lag_seconds) > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}"
          description: "The follower does not keep up with its leader, and is not in sync. It may be catching up after a start."

      - alert: TaffrailSyncSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(taffrail_sync_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: one sync in a hundred takes {{ $value | humanizeDuration }}"
          description: "Every write with acks=all waits for a sync. The disk is overloaded or failing."

      - alert: TaffrailProduceSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(taffrail_request_seconds_bucket{api="Produce"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: one produce in a hundred takes {{ $value | humanizeDuration }}"
          description: "Producers wait. Look at the sync times of this broker and of its followers."

      - alert: TaffrailProduceRefused
        expr: rate(taffrail_produce_failures_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | humanize }} appends a second"
          description: "After an election this lasts a moment. For longer: clients with old metadata, too few replicas in sync, a full disk, or batches over max.message.bytes."

      - alert: TaffrailCompactorDead
        expr: taffrail_compactor_dead_threads > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} threads that compacted logs have ended"
          description: "Without them, logs of compacted topics grow, __consumer_offsets as well. The broker's log has the fault; a restart begins compaction again."

      - alert: TaffrailCompactionFails
        expr: taffrail_uncompactable_logs > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot compact {{ $value }} logs"
          description: "They grow. The dashboard names them with the reason: a damaged batch, a full disk, or keys for which log.cleaner.dedupe.buffer.size is too small."

      - alert: TaffrailCompactionBehind
        expr: min_over_time(taffrail_compaction_due_bytes[1h]) > 1000000000 and deriv(taffrail_compaction_due_bytes[1h]) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} compacts more slowly than producers write: {{ $value | humanize1024 }}B wait"
          description: "Raise log.cleaner.threads or log.cleaner.dedupe.buffer.size, or lift log.cleaner.io.max.bytes.per.second."

      - alert: TaffrailTransactionHangs
        expr: taffrail_transactions_oldest_seconds > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a transaction has been open for {{ $value | humanizeDuration }}"
          description: "Consumers with isolation.level=read_committed wait for its end, and compaction too. Coordinators end transactions after transaction.timeout.ms. `taffrail transaction list --older-than 1h` names those they know; kafka-transactions find-hanging names one that none knows. `taffrail transaction abort` ends either."

      - alert: TaffrailHeapAlmostFull
        expr: max by (instance) (jvm_memory_usage_after_gc{area="heap"}) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap after collections"
          description: "Give the process more heap (TAFFRAIL_HEAP), or look for what holds it."
