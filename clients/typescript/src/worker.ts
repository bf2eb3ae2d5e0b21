import type { WorkQueueRecord } from "./api.js";
import type { Connection } from "./connection.js";
import { requireRange } from "./errors.js";
import type { Gateways } from "./gateways.js";
import { keepLock } from "./lock.js";
import { connections } from "./reconnect.js";
import { formats, ID, type ReadOptions } from "./records.js";
import { type Settlement, Settlements } from "./settlements.js";

const LOCK_MS_MAX = 12 * 3_600_000;
const DELAY_MS_MAX = 7 * 24 * 3_600_000;
const REASON_LENGTH_MAX = 500;
/** The error code does not distinguish a deleted queue from a subscription that a stopping gateway has ended. */
const QUEUE_DELETED_TITLE = "Group not found";

export type Job<V = unknown> = Omit<WorkQueueRecord, "value"> & { value: V };

/** Returning acknowledges the job, and throwing releases it with the error's message as the reason. The signal is aborted if the job's lock is lost. */
export type JobHandler<V = unknown> = (job: Job<V>, lock: AbortSignal) => unknown;

export interface WorkOptions<V = unknown> extends ReadOptions {
  /** How many jobs run at a time. The default is 1. */
  concurrency?: number;
  /** How long a job stays locked after its worker has failed. The default is 30,000. */
  lockMs?: number;
  /** Called when the handler throws or a job cannot be settled. The default is `console.error`. */
  onError?: (error: unknown, job: Job<V>) => void;
}

/** Throw it from a handler to dead-letter the job. */
export class RejectJob extends Error {
  override name = "RejectJob";
}

/** Throw it from a handler to retry the job after this delay of up to 7 days, instead of the group's backoff. */
export class RetryJob extends Error {
  override name = "RetryJob";

  constructor(
    readonly delayMs: number,
    reason = `retry after ${delayMs} ms`,
  ) {
    super(reason);
    requireRange("delayMs", delayMs, 0, DELAY_MS_MAX);
  }
}

/** The message of whatever a handler has thrown, without the half of a character that truncation can leave. */
function reasonOf(error: unknown): string | undefined {
  const message: unknown = (error as Error | undefined)?.message ?? error;
  return typeof message === "string" ? message.slice(0, REASON_LENGTH_MAX).replace(/\p{Cs}/gu, "") : undefined;
}

/** @internal */
export async function work<V>(
  gateways: Gateways,
  topic: string,
  group: string,
  handler: JobHandler<V>,
  options: WorkOptions<V>,
): Promise<void> {
  if (typeof handler !== "function") throw new TypeError(`the handler is ${typeof handler}: pass a function`);
  const concurrency = requireRange("concurrency", options.concurrency ?? 1, 1, 1000);
  const lockMs = requireRange("lockMs", options.lockMs ?? 30_000, 100, LOCK_MS_MAX);
  const onError =
    options.onError ??
    ((error, job) => console.error(`job ${job.topic}-${job.partition}@${job.offset} failed:`, error));
  const settlements = new Settlements(gateways, topic, group);
  const running = new Set<Promise<void>>();
  let current: Connection | undefined;

  async function run(job: Job<V>, connection: Connection): Promise<void> {
    const receipts = [job.receipt];
    const finished = new AbortController();
    const lock = new AbortController();
    const renew = () => settlements.settle({ type: "renew", receipts, lock_ms: lockMs });
    void keepLock(renew, lockMs, connection.closed, finished.signal).then((error) => error && lock.abort(error));
    let settlement: Settlement = { type: "ack", receipts };
    const errors: unknown[] = [];
    try {
      await handler(job, lock.signal);
    } catch (error) {
      const failure = { receipts, reason: reasonOf(error) };
      if (error instanceof RejectJob) settlement = { type: "reject", ...failure };
      else settlement = { type: "nack", ...failure, delay_ms: error instanceof RetryJob ? error.delayMs : undefined };
      if (!(error instanceof RejectJob || error instanceof RetryJob)) errors.push(error);
    }
    finished.abort();
    await settlements.settle(settlement).catch((error) => errors.push(error));
    for (const error of errors) onError(error, job);
  }

  try {
    for await (const connection of connections(gateways, options.signal)) {
      settlements.use((current = connection));
      const { intercept } = connection;
      let isDeleted = false;
      connection.intercept = (frame) => {
        isDeleted ||= frame.type === "error" && frame.title === QUEUE_DELETED_TITLE;
        return intercept!(frame);
      };
      // Jobs of an earlier connection keep their slots.
      const credit = concurrency - running.size;
      connection.send({
        type: "subscribe",
        id: ID,
        group_type: "share",
        topics: [topic],
        group,
        lock_ms: lockMs,
        format: formats(options),
        credit,
      });
      for (let frame; (frame = await connection.next());) {
        if (frame.type !== "records") continue;
        for (const job of frame.records as Job<V>[]) {
          const done: Promise<void> = run(job, connection).finally(() => {
            running.delete(done);
            if (!options.signal?.aborted) current?.send({ type: "credit", id: ID, records: 1 });
          });
          running.add(done);
        }
      }
      // A subscription cannot recreate a deleted queue, so reconnecting would not help.
      if (isDeleted && !options.signal?.aborted) throw connection.error;
      if (options.signal?.aborted) {
        // Closing the connection would release the jobs in progress.
        connection.send({ type: "pause", id: ID });
        await Promise.allSettled(running);
      }
    }
  } finally {
    await Promise.allSettled(running);
  }
}
