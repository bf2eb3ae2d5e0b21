// Generated from /openapi.json and /asyncapi.json by ClientTypesTest. Do not edit.

/** Commits the last processed offset of each partition. */
export type AckFrame = {
  type: "ack";
  id?: string;
  offsets: Array<PartitionOffset>;
};

/** The offsets are committed. */
export type AckedFrame = {
  type: "acked";
  id?: string;
  offsets: Array<PartitionOffset>;
};

export type AppendedRecord = {
  topic: string;
  partition: number;
  offset?: number | bigint;
  timestamp: string;
  /** For a tombstone in a topic that is not compacted, where it removes no record. */
  warning?: string;
};

/** A change of a group member's partitions. */
export type AssignmentFrame = {
  type: "assigned" | "revoked";
  id?: string;
  partitions: Array<TopicPartition>;
};

/** Authenticates the connection, or replaces its token with one of the same user and scope. */
export type AuthFrame = {
  type: "auth";
  id?: string;
  token: string;
};

export type BatchResults = {
  results: Array<RecordResult>;
  ok: number;
  failed: number;
};

export type ClientFrame = SubscribeFrame | CreditFrame | AckFrame | SeekFrame | ControlFrame | AuthFrame | ProduceFrame | TransactionFrame | WatchLagFrame | QueueSubscribeFrame | QueueAckFrame | NackFrame | RejectFrame | RenewFrame;

export type CloudEvent = {
  specversion: string;
  id: string;
  source: string;
  type: string;
  time?: string;
  subject?: string;
  datacontenttype?: string;
  dataschema?: string;
  data?: JsonValue;
  data_base64?: string;
  [field: string]: unknown;
};

/** The transaction is committed. */
export type CommittedFrame = {
  type: "committed";
  id?: string;
  /** An earlier attempt with the idempotency key has written the records. */
  replayed?: boolean;
  results: Array<CommittedRecord>;
};

export type CommittedRecord = AppendedRecord | ScheduledRecord;

/** A command without arguments. */
export type ControlFrame = {
  type: "pause" | "resume" | "unsubscribe" | "ping";
  id?: string;
};

/** Allows the gateway to send more. */
export type CreditFrame = {
  type: "credit";
  id?: string;
  records?: number;
  bytes?: number;
};

export type DataFormat = "auto" | "json" | "string" | "base64" | "int" | "long";

export type DataFormats = {
  key?: DataFormat;
  value?: DataFormat;
};

/** A command or a subscription failed. */
export type ErrorFrame = {
  type: "error";
  id?: string;
  error_code: number;
  status: number;
  title: string;
  detail: string;
  retryable: boolean;
};

/** One record, on /topics/{topic}/ws with format=cloudevents and without batch. */
export type EventFrame = {
  type: "record";
  topic: string;
  partition: number;
  offset: number | bigint;
  event: CloudEvent;
};

/** A record in the format cloudevents. */
export type EventRecord = {
  topic: string;
  partition: number;
  offset: number | bigint;
  event: CloudEvent;
};

/** The gateway is shutting down, and will close the connection with 1001. */
export type GoingAwayFrame = {
  type: "going_away";
  reconnect_after_ms: number;
};

/** Any JSON value. */
export type JsonValue = unknown;

/** The lag of a group. It has partitions if the subscription names the group. */
export type LagFrame = {
  type: "lag";
  id?: string;
  group: string;
  state: string;
  members: number;
  lag: number | bigint;
  lag_seconds: number | null;
  partitions?: Array<{
    topic: string;
    partition: number;
    committed: number | bigint | null;
    start: number | bigint;
    end: number | bigint;
    lag: number | bigint;
    lag_seconds: number | null;
  }>;
};

/** Releases records of a queue for another attempt. */
export type NackFrame = {
  type: "nack";
  id?: string;
  receipts: Array<string>;
  delay_ms?: number;
  reason?: string;
};

export type PartitionOffset = {
  topic: string;
  partition: number;
  offset: number | bigint;
  metadata?: string;
};

export type PendingPage = {
  topic: string;
  /** All records, including overdue and failed ones. */
  pending: number | bigint;
  /** Those that have not failed, and are more than 10 seconds late. */
  overdue: number | bigint;
  failed: number | bigint;
  /** Why no records are delivered. */
  problem: string | null;
  records: Array<PendingRecord>;
  next: string | null;
};

export type PendingRecord = {
  id: string;
  deliver_at: string;
  state: "pending" | "failed";
  error: string | null;
  /** Only if the request has chosen one. */
  partition?: number;
  key?: JsonValue;
  value?: JsonValue;
  headers?: Record<string, JsonValue>;
  header_list?: Array<Array<JsonValue>>;
  key_schema_id?: number;
  value_schema_id?: number;
  /** Present if the key is JSON that resembles bytes. */
  key_format?: "json";
  /** Present if the value is JSON that resembles text or bytes. */
  value_format?: "json";
  decode_error?: string;
};

/** An error, as in RFC 9457. */
export type Problem = {
  type: string;
  title: string;
  status: number;
  detail: string;
  instance: string;
  error_code: number;
  message: string;
  retryable: boolean;
};

/** Writes records to a topic. */
export type ProduceFrame = {
  type: "produce";
  id?: string;
  /** Makes the frame safe to repeat. */
  idempotency_key?: string;
  topic: string;
  records: Array<RecordEnvelope>;
  acks?: "all" | "1" | "0" | 1 | 0;
};

/** One result for each record. */
export type ProducedFrame = {
  type: "produced";
  id?: string;
  /** An earlier attempt with the idempotency key has written the records. */
  replayed?: boolean;
  results: Array<RecordResult>;
};

/** Finishes records of a queue. */
export type QueueAckFrame = {
  type: "ack";
  id?: string;
  receipts: Array<string>;
};

/** Starts a queue worker. */
export type QueueSubscribeFrame = {
  type: "subscribe";
  id?: string;
  group_type: "share";
  topics: Array<string>;
  group: string;
  lock_ms?: number;
  format?: DataFormats;
  credit?: number;
  /** The maximum number of unsettled records. */
  limit?: number;
};

/** A record with its options. A transaction requires topic. A null value is a tombstone. */
export type RecordEnvelope = {
  topic?: string;
  key?: JsonValue;
  value?: JsonValue;
  headers?: Record<string, JsonValue>;
  header_list?: Array<Array<JsonValue>>;
  partition?: number | null;
  timestamp?: string | number | null;
  /** Delivers the record after a duration, such as 10m. */
  deliver_after?: string | null;
  /** Delivers the record at a time. */
  deliver_at?: string | number | null;
  /** Replaces the pending record with this id. Generated by default. */
  deliver_id?: string | null;
  key_format?: "auto" | "json" | "string" | "base64" | "int" | "long";
  value_format?: "auto" | "json" | "string" | "base64" | "int" | "long";
};

export type RecordError = {
  error_code: number;
  message: string;
  retryable: boolean;
};

/** One record, on /topics/{topic}/ws without batch. */
export type RecordFrame = {
  type: "record";
  topic: string;
  partition: number;
  offset: number | bigint;
  timestamp: string;
  key: JsonValue;
  value: JsonValue;
  headers: Record<string, JsonValue>;
  header_list?: Array<Array<JsonValue>>;
  key_schema_id?: number;
  value_schema_id?: number;
  key_json?: JsonValue;
  value_json?: JsonValue;
  /** Present if the key is JSON that resembles bytes. */
  key_format?: "json";
  /** Present if the value is JSON that resembles text or bytes. */
  value_format?: "json";
  decode_error?: string;
};

/** The position of a record, its id and time if it is scheduled, or why it was rejected. */
export type RecordResult = {
  id?: string;
  deliver_at?: string;
  partition?: number;
  offset?: number | bigint;
  timestamp?: string;
  error?: RecordError;
};

/** Records, and the position after them. It is empty if a filter has skipped records. A queue has no position. */
export type RecordsFrame = {
  type: "records";
  id?: string;
  records: Array<TopicRecord | WorkQueueRecord | EventRecord>;
  resume?: string;
};

/** Dead-letters records of a queue. */
export type RejectFrame = {
  type: "reject";
  id?: string;
  receipts: Array<string>;
  reason?: string;
};

/** Restarts the locks of records. */
export type RenewFrame = {
  type: "renew";
  id?: string;
  receipts: Array<string>;
  lock_ms?: number;
};

/** The position is no longer in the log. */
export type ResetFrame = {
  type: "reset";
  id?: string;
  reason: "out_of_range" | "topic_recreated";
  topic: string;
  partition: number;
  from: number | bigint;
  to: number | bigint;
};

/** A record that is delivered later. */
export type ScheduledRecord = {
  topic: string;
  id: string;
  deliver_at: string;
};

/** Moves a subscription. */
export type SeekFrame = {
  type: "seek";
  id?: string;
  from?: StartPosition;
  resume?: string;
};

export type ServerFrame = SubscribedFrame | RecordFrame | EventFrame | RecordsFrame | AssignmentFrame | AckedFrame | SettledFrame | SignalFrame | SkippedFrame | ResetFrame | ProducedFrame | CommittedFrame | LagFrame | WarningFrame | ErrorFrame | GoingAwayFrame;

/** One result for each receipt of a queue command. */
export type SettledFrame = {
  type: "acked" | "nacked" | "rejected" | "renewed";
  id?: string;
  results: Array<WorkQueueResult>;
};

/** A response without data, or caught_up when a subscription first reaches the end of the log. */
export type SignalFrame = {
  type: "unsubscribed" | "pong" | "authenticated" | "caught_up";
  id?: string;
};

/** The client was too slow, with on_slow skip. */
export type SkippedFrame = {
  type: "skipped";
  id?: string;
  topic: string;
  partition: number;
  count: number | bigint;
};

/** earliest, latest, table, -N, a time, a duration, a resume token, or offsets by topic and partition. */
export type StartPosition = string | number | {
  offsets: Record<string, Record<string, number | bigint>>;
};

/** Starts a subscription, alone or in a consumer group. */
export type SubscribeFrame = {
  type: "subscribe";
  id?: string;
  topics: Array<string>;
  partitions?: Array<number>;
  from?: StartPosition;
  /** A resume token. It takes precedence over from. */
  resume?: string;
  group?: string;
  /** Required with a consumer group. Only manual loses no unprocessed record. */
  ack?: "auto" | "manual" | "sent";
  format?: DataFormats | "records" | "cloudevents";
  filter?: string | Array<string> | Record<string, unknown>;
  credit?: number | {
    records?: number;
    bytes?: number;
  };
  batch?: {
    max?: number;
  };
  on_slow?: "block" | "skip" | "close";
  on_reset?: "earliest" | "latest" | "close";
  isolation?: "committed" | "uncommitted";
};

/** The response to subscribe. It has partitions and resume, or a group. */
export type SubscribedFrame = {
  type: "subscribed";
  id?: string;
  partitions?: Array<{
    topic: string;
    partition: number;
    position: number | bigint;
    end?: number | bigint;
  }>;
  resume?: string;
  group?: string;
  member?: string;
  /** Identifies the subscription in the binary frames of bin.v1.taffrail.io. */
  number?: number;
};

export type TopicPartition = {
  topic: string;
  partition: number;
};

/** A key, value or header is JSON, a string, or an object with the field base64. A repeated header is an array. */
export type TopicRecord = {
  topic: string;
  partition: number;
  offset: number | bigint;
  timestamp: string;
  key: JsonValue;
  value: JsonValue;
  headers: Record<string, JsonValue>;
  header_list?: Array<Array<JsonValue>>;
  /** Only in a stream with ack=manual. */
  receipt?: string;
  key_schema_id?: number;
  value_schema_id?: number;
  /** Present if the key is JSON that resembles bytes. */
  key_format?: "json";
  /** Present if the value is JSON that resembles text or bytes. */
  value_format?: "json";
  key_json?: JsonValue;
  value_json?: JsonValue;
  decode_error?: string;
};

/** Writes records and commits offsets atomically. */
export type TransactionFrame = {
  type: "transaction";
  id?: string;
  /** Makes the frame safe to repeat. */
  idempotency_key?: string;
  records?: Array<RecordEnvelope>;
  offsets?: Record<string, Array<PartitionOffset>>;
};

/** A member with ack auto has sent no pong. It still receives records, but they are not committed. */
export type WarningFrame = {
  type: "warning";
  id?: string;
  reason: "no_pong";
  detail: string;
};

/** Subscribes to the lag of a group, or of all groups. */
export type WatchLagFrame = {
  type: "lag";
  id?: string;
  group?: string;
};

export type WorkQueueRecord = {
  topic: string;
  partition: number;
  offset: number | bigint;
  timestamp: string;
  key: JsonValue;
  value: JsonValue;
  headers: Record<string, JsonValue>;
  header_list?: Array<Array<JsonValue>>;
  key_schema_id?: number;
  value_schema_id?: number;
  key_json?: JsonValue;
  value_json?: JsonValue;
  /** Present if the key is JSON that resembles bytes. */
  key_format?: "json";
  /** Present if the value is JSON that resembles text or bytes. */
  value_format?: "json";
  decode_error?: string;
  receipt: string;
  delivery_count: number;
  locked_until: string;
};

export type WorkQueueResult = {
  receipt: string;
  status: "ok" | "already_finished" | "failed";
  error?: RecordError;
};

export type WorkQueueResults = {
  results: Array<WorkQueueResult>;
};
