# promtool test rules deploy/observability/prometheus/tests/*.yml
rule_files:
  - ../rules/cluster.yml
  - ../rules/brokers.yml
  - ../rules/gateways.yml

evaluation_interval: 10s

tests:
  - name: a node that is gone is reported after a minute, and not before
    interval: 10s
    input_series:
      - series: 'up{job="taffrail", instance="broker-1:8080"}'
        values: "1x5 0x30"
      - series: 'up{job="taffrail", instance="broker-2:8080"}'
        values: "1x40"
    alert_rule_test:
      - eval_time: 90s
        alertname: TaffrailNodeDown
        exp_alerts: []
      - eval_time: 3m
        alertname: TaffrailNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: taffrail, instance: "broker-1:8080"}
            exp_annotations:
              summary: "broker-1:8080 is not responding"
              description: "The node has not responded to a scrape for a minute. Other brokers lead its partitions if their replicas were in sync. Check its log, and restart it."

  - name: an election is quick, and a quorum that is lost is reported
    interval: 10s
    input_series:
      - series: 'taffrail_controller_is_leader{instance="controller-1:8080"}'
        values: "1x5 0x40"
      - series: 'taffrail_controller_is_leader{instance="controller-2:8080"}'
        values: "0x7 1x5 0x30"
    alert_rule_test:
      - eval_time: 80s
        alertname: TaffrailNoController
        exp_alerts: []
      - eval_time: 4m
        alertname: TaffrailNoController
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No active controller"
              description: "Topics cannot be changed and no partition leader can be elected. A partition that has lost an in-sync replica cannot be written with acks=all, and may be unreadable; taffrail cluster health counts them. A majority of the controllers must be running and able to reach each other."
      - eval_time: 4m
        alertname: TaffrailTwoControllers
        exp_alerts: []

  - name: nodes that are not targets are reported, but a replaced gateway is not
    interval: 10s
    input_series:
      - series: 'taffrail_build_info{release="no-controllers", instance="broker-1:8080"}'
        values: "1x40"
      - series: 'taffrail_nodes{release="a", role="broker", state="fenced"}'
        values: "1x40"
      - series: 'taffrail_nodes{release="a", role="gateway", state="fenced"}'
        values: "4x40"
      - series: 'taffrail_nodes{release="a", role="gateway", state="up"}'
        values: "2x40"
      - series: 'taffrail_nodes{release="b", role="gateway", state="fenced"}'
        values: "2x40"
      - series: 'taffrail_nodes{release="b", role="gateway", state="up"}'
        values: "0x40"
      - series: 'taffrail_controller_silence_seconds{release="a", node="2"}'
        values: "0.2x40"
      - series: 'taffrail_controller_silence_seconds{release="a", node="3"}'
        values: "0+10x40"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailNoController", alertstate="firing", severity="critical", release="no-controllers"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailNodeMissing", alertstate="firing", severity="critical", release="a", role="broker"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailNodeMissing", alertstate="firing", severity="critical", release="b", role="gateway"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailControllerMissing", alertstate="firing", severity="critical", release="a", node="3"}'
            value: 1

  - name: two clusters with labels of their own are not taken for one
    interval: 10s
    input_series:
      - series: 'taffrail_controller_is_leader{cluster="a", instance="controller-1:8080"}'
        values: "1x40"
      - series: 'taffrail_controller_is_leader{cluster="b", instance="controller-1:8080"}'
        values: "1x40"
    alert_rule_test:
      - eval_time: 5m
        alertname: TaffrailTwoControllers
        exp_alerts: []

  - name: partitions count once however many controllers tell of them
    interval: 10s
    input_series:
      - series: 'taffrail_offline_partitions{instance="controller-1:8080"}'
        values: "0x5 3x40"
      - series: 'taffrail_offline_partitions{instance="controller-2:8080"}'
        values: "0x5 3x40"
      - series: 'taffrail_under_min_isr_partitions{instance="controller-1:8080"}'
        values: "0x5 4x40"
      - series: 'taffrail_under_replicated_partitions{instance="controller-1:8080"}'
        values: "0x5 5x40"
    promql_expr_test:
      - expr: count(ALERTS{alertname="TaffrailOfflinePartitions", alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: "{}", value: 1}]
      - expr: count(ALERTS{alertname="TaffrailUnderMinIsr", alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: "{}", value: 1}]
      - expr: count(ALERTS{alertname="TaffrailUnderReplicated", alertstate="pending"})
        eval_time: 3m
        exp_samples: [{labels: "{}", value: 1}]
      - expr: count(ALERTS{alertname="TaffrailUnderReplicated", alertstate="firing"})
        eval_time: 7m
        exp_samples: [{labels: "{}", value: 1}]

  - name: an unclean election is reported at once, and a restart of the controller is none
    interval: 10s
    input_series:
      - series: 'taffrail_partition_leader_elections_total{unclean="true", instance="controller-1:8080"}'
        values: "0x5 1x90"
      - series: 'taffrail_partition_leader_elections_total{unclean="true", cluster="restarted", instance="controller-1:8080"}'
        values: "2x5 0x90"
    promql_expr_test:
      - expr: ALERTS{alertname="TaffrailUncleanElection"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailUncleanElection", alertstate="firing", severity="critical"}'
            value: 1
      - expr: ALERTS{alertname="TaffrailUncleanElection"}
        eval_time: 15m
        exp_samples: []

  - name: a rolling restart is not reported as instability
    interval: 1m
    input_series:
      - series: 'taffrail_isr_changes_total{kind="shrink", instance="controller-1:8080"}'
        values: "0x20 500 500 1000 1000 1500x30"
      - series: 'taffrail_controller_elections_total{instance="controller-1:8080"}'
        values: "0x20 1 1 2 2 3x30"
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[50m])
        eval_time: 50m
        exp_samples: []

  - name: disks are reported when they fail, are almost full, and fill
    interval: 1m
    input_series:
      - series: 'taffrail_log_directory_offline{instance="broker-1:8080", directory="/a"}'
        values: "0x5 1x120"
      - series: 'taffrail_disk_free_bytes{instance="broker-1:8080", directory="/b"}'
        values: "50x120"
      - series: 'taffrail_disk_total_bytes{instance="broker-1:8080", directory="/b"}'
        values: "1000x120"
      - series: 'taffrail_disk_free_bytes{instance="broker-2:8080", directory="/c"}'
        values: "700-5x120"
      - series: 'taffrail_disk_free_bytes{instance="mostly-free:8080", directory="/d"}'
        values: "900-5x120"
      - series: 'taffrail_disk_total_bytes{instance="mostly-free:8080", directory="/d"}'
        values: "1000x120"
      - series: 'taffrail_disk_total_bytes{instance="broker-2:8080", directory="/c"}'
        values: "1000x120"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname=~".*D(isk|irectory).*"}
        eval_time: 90m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailLogDirectoryOffline", alertstate="firing", severity="critical", instance="broker-1:8080", directory="/a"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailDiskAlmostFull", alertstate="firing", severity="warning", instance="broker-1:8080", directory="/b"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailDiskFillsSoon", alertstate="firing", severity="warning", instance="broker-2:8080", directory="/c"}'
            value: 1

  - name: a full disk is reported with the largest topics
    interval: 1m
    input_series:
      - series: 'taffrail_log_directory_full{instance="broker-1:8080", directory="/a"}'
        values: "1x10"
      - series: 'taffrail_disk_free_bytes{instance="broker-1:8080", directory="/a"}'
        values: "50x10"
      - series: 'taffrail_disk_total_bytes{instance="broker-1:8080", directory="/a"}'
        values: "1000x10"
      - series: 'taffrail_log_size_bytes{instance="broker-1:8080", topic="audit", partition="0"}'
        values: "100x10"
      - series: 'taffrail_log_size_bytes{instance="broker-1:8080", topic="logs", partition="0"}'
        values: "800x10"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname="TaffrailDiskFull"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailDiskFull", alertstate="firing", severity="critical", instance="broker-1:8080", directory="/a"}'
            value: 1
    alert_rule_test:
      - alertname: TaffrailDiskAlmostFull
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "broker-1:8080", directory: /a}
            exp_annotations:
              summary: "broker-1:8080: 5% of the disk of /a is free"
              description: "Producers are rejected shortly before the disk is full. Add disk space, move partitions, or keep less on disk (docs/guides/recovery.md). Largest topics: logs audit"

  - name: stray logs are reported when they stay
    interval: 1m
    input_series:
      - series: 'taffrail_stray_logs{instance="broker-1:8080"}'
        values: "2x30"
      - series: 'taffrail_stray_logs{instance="broker-2:8080"}'
        values: "0x10 1x20"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname="TaffrailStrayLogs"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailStrayLogs", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1

  - name: a follower that catches up in time is no reason to wake anybody
    interval: 10s
    input_series:
      - series: 'taffrail_replica_lag_seconds{instance="broker-1:8080", topic="orders", partition="0"}'
        values: "0x5 40x8 0x60"
      - series: 'taffrail_replica_lag_seconds{instance="broker-2:8080", topic="orders", partition="0"}'
        values: "0x5 31+10x60"
    promql_expr_test:
      - expr: ALERTS{alertname="TaffrailReplicaLag", alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailReplicaLag", alertstate="firing", severity="warning", instance="broker-2:8080", topic="orders"}'
            value: 1

  - name: slow syncs and refused appends are reported of the broker that has them
    interval: 10s
    input_series:
      - series: 'taffrail_sync_seconds_bucket{instance="broker-1:8080", le="0.5"}'
        values: "0+1x120"
      - series: 'taffrail_sync_seconds_bucket{instance="broker-1:8080", le="1.0"}'
        values: "0+2x120"
      - series: 'taffrail_sync_seconds_bucket{instance="broker-1:8080", le="+Inf"}'
        values: "0+2x120"
      - series: 'taffrail_produce_failures_total{instance="broker-2:8080"}'
        values: "0+50x120"
      - series: 'taffrail_produce_failures_total{instance="broker-1:8080"}'
        values: "0+5x120"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 18m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailSyncSlow", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailProduceRefused", alertstate="firing", severity="warning", instance="broker-2:8080"}'
            value: 1

  - name: a group is reported when it is behind for long, or when it has no members left
    interval: 1m
    input_series:
      - series: 'taffrail_group_lag_seconds{group="billing", topic="orders", partition="0"}'
        values: "10x5 400x30"
      - series: 'taffrail_group_lag_seconds{group="quick", topic="orders", partition="0"}'
        values: "10x35"
      - series: 'taffrail_group_lag_records{group="left", topic="orders", partition="0"}'
        values: "7x35"
      - series: 'taffrail_group_members{group="left"}'
        values: "0x35"
      - series: 'taffrail_group_lag_records{group="quick", topic="orders", partition="0"}'
        values: "7x35"
      - series: 'taffrail_group_members{group="quick"}'
        values: "2x35"
      - series: 'taffrail_group_lag_records{group="elsewhere", topic="mirrored", partition="0"}'
        values: "7x35"
      - series: 'taffrail_group_members{group="elsewhere"}'
        values: "0x35"
      - series: 'taffrail_mirror_stopped{topic="mirrored"}'
        values: "0x35"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailGroupBehind", alertstate="firing", severity="warning", group="billing", topic="orders"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailGroupWithoutMembers", alertstate="firing", severity="warning", group="left"}'
            value: 1

  - name: an outage that users feel is reported, and an election is none
    interval: 10s
    input_series:
      - series: 'taffrail_unavailability_seconds_total{cluster="cut", instance="gateway-1:8080"}'
        values: "0x5 0+10x20"
      - series: 'taffrail_unavailability_seconds_total{cluster="elected", instance="gateway-1:8080"}'
        values: "0x5 3x20"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailUnavailable", alertstate="firing", severity="critical", cluster="cut"}'
            value: 1

  - name: rebalances, flapping replicas and slow followers of the metadata are reported
    interval: 10s
    input_series:
      - series: 'taffrail_group_rebalances_total{group="restless"}'
        values: "0+1x180"
      - series: 'taffrail_isr_changes_total{kind="shrink", instance="controller-1:8080"}'
        values: "0+3x180"
      - series: 'taffrail_controller_elections_total{instance="controller-1:8080"}'
        values: "0+1x180"
      - series: 'taffrail_metadata_lag_records{node="3", instance="controller-1:8080"}'
        values: "20000x180"
      - series: 'taffrail_metadata_applied_index{service="controller", instance="controller-1:8080"}'
        values: "9000x180"
      - series: 'taffrail_metadata_applied_index{service="broker", instance="broker-1:8080"}'
        values: "7000x180"
    promql_expr_test:
      - expr: sort(count by (alertname) (ALERTS{alertstate="firing"}))
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="TaffrailControllerBehind"}', value: 1}
          - {labels: '{alertname="TaffrailElectionsOften"}', value: 1}
          - {labels: '{alertname="TaffrailIsrFlaps"}', value: 1}
          - {labels: '{alertname="TaffrailNodeBehind"}', value: 1}
          - {labels: '{alertname="TaffrailRebalancesOften"}', value: 1}

  - name: slow requests, full heaps, and skipping and refused sockets are reported
    interval: 10s
    input_series:
      - series: 'taffrail_request_seconds_bucket{api="Produce", service="broker", instance="broker-1:8080", le="1.0"}'
        values: "0+1x180"
      - series: 'taffrail_request_seconds_bucket{api="Produce", service="broker", instance="broker-1:8080", le="2.0"}'
        values: "0+2x180"
      - series: 'taffrail_request_seconds_bucket{api="Produce", service="broker", instance="broker-1:8080", le="+Inf"}'
        values: "0+2x180"
      - series: 'taffrail_request_seconds_bucket{api="Fetch", service="broker", instance="broker-2:8080", le="+Inf"}'
        values: "0+2x180"
      - series: 'jvm_gc_live_data_size_bytes{instance="broker-1:8080"}'
        values: "95x180"
      - series: 'jvm_gc_max_data_size_bytes{instance="broker-1:8080"}'
        values: "100x180"
      # Its old generation is full of garbage.
      - series: 'jvm_memory_usage_after_gc{area="heap", pool="long-lived", instance="broker-2:8080"}'
        values: "0.95x180"
      - series: 'jvm_gc_live_data_size_bytes{instance="broker-2:8080"}'
        values: "37x180"
      - series: 'jvm_gc_max_data_size_bytes{instance="broker-2:8080"}'
        values: "100x180"
      - series: 'taffrail_build_info{instance="broker-2:8080"}'
        values: "1x180"
      - series: 'taffrail_build_info{instance="broker-1:8080"}'
        values: "1x180"
      - series: 'taffrail_controller_is_leader{instance="controller-1:8080"}'
        values: "1x180"
      - series: 'jvm_gc_live_data_size_bytes{instance="shop:8080"}'
        values: "95x180"
      - series: 'jvm_gc_max_data_size_bytes{instance="shop:8080"}'
        values: "100x180"
      - series: 'taffrail_websocket_dropped_total{instance="gateway-1:8080"}'
        values: "0+2000x180"
      - series: 'taffrail_http_memory_refused_total{instance="gateway-1:8080"}'
        values: "0+1x180"
      - series: 'taffrail_connections{instance="gateway-2:8080", service="gateway"}'
        values: "50x180"
      - series: 'taffrail_connections_max{instance="gateway-2:8080", service="gateway"}'
        values: "100x180"
      - series: 'taffrail_gateway_consumers{instance="gateway-1:8080"}'
        values: "5x180"
      - series: 'taffrail_http_streams{instance="gateway-1:8080"}'
        values: "19x180"
      - series: 'taffrail_http_streams_max{instance="gateway-1:8080"}'
        values: "20x180"
      - series: 'taffrail_gateway_consumers_max{instance="gateway-1:8080"}'
        values: "100x180"
      - series: 'taffrail_websocket_refused_total{instance="gateway-2:8080"}'
        values: "0+1x180"
      - series: 'taffrail_http_streams_refused_total{instance="gateway-2:8080"}'
        values: "0x180"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailProduceSlow", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailHeapAlmostFull", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailConnectionsRefused", alertstate="firing", severity="warning", instance="gateway-2:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailAlmostFull", alertstate="firing", severity="warning", instance="gateway-1:8080", limit="event streams"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailSocketsSkip", alertstate="firing", severity="warning", instance="gateway-1:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailHttpRefuses", alertstate="firing", severity="warning", instance="gateway-1:8080"}'
            value: 1

  - name: a compactor is reported when it has died, fails, or falls behind all the time
    interval: 1m
    input_series:
      - series: 'taffrail_compactor_dead_threads{instance="broker-1:8080"}'
        values: "0x5 1x200"
      - series: 'taffrail_uncompactable_logs{instance="broker-2:8080"}'
        values: "0x5 1x3 0x10 2x200"
      - series: 'taffrail_compaction_due_bytes{instance="broker-3:8080"}'
        values: "2000000000+1000000x200"
      - series: 'taffrail_compaction_due_bytes{instance="broker-4:8080"}'
        values: "2000000000x50 0x2 3000000000-1000000x150"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname=~"TaffrailCompact.*"}
        eval_time: 12m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailCompactorDead", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1
      - expr: ALERTS{alertstate="firing", alertname=~"TaffrailCompact.*"}
        eval_time: 180m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailCompactionBehind", alertstate="firing", severity="warning", instance="broker-3:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailCompactionFails", alertstate="firing", severity="warning", instance="broker-2:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailCompactorDead", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1

  - name: problems of the object store are reported when they last, and a lost object at once
    interval: 1m
    input_series:
      - series: 'taffrail_store_up{instance="broker-1:8080"}'
        values: "1 0x2 1x5 0x40"
      - series: 'taffrail_tiering_failing_partitions{instance="broker-1:8080"}'
        values: "0x9 3x40"
      - series: 'taffrail_upload_lag_seconds{instance="broker-1:8080"}'
        values: "0x9 60+60x40"
      - series: 'taffrail_store_up{instance="broker-2:8080"}'
        values: "1x50"
      - series: 'taffrail_tiering_failing_partitions{instance="broker-2:8080"}'
        values: "0x9 1x40"
      - series: 'taffrail_store_unreadable_reads_total{instance="broker-3:8080"}'
        values: "0x10 4x40"
      - series: 'taffrail_store_shared{instance="broker-4:8080"}'
        values: "0x9 1x40"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname=~"Taffrail(Store.*|Uploads.*|Tiering.*|Object.*)"}
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertstate="firing", alertname=~"Taffrail(Store.*|Uploads.*|Tiering.*|Object.*)"}
        eval_time: 12m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailObjectUnreadable", alertstate="firing", severity="critical", instance="broker-3:8080"}'
            value: 1
      - expr: ALERTS{alertstate="firing", alertname=~"Taffrail(Store.*|Uploads.*|Tiering.*|Object.*)"}
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailStoreUnavailable", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailUploadsBehind", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailTieringFails", alertstate="firing", severity="warning", instance="broker-2:8080"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailStoreShared", alertstate="firing", severity="warning", instance="broker-4:8080"}'
            value: 1

  - name: a transaction is reported when it is open for much longer than coordinators allow
    interval: 1m
    input_series:
      - series: 'taffrail_transactions_oldest_seconds{instance="broker-1:8080"}'
        values: "0+60x100"
      - series: 'taffrail_transactions_oldest_seconds{instance="broker-2:8080"}'
        values: "800x100"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname="TaffrailTransactionHangs"}
        eval_time: 60m
        exp_samples: []
      - expr: ALERTS{alertstate="firing", alertname="TaffrailTransactionHangs"}
        eval_time: 70m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailTransactionHangs", alertstate="firing", severity="warning", instance="broker-1:8080"}'
            value: 1

  - name: a queue is reported when ready records are old, dead letters are blocked or records are lost, but not for delayed records
    interval: 1m
    input_series:
      - series: 'taffrail_queue_oldest_seconds{instance="broker-1:8080", group="stopped", topic="jobs"}'
        values: "0+60x60"
      - series: 'taffrail_queue_records{instance="broker-1:8080", group="stopped", topic="jobs", state="ready"}'
        values: "5x60"
      - series: 'taffrail_queue_oldest_seconds{instance="broker-1:8080", group="retrying", topic="jobs"}'
        values: "0+60x60"
      - series: 'taffrail_queue_records{instance="broker-1:8080", group="retrying", topic="jobs", state="ready"}'
        values: "0x60"
      - series: 'taffrail_queue_records{instance="broker-1:8080", group="retrying", topic="jobs", state="dead_lettering"}'
        values: "0x20 2x40"
      - series: 'taffrail_queue_finished_total{instance="broker-1:8080", outcome="lost"}'
        values: "0x35 7x25"
    promql_expr_test:
      - expr: ALERTS{alertstate="firing", alertname=~"TaffrailQueue.*"}
        eval_time: 24m
        exp_samples: []
      - expr: ALERTS{alertstate="firing", alertname=~"TaffrailQueue.*"}
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailQueueBehind", alertstate="firing", severity="warning", group="stopped", topic="jobs"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailQueueDeadLettersBlocked", alertstate="firing", severity="warning", group="retrying", topic="jobs"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailQueueLosesRecords", alertstate="firing", severity="critical", instance="broker-1:8080", outcome="lost"}'
            value: 1

  - name: a loss before the first scrape of a new process is reported, but an old loss is not
    interval: 1m
    input_series:
      - {series: 'process_uptime_seconds{cluster="new", instance="node:8080"}', values: "20+60x30"}
      - {series: 'process_uptime_seconds{cluster="old", instance="node:8080"}', values: "9000+60x30"}
      - {series: 'taffrail_partition_leader_elections_total{cluster="new", instance="node:8080", unclean="true"}', values: "1x30"}
      - {series: 'taffrail_partition_leader_elections_total{cluster="old", instance="node:8080", unclean="true"}', values: "1x30"}
      - {series: 'taffrail_queue_finished_total{cluster="new", instance="node:8080", outcome="lost"}', values: "7x30"}
      - {series: 'taffrail_queue_finished_total{cluster="old", instance="node:8080", outcome="lost"}', values: "7x30"}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS)
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="TaffrailUncleanElection", cluster="new"}', value: 1}
          - {labels: '{alertname="TaffrailQueueLosesRecords", cluster="new"}', value: 1}
      - expr: ALERTS
        eval_time: 20m
        exp_samples: []

  - name: every gateway reports the same losses, and its own warnings
    interval: 1m
    input_series:
      - {series: 'taffrail_unread_lost_records{instance="a", cause="uncommitted"}', values: "90x3 0x3"}
      - {series: 'taffrail_unread_lost_records{instance="b", cause="uncommitted"}', values: "90x3 0x3"}
      - {series: 'taffrail_unread_warnings{instance="a"}', values: "1x3 0x3"}
      - {series: 'taffrail_unread_warnings{instance="b"}', values: "0x7"}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailUnreadLost", alertstate="firing", severity="warning", cause="uncommitted"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailUnreadAtRisk", alertstate="firing", severity="warning"}'
            value: 1
      - expr: ALERTS
        eval_time: 6m
        exp_samples: []

  - name: missing gateways are still reported after their registrations have expired
    interval: 1m
    input_series:
      - {series: 'taffrail_nodes{cluster="a", role="gateway", state="fenced"}', values: "2x5 0x20"}
      - {series: 'taffrail_nodes{cluster="a", role="gateway", state="up"}', values: "0x26"}
    promql_expr_test:
      - expr: ALERTS{alertname="TaffrailNodeMissing"}
        eval_time: 7m
        exp_samples: &missing
          - labels: 'ALERTS{alertname="TaffrailNodeMissing", alertstate="firing", severity="critical", cluster="a", role="gateway"}'
            value: 1
      - expr: ALERTS{alertname="TaffrailNodeMissing"}
        eval_time: 25m
        exp_samples: *missing

  - name: a backup is overdue only in a cluster whose backups have stopped
    interval: 1m
    input_series:
      - {series: 'taffrail_backup_last_success_timestamp_seconds{cluster="stopped"}', values: "60x30"}
      - {series: 'taffrail_backup_last_success_timestamp_seconds{cluster="working"}', values: "0+60x30"}
      - {series: 'taffrail_backup_max_age_seconds{cluster="stopped"}', values: "600x30"}
      - {series: 'taffrail_backup_max_age_seconds{cluster="working"}', values: "600x30"}
      - {series: 'taffrail_backup_max_age_seconds{cluster="without"}', values: "600x30"}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 10m
        exp_samples: []
      - expr: ALERTS
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailBackupOverdue", alertstate="firing", severity="warning", cluster="stopped"}'
            value: 1

  - name: a mirror that has stopped is not also behind, and one that never caught up is
    interval: 1m
    input_series:
      - {series: 'taffrail_mirror_stopped{cluster="stopped", topic="t", instance="a"}', values: "1x10"}
      - {series: 'taffrail_mirror_stopped{cluster="stopped", topic="t", instance="b"}', values: "1x10"}
      - {series: 'taffrail_mirror_lag_seconds{cluster="stopped", topic="t", instance="a"}', values: "100+60x10"}
      - {series: 'taffrail_mirror_stopped{cluster="slow", topic="t"}', values: "0x10"}
      - {series: 'taffrail_mirror_lag_seconds{cluster="slow", topic="t"}', values: "61x10"}
      - {series: 'taffrail_mirror_stopped{cluster="first", topic="t"}', values: "0x10"}
      - {series: 'taffrail_mirror_lag_records{cluster="first", topic="t"}', values: "9x10"}
      - {series: 'taffrail_mirror_stopped{cluster="working", topic="t"}', values: "0x10"}
      - {series: 'taffrail_mirror_lag_records{cluster="working", topic="t"}', values: "9x10"}
      - {series: 'taffrail_mirror_lag_seconds{cluster="working", topic="t"}', values: "1x10"}
      - {series: 'taffrail_mirror_problems{cluster="working", topic="t"}', values: "0x10"}
      - {series: 'taffrail_mirror_problems{cluster="gap", topic="t"}', values: "2x10"}
      - {series: 'taffrail_mirror_incomplete{cluster="working", kind="groups"}', values: "1x10"}
      - {series: 'taffrail_mirror_incomplete{cluster="stopped", kind="groups"}', values: "0x10"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 1m
        exp_samples: []
      - expr: ALERTS
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailMirrorStopped", alertstate="firing", severity="warning", cluster="stopped"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailMirrorBehind", alertstate="firing", severity="warning", cluster="slow"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailMirrorBehind", alertstate="firing", severity="warning", cluster="first"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailMirrorProblem", alertstate="firing", severity="warning", cluster="gap", topic="t"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailMirrorIncomplete", alertstate="firing", severity="warning", cluster="working", kind="groups"}'
            value: 1

  - name: scheduled records are reported when they stay late or failed
    interval: 1m
    input_series:
      - {series: 'taffrail_schedule_records{cluster="working", state="pending"}', values: "900x10"}
      - {series: 'taffrail_schedule_records{cluster="working", state="overdue"}', values: "0 0 0 0 5 0 0 0 0 0 0"}
      - {series: 'taffrail_schedule_records{cluster="late", state="overdue"}', values: "5x10"}
      - {series: 'taffrail_schedule_unread{cluster="unread"}', values: "1x10"}
      - {series: 'taffrail_schedule_records{cluster="failing", state="failed"}', values: "1x10"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 1m
        exp_samples: []
      - expr: ALERTS
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailScheduleLate", alertstate="firing", severity="warning", cluster="late"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailScheduleLate", alertstate="firing", severity="warning", cluster="unread"}'
            value: 1
          - labels: 'ALERTS{alertname="TaffrailScheduleFailed", alertstate="firing", severity="warning", cluster="failing"}'
            value: 1

  - name: a certificate is reported in its last 30 days, until it is renewed
    interval: 1m
    input_series:
      - {series: 'taffrail_certificate_expiry_timestamp_seconds{instance="old"}', values: "2595600x180 9000000x60"}
      - {series: 'taffrail_certificate_expiry_timestamp_seconds{instance="new"}', values: "9000000x240"}
      - {series: 'taffrail_certificate_expiry_timestamp_seconds{instance="plaintext"}', values: "Inf+0x240"}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 59m
        exp_samples: []
      - expr: ALERTS
        eval_time: 125m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailCertificateExpires", alertstate="firing", severity="warning", instance="old"}'
            value: 1
      - expr: ALERTS
        eval_time: 190m
        exp_samples: []

  - name: failed deliveries are reported once for all gateways
    interval: 1m
    input_series:
      - {series: 'taffrail_delivery_problems{instance="a", type="inbound_rejected"}', values: "1x5"}
      - {series: 'taffrail_delivery_problems{instance="b", type="inbound_rejected"}', values: "2x5"}
      - {series: 'taffrail_delivery_problems{instance="a", type="webhook_failing"}', values: "0x5"}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="TaffrailDeliveriesFail", alertstate="firing", severity="warning", type="inbound_rejected"}'
            value: 1
