import type {
  CommittedFrame,
  CommittedRecord,
  ErrorFrame,
  PartitionOffset,
  ServerFrame,
  TopicPartition,
} from "./api.js";
import type { Connection } from "./connection.js";
import { errorOf, type TaffrailError } from "./errors.js";
import { stringifyJson } from "./json.js";
import { ID } from "./records.js";

const NOT_ASSIGNED = 409;
const TRANSACTION_ID = "t";
const nameOf = ({ topic, partition }: TopicPartition) => `${topic}:${partition}`;

/** @internal The commits of a group member on one connection. One is in flight, and later ones are merged. */
export class Membership {
  readonly #connection: Connection;
  readonly #due = new Map<string, PartitionOffset>();
  /** How often the partition of each record had been revoked when the record arrived. */
  readonly #epochs = new WeakMap<object, number>();
  readonly #revocations = new Map<string, number>();
  #inFlight: ((error?: TaffrailError) => void) | undefined;
  #onTransactionEnd: ((response?: CommittedFrame | ErrorFrame) => void) | undefined;
  #last: Promise<TaffrailError | undefined> = Promise.resolve(undefined);

  constructor(connection: Connection) {
    this.#connection = connection;
    connection.intercept = (frame) => this.#receive(frame);
    connection.closed.addEventListener("abort", () => {
      this.#inFlight?.(this.#closedError());
      this.#onTransactionEnd?.();
    });
  }

  /** False for a buffered record that another member, or the next connection, receives again. */
  owns(record: TopicPartition): boolean {
    return !this.#connection.closed.aborted && this.#epochs.get(record) === this.#epoch(record);
  }

  /** Resolves with the error if the commit fails. */
  commit(record: PartitionOffset): Promise<TaffrailError | undefined> {
    const { topic, partition, offset } = record;
    if (this.#due.size === 0) this.#last = this.#last.then(() => this.#send());
    this.#due.set(nameOf(record), { topic, partition, offset });
    return this.#last;
  }

  /**
   * Writes records and commits an offset, which the gateway allows only while this member owns its partition. Resolves
   * with null if it was not confirmed. The group's offset then decides whether the record is delivered again.
   */
  async transact(recordsField: string, group: string, last: PartitionOffset): Promise<CommittedRecord[] | null> {
    const head = stringifyJson({ type: "transaction", id: TRANSACTION_ID, offsets: { [group]: [last] } });
    this.#connection.send(`{${recordsField},${head.slice(1)}`);
    const response = await new Promise<CommittedFrame | ErrorFrame | undefined>(
      (resolve) => (this.#onTransactionEnd = resolve),
    );
    if (response?.type !== "error") return response?.results ?? null;
    const { status, detail, error_code, retryable } = response;
    const canRetry = retryable || status === NOT_ASSIGNED;
    const error = errorOf(status, detail, error_code, canRetry);
    if (!canRetry) throw error;
    // A new member starts at the committed offset, and the group fences this one's transaction if it is still running.
    this.#connection.close(error);
    return null;
  }

  /** Resolves when no commit is outstanding. */
  get idle(): Promise<unknown> {
    return this.#last;
  }

  #send(): Promise<TaffrailError | undefined> {
    const offsets = [...this.#due.values()];
    this.#due.clear();
    return new Promise((resolve) => {
      if (this.#connection.closed.aborted) return resolve(this.#closedError());
      this.#inFlight = resolve;
      this.#connection.send({ type: "ack", id: ID, offsets });
    });
  }

  #receive(frame: ServerFrame): boolean {
    if (frame.type === "records")
      for (const record of frame.records) this.#epochs.set(record, this.#epoch(record as TopicPartition));
    if (frame.type === "revoked")
      for (const partition of frame.partitions) this.#revocations.set(nameOf(partition), this.#epoch(partition) + 1);
    if ((frame.type === "committed" || frame.type === "error") && frame.id === TRANSACTION_ID) {
      this.#onTransactionEnd!(frame);
      return true;
    }
    const finish = this.#inFlight;
    // A commit that loses the race with a rebalance does not end the subscription.
    if (!finish || !(frame.type === "acked" || (frame.type === "error" && frame.status === NOT_ASSIGNED))) return false;
    this.#inFlight = undefined;
    finish(frame.type === "error" ? errorOf(frame.status, frame.detail, frame.error_code) : undefined);
    return true;
  }

  #epoch(partition: TopicPartition): number {
    return this.#revocations.get(nameOf(partition)) ?? 0;
  }

  #closedError(): TaffrailError {
    return this.#connection.error ?? errorOf(NOT_ASSIGNED, "the member has left the group");
  }
}
