import type { AppendedRecord, BatchResults } from "./api.js";
import { TaffrailError } from "./errors.js";
import type { Gateways } from "./gateways.js";
import { randomId } from "./json.js";
import { line, type NewRecord } from "./new-record.js";

export interface ProduceOptions {
  /** Makes the call safe to repeat, even after the program restarts. Such a call has its own request. */
  idempotencyKey?: string;
}

const BATCH_RECORDS_MAX = 1_000;
const BATCH_CHARACTERS_MAX = 500_000;

/** @internal */
export function requireKey(key: string | undefined): string | undefined {
  if (key !== undefined && (typeof key !== "string" || !/^[ -~]{1,255}$/.test(key)))
    throw new TypeError(`invalid idempotencyKey "${key}": use a string of 1 to 255 printable ASCII characters`);
  return key;
}

/** One call of `produce`. Its records are never split. */
interface Call {
  lines: string;
  count: number;
  key: string | undefined;
  deadlineMs: number;
  resolve(results: AppendedRecord[]): void;
  reject(error: unknown): void;
}

/** @internal Sends one request per topic at a time, which keeps records in order. Calls that arrive meanwhile form the next batch. */
export class Producer {
  readonly #gateways: Gateways;
  readonly #waiting = new Map<string, Call[]>();

  constructor(gateways: Gateways) {
    this.#gateways = gateways;
  }

  produce(
    topic: string,
    records: readonly NewRecord[],
    { idempotencyKey: key }: ProduceOptions,
  ): Promise<AppendedRecord[]> {
    return new Promise((resolve, reject) => {
      if (typeof topic !== "string" || !/^(?!\.\.?$)[\w.-]+$/.test(topic))
        throw new TypeError(`invalid topic name "${topic}": use letters, digits, ".", "_" and "-"`);
      requireKey(key);
      if (records.length === 0) return resolve([]);
      const call = {
        lines: records.map(line).join(""),
        count: records.length,
        key,
        deadlineMs: performance.now() + this.#gateways.timeoutMs,
        resolve,
        reject,
      };
      const calls = this.#waiting.get(topic);
      if (calls) calls.push(call);
      else void this.#drain(topic, [call]);
    });
  }

  async #drain(topic: string, calls: Call[]): Promise<void> {
    this.#waiting.set(topic, calls);
    // The calls of one synchronous loop share the first batch.
    await Promise.resolve();
    while (calls.length > 0) await this.#send(topic, calls.splice(0, batchLength(calls)));
    this.#waiting.delete(topic);
  }

  async #send(topic: string, calls: Call[]): Promise<void> {
    // The newest call has the latest deadline, and must not fail before it.
    const last = calls.at(-1)!;
    try {
      const headers = { "Content-Type": "application/x-ndjson", "Idempotency-Key": last.key ?? randomId() };
      const body = calls.map((call) => call.lines).join("");
      const { results } = await this.#gateways.post<BatchResults>(
        `topics/${topic}/records?mode=record`,
        body,
        headers,
        last.deadlineMs,
        calls.length === 1,
      );
      for (const call of calls)
        call.resolve(results.splice(0, call.count).map((result) => ({ topic, ...result }) as AppendedRecord));
    } catch (error) {
      if (calls.length === 1 || !mayBeCausedByOneCall(error)) return calls.forEach((call) => call.reject(error));
      // A request is atomic, so halving it isolates the calls at fault.
      await this.#send(topic, calls.splice(0, calls.length >> 1));
      await this.#send(topic, calls);
    }
  }
}

/** Only if nothing was written: the halves get new idempotency keys. A gateway checks the key before it rejects the content. */
function mayBeCausedByOneCall(error: unknown): boolean {
  return (
    error instanceof TaffrailError &&
    ([400, 404, 413, 422].includes(error.status) || ([403, 429].includes(error.status) && !error.outcomeUnknown))
  );
}

function batchLength(calls: Call[]): number {
  let records = 0;
  let characters = 0;
  const end = calls.findIndex(
    (call) =>
      call.key ||
      (records += call.count) > BATCH_RECORDS_MAX ||
      (characters += call.lines.length) > BATCH_CHARACTERS_MAX,
  );
  return end < 0 ? calls.length : Math.max(1, end);
}
