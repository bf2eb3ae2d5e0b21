# Work queues.
paths:
  /topics/{topic}/queues:
    get:
      tags: [queues]
      summary: List queues
      description: Lists the queues of a topic, or with * of all topics.
      responses:
        '200': {description: 'The queues that the caller may describe.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueList'}}}}
  /topics/{topic}/queues/{group}:
    get:
      tags: [queues]
      summary: Describe a queue
      description: Returns its record counts and settings.
      responses:
        '200': {description: 'The queue.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueue'}}}}
        '404': {description: 'No such topic or queue.'}
    put:
      tags: [queues]
      summary: Create or configure a queue
      description: Changes the listed settings of the group, and creates the queue unless it exists.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueSettings'}}}}
      responses:
        '200': {description: 'The queue existed.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueue'}}}}
        '201': {description: 'The queue is new.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueue'}}}}
        '409': {description: 'The request sets a filter, but the group has Kafka members.'}
    delete:
      tags: [queues]
      summary: Delete a queue
      description: Deletes the group's progress in the topic. Records and settings remain.
      responses:
        '204': {description: 'The queue was deleted.'}
        '404': {description: 'No such topic or queue.'}
        '409': {description: 'The group has Kafka members.'}
  /topics/{topic}/queues/{group}/receive:
    post:
      tags: [queues]
      summary: Receive records
      description: Locks records for the caller. The first request creates the queue at the earliest record.
      parameters:
      - {$ref: '#/components/parameters/queue_wait'}
      - {$ref: '#/components/parameters/queue_limit'}
      - {$ref: '#/components/parameters/queue_lock'}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueReceive'}}}}
      responses:
        '200': {description: 'The locked records, if any.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueRecords'}}}}
        '404': {description: 'No such topic, or the queue was deleted during the request.'}
        '429': {description: 'The caller has exceeded its quota.'}
        '503': {description: 'The queue is unavailable, or its filter has excluded records for 10 seconds and more are ready. Retry.'}
  /topics/{topic}/queues/{group}/ack:
    post:
      tags: [queues]
      summary: Acknowledge records
      description: Finishes the records.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueAck'}}}}
      responses:
        '200': {description: 'All receipts succeeded.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '207': {description: 'The receipts have different results, and some failed.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '400': {description: 'The request or all receipts are invalid.'}
        '409': {description: 'All locks are lost.'}
  /topics/{topic}/queues/{group}/nack:
    post:
      tags: [queues]
      summary: Release records
      description: Delivers the records again, up to the delivery count limit.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueNack'}}}}
      responses:
        '200': {description: 'All receipts succeeded.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '207': {description: 'The receipts have different results, and some failed.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '400': {description: 'The request or all receipts are invalid.'}
        '409': {description: 'All locks are lost.'}
  /topics/{topic}/queues/{group}/reject:
    post:
      tags: [queues]
      summary: Reject records
      description: Dead-letters the records, or discards them if the group has no dead-letter topic.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueReject'}}}}
      responses:
        '200': {description: 'All receipts succeeded.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '207': {description: 'The receipts have different results, and some failed.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '400': {description: 'The request or all receipts are invalid.'}
        '409': {description: 'All locks are lost.'}
  /topics/{topic}/queues/{group}/renew:
    post:
      tags: [queues]
      summary: Renew locks
      description: Restarts the locks of the records.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueRenew'}}}}
      responses:
        '200': {description: 'All receipts succeeded.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '207': {description: 'The receipts have different results, and some failed.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueResults'}}}}
        '400': {description: 'The request or all receipts are invalid.'}
        '409': {description: 'All locks are lost.'}
  /topics/{topic}/queues/{group}/redrive:
    post:
      tags: [queues]
      summary: Redrive dead letters
      description: Delivers the source records of dead letters again, to this group only.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueRedrive'}}}}
      responses:
        '200': {description: 'The counts. No dead letter is left if remaining is 0.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueRedriven'}}}}
  /topics/{topic}/queues/{group}/dismiss:
    post:
      tags: [queues]
      summary: Dismiss dead letters
      description: Gives up dead letters, so that retention can delete them and their source records.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueDismissal'}}}}
      responses:
        '200': {description: 'The counts. No dead letter is left if remaining is 0.', content: {application/json: {schema: {$ref: '#/components/schemas/WorkQueueDismissed'}}}}
  /topics/{topic}/queues/{group}/ws:
    get:
      tags: [queues]
      summary: Receive records over a WebSocket
      description: Sends records frames, and accepts ack, nack, reject and renew frames.
      parameters:
      - {$ref: '#/components/parameters/queue_limit'}
      - {$ref: '#/components/parameters/queue_lock'}
      responses:
        '101': {description: 'The connection is now a WebSocket.'}
components:
  parameters:
    queue_limit:
      name: limit
      in: query
      description: The maximum number of records in the response, or of unsettled records on the WebSocket.
      schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 10}
    queue_wait:
      name: wait
      in: query
      description: How long to wait for a record, such as 20s or 500ms, up to 60s. The default is 0.
      schema: {type: string}
    queue_lock:
      name: lock
      in: query
      description: The lock duration, such as 5m, up to 12h. The default is the group's setting.
      schema: {type: string}
  schemas:
    WorkQueueList:
      type: object
      required: [queues]
      properties:
        queues: {type: array, items: {$ref: '#/components/schemas/WorkQueue'}}
    WorkQueue:
      type: object
      description: A count is null if a partition has not reported it. ready, delayed and lost_offsets are upper limits in a topic with transactions or compaction. A listing omits partitions and configs.
      required: [topic, group, paused]
      properties:
        topic: {type: string}
        group: {type: string}
        paused: {type: boolean}
        filter: {type: [array, 'null'], items: {type: string}, description: The conditions that records must meet; null if the stored filter is invalid.}
        rate_limit: {type: [number, 'null'], description: Records per second; null for no limit.}
        keep_unread: {type: boolean, description: Whether the topic names the group in retention.groups.}
        retention_waits: {type: boolean, description: Whether retention by time keeps its unfinished records.}
        has_dead_letter_topic: {type: boolean, description: 'If false, rejected and exhausted records are discarded.'}
        problem: {type: [string, 'null'], description: The first problem of any partition.}
        warning: {type: string, description: 'Why the dead letters should be configured again. Not in lists.'}
        ready: {type: [integer, 'null'], format: int64}
        in_flight: {type: [integer, 'null'], format: int64}
        delayed: {type: [integer, 'null'], format: int64}
        blocked: {type: [integer, 'null'], format: int64}
        dead_lettering: {type: [integer, 'null'], format: int64}
        accepted: {type: [integer, 'null'], format: int64}
        dead_lettered: {type: [integer, 'null'], format: int64}
        discarded: {type: [integer, 'null'], format: int64}
        lost_offsets: {type: [integer, 'null'], format: int64}
        oldest_age_ms: {type: [integer, 'null'], format: int64}
        dead_letters_waiting: {type: [integer, 'null'], format: int64, description: Only in lists of queues and webhooks. An upper limit of the dead letters that have not been redriven.}
        partitions: {type: array, items: {$ref: '#/components/schemas/WorkQueuePartition'}}
        configs: {type: object, additionalProperties: {type: string}}
    WorkQueuePartition:
      type: object
      required: [partition]
      properties:
        partition: {type: integer, format: int32}
        start_offset: {type: [integer, 'null'], format: int64}
        ready: {type: [integer, 'null'], format: int64}
        in_flight: {type: [integer, 'null'], format: int64}
        delayed: {type: [integer, 'null'], format: int64}
        blocked: {type: [integer, 'null'], format: int64}
        dead_lettering: {type: [integer, 'null'], format: int64}
        accepted: {type: [integer, 'null'], format: int64}
        dead_lettered: {type: [integer, 'null'], format: int64}
        discarded: {type: [integer, 'null'], format: int64}
        lost_offsets: {type: [integer, 'null'], format: int64}
        oldest_age_ms: {type: [integer, 'null'], format: int64}
        problem: {type: [string, 'null']}
    WorkQueueSettings:
      type: object
      description: An omitted field keeps its value. A null value in configs restores the default.
      properties:
        filter: {anyOf: [{type: string}, {type: array, items: {type: string}}], description: 'Conditions that must all match, in all topics of the group. Other records are finished without a delivery. [] removes the filter.'}
        rate_limit: {type: number, minimum: 0, maximum: 1000000, description: 'Records per second, including retries. 0 removes the limit.'}
        keep_unread: {type: boolean, description: 'Whether a retention.ms that the topic sets itself waits for it too. Requires ALTER_CONFIGS on the topic. If omitted, nothing changes.'}
        configs: {type: object, additionalProperties: {type: [string, integer, boolean, 'null']}}
    WorkQueueReceive:
      type: object
      properties:
        ack: {type: array, items: {type: string}, description: Receipts to acknowledge first.}
    WorkQueueRecords:
      type: object
      required: [records]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/WorkQueueResult'}}
        records: {type: array, items: {$ref: '#/components/schemas/WorkQueueRecord'}}
    WorkQueueRecord:
      type: object
      required: [topic, partition, offset, timestamp, key, value, headers, receipt, delivery_count, locked_until]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestamp: {type: string, format: date-time}
        key: {$ref: '#/components/schemas/JsonValue'}
        value: {$ref: '#/components/schemas/JsonValue'}
        headers: {type: object, additionalProperties: {$ref: '#/components/schemas/JsonValue'}}
        header_list: {type: array, items: {type: array, items: {$ref: '#/components/schemas/JsonValue'}}}
        key_schema_id: {type: integer, format: int32}
        value_schema_id: {type: integer, format: int32}
        key_json: {$ref: '#/components/schemas/JsonValue'}
        value_json: {$ref: '#/components/schemas/JsonValue'}
        key_format: {type: string, enum: [json], description: Present if the key is JSON that resembles bytes.}
        value_format: {type: string, enum: [json], description: Present if the value is JSON that resembles text or bytes.}
        decode_error: {type: string}
        receipt: {type: string}
        delivery_count: {type: integer, format: int32}
        locked_until: {type: string, format: date-time}
    WorkQueueAck:
      type: object
      required: [receipts]
      properties:
        receipts: {type: array, maxItems: 1000, items: {type: string}}
    WorkQueueNack:
      type: object
      required: [receipts]
      properties:
        receipts: {type: array, maxItems: 1000, items: {type: string}}
        delay_ms: {type: integer, format: int64, description: Replaces the group's retry backoff.}
        reason: {type: string, maxLength: 500, description: The last one appears in the dead letter.}
    WorkQueueReject:
      type: object
      required: [receipts]
      properties:
        receipts: {type: array, maxItems: 1000, items: {type: string}}
        reason: {type: string, maxLength: 500}
    WorkQueueRenew:
      type: object
      required: [receipts]
      properties:
        receipts: {type: array, maxItems: 1000, items: {type: string}}
        lock_ms: {type: integer, format: int64, description: Replaces the group's lock duration.}
    WorkQueueResults:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/WorkQueueResult'}}
    WorkQueueResult:
      type: object
      required: [receipt, status]
      properties:
        receipt: {type: string}
        status: {type: string, enum: [ok, already_finished, failed]}
        error: {$ref: '#/components/schemas/RecordError'}
    WorkQueueRedrive:
      type: object
      properties:
        limit: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100}
        list_deleted: {type: boolean, default: false, description: Adds deleted_records to the response.}
        only: {type: array, items: {$ref: '#/components/schemas/WorkQueueSourceRecord'}, description: 'Redrives only these records, and adds waiting_records to the response. An empty list redrives none.'}
    WorkQueueDismissal:
      type: object
      properties:
        limit: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100}
        only: {type: array, items: {$ref: '#/components/schemas/WorkQueueSourceRecord'}, description: Dismisses only the dead letters of these records.}
    WorkQueueDismissed:
      type: object
      required: [examined, dismissed]
      properties:
        examined: {type: integer, format: int32}
        dismissed: {type: integer, format: int32}
        remaining: {type: [integer, 'null'], format: int64, description: An upper limit of the dead letters that are left; null if unknown.}
    WorkQueueSourceRecord:
      type: object
      required: [partition, offset]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
    WorkQueueWaitingRecord:
      type: object
      required: [partition, offset, delivery_count, message]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        delivery_count: {type: integer, format: int32}
        message: {type: string}
    WorkQueueRedriven:
      type: object
      required: [examined, redriven, deleted, postponed]
      properties:
        examined: {type: integer, format: int32}
        redriven: {type: integer, format: int32}
        deleted: {type: integer, format: int32}
        postponed: {type: integer, format: int32}
        remaining: {type: [integer, 'null'], format: int64, description: An upper limit of the dead letters that are left; null if unknown.}
        deleted_records: {type: array, items: {$ref: '#/components/schemas/WorkQueueDeletedRecord'}}
        waiting_records: {type: array, items: {$ref: '#/components/schemas/WorkQueueWaitingRecord'}}
    WorkQueueDeletedRecord:
      type: object
      required: [partition, offset, dead_letter_partition, dead_letter_offset]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        dead_letter_partition: {type: integer, format: int32}
        dead_letter_offset: {type: integer, format: int64}
