# Records, tables, transactions and WebSockets.
paths:
  /topics/{topic}/records:
    get:
      tags: [records]
      summary: Read
      description: Reads records as JSON, NDJSON, server-sent events or CloudEvents, depending on Accept.
      parameters:
      - name: max_bytes
        in: query
        description: The maximum size of a page.
        schema: {type: integer, format: int32}
      - name: wait
        in: query
        description: How many seconds a page waits for its first record.
        schema: {type: integer, format: int32}
      - name: order
        in: query
        description: Merges the partitions of a page by timestamp.
        schema: {type: string, enum: [time]}
      responses:
        '200':
          description: A page of records, or a stream with one record per line or event.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RecordPage'}}
            application/x-ndjson:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/TopicRecord'}
                - {$ref: '#/components/schemas/StreamNotice'}
            text/event-stream: {schema: {type: string}}
            application/cloudevents-batch+json: {schema: {type: array, items: {$ref: '#/components/schemas/CloudEvent'}}}
        '416': {description: The position is not in the log.}
        '404': {description: No such topic or partition.}
    post:
      tags: [records]
      summary: Append
      description: Appends the body as one record, each line of NDJSON, or each row of CSV with mode=csv. A header Kafka-Header-NAME becomes a
        record header, and ce-NAME an attribute of a CloudEvent.
      parameters:
      - {name: Kafka-Header-NAME, in: header, description: A record header. Replace NAME with its name., schema: {type: string}}
      - {name: ce-NAME, in: header, description: An attribute of a CloudEvent in binary mode. Replace NAME with its name., schema: {type: string}}
      - name: key
        in: query
        description: The key of every record.
        schema: {type: string}
      - name: partition
        in: query
        description: The target partition. By default it is derived from the key.
        schema: {type: integer, format: int32}
      - name: key_schema_id
        in: query
        description: The schema that encodes the key.
        schema: {type: integer, format: int32}
      - name: mode
        in: query
        description: Whether an NDJSON line is a value (default) or a RecordEnvelope. text reads lines that need not be JSON, array reads a JSON array of values, and csv reads CSV.
        schema: {type: string, enum: [value, text, record, array, csv]}
      - name: results
        in: query
        description: When the response to lines of unknown length starts. With end (default) it starts at the end of the body, and its status covers all lines. With stream it starts at once, with status 200, so check each result.
        schema: {type: string, enum: [stream, end]}
      - name: key_from
        in: query
        description: Where the key is. Use header:NAME, a JSON pointer into each value, or an attribute of a CloudEvent, such as partitionkey.
        schema: {type: string}
      - name: keep_headers
        in: query
        description: The HTTP headers to store as record headers, separated by commas.
        schema: {type: string}
      - name: keep_content_type
        in: query
        description: Stores Content-Type as a record header.
        schema: {type: boolean}
      - name: async
        in: query
        description: Responds before the write is confirmed.
        schema: {type: boolean}
      - name: key_column
        in: query
        description: The CSV column that holds the key.
        schema: {type: string}
      - name: separator
        in: query
        description: The CSV separator, as comma, semicolon, tab, pipe or one character.
        schema: {type: string}
      - name: header_line
        in: query
        description: The line of the CSV header, from 1.
        schema: {type: integer, format: int32}
      - name: decimal
        in: query
        description: The decimal mark in CSV.
        schema: {type: string, enum: [point, comma]}
      - name: date_order
        in: query
        description: The order of a CSV date such as 01/02/2026.
        schema: {type: string, enum: [dmy, mdy]}
      - name: time_zone
        in: query
        description: The zone of CSV timestamps without an offset.
        schema: {type: string}
      - name: totals
        in: query
        description: Whether to omit or import CSV rows of totals. By default, one fails the import.
        schema: {type: string, enum: [skip, keep]}
      - name: pad_rows
        in: query
        description: Treats cells that are missing at the end of a CSV row as empty.
        schema: {type: boolean}
      - name: infer_types
        in: query
        description: Infers numbers, booleans and dates from the CSV columns, if the topic has no schema.
        schema: {type: boolean}
      - name: dry_run
        in: query
        description: Validates the records instead of writing them. With mode=csv, it returns a CsvPreview, or the rows as record objects if the request accepts application/x-ndjson. With mode=record and a body of lines, it returns a RecordCheck.
        schema: {type: boolean}
      - name: Kafka-Key
        in: header
        description: The key of every record.
        schema: {type: string}
      - name: Kafka-Key-Base64
        in: header
        description: A binary key.
        schema: {type: string}
      - name: Kafka-Tombstone
        in: header
        description: Writes a record without a value.
        schema: {type: boolean}
      - name: Prefer
        in: header
        description: return=minimal or respond-async.
        schema: {type: string}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/JsonValue'}}
          application/x-ndjson: {schema: {type: string}}
          text/csv: {schema: {type: string}}
          text/plain: {schema: {type: string}}
          application/octet-stream: {schema: {type: string, format: binary}}
          application/cloudevents+json: {schema: {$ref: '#/components/schemas/CloudEvent'}}
          application/cloudevents-batch+json: {schema: {type: array, items: {$ref: '#/components/schemas/CloudEvent'}}}
      responses:
        '200':
          description: Every record is stored, unless the request has results=stream. The body has a result for each. An NDJSON body of unknown length gets a line for each record. A dry run gets a preview.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/BatchResults'}
                - {$ref: '#/components/schemas/CsvPreview'}
                - {$ref: '#/components/schemas/RecordCheck'}
            application/x-ndjson:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/RecordResult'}
                - {$ref: '#/components/schemas/StreamSummary'}
                - {$ref: '#/components/schemas/OmittedResults'}
        '201':
          description: The record was appended.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AppendedRecord'}}
        '202':
          description: The records are scheduled for later delivery. With acks=0, they were sent without confirmation. With respond-async, there is no body.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/ScheduledRecord'}
                - {$ref: '#/components/schemas/AppendedRecord'}
                - {$ref: '#/components/schemas/BatchResults'}
            application/x-ndjson: {schema: {$ref: '#/components/schemas/UploadResult'}}
        '204': {description: The request has async or return=minimal.}
        default:
          description: The request failed, or a record of a batch or an upload did. In the latter case, the body has a result for each record, and the others are stored. The status is that of the first retryable error, or else of the first error.
          content:
            application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}
            application/json: {schema: {$ref: '#/components/schemas/BatchResults'}}
            application/x-ndjson: {schema: {$ref: '#/components/schemas/UploadResult'}}
    delete:
      tags: [records]
      summary: Append a tombstone
      description: Appends a record with a key and no value. It removes records only from a compacted topic; for others, use an erasure.
      parameters:
      - {name: partition, in: query, description: The target partition., schema: {type: string}}
      - {name: key, in: query, description: The key to delete., schema: {type: string}}
      responses:
        '201':
          description: The tombstone was appended.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AppendedRecord'}}
        '202':
          description: The tombstone is scheduled for later delivery. With acks=0, it was sent without confirmation.
          content:
            application/json:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/ScheduledRecord'}
                - {$ref: '#/components/schemas/AppendedRecord'}
        '204': {description: The request has async or return=minimal.}
        '404': {description: No such topic or partition.}
  /topics/{topic}/partitions/{partition}/records:
    get:
      tags: [records]
      summary: Read one partition
      description: Reads from an offset.
      parameters:
      - name: offset
        in: query
        description: The first offset.
        schema: {type: integer, format: int64}
      - name: timeout
        in: query
        description: How many milliseconds to wait for the first record.
        schema: {type: integer, format: int32}
      - name: max_bytes
        in: query
        description: The maximum size of the response.
        schema: {type: integer, format: int32}
      responses:
        '200':
          description: The records.
          content:
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
            application/vnd.kafka.json.v2+json:
              schema:
                anyOf:
                - {type: array, items: {$ref: '#/components/schemas/ProxyRecord'}}
                - {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}
            application/vnd.kafka.binary.v2+json:
              schema:
                anyOf:
                - {type: array, items: {$ref: '#/components/schemas/ProxyRecord'}}
                - {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}
        '404': {description: No such topic or partition.}
  /topics/{topic}/partitions/{partition}/records/{offset}:
    get:
      tags: [records]
      summary: Read one record
      description: Reads the record at an offset.
      responses:
        '200':
          description: The record.
          content:
            application/json: {schema: {$ref: '#/components/schemas/TopicRecord'}}
        '404': {description: No such topic or partition.}
  /topics/{topic}/sse:
    get:
      tags: [records]
      summary: Server-Sent Events
      description: Streams records as they are written; resumes from Last-Event-ID.
      parameters:
      - name: Last-Event-ID
        in: header
        description: The id of the last event that the client has received.
        schema: {type: string}
      - name: last_event_id
        in: query
        description: The same, for clients that cannot set headers.
        schema: {type: string}
      - name: access_token
        in: query
        description: A browser token, for clients that cannot set headers.
        schema: {type: string}
      responses:
        '200':
          description: A stream of events. The data of a record event is a TopicRecord.
          content:
            text/event-stream: {schema: {type: string}}
        '404': {description: No such topic or partition.}
  /topics/{topic}/ack:
    post:
      tags: [records]
      summary: Acknowledge the records of a stream
      description: Commits records of a stream with ack=manual, each with the earlier records of its partition.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/StreamAck'}}}}
      responses:
        '204': {description: The offsets are committed.}
        '400': {description: A receipt is invalid.}
        '409': {description: 'A partition was revoked, or the stream has ended. Its uncommitted records are delivered again.'}
  /topics/{topic}/ws:
    get:
      tags: [records]
      summary: Read over a WebSocket
      description: Sends every record as a frame. The subprotocol is json.v1.taffrail.io, or bin.v1.taffrail.io if offered.
      responses:
        '101': {description: The connection is now a WebSocket.}
        '404': {description: No such topic or partition.}
  /topics/{topic}/produce:
    get:
      tags: [records]
      summary: Append over a WebSocket
      description: Each text frame is one record's value.
      responses:
        '101': {description: The connection is now a WebSocket.}
        '404': {description: No such topic or partition.}
  /ws:
    get:
      tags: [records]
      summary: Multiplexed WebSocket
      description: 'Multiplexes subscriptions, produce requests and consumer lag on one socket. {"type":"lag","id":"l1","group":"billing"} immediately
        returns {"type":"lag","id":"l1","group":"billing","state":"Stable","members":1,"lag":2,"lag_seconds":3.4,"partitions":[{"topic":"orders","partition":0,"committed":3,"start":0,"end":5,"lag":2,"lag_seconds":3.4}]},
        and then an update on every change, at most once per second, until {"type":"unsubscribe","id":"l1"}. Without a group, it watches all groups,
        up to 1000: one frame per group, without partitions, then caught_up; a deleted group has the state Dead. Watching a missing or deleted
        group by name is an error with status 404.'
      responses:
        '101': {description: The connection is now a WebSocket.}
        '404': {description: No such topic or partition.}
  /ui/v1/live:
    get:
      tags: [dashboard]
      summary: Live dashboard data
      description: 'Streams the data of the dashboard''s pages. {"op":"subscribe","id":"a","channel":"topics","params":{"q":"orders"}} returns
        a snapshot and then changes, at most once per second: a merge patch (RFC 7396), or new elements for events and series. The channels are
        overview, nodes, topics, topic, groups, group, events and series; their params are the query parameters of the corresponding paths, plus
        name for a single topic or group. seq numbers the frames: after a gap, subscribe again.'
      responses:
        '101': {description: The connection is now a WebSocket.}
        '404': {description: No such topic or partition.}
  /topics/{topic}/table:
    get:
      tags: [records]
      summary: Read a table
      description: Reads the latest record of each key of a compacted topic, as a page, NDJSON or server-sent events.
      parameters:
      - name: prefix
        in: query
        description: A prefix of the keys.
        schema: {type: string}
      responses:
        '200':
          description: The latest records, and the token of the next page.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RecordPage'}}
            application/x-ndjson:
              schema:
                anyOf:
                - {$ref: '#/components/schemas/TopicRecord'}
                - {$ref: '#/components/schemas/StreamNotice'}
            text/event-stream: {schema: {type: string}}
        '404': {description: 'No such topic, or the key has no record.'}
        '422': {description: The topic is not compacted.}
        '503': {description: 'The table is loading: retry.'}
  /topics/{topic}/table/{key}:
    get:
      tags: [records]
      summary: Read a key
      description: 'Reads the latest record of a key, or only its value with Accept: application/octet-stream.'
      responses:
        '200':
          description: The record, with its ETag.
          content:
            application/json: {schema: {$ref: '#/components/schemas/TopicRecord'}}
            application/octet-stream: {schema: {type: string, format: binary}}
        '304': {description: The record still has the ETag of If-None-Match.}
        '404': {description: 'No such topic, or the key has no record.'}
        '422': {description: The topic is not compacted.}
        '503': {description: 'The table is loading: retry.'}
    put:
      tags: [records]
      summary: Write a key
      description: Writes the body as the new value of a key.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/JsonValue'}}
          text/plain: {schema: {type: string}}
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        '200':
          description: The key has a new value and ETag.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AppendedRecord'}}
        '201':
          description: The key is new.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AppendedRecord'}}
        '204': {description: The request has return=minimal.}
        '404': {description: 'No such topic, or the key has no record.'}
        '422': {description: The topic is not compacted.}
        '503': {description: 'The table is loading: retry.'}
        '409': {description: An open transaction hides whether the key has changed.}
        '412': {description: The record has changed; the response has its current ETag.}
    delete:
      tags: [records]
      summary: Delete a key
      description: Writes a tombstone for a key.
      responses:
        '200':
          description: The tombstone was appended.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AppendedRecord'}}
        '204': {description: The request has return=minimal.}
        '404': {description: 'No such topic, or the key has no record.'}
        '422': {description: The topic is not compacted.}
        '503': {description: 'The table is loading: retry.'}
        '409': {description: An open transaction hides whether the key has changed.}
        '412': {description: The record has changed; the response has its current ETag.}
  /transactions:
    post:
      tags: [records]
      summary: Write to several topics atomically
      description: Atomically writes records to any topics and commits group offsets (each the offset of the last processed record). Fails with 409 if the group has already committed one of them.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/AtomicWrite'}}
      responses:
        '200':
          description: The position of each record.
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  results: {type: array, items: {$ref: '#/components/schemas/CommittedRecord'}}
        '504': {description: The outcome is unknown.}
components:
  # Added to each operation that has the name in routes.txt and does not describe it itself.
  parameters:
    Deliver-After: {name: Deliver-After, in: header, description: 'Delivers the records after a duration, such as 10m.', schema: {type: string}}
    Deliver-At: {name: Deliver-At, in: header, description: 'Delivers the records at a time in RFC 3339, or in epoch milliseconds.', schema: {type: string}}
    Deliver-Id: {name: Deliver-Id, in: header, description: The id of a single scheduled record. It replaces a pending record with that id., schema: {type: string}}
    deliver_after: {name: deliver_after, in: query, description: The same as Deliver-After., schema: {type: string}}
    deliver_at: {name: deliver_at, in: query, description: The same as Deliver-At., schema: {type: string}}
    deliver_id: {name: deliver_id, in: query, description: The same as Deliver-Id., schema: {type: string}}
    dry_run:
      name: dry_run
      in: query
      description: Validate the request and return its plan, with a plan_id, without applying it.
      schema: {type: boolean}
    plan_id:
      name: plan_id
      in: query
      description: Apply exactly the plan of this dry run. Fails with 409 if the target has changed.
      schema: {type: string}
    new_topic:
      name: new_topic
      in: query
      description: In a dry run, validates the request although its topic does not exist yet.
      schema: {type: boolean}
    force:
      name: force
      in: query
      description: Applies a change that would remove the last administrator, or that a mirror could undo.
      schema: {type: boolean}
    create_only:
      name: create_only
      in: query
      description: Fails if the user exists.
      schema: {type: boolean}
    async:
      name: async
      in: query
      description: Responds before the write is confirmed.
      schema: {type: boolean}
    value:
      name: value
      in: query
      description: Another name for value_format.
      schema: {type: string}
    last_event_id:
      name: last_event_id
      in: query
      description: A resume token, which takes precedence over from.
      schema: {type: string}
    batch:
      name: batch
      in: query
      description: The maximum number of records that a stream sends at once.
      schema: {type: integer}
    credit:
      name: credit
      in: query
      description: How many records the WebSocket sends before it needs a credit frame.
      schema: {type: integer}
    envelope:
      name: envelope
      in: query
      description: Each frame is a RecordEnvelope instead of a value.
      schema: {type: boolean}
    timeout:
      name: timeout
      in: query
      description: With a REST proxy's media type, how many milliseconds to wait for a record.
      schema: {type: integer}
    from:
      name: from
      in: query
      description: earliest, latest, -N for the last N records of each partition, a time, a duration such as 10m, or a resume token.
      schema: {type: string}
    to:
      name: to
      in: query
      description: The exclusive end position, as a time, a duration or a resume token.
      schema: {type: string}
    partition:
      name: partition
      in: query
      description: A comma-separated list of partitions.
      schema: {type: string}
    limit:
      name: limit
      in: query
      description: The maximum number of records.
      schema: {type: integer, format: int32}
    filter:
      name: filter
      in: query
      description: Search text, key=K, key_prefix=P, header.NAME=V, or a JSON Pointer with =, !=, <, <=, > or >= and a value. For a list of values, write in (a, b) instead of =, or not in (a, b) instead of !=.
      schema: {type: array, items: {type: string}}
    search:
      name: search
      in: query
      description: Like filter, but ends at the current end of the log and reports progress.
      schema: {type: array, items: {type: string}}
    key_format:
      name: key_format
      in: query
      description: The representation of keys. By default, a key is a string unless it is a JSON object or array.
      schema: {type: string, enum: [auto, json, string, base64, int, long]}
    value_format:
      name: value_format
      in: query
      description: The representation of values. By default, a value is JSON or a string, as it was written.
      schema: {type: string, enum: [auto, json, string, base64, int, long]}
    decoded:
      name: decoded
      in: query
      description: With base64, adds key_json and value_json for data that has a schema.
      schema: {type: boolean}
    isolation:
      name: isolation
      in: query
      description: committed (default) excludes records of open and aborted transactions.
      schema: {type: string, enum: [committed, uncommitted]}
    format:
      name: format
      in: query
      description: cloudevents returns each record as a CloudEvent.
      schema: {type: string, enum: [records, cloudevents]}
    group:
      name: group
      in: query
      description: Read as a member of this consumer group. A stream or WebSocket also needs ack.
      schema: {type: string}
    ack:
      name: ack
      in: query
      description: What commits a member's records. Required for a stream or WebSocket with group. With manual it is an acknowledgement, and with sent writing them to the connection. With auto it is a WebSocket's pong, or as with sent on an HTTP stream. Only manual loses no unprocessed record.
      schema: {type: string, enum: [auto, manual, sent]}
    window:
      name: window
      in: query
      description: How many records a stream with ack=manual sends beyond the newest acknowledged one (default 1000).
      schema: {type: integer}
    on_slow:
      name: on_slow
      in: query
      description: What a stream does when the client falls behind.
      schema: {type: string, enum: [block, skip, close]}
    on_reset:
      name: on_reset
      in: query
      description: Where a stream continues if its position is no longer in the log.
      schema: {type: string, enum: [earliest, latest, close]}
    Idempotency-Key:
      name: Idempotency-Key
      in: header
      description: Makes the request safe to retry. A retry gets the original response, with the header Idempotency-Replayed.
      schema: {type: string}
    acks:
      name: acks
      in: query
      description: The required acknowledgements (default all). With 0, the response has no offset.
      schema: {type: string, enum: [all, '1', '0']}
    timestamp:
      name: timestamp
      in: query
      description: The record's time, in epoch milliseconds or ISO 8601.
      schema: {type: string}
    value_schema_id:
      name: value_schema_id
      in: query
      description: The schema that encodes the value.
      schema: {type: integer, format: int32}
    If-Match:
      name: If-Match
      in: header
      description: Write only if the record still has this ETag. * matches any record.
      schema: {type: string}
    If-None-Match:
      name: If-None-Match
      in: header
      description: '* writes only if the key has no record.'
      schema: {type: string}
  schemas:
    JsonValue: {description: Any JSON value.}
    StreamAck:
      type: object
      required: [receipts]
      properties:
        receipts: {type: array, items: {type: string}}
    TopicRecord:
      type: object
      description: A key, value or header is JSON, a string, or an object with the field base64. A repeated header is an array.
      required: [topic, partition, offset, timestamp, key, value, headers]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestamp: {type: string, format: date-time}
        key: {$ref: '#/components/schemas/JsonValue'}
        value: {$ref: '#/components/schemas/JsonValue'}
        headers: {type: object, additionalProperties: {$ref: '#/components/schemas/JsonValue'}}
        header_list: {type: array, items: {type: array, items: {$ref: '#/components/schemas/JsonValue'}}}
        receipt: {type: string, description: Only in a stream with ack=manual.}
        key_schema_id: {type: integer, format: int32}
        value_schema_id: {type: integer, format: int32}
        key_format: {type: string, enum: [json], description: Present if the key is JSON that resembles bytes.}
        value_format: {type: string, enum: [json], description: Present if the value is JSON that resembles text or bytes.}
        key_json: {$ref: '#/components/schemas/JsonValue'}
        value_json: {$ref: '#/components/schemas/JsonValue'}
        decode_error: {type: string}
    RecordPage:
      type: object
      description: Pass next as from to read the following page.
      required: [records, next]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}
        next: {type: string}
        searched: {$ref: '#/components/schemas/SearchProgress'}
    SearchProgress:
      type: object
      required: [records, total, bytes, found, partitions, reason]
      properties:
        records: {type: integer, format: int64}
        total: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        found: {type: integer, format: int64}
        partitions: {type: array, items: {type: integer, format: int32}}
        reason: {type: string}
    StreamNotice:
      type: object
      description: A line of a stream that is not a record, such as progress or an error.
      required: [type]
      properties:
        type: {type: string}
        next: {type: string}
        error: {$ref: '#/components/schemas/RecordError'}
      additionalProperties: true
    CloudEvent:
      type: object
      required: [specversion, id, source, type]
      properties:
        specversion: {type: string}
        id: {type: string}
        source: {type: string}
        type: {type: string}
        time: {type: string, format: date-time}
        subject: {type: string}
        datacontenttype: {type: string}
        dataschema: {type: string}
        data: {$ref: '#/components/schemas/JsonValue'}
        data_base64: {type: string}
      additionalProperties: true
    AppendedRecord:
      type: object
      required: [topic, partition, timestamp]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestamp: {type: string, format: date-time}
        warning: {type: string, description: 'For a tombstone in a topic that is not compacted, where it removes no record.'}
    ScheduledRecord:
      type: object
      description: A record that is delivered later.
      required: [topic, id, deliver_at]
      properties:
        topic: {type: string}
        id: {type: string}
        deliver_at: {type: string, format: date-time}
    CommittedRecord:
      anyOf:
      - {$ref: '#/components/schemas/AppendedRecord'}
      - {$ref: '#/components/schemas/ScheduledRecord'}
    RecordResult:
      type: object
      description: The position of a record, its id and time if it is scheduled, or why it was rejected.
      properties:
        id: {type: string}
        deliver_at: {type: string, format: date-time}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        timestamp: {type: string, format: date-time}
        error: {$ref: '#/components/schemas/RecordError'}
    RecordError:
      type: object
      required: [error_code, message, retryable]
      properties:
        error_code: {type: integer, format: int32}
        message: {type: string}
        retryable: {type: boolean}
    BatchResults:
      type: object
      required: [results, ok, failed]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/RecordResult'}}
        ok: {type: integer, format: int32}
        failed: {type: integer, format: int32}
    RecordCheck:
      type: object
      required: [dry_run, rows]
      properties:
        dry_run: {type: boolean}
        rows: {type: integer, format: int32}
    CsvPreview:
      type: object
      required: [dry_run, rows, has_schema, columns, records]
      properties:
        dry_run: {type: boolean}
        rows: {type: integer, format: int64}
        has_schema: {type: boolean}
        columns:
          type: array
          items:
            type: object
            required: [name, type, nullable, note]
            properties:
              name: {type: string}
              type: {type: string, enum: [string, boolean, integer, decimal, date, timestamp, local_timestamp]}
              nullable: {type: boolean}
              note: {type: [string, 'null']}
        suggested_schema:
          type: object
          required: [schema_type, schema, notes]
          properties:
            schema_type: {type: string, enum: [AVRO, JSON]}
            schema: {type: string}
            notes: {type: array, items: {type: string}}
        records:
          type: array
          items:
            type: object
            required: [line, key, value]
            properties:
              line: {type: integer, format: int64}
              key: {type: [string, 'null']}
              value: {$ref: '#/components/schemas/JsonValue'}
    StreamSummary:
      type: object
      required: [summary]
      properties:
        summary:
          type: object
          required: [ok, failed]
          properties:
            ok: {type: integer, format: int64}
            failed: {type: integer, format: int64}
    OmittedResults:
      type: object
      description: Stands for consecutive lines of an upload whose results were not kept.
      required: [omitted]
      properties:
        omitted:
          type: object
          required: [ok, failed]
          properties:
            ok: {type: integer, format: int64}
            failed: {type: integer, format: int64}
    UploadResult:
      anyOf:
      - {$ref: '#/components/schemas/RecordResult'}
      - {$ref: '#/components/schemas/StreamSummary'}
      - {$ref: '#/components/schemas/OmittedResults'}
    RecordEnvelope:
      type: object
      description: A record with its options. A transaction requires topic. A null value is a tombstone.
      properties:
        topic: {type: string}
        key: {$ref: '#/components/schemas/JsonValue'}
        value: {$ref: '#/components/schemas/JsonValue'}
        headers: {type: object, additionalProperties: {$ref: '#/components/schemas/JsonValue'}}
        header_list: {type: array, items: {type: array, items: {$ref: '#/components/schemas/JsonValue'}}}
        partition: {type: [integer, 'null'], format: int32}
        timestamp: {type: [string, integer, 'null']}
        deliver_after: {type: [string, 'null'], description: 'Delivers the record after a duration, such as 10m.'}
        deliver_at: {type: [string, integer, 'null'], description: Delivers the record at a time.}
        deliver_id: {type: [string, 'null'], description: Replaces the pending record with this id. Generated by default.}
        key_format: {type: string, enum: [auto, json, string, base64, int, long]}
        value_format: {type: string, enum: [auto, json, string, base64, int, long]}
    AtomicWrite:
      type: object
      description: offsets maps each consumer group to the offsets of its last processed records.
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/RecordEnvelope'}}
        offsets:
          type: object
          additionalProperties: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}
    PartitionOffset:
      type: object
      required: [topic, partition, offset]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
        metadata: {type: string}
