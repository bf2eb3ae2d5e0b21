# Webhooks, their targets, and the records of webhooks and queues.
paths:
  /topics/{topic}/webhooks:
    get:
      tags: [webhooks]
      summary: List webhooks
      description: Lists the webhooks of a topic, or with * of all topics.
      responses:
        '200': {description: 'The webhooks that the caller may describe.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookList'}}}}
  /topics/{topic}/webhooks/{name}:
    get:
      tags: [webhooks]
      summary: Describe a webhook
      description: Returns its state and its queue, without its secret.
      responses:
        '200': {description: 'The webhook.', content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}}
        '404': {description: 'No such webhook.'}
    put:
      tags: [webhooks]
      summary: Create or change a webhook
      description: Delivers the topic's records to the URL with the caller's permissions. Omitted fields keep their values.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WebhookSettings'}}}}
      responses:
        '200': {description: 'The webhook existed.', content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}}
        '201': {description: 'The webhook is new. Only this response contains its secret.', content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}}
        '400': {description: 'The request is invalid, or taffrail.gateway.webhook-targets does not allow the URL.'}
    delete:
      tags: [webhooks]
      summary: Delete a webhook
      description: Also deletes the progress and the settings of its queue.
      responses:
        '204': {description: 'The webhook was deleted.'}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/webhooks/{name}/rotate:
    post:
      tags: [webhooks]
      summary: Rotate a webhook's secret
      description: During the overlap, requests are signed with the new and the old secret.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WebhookRotation'}}}}
      responses:
        '200': {description: 'The new secret.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookSecret'}}}}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/webhooks/{name}/skip:
    post:
      tags: [webhooks]
      summary: Skip a failing record
      description: Moves the record to the dead letters, from which it can be redriven.
      parameters:
        - {name: partition, in: query, required: true, description: 'The partition of the record.', schema: {type: integer, format: int32, minimum: 0}}
        - {name: offset, in: query, required: true, description: 'The offset of the record.', schema: {type: integer, format: int64, minimum: 0}}
      responses:
        '200': {description: 'The record is finished.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookSkip'}}}}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/webhooks/{name}/test:
    post:
      tags: [webhooks]
      summary: Send a test request
      description: Sends a signed request that belongs to no record.
      responses:
        '200': {description: 'The attempt, even if it failed.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookAttempt'}}}}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/webhooks/{name}/attempts:
    get:
      tags: [webhooks]
      summary: List recent attempts
      description: Returns the last 50 successes and 50 failures since the webhook's gateway took over, the newest first.
      responses:
        '200': {description: 'The attempts.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookAttemptList'}}}}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/webhooks/{name}/targets:
    get:
      tags: [webhooks]
      summary: List targets
      description: Lists the targets of a webhook, sorted by key.
      parameters:
        - {name: state, in: query, description: 'Only those in this state.', schema: {type: string, enum: [active, failing, disabled]}}
        - {name: prefix, in: query, description: 'Only keys with this prefix.', schema: {type: string}}
        - {name: after, in: query, description: 'The `next` of the previous page.', schema: {type: string}}
        - {name: limit, in: query, description: 'The size of the page.', schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200': {description: 'A page of targets.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTargetList'}}}}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/webhooks/{name}/targets/{key}:
    get:
      tags: [webhooks]
      summary: Describe a target
      description: Returns its settings and its state, without secrets.
      responses:
        '200': {description: 'The target.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTarget'}}}}
        '404': {description: 'No such webhook or target.'}
    put:
      tags: [webhooks]
      summary: Create or change a target
      description: Sends the records of this key to the URL, and resumes the target. Omitted fields keep their values.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTargetSettings'}}}}
      responses:
        '200': {description: 'The target existed.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTarget'}}}}
        '201': {description: 'The target is new. Only this response contains its secret.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTarget'}}}}
        '404': {description: 'No such webhook.'}
    delete:
      tags: [webhooks]
      summary: Delete a target
      description: Records that it has not received are finished without a delivery.
      responses:
        '204': {description: 'The target was deleted.'}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/targets/{key}/rotate:
    post:
      tags: [webhooks]
      summary: Rotate a target's secret
      description: During the overlap, requests are signed with the new and the old secret.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WebhookRotation'}}}}
      responses:
        '200': {description: 'The new secret.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookSecret'}}}}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/targets/{key}/test:
    post:
      tags: [webhooks]
      summary: Test a target
      description: Sends a signed request that belongs to no record.
      responses:
        '200': {description: 'The attempt, even if it failed.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookAttempt'}}}}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/targets/{key}/attempts:
    get:
      tags: [webhooks]
      summary: List a target's recent attempts
      description: Returns up to 10 successes and 10 failures, the newest first.
      responses:
        '200': {description: 'The attempts.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookAttemptList'}}}}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/targets/{key}/resume:
    post:
      tags: [webhooks]
      summary: Resume a target
      description: Retries now. A disabled target is enabled, and first receives the records that it has missed.
      responses:
        '200': {description: 'The target.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookTarget'}}}}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/targets/{key}/skip:
    post:
      tags: [webhooks]
      summary: Skip a target's failing record
      description: Moves the record to the dead letters, from which it can be sent again.
      parameters:
        - {name: partition, in: query, required: true, description: 'The partition of the record.', schema: {type: integer, format: int32, minimum: 0}}
        - {name: offset, in: query, required: true, description: 'The offset of the record.', schema: {type: integer, format: int64, minimum: 0}}
      responses:
        '200': {description: 'The record is finished.', content: {application/json: {schema: {$ref: '#/components/schemas/WebhookSkip'}}}}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/targets/{key}/replay:
    post:
      tags: [webhooks]
      summary: Replay a target's records
      description: Sends the records of this key since a time again, in order.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReplayStart'}}}}
      responses:
        '200': {description: 'Where the replay starts.', content: {application/json: {schema: {$ref: '#/components/schemas/Replay'}}}}
        '404': {description: 'No such webhook or target.'}
  /topics/{topic}/webhooks/{name}/records/{partition}/{offset}:
    get:
      tags: [webhooks]
      summary: Describe a record of a webhook
      description: Tells what the webhook has done with the record.
      responses:
        '200': {description: 'The state of the record.', content: {application/json: {schema: {$ref: '#/components/schemas/RecordStatus'}}}}
        '404': {description: 'No such webhook or record.'}
  /topics/{topic}/webhooks/{name}/records/{partition}/{offset}/resend:
    post:
      tags: [webhooks]
      summary: Resend a record of a webhook
      description: Delivers a finished record again.
      responses:
        '200': {description: 'The record is unfinished.', content: {application/json: {schema: {$ref: '#/components/schemas/Resent'}}}}
        '404': {description: 'No such webhook or record.'}
  /topics/{topic}/webhooks/{name}/replay:
    post:
      tags: [webhooks]
      summary: Replay the records of a webhook
      description: Delivers all records since a time again, and skips none that is unfinished.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReplayStart'}}}}
      responses:
        '200': {description: 'Where the replay starts.', content: {application/json: {schema: {$ref: '#/components/schemas/Replay'}}}}
        '404': {description: 'No such webhook.'}
  /topics/{topic}/queues/{group}/records/{partition}/{offset}:
    get:
      tags: [queues]
      summary: Describe a record of a queue
      description: Tells what the queue has done with the record.
      responses:
        '200': {description: 'The state of the record.', content: {application/json: {schema: {$ref: '#/components/schemas/RecordStatus'}}}}
        '404': {description: 'No such queue or record.'}
  /topics/{topic}/queues/{group}/records/{partition}/{offset}/resend:
    post:
      tags: [queues]
      summary: Resend a record of a queue
      description: Delivers a finished record again.
      responses:
        '200': {description: 'The record is unfinished.', content: {application/json: {schema: {$ref: '#/components/schemas/Resent'}}}}
        '404': {description: 'No such queue or record.'}
  /topics/{topic}/queues/{group}/replay:
    post:
      tags: [queues]
      summary: Replay the records of a queue
      description: Delivers all records since a time again, and skips none that is unfinished.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReplayStart'}}}}
      responses:
        '200': {description: 'Where the replay starts.', content: {application/json: {schema: {$ref: '#/components/schemas/Replay'}}}}
        '404': {description: 'No such queue.'}
  /topics/{topic}/queues/{group}/retry:
    post:
      tags: [queues]
      summary: Retry the failed records of a queue now
      description: Ends the delays of the records that wait for a retry.
      responses:
        '204': {description: 'The delays have ended.'}
        '404': {description: 'No such queue.'}
  /topics/{topic}/webhooks/{name}/retry:
    post:
      tags: [webhooks]
      summary: Retry the failed records of a webhook now
      description: Ends the delays of the records that wait for a retry.
      responses:
        '204': {description: 'The delays have ended.'}
        '404': {description: 'No such webhook.'}
components:
  schemas:
    WebhookSettings:
      type: object
      properties:
        url: {type: string, maxLength: 2048, description: 'Required without targets. Its path and query can contain {id}, {key}, {partition} and {offset}.'}
        targets: {type: boolean, description: 'Whether each key has its own URL. It cannot be changed.'}
        filter: {oneOf: [{type: string}, {type: array, items: {type: string}}], description: 'Conditions as for reads, all of which must match. An empty array removes them.'}
        rate_limit: {type: number, minimum: 0, description: 'In requests per second. 0 removes it.'}
        headers: {type: object, additionalProperties: {type: string}, description: 'Added to each request. Their values are never returned.'}
        body: {type: string, enum: [record, value]}
        secret: {type: string, description: 'whsec_ and 24 to 64 bytes in base64. Generated by default.'}
        concurrency: {type: integer, format: int32, minimum: 1, maximum: 256}
        keep_unread: {type: boolean, description: 'Whether a retention.ms that the topic sets itself waits for it too. Requires ALTER_CONFIGS on the topic. If omitted, nothing changes.'}
        configs: {type: object, additionalProperties: {$ref: '#/components/schemas/JsonValue'}, description: 'Settings of the queue. null restores the default of webhooks.'}
    WebhookList:
      type: object
      required: [webhooks]
      properties:
        webhooks: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
    Webhook:
      type: object
      required: [topic, name, url, group, creator, concurrency, secret_count, gateway, state, problem, queue]
      properties:
        topic: {type: string}
        name: {type: string}
        url: {type: [string, 'null'], description: 'Without its path and query, unless the caller may read the group. null with targets.'}
        targets: {type: boolean}
        filter: {type: [array, 'null'], items: {type: string}, description: 'null if the stored filter is invalid.'}
        rate_limit: {type: [number, 'null']}
        header_names: {type: array, items: {type: string}}
        body: {type: string, enum: [record, value]}
        target_counts: {oneOf: [{$ref: '#/components/schemas/WebhookTargetCounts'}, {type: 'null'}]}
        group: {type: string}
        creator: {type: string}
        concurrency: {type: integer, format: int32}
        secret_count: {type: integer, format: int32, description: 'The number of secrets with which requests are signed.'}
        gateway: {type: [integer, 'null'], format: int32}
        state: {type: string, enum: [active, probing, paused, blocked, unknown], description: 'A webhook is `probing` while it is slowed down by 429, 502 to 504 or failed connections.'}
        problem: {type: [string, 'null']}
        warning: {type: [string, 'null'], description: 'Why its creator should save it again.'}
        failing_record: {oneOf: [{$ref: '#/components/schemas/WebhookFailingRecord'}, {type: 'null'}]}
        queue: {oneOf: [{$ref: '#/components/schemas/WorkQueue'}, {type: 'null'}]}
        secret: {type: string}
    WebhookFailingRecord:
      type: object
      description: The record that the webhook has retried longest.
      required: [partition, offset, since]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        since: {type: string, format: date-time}
        next_attempt: {type: string, format: date-time, description: Only in the description of one webhook while the record waits for its retry.}
    WebhookTargetCounts:
      type: object
      required: [total, failing, disabled]
      properties:
        total: {type: integer, format: int64}
        failing: {type: integer, format: int64}
        disabled: {type: integer, format: int64}
    WebhookTargetSettings:
      type: object
      properties:
        url: {type: string, maxLength: 2048, description: 'Required for a new target.'}
        secret: {type: string, description: 'whsec_ and 24 to 64 bytes in base64. Generated by default.'}
        filter: {oneOf: [{type: string}, {type: array, items: {type: string}}], description: 'Conditions as for reads, all of which must match. An empty array removes them.'}
        rate_limit: {type: number, minimum: 0, description: 'In requests per second. 0 removes it.'}
        headers: {type: object, additionalProperties: {type: string}, description: 'Added to each request. Their values are never returned.'}
    WebhookTarget:
      type: object
      required: [key, url, filter, rate_limit, header_names, secret_count, state, problem, failing_record]
      properties:
        key: {type: string}
        url: {type: string}
        filter: {type: array, items: {type: string}}
        rate_limit: {type: [number, 'null']}
        header_names: {type: array, items: {type: string}}
        secret_count: {type: integer, format: int32}
        state: {type: string, enum: [active, failing, disabled]}
        problem: {type: [string, 'null']}
        failing_record: {oneOf: [{$ref: '#/components/schemas/WebhookFailingRecord'}, {type: 'null'}]}
        secret: {type: string}
    WebhookTargetList:
      type: object
      required: [targets, next]
      properties:
        targets: {type: array, items: {$ref: '#/components/schemas/WebhookTarget'}}
        next: {type: [string, 'null'], description: 'null on the last page.'}
    RecordStatus:
      type: object
      required: [partition, offset, key, state, delivery_count, next_attempt, reason, matches_filter, history, history_complete]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        key: {type: [string, 'null']}
        state: {type: string, enum: [ready, in_flight, delayed, blocked, dead_lettering, dead_lettered, delivered, filtered, no_target, target_disabled, finished]}
        delivery_count: {type: [integer, 'null'], format: int32}
        next_attempt: {type: [string, 'null'], format: date-time}
        reason: {type: [string, 'null'], description: 'That of its last failure.'}
        matches_filter: {type: boolean}
        history: {type: [array, 'null'], items: {$ref: '#/components/schemas/RecordEvent'}, description: 'The oldest first. null for a queue.'}
        history_complete: {type: boolean, description: 'False if some attempts or dead letters could not be examined.'}
    RecordEvent:
      type: object
      required: [time, type, status, error]
      properties:
        time: {type: string, format: date-time}
        type: {type: string, enum: [delivered, failed, filtered, no_target, target_disabled, dead_lettered]}
        status: {type: [integer, 'null'], format: int32}
        error: {type: [string, 'null']}
    Resent:
      type: object
      required: [resent]
      properties:
        resent: {type: boolean, description: 'False if the record was still unfinished.'}
    ReplayStart:
      type: object
      required: [since]
      properties:
        since: {type: string, description: 'RFC 3339, a duration before now such as 2h, or earliest.'}
    Replay:
      type: object
      required: [since, partitions]
      properties:
        since: {type: string, format: date-time}
        partitions: {type: array, items: {$ref: '#/components/schemas/ReplayOffset'}, description: 'Empty for a browser token.'}
    ReplayOffset:
      type: object
      required: [partition, offset]
      properties:
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
    WebhookSkip:
      type: object
      required: [skipped]
      properties:
        skipped: {type: boolean, description: 'False if the record was already finished.'}
    WebhookRotation:
      type: object
      properties:
        secret: {type: string, description: 'Generated by default.'}
        overlap_ms: {type: integer, format: int64, minimum: 0, maximum: 2592000000, description: 'How long old secrets stay active; 24 hours by default.'}
    WebhookSecret:
      type: object
      required: [secret]
      properties:
        secret: {type: string}
    WebhookAttemptList:
      type: object
      required: [attempts]
      properties:
        attempts: {type: array, items: {$ref: '#/components/schemas/WebhookAttempt'}}
    WebhookAttempt:
      type: object
      required: [id, time, partition, offset, outcome, status, duration_ms, error, response]
      properties:
        id: {type: string, description: 'The webhook-id header.'}
        time: {type: string, format: date-time}
        partition: {type: [integer, 'null'], format: int32, description: 'null for a test.'}
        offset: {type: [integer, 'null'], format: int64}
        outcome: {type: string, enum: [delivered, failed, overloaded, throttled, gone, unreachable]}
        status: {type: [integer, 'null'], format: int32}
        duration_ms: {type: integer, format: int64}
        error: {type: [string, 'null'], description: 'Why there was no response.'}
        response: {type: string, description: 'The first 200 bytes of the response body.'}
