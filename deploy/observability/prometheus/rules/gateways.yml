# Alerts about consumer groups, mirrors, sockets and HTTP.
groups:
  - name: taffrail-gateways
    rules:
      - alert: TaffrailGroupBehind
        expr: max by (cluster, namespace, release, group, topic) (taffrail_group_lag_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}"
          description: "This is the age of the oldest record that the group has not consumed. Its members are too slow, stopped, or stuck on a record."

      - alert: TaffrailGroupWithoutMembers
        expr: (sum by (cluster, namespace, release, group) (taffrail_group_lag_records unless on (cluster, namespace, release, topic) taffrail_mirror_stopped) > 0) and on (cluster, namespace, release, group) (sum by (cluster, namespace, release, group) (taffrail_group_members) < 1)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has no members and {{ $value }} unconsumed records"
          description: "Start its consumers, or delete the group if it is no longer needed."

      - alert: TaffrailDeliveriesFail
        expr: max by (cluster, namespace, release, type) (taffrail_delivery_problems) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Events are lost or delayed: {{ $labels.type }}"
          description: "Run taffrail cluster health, which names the endpoint, webhook or topic, and the remedy."

      - alert: TaffrailUnreadAtRisk
        expr: sum by (cluster, namespace, release) (taffrail_unread_warnings) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Groups, queues or webhooks are about to lose records that they have not finished"
          description: "The dashboard's Overview names them, with the time left and the command that keeps the records."

      - alert: TaffrailUnreadLost
        expr: max by (cluster, namespace, release, cause) (taffrail_unread_lost_records) > 0
        labels: {severity: warning}
        annotations:
          summary: "Up to {{ $value }} records were lost unread: {{ $labels.cause }}"
          description: "`taffrail loss list` shows the offsets. The alert lasts until you run `taffrail loss dismiss`."

      - alert: TaffrailMirrorStopped
        expr: sum by (cluster, namespace, release) (max by (cluster, namespace, release, topic) (taffrail_mirror_stopped)) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The mirror of {{ $value }} topics has stopped"
          description: "New records of the source are not copied. Start taffrail mirror run. If the whole source is lost, promote all topics with taffrail mirror promote --force."

      # A copy that has never caught up has a lag only in records.
      - alert: TaffrailMirrorBehind
        expr: count by (cluster, namespace, release) (max by (cluster, namespace, release, topic) ((taffrail_mirror_lag_seconds > 60) or (taffrail_mirror_lag_records unless taffrail_mirror_lag_seconds)) and on (cluster, namespace, release, topic) (taffrail_mirror_stopped < 1))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The mirror of {{ $value }} topics is more than a minute behind"
          description: "A failover would lose these records. Run taffrail mirror status, and check the source, the network and the mirror's rate limit."

      - alert: TaffrailMirrorProblem
        expr: max by (cluster, namespace, release, topic) (taffrail_mirror_problems) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The mirror of {{ $labels.topic }} reports a problem in {{ $value }} partitions"
          description: "The copy may differ from its source. Run taffrail mirror status for the cause."

      - alert: TaffrailMirrorIncomplete
        expr: max by (cluster, namespace, release, kind) (taffrail_mirror_incomplete) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The mirror's copy of {{ $labels.kind }} is incomplete"
          description: "A failover would lack this state. Run taffrail mirror status for the cause."

      - alert: TaffrailRebalancesOften
        expr: sum by (cluster, namespace, release, group) (increase(taffrail_group_rebalances_total[10m])) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has rebalanced {{ $value | humanize }} times in ten minutes"
          description: "Members are joining and leaving frequently, or take longer than max.poll.interval.ms to process a batch."

      - alert: TaffrailUnavailable
        expr: max by (cluster, namespace, release) (increase(taffrail_unavailability_seconds_total[5m])) > 10
        labels: {severity: critical}
        annotations:
          summary: "No canary record was delivered for {{ $value | humanizeDuration }} of the last five minutes"
          description: "A gateway with taffrail.gateway.canary writes one record per second and reads it back. Clients are affected in the same way: check for partitions without a leader or below min.insync.replicas, and check the network between gateways and brokers."

      - alert: TaffrailConnectionsRefused
        expr: sum by (cluster, namespace, release, instance) (increase(taffrail_websocket_refused_total[5m]) + increase(taffrail_http_streams_refused_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has rejected {{ $value | humanize }} WebSockets and event streams in five minutes"
          description: "The connection limit is reached. Add a gateway, or increase this gateway's heap (TAFFRAIL_HEAP); the error responses state the limit."

      - alert: TaffrailAlmostFull
        expr: |
          (label_replace(taffrail_connections / taffrail_connections_max, "limit", "connections", "", "")
            or label_replace(taffrail_gateway_consumers / taffrail_gateway_consumers_max, "limit", "REST consumers", "", "")
            or label_replace(taffrail_websocket_sessions / taffrail_websocket_sessions_max, "limit", "WebSockets", "", "")
            or label_replace(taffrail_http_streams / taffrail_http_streams_max, "limit", "event streams", "", "")
            or label_replace(taffrail_partitions / taffrail_partitions_max, "limit", "partitions", "", "")) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is at {{ $value | humanizePercentage }} of its limit of {{ $labels.limit }}"
          description: "The node rejects anything above the limit. Add nodes, or increase this node's heap (TAFFRAIL_HEAP)."

      - alert: TaffrailSocketsSkip
        expr: sum by (cluster, namespace, release, instance) (rate(taffrail_websocket_dropped_total[5m])) > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: sockets are skipping {{ $value | humanize }} records per second"
          description: "Their clients are reading too slowly and requested on_slow=skip. Filter on the server, or consume with a group."

      - alert: TaffrailHttpRefuses
        expr: sum by (cluster, namespace, release, instance) (increase(taffrail_http_memory_refused_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected {{ $value | humanize }} HTTP requests in five minutes"
          description: "Uploads and pages need more memory than is reserved for them, so some receive 503. Send less data at once, add gateways, or increase taffrail.gateway.request-bytes-max."

      # A schedule that has not been read to its end has no counts.
      - alert: TaffrailScheduleLate
        expr: sum by (cluster, namespace, release) ((taffrail_schedule_records{state="overdue"} > 0) or (taffrail_schedule_unread > 0)) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Scheduled records are late"
          description: "They are kept, and consumers have not received them. Run taffrail cluster health for the topic, and taffrail schedule list for the cause."

      - alert: TaffrailScheduleFailed
        expr: sum by (cluster, namespace, release) (taffrail_schedule_records{state="failed"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} scheduled records cannot be delivered"
          description: "They are kept and tried again. Run taffrail cluster health for the topic, and taffrail schedule list for the cause."
