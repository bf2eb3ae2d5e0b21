import type { CommittedRecord, SubscribeFrame, TopicRecord } from "./api.js";
import { bufferSize, creditFor, type StreamOptions } from "./credit.js";
import { PositionLostError, type Reset } from "./errors.js";
import type { Gateways } from "./gateways.js";
import { HeldRecord } from "./held-record.js";
import { Membership } from "./membership.js";
import type { AddressedRecord } from "./new-record.js";
import { connections } from "./reconnect.js";
import { type ConsumedRecord, formats, ID } from "./records.js";
import { sleep, within } from "./timing.js";

/** How long a group member processes buffered records before it lets the event loop run. */
const BUSY_MS_MAX = 100;

export interface SubscribeOptions extends StreamOptions {
  /** `latest` (the default), `earliest`, `-100`, a time, a duration such as `10m`, or a saved `position`. */
  from?: string;
  partitions?: number[];
  /** Joins a consumer group. A record is committed when the loop requests the next one. */
  group?: string;
  isolation?: SubscribeFrame["isolation"];
  /** Continues at the earliest record after the position was lost. Without it, the loop throws `PositionLostError`. */
  onReset?: (reset: Reset) => void;
  /** Called once, when the loop has reached the end of the log. */
  onCaughtUp?: () => void;
}

/** Matches a partition's offset in a resume token, and the text before it. */
const offsetIn = ({ topic, partition }: TopicRecord) =>
  new RegExp(`((?:^|;)${topic.replaceAll(".", "\\.")}(?=[@:])[^;]*?[:,]${partition}=)(\\d+)`);

/** The last offset before the partition's next record. */
function lastCovered(record: TopicRecord, next: TopicRecord | undefined, resume: string | undefined): number | bigint {
  const end = next?.offset ?? offsetIn(record).exec(resume ?? "")?.[2];
  return end === undefined ? record.offset : BigInt(end) - 1n;
}

/** The records of some topics, for one `for await` loop. It connects when the loop starts. */
export class Subscription<V = unknown> implements AsyncIterable<ConsumedRecord<V>> {
  readonly #records: AsyncGenerator<ConsumedRecord<V>, void>;
  #resume: string | undefined;
  /** The next record of the frame in progress. Without one, `#resume` is exact. */
  #next: TopicRecord | undefined;
  #held: HeldRecord | undefined;

  /** @internal */
  constructor(gateways: Gateways, topics: string[], options: SubscribeOptions) {
    // A saved position stays valid until a record has been received.
    if (!options.group && String(options.from).includes("=")) this.#resume = options.from;
    this.#records = this.#read(gateways, topics, options, bufferSize(options));
  }

  [Symbol.asyncIterator](): AsyncGenerator<ConsumedRecord<V>, void> {
    return this.#records;
  }

  /** The position after the last record that the loop has received. Pass it as `from` to continue later. */
  get position(): string | undefined {
    const record = this.#next;
    if (!record) return this.#resume;
    // A frame has records of one partition.
    return this.#resume?.replace(offsetIn(record), (_, before: string) => `${before}${record.offset}`);
  }

  /** Commits the current record of a group member, and waits for the confirmation. Call it before `break`. */
  async commit(): Promise<void> {
    return this.#current().commit();
  }

  /**
   * Writes the results of a group member's current record and commits that record, atomically and so exactly once.
   * Resolves with null if a rebalance or a failure has interrupted it. Continue the loop then: the group delivers the
   * record again unless the transaction was committed.
   */
  async transaction(
    records: readonly AddressedRecord[],
    options: Record<string, never> = {},
  ): Promise<CommittedRecord[] | null> {
    if (Object.keys(options).length > 0)
      throw new TypeError(`unknown option "${Object.keys(options)[0]}": pass only the records`);
    return this.#current().transact(records);
  }

  #current(): HeldRecord {
    if (!this.#held)
      throw new TypeError("there is nothing to commit: call this in a loop over a subscription with a group");
    return this.#held;
  }

  async *#read(
    gateways: Gateways,
    topics: string[],
    options: SubscribeOptions,
    buffer: number,
  ): AsyncGenerator<ConsumedRecord<V>, void> {
    const { signal, partitions, group, filter, isolation, onReset } = options;
    let { from: start, onCaughtUp } = options;
    let pausedAtMs = performance.now();
    for await (const connection of connections(gateways, signal)) {
      const member = group ? new Membership(connection) : undefined;
      const consumed = creditFor(connection, buffer);
      const ack = member && "manual";
      connection.send({
        type: "subscribe",
        id: ID,
        topics,
        partitions,
        from: start,
        resume: this.#resume,
        group,
        ack,
        filter,
        isolation,
        format: formats(options),
        credit: buffer,
      });
      // A member stays connected to commit the record in progress.
      if (!member) signal?.addEventListener("abort", () => connection.close(), { signal: connection.closed });
      try {
        for (let frame; (frame = await connection.next());) {
          // A later token is not adopted here: it would hide a reset whose frame is lost with the connection.
          if (frame.type === "subscribed") this.#resume ??= frame.resume;
          // The start is committed now. A partition without a commit is therefore new, and has only later records.
          if (frame.type === "assigned" && (start ?? "latest") === "latest") start = "earliest";
          if (frame.type === "caught_up") {
            onCaughtUp?.();
            onCaughtUp = undefined;
          }
          if (frame.type === "reset") {
            const { reason, topic, partition, from, to } = frame;
            const reset = { reason, topic, partition, from, to };
            if (!onReset) throw new PositionLostError(reset);
            onReset(reset);
          }
          if (frame.type !== "records") continue;
          const records = frame.records as TopicRecord[];
          const { resume } = frame;
          this.#resume = resume || this.#resume;
          for (const [index, record] of records.entries()) {
            if (member && !member.owns(record)) break;
            this.#next = records[index + 1];
            // Positions and commits include the markers after a record, whose deletion would look like a loss.
            const held = member && new HeldRecord(member, group!, record, lastCovered(record, this.#next, resume));
            this.#held = held;
            yield record as ConsumedRecord<V>;
            this.#held = undefined;
            if (held) await held.finish();
            // A loop without I/O would otherwise hold back commits and pongs until the gateway drops the member.
            if (member && performance.now() - pausedAtMs > BUSY_MS_MAX) {
              await sleep(0);
              pausedAtMs = performance.now();
            }
            if (signal?.aborted) return;
          }
          this.#next = undefined;
          consumed(records.length);
        }
      } finally {
        this.#held = undefined;
        if (member) await within(member.idle, gateways.silenceMs);
      }
    }
  }
}
