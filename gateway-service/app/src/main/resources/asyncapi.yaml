# Served at /asyncapi.json. Schemas that are not defined here come from openapi/.
asyncapi: 3.0.0
info:
  title: Taffrail WebSocket protocol
  description: >-
    The text frames of the subprotocol json.v1.taffrail.io. A response has the id of its command.
    A browser authenticates with the additional subprotocol base64url.bearer.authorization.taffrail.io.TOKEN,
    or with an auth frame. The close code 4401 means that the credentials are invalid, have expired or were revoked.
    A pong must return the payload of its ping. It confirms the earlier frames, and so controls the delivery rate and automatic commits.
    Unconfirmed records are not committed when the socket closes. The extension permessage-deflate is not supported.
defaultContentType: application/json
channels:
  multiplexed:
    address: /ws
    description: Any number of subscriptions, produce requests and transactions, with ids that the client chooses.
    messages:
      clientFrame: {$ref: '#/components/messages/clientFrame'}
      serverFrame: {$ref: '#/components/messages/serverFrame'}
  topic:
    address: /topics/{topic}/ws
    description: One subscription without an id. The OpenAPI document lists the query parameters. With credit=N, it starts with credit for N records. It closes with 1000 at its limit.
    parameters:
      topic: {description: A comma-separated list of topics.}
    messages:
      clientFrame: {$ref: '#/components/messages/clientFrame'}
      serverFrame: {$ref: '#/components/messages/serverFrame'}
  queue:
    address: /topics/{topic}/queues/{group}/ws
    description: One subscription to a queue, without an id.
    parameters:
      topic: {description: The topic.}
      group: {description: The share group.}
    messages:
      clientFrame: {$ref: '#/components/messages/clientFrame'}
      serverFrame: {$ref: '#/components/messages/serverFrame'}
  produce:
    address: /topics/{topic}/produce
    description: Each frame is one record. Responses have no id, and arrive in order.
    parameters:
      topic: {description: The topic.}
    messages:
      value: {summary: The value of a record., contentType: text/plain, payload: {type: string}}
      envelope: {summary: 'A record, with envelope=1. It can also have an idempotency_key.', payload: {$ref: '#/components/schemas/RecordEnvelope'}}
      result:
        payload:
          anyOf:
          - {$ref: '#/components/schemas/ProducedFrame'}
          - {$ref: '#/components/schemas/ErrorFrame'}
          - {$ref: '#/components/schemas/GoingAwayFrame'}
# The actions are those of the gateway.
operations:
  receiveMultiplexed:
    action: receive
    channel: {$ref: '#/channels/multiplexed'}
    messages: [{$ref: '#/channels/multiplexed/messages/clientFrame'}]
  sendMultiplexed:
    action: send
    channel: {$ref: '#/channels/multiplexed'}
    messages: [{$ref: '#/channels/multiplexed/messages/serverFrame'}]
  receiveForTopic:
    action: receive
    channel: {$ref: '#/channels/topic'}
    messages: [{$ref: '#/channels/topic/messages/clientFrame'}]
  sendForTopic:
    action: send
    channel: {$ref: '#/channels/topic'}
    messages: [{$ref: '#/channels/topic/messages/serverFrame'}]
  receiveForQueue:
    action: receive
    channel: {$ref: '#/channels/queue'}
    messages: [{$ref: '#/channels/queue/messages/clientFrame'}]
  sendForQueue:
    action: send
    channel: {$ref: '#/channels/queue'}
    messages: [{$ref: '#/channels/queue/messages/serverFrame'}]
  receiveRecords:
    action: receive
    channel: {$ref: '#/channels/produce'}
    messages: [{$ref: '#/channels/produce/messages/value'}, {$ref: '#/channels/produce/messages/envelope'}]
  sendResults:
    action: send
    channel: {$ref: '#/channels/produce'}
    messages: [{$ref: '#/channels/produce/messages/result'}]
components:
  messages:
    clientFrame: {summary: A command., payload: {$ref: '#/components/schemas/ClientFrame'}}
    serverFrame: {summary: 'A response, records or a notification.', payload: {$ref: '#/components/schemas/ServerFrame'}}
  schemas:
    ClientFrame:
      anyOf:
      - {$ref: '#/components/schemas/SubscribeFrame'}
      - {$ref: '#/components/schemas/CreditFrame'}
      - {$ref: '#/components/schemas/AckFrame'}
      - {$ref: '#/components/schemas/SeekFrame'}
      - {$ref: '#/components/schemas/ControlFrame'}
      - {$ref: '#/components/schemas/AuthFrame'}
      - {$ref: '#/components/schemas/ProduceFrame'}
      - {$ref: '#/components/schemas/TransactionFrame'}
      - {$ref: '#/components/schemas/WatchLagFrame'}
      - {$ref: '#/components/schemas/QueueSubscribeFrame'}
      - {$ref: '#/components/schemas/QueueAckFrame'}
      - {$ref: '#/components/schemas/NackFrame'}
      - {$ref: '#/components/schemas/RejectFrame'}
      - {$ref: '#/components/schemas/RenewFrame'}
    ServerFrame:
      anyOf:
      - {$ref: '#/components/schemas/SubscribedFrame'}
      - {$ref: '#/components/schemas/RecordFrame'}
      - {$ref: '#/components/schemas/EventFrame'}
      - {$ref: '#/components/schemas/RecordsFrame'}
      - {$ref: '#/components/schemas/AssignmentFrame'}
      - {$ref: '#/components/schemas/AckedFrame'}
      - {$ref: '#/components/schemas/SettledFrame'}
      - {$ref: '#/components/schemas/SignalFrame'}
      - {$ref: '#/components/schemas/SkippedFrame'}
      - {$ref: '#/components/schemas/ResetFrame'}
      - {$ref: '#/components/schemas/ProducedFrame'}
      - {$ref: '#/components/schemas/CommittedFrame'}
      - {$ref: '#/components/schemas/LagFrame'}
      - {$ref: '#/components/schemas/WarningFrame'}
      - {$ref: '#/components/schemas/ErrorFrame'}
      - {$ref: '#/components/schemas/GoingAwayFrame'}
    DataFormat: {type: string, enum: [auto, json, string, base64, int, long]}
    DataFormats:
      type: object
      properties:
        key: {$ref: '#/components/schemas/DataFormat'}
        value: {$ref: '#/components/schemas/DataFormat'}
    StartPosition:
      description: earliest, latest, table, -N, a time, a duration, a resume token, or offsets by topic and partition.
      anyOf:
      - {type: [string, integer]}
      - type: object
        required: [offsets]
        properties:
          offsets: {type: object, additionalProperties: {type: object, additionalProperties: {type: integer, format: int64}}}
    TopicPartition:
      type: object
      required: [topic, partition]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
    SubscribeFrame:
      type: object
      description: Starts a subscription, alone or in a consumer group.
      required: [type, topics]
      properties:
        type: {enum: [subscribe]}
        id: {type: string}
        topics: {type: array, items: {type: string}}
        partitions: {type: array, items: {type: integer, format: int32}}
        from: {$ref: '#/components/schemas/StartPosition'}
        resume: {type: string, description: A resume token. It takes precedence over from.}
        group: {type: string}
        ack: {enum: [auto, manual, sent], description: Required with a consumer group. Only manual loses no unprocessed record.}
        format: {anyOf: [{$ref: '#/components/schemas/DataFormats'}, {enum: [records, cloudevents]}]}
        filter: {anyOf: [{type: string}, {type: array, items: {type: string}}, {type: object, additionalProperties: true}]}
        credit:
          anyOf:
          - {type: integer}
          - {type: object, properties: {records: {type: integer}, bytes: {type: integer}}}
        batch: {type: object, properties: {max: {type: integer, minimum: 1, maximum: 10000}}}
        on_slow: {enum: [block, skip, close]}
        on_reset: {enum: [earliest, latest, close]}
        isolation: {enum: [committed, uncommitted]}
    CreditFrame:
      type: object
      description: Allows the gateway to send more.
      required: [type]
      properties:
        type: {enum: [credit]}
        id: {type: string}
        records: {type: integer}
        bytes: {type: integer}
    AckFrame:
      type: object
      description: Commits the last processed offset of each partition.
      required: [type, offsets]
      properties:
        type: {enum: [ack]}
        id: {type: string}
        offsets: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}
    SeekFrame:
      type: object
      description: Moves a subscription.
      required: [type]
      properties:
        type: {enum: [seek]}
        id: {type: string}
        from: {$ref: '#/components/schemas/StartPosition'}
        resume: {type: string}
    ControlFrame:
      type: object
      description: A command without arguments.
      required: [type]
      properties:
        type: {enum: [pause, resume, unsubscribe, ping]}
        id: {type: string}
    AuthFrame:
      type: object
      description: Authenticates the connection, or replaces its token with one of the same user and scope.
      required: [type, token]
      properties:
        type: {enum: [auth]}
        id: {type: string}
        token: {type: string}
    ProduceFrame:
      type: object
      description: Writes records to a topic.
      required: [type, topic, records]
      properties:
        type: {enum: [produce]}
        id: {type: string}
        idempotency_key: {type: string, description: Makes the frame safe to repeat.}
        topic: {type: string}
        records: {type: array, items: {$ref: '#/components/schemas/RecordEnvelope'}}
        acks: {enum: [all, '1', '0', 1, 0]}
    TransactionFrame:
      type: object
      description: Writes records and commits offsets atomically.
      required: [type]
      properties:
        type: {enum: [transaction]}
        id: {type: string}
        idempotency_key: {type: string, description: Makes the frame safe to repeat.}
        records: {type: array, items: {$ref: '#/components/schemas/RecordEnvelope'}}
        offsets: {type: object, additionalProperties: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}}
    WatchLagFrame:
      type: object
      description: Subscribes to the lag of a group, or of all groups.
      required: [type]
      properties:
        type: {enum: [lag]}
        id: {type: string}
        group: {type: string}
    QueueSubscribeFrame:
      type: object
      description: Starts a queue worker.
      required: [type, group_type, topics, group]
      properties:
        type: {enum: [subscribe]}
        id: {type: string}
        group_type: {enum: [share]}
        topics: {type: array, minItems: 1, maxItems: 1, items: {type: string}}
        group: {type: string}
        lock_ms: {type: integer}
        format: {$ref: '#/components/schemas/DataFormats'}
        credit: {type: integer}
        limit: {type: integer, minimum: 1, maximum: 1000, description: The maximum number of unsettled records.}
    QueueAckFrame:
      type: object
      description: Finishes records of a queue.
      required: [type, receipts]
      properties:
        type: {enum: [ack]}
        id: {type: string}
        receipts: {type: array, maxItems: 1000, items: {type: string}}
    NackFrame:
      type: object
      description: Releases records of a queue for another attempt.
      required: [type, receipts]
      properties:
        type: {enum: [nack]}
        id: {type: string}
        receipts: {type: array, maxItems: 1000, items: {type: string}}
        delay_ms: {type: integer}
        reason: {type: string, maxLength: 500}
    RejectFrame:
      type: object
      description: Dead-letters records of a queue.
      required: [type, receipts]
      properties:
        type: {enum: [reject]}
        id: {type: string}
        receipts: {type: array, maxItems: 1000, items: {type: string}}
        reason: {type: string, maxLength: 500}
    RenewFrame:
      type: object
      description: Restarts the locks of records.
      required: [type, receipts]
      properties:
        type: {enum: [renew]}
        id: {type: string}
        receipts: {type: array, maxItems: 1000, items: {type: string}}
        lock_ms: {type: integer}
    SubscribedFrame:
      type: object
      description: The response to subscribe. It has partitions and resume, or a group.
      required: [type]
      properties:
        type: {enum: [subscribed]}
        id: {type: string}
        partitions:
          type: array
          items:
            type: object
            required: [topic, partition, position]
            properties:
              topic: {type: string}
              partition: {type: integer, format: int32}
              position: {type: integer, format: int64}
              end: {type: integer, format: int64}
        resume: {type: string}
        group: {type: string}
        member: {type: string}
        number: {type: integer, description: Identifies the subscription in the binary frames of bin.v1.taffrail.io.}
    RecordFrame:
      type: object
      description: One record, on /topics/{topic}/ws without batch.
      required: [type, topic, partition, offset, timestamp, key, value, headers]
      properties:
        type: {enum: [record]}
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
    EventFrame:
      type: object
      description: One record, on /topics/{topic}/ws with format=cloudevents and without batch.
      required: [type, topic, partition, offset, event]
      properties:
        type: {enum: [record]}
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        event: {$ref: '#/components/schemas/CloudEvent'}
    EventRecord:
      type: object
      description: A record in the format cloudevents.
      required: [topic, partition, offset, event]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        event: {$ref: '#/components/schemas/CloudEvent'}
    RecordsFrame:
      type: object
      description: Records, and the position after them. It is empty if a filter has skipped records. A queue has no position.
      required: [type, records]
      properties:
        type: {enum: [records]}
        id: {type: string}
        records:
          type: array
          items:
            anyOf:
            - {$ref: '#/components/schemas/TopicRecord'}
            - {$ref: '#/components/schemas/WorkQueueRecord'}
            - {$ref: '#/components/schemas/EventRecord'}
        resume: {type: string}
    AssignmentFrame:
      type: object
      description: A change of a group member's partitions.
      required: [type, partitions]
      properties:
        type: {enum: [assigned, revoked]}
        id: {type: string}
        partitions: {type: array, items: {$ref: '#/components/schemas/TopicPartition'}}
    AckedFrame:
      type: object
      description: The offsets are committed.
      required: [type, offsets]
      properties:
        type: {enum: [acked]}
        id: {type: string}
        offsets: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}
    SettledFrame:
      type: object
      description: One result for each receipt of a queue command.
      required: [type, results]
      properties:
        type: {enum: [acked, nacked, rejected, renewed]}
        id: {type: string}
        results: {type: array, items: {$ref: '#/components/schemas/WorkQueueResult'}}
    SignalFrame:
      type: object
      description: A response without data, or caught_up when a subscription first reaches the end of the log.
      required: [type]
      properties:
        type: {enum: [unsubscribed, pong, authenticated, caught_up]}
        id: {type: string}
    SkippedFrame:
      type: object
      description: The client was too slow, with on_slow skip.
      required: [type, topic, partition, count]
      properties:
        type: {enum: [skipped]}
        id: {type: string}
        topic: {type: string}
        partition: {type: integer, format: int32}
        count: {type: integer, format: int64}
    ResetFrame:
      type: object
      description: The position is no longer in the log.
      required: [type, reason, topic, partition, from, to]
      properties:
        type: {enum: [reset]}
        id: {type: string}
        reason: {enum: [out_of_range, topic_recreated]}
        topic: {type: string}
        partition: {type: integer, format: int32}
        from: {type: integer, format: int64}
        to: {type: integer, format: int64}
    ProducedFrame:
      type: object
      description: One result for each record.
      required: [type, results]
      properties:
        type: {enum: [produced]}
        id: {type: string}
        replayed: {type: boolean, description: An earlier attempt with the idempotency key has written the records.}
        results: {type: array, items: {$ref: '#/components/schemas/RecordResult'}}
    CommittedFrame:
      type: object
      description: The transaction is committed.
      required: [type, results]
      properties:
        type: {enum: [committed]}
        id: {type: string}
        replayed: {type: boolean, description: An earlier attempt with the idempotency key has written the records.}
        results: {type: array, items: {$ref: '#/components/schemas/CommittedRecord'}}
    LagFrame:
      type: object
      description: The lag of a group. It has partitions if the subscription names the group.
      required: [type, group, state, members, lag, lag_seconds]
      properties:
        type: {enum: [lag]}
        id: {type: string}
        group: {type: string}
        state: {type: string}
        members: {type: integer, format: int32}
        lag: {type: integer, format: int64}
        lag_seconds: {type: [number, 'null']}
        partitions:
          type: array
          items:
            type: object
            required: [topic, partition, committed, start, end, lag, lag_seconds]
            properties:
              topic: {type: string}
              partition: {type: integer, format: int32}
              committed: {type: [integer, 'null'], format: int64}
              start: {type: integer, format: int64}
              end: {type: integer, format: int64}
              lag: {type: integer, format: int64}
              lag_seconds: {type: [number, 'null']}
    WarningFrame:
      type: object
      description: A member with ack auto has sent no pong. It still receives records, but they are not committed.
      required: [type, reason, detail]
      properties:
        type: {enum: [warning]}
        id: {type: string}
        reason: {enum: [no_pong]}
        detail: {type: string}
    ErrorFrame:
      type: object
      description: A command or a subscription failed.
      required: [type, error_code, status, title, detail, retryable]
      properties:
        type: {enum: [error]}
        id: {type: string}
        error_code: {type: integer, format: int32}
        status: {type: integer, format: int32}
        title: {type: string}
        detail: {type: string}
        retryable: {type: boolean}
    GoingAwayFrame:
      type: object
      description: The gateway is shutting down, and will close the connection with 1001.
      required: [type, reconnect_after_ms]
      properties:
        type: {enum: [going_away]}
        reconnect_after_ms: {type: integer, format: int32}
