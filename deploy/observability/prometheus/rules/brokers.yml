# Alerts about the disks, replicas and requests of single brokers.
groups:
  - name: taffrail-brokers
    rules:
      - alert: TaffrailLogDirectoryOffline
        expr: taffrail_log_directory_offline > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: log directory {{ $labels.directory }} has failed"
          description: "This broker no longer serves the partitions in it. Replace the disk and restart the broker: the replicas are restored from other brokers."

      - alert: TaffrailStrayLogs
        expr: taffrail_stray_logs > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} stray logs"
          description: "They use disk space, and clients cannot read their records. Run taffrail stray list, then adopt or remove them (docs/guides/recovery.md)."

      - alert: TaffrailDiskFull
        expr: taffrail_log_directory_full > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects producers: the disk of {{ $labels.directory }} is full"
          description: "Run taffrail cluster health for the largest topics, then free some space (docs/guides/recovery.md)."

      - alert: TaffrailDiskAlmostFull
        expr: taffrail_disk_free_bytes / taffrail_disk_total_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanizePercentage }} of the disk of {{ $labels.directory }} is free"
          description: >-
            Producers are rejected shortly before the disk is full. Add disk space, move partitions, or keep less on disk (docs/guides/recovery.md).
            Largest topics:{{ range printf "sort_desc(topk(3, sum by (topic) (taffrail_log_size_bytes{cluster='%s', instance='%s'})))" $labels.cluster $labels.instance | query }} {{ .Labels.topic }}{{ end }}

      # On a disk that is mostly free, a burst or a new cluster's first writes would predict the same.
      - alert: TaffrailDiskFillsSoon
        expr: predict_linear(taffrail_disk_free_bytes[1h], 4 * 3600) < 0 and taffrail_disk_free_bytes / taffrail_disk_total_bytes < 0.4
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the disk of {{ $labels.directory }} will be full within four hours"
          description: "Based on the growth in the last hour. Add disk space, move partitions, or keep less on disk (docs/guides/recovery.md)."

      - alert: TaffrailReplicaLag
        expr: max by (cluster, namespace, release, instance, topic) (taffrail_replica_lag_seconds) > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}"
          description: "The follower is lagging behind its leader and is out of sync. It may be catching up after a restart."

      - alert: TaffrailSyncSlow
        expr: histogram_quantile(0.99, sum by (cluster, namespace, release, instance, le) (rate(taffrail_sync_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: p99 sync latency is {{ $value | humanizeDuration }}"
          description: "Every write with acks=all waits for a sync. The disk is overloaded or failing."

      - alert: TaffrailProduceSlow
        expr: histogram_quantile(0.99, sum by (cluster, namespace, release, instance, le) (rate(taffrail_request_seconds_bucket{api="Produce"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: p99 produce latency is {{ $value | humanizeDuration }}"
          description: "Producers are being delayed. Check the sync latency of this broker and its followers."

      - alert: TaffrailProduceRefused
        expr: rate(taffrail_produce_failures_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting {{ $value | humanize }} appends per second"
          description: "This is normal briefly after an election. If it persists, check for clients with stale metadata, too few in-sync replicas, a full disk, or batches that exceed max.message.bytes."

      - alert: TaffrailCompactorDead
        expr: taffrail_compactor_dead_threads > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} compaction threads have died"
          description: "Compacted topics, including __consumer_offsets, keep growing. Check the broker's log for the cause, and restart the broker to resume compaction."

      - alert: TaffrailCompactionFails
        expr: taffrail_uncompactable_logs > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot compact {{ $value }} logs"
          description: "These logs keep growing. The dashboard lists them with the cause, such as a damaged batch or a full disk."

      - alert: TaffrailCompactionBehind
        expr: min_over_time(taffrail_compaction_due_bytes[1h]) > 1000000000 and deriv(taffrail_compaction_due_bytes[1h]) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is compacting more slowly than producers write: {{ $value | humanize1024 }}B backlog"
          description: "Increase log.cleaner.threads, log.cleaner.dedupe.buffer.size or log.cleaner.io.max.bytes.per.second."

      - alert: TaffrailStoreUnavailable
        expr: taffrail_store_up < 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the object store"
          description: "Segments stay on disk, and reads of older records wait. `taffrail cluster health` shows the store's error."

      - alert: TaffrailUploadsBehind
        expr: taffrail_upload_lag_seconds > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not uploaded a partition's due segments for {{ $value | humanizeDuration }}"
          description: "Segments stay on disk until they are uploaded. Check `taffrail cluster health`, and the bandwidth to the store."

      - alert: TaffrailTieringFails
        expr: taffrail_tiering_failing_partitions > 0 and taffrail_store_up > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot upload or delete the objects of {{ $value }} partitions"
          description: "The disks or the bucket keep growing. `taffrail cluster health` shows the cause, such as a missing permission or a lost index."

      - alert: TaffrailObjectUnreadable
        expr: increase(taffrail_store_unreadable_reads_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found a missing or corrupt object"
          description: "Readers stop at its records. `taffrail cluster health` and the broker's log name the object. Restore it, or move the readers past it."

      - alert: TaffrailStoreShared
        expr: taffrail_store_shared > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} shares its objects with a copy of this cluster"
          description: "Neither cluster deletes objects. When one of them is gone for good, empty the folder that `taffrail cluster health` names."

      - alert: TaffrailTransactionHangs
        expr: taffrail_transactions_oldest_seconds > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a transaction has been open for {{ $value | humanizeDuration }}"
          description: "It blocks read_committed consumers and compaction. Coordinators abort transactions after transaction.timeout.ms. `taffrail transaction list --older-than 1h` lists those known to a coordinator; kafka-transactions find-hanging finds hanging ones. `taffrail transaction abort` aborts either kind."

      - alert: TaffrailQueueBehind
        expr: max by (cluster, namespace, release, group, topic) (taffrail_queue_oldest_seconds) > 900 and on (cluster, namespace, release, group, topic) sum by (cluster, namespace, release, group, topic) (taffrail_queue_records{state="ready"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Queue {{ $labels.group }} on {{ $labels.topic }} has ready records, and its oldest record is {{ $value | humanizeDuration }} old"
          description: "Its workers are stopped or too slow, or the queue is paused. `taffrail queue describe` shows its state."

      - alert: TaffrailQueueDeadLettersBlocked
        expr: sum by (cluster, namespace, release, group, topic) (taffrail_queue_records{state="dead_lettering"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Queue {{ $labels.group }} on {{ $labels.topic }} cannot write {{ $value }} dead letters"
          description: "The dead-letter topic is missing or rejects writes. `taffrail queue describe` shows the reason."

      # increase() misses what a process counted before its first scrape, so the total of a new process counts too.
      - alert: TaffrailQueueLosesRecords
        expr: |
          ((taffrail_queue_finished_total{outcome="lost"} and on (cluster, namespace, release, instance) process_uptime_seconds < 900)
            or increase(taffrail_queue_finished_total{outcome="lost"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: records were deleted before their queue had finished them"
          description: "The Queues page shows which queue is affected. Add workers, or increase the topic's retention."

      # jvm_memory_usage_after_gc also changes at young collections, so it includes the old generation's garbage.
      - alert: TaffrailHeapAlmostFull
        expr: |
          max by (cluster, namespace, release, instance) (
            (jvm_gc_live_data_size_bytes / (jvm_gc_max_data_size_bytes > 0)) and on (job, instance) taffrail_build_info) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap after garbage collection"
          description: "Increase the heap (TAFFRAIL_HEAP), or find out what is using it."
