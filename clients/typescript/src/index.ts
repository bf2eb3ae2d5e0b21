import type { AppendedRecord, CommittedRecord, PendingRecord, ScheduledRecord } from "./api.js";
import { bufferSize } from "./credit.js";
import { type ClientOptions, Gateways, segment } from "./gateways.js";
import { randomId } from "./json.js";
import { type AddressedRecord, type NewRecord, recordsField } from "./new-record.js";
import { known } from "./options.js";
import { type ProduceOptions, Producer, requireKey } from "./producer.js";
import { readRow } from "./row.js";
import { cancel, delayed, type Delivery, pendingRecords } from "./schedule.js";
import { type SubscribeOptions, Subscription } from "./subscription.js";
import { type Support, support } from "./support.js";
import { type TableOptions, tableVersions } from "./table.js";
import { webhook, type WebhookHandle } from "./webhook.js";
import { type JobHandler, work, type WorkOptions } from "./worker.js";

export type * from "./api.js";
export type { Token, TokenSource } from "./credentials.js";
export {
  AuthenticationError,
  ConnectionError,
  InvalidRequestError,
  LockLostError,
  NotFoundError,
  PermissionError,
  PositionLostError,
  type Reset,
  TaffrailError,
} from "./errors.js";
export { ExactNumber, parseJson, stringifyJson } from "./json.js";
export type { ConsumedRecord } from "./records.js";
export type { DeliveryEvent, RecordPosition, RecordStatus, Replay, Since } from "./support.js";
export type { Attempt, Target, TargetHandle, TargetOptions, TargetQuery } from "./webhook.js";
export { type Job, RejectJob, RetryJob } from "./worker.js";
export type {
  AddressedRecord,
  ClientOptions,
  Delivery,
  JobHandler,
  NewRecord,
  ProduceOptions,
  SubscribeOptions,
  Subscription,
  Support,
  TableOptions,
  WebhookHandle,
  WorkOptions,
};

const PRODUCE = { idempotencyKey: 0 } as const;
const READ = { signal: 0, keyFormat: 0, valueFormat: 0 } as const;

/** A client of one cluster. It has connections only while a loop or a worker runs, so it needs no closing. */
export class Taffrail {
  readonly #gateways: Gateways;
  readonly #producer: Producer;

  /** @param urls the gateways, which are tried in this order */
  constructor(urls: string | readonly string[], options: ClientOptions = {}) {
    known(options, { token: 0, timeoutMs: 0, silenceMs: 0, onRetry: 0 });
    this.#gateways = new Gateways([urls].flat(), options);
    this.#producer = new Producer(this.#gateways);
  }

  /** Writes a record exactly once. Concurrent calls share requests, and are stored in their order. */
  produce(topic: string, record: NewRecord, options?: ProduceOptions): Promise<AppendedRecord>;
  /** Writes all of the records or none. */
  produce(topic: string, records: readonly NewRecord[], options?: ProduceOptions): Promise<AppendedRecord[]>;
  async produce(
    topic: string,
    records: NewRecord | readonly NewRecord[],
    options: ProduceOptions = {},
  ): Promise<AppendedRecord | AppendedRecord[]> {
    const results = await this.#producer.produce(topic, [records].flat(), known(options, PRODUCE));
    return Array.isArray(records) ? results : results[0]!;
  }

  /** Writes records to any topics, all or none, and exactly once. To commit an input too, use `Subscription.transaction`. */
  async transaction(records: readonly AddressedRecord[], options: ProduceOptions = {}): Promise<CommittedRecord[]> {
    const key = requireKey(known(options, PRODUCE).idempotencyKey) ?? randomId();
    const headers = { "Content-Type": "application/json", "Idempotency-Key": key };
    const body = `{${recordsField(records)}}`;
    if (records.length === 0) return [];
    return (await this.#gateways.post<{ results: CommittedRecord[] }>("transactions", body, headers)).results;
  }

  /** Delivers a record later, exactly once. Resolves when it is stored. */
  async schedule(
    topic: string,
    record: NewRecord,
    delivery: Delivery,
    options: ProduceOptions = {},
  ): Promise<ScheduledRecord> {
    known(delivery, { after: 0, at: 0, id: 0 });
    const [result] = await this.#producer.produce(topic, [delayed(record, delivery)], known(options, PRODUCE));
    return result as unknown as ScheduledRecord;
  }

  /** Yields the records that wait for their time: failed ones first, and then by time. */
  pending(topic: string): AsyncGenerator<PendingRecord, void> {
    return pendingRecords(this.#gateways, topic);
  }

  /** Resolves with true if the record will not be delivered, and with false if it is not pending. */
  cancel(topic: string, id: string): Promise<boolean> {
    return cancel(this.#gateways, topic, id);
  }

  /** Streams records, and reconnects without a gap. */
  subscribe<V = unknown>(topics: string | readonly string[], options: SubscribeOptions = {}): Subscription<V> {
    known(options, {
      ...READ,
      filter: 0,
      buffer: 0,
      from: 0,
      partitions: 0,
      group: 0,
      isolation: 0,
      onReset: 0,
      onCaughtUp: 0,
    });
    return new Subscription(this.#gateways, [topics].flat(), options);
  }

  /** Yields the rows of a compacted topic when they are loaded, and after each change. The map is updated in place. */
  table<V = unknown>(topic: string, options: TableOptions = {}): AsyncGenerator<ReadonlyMap<string, V>, void> {
    known(options, { ...READ, buffer: 0 });
    return tableVersions(this.#gateways, topic, options, bufferSize(options));
  }

  /** The value of a text key in a compacted topic, or undefined. It includes all transactions that were committed before. */
  get<V = unknown>(topic: string, key: string): Promise<V | undefined> {
    return readRow(this.#gateways, topic, key);
  }

  /** The records of an existing queue. */
  queue(topic: string, group: string): Support {
    return support(this.#gateways, `topics/${segment(topic)}/queues/${segment(group)}`);
  }

  /** The targets and records of an existing webhook. */
  webhook(topic: string, name: string): WebhookHandle {
    return webhook(this.#gateways, `topics/${segment(topic)}/webhooks/${segment(name)}`);
  }

  /** Processes a queue. Resolves when the signal is aborted and the jobs in progress have finished. */
  async work<V = unknown>(
    topic: string,
    group: string,
    handler: JobHandler<V>,
    options: WorkOptions<V> = {},
  ): Promise<void> {
    known(options, { ...READ, concurrency: 0, lockMs: 0, onError: 0 });
    return work(this.#gateways, topic, group, handler, options);
  }
}
