import type { NackFrame, QueueAckFrame, RejectFrame, RenewFrame, WorkQueueResult, WorkQueueResults } from "./api.js";
import type { Connection } from "./connection.js";
import { errorOf } from "./errors.js";
import type { Gateways } from "./gateways.js";
import { stringifyJson } from "./json.js";
import { ID } from "./records.js";

/** @internal */
export type Settlement = QueueAckFrame | NackFrame | RejectFrame | RenewFrame;

/** @internal Settles records over the worker's connection, or else over HTTP: every gateway accepts every receipt. */
export class Settlements {
  readonly #gateways: Gateways;
  readonly #path: string;
  readonly #waiting = new Map<string, (result?: WorkQueueResult) => void>();
  #connection: Connection | undefined;

  constructor(gateways: Gateways, topic: string, group: string) {
    this.#gateways = gateways;
    this.#path = `topics/${encodeURIComponent(topic)}/queues/${encodeURIComponent(group)}/`;
  }

  use(connection: Connection): void {
    this.#connection = connection;
    connection.intercept = (frame) => {
      if (!("results" in frame)) return false;
      for (const result of frame.results as WorkQueueResult[]) this.#waiting.get(frame.type + result.receipt)?.(result);
      return true;
    };
    connection.closed.addEventListener("abort", () => this.#waiting.forEach((resolve) => resolve()));
  }

  /** Settles one receipt, or throws. */
  async settle(settlement: Settlement): Promise<void> {
    const { type, ...body } = settlement;
    let result: WorkQueueResult | undefined;
    const connection = this.#connection;
    if (connection && !connection.closed.aborted) {
      const response = `${type}ed${body.receipts[0]}`;
      connection.send({ ...settlement, id: ID });
      result = await new Promise((resolve) => this.#waiting.set(response, resolve));
      this.#waiting.delete(response);
    }
    // The caller repeats a renewal, so that its retries end with the job.
    const deadlineMs = type === "renew" ? 0 : undefined;
    if (!result || result.error?.retryable)
      result = (await this.#gateways.post<WorkQueueResults>(this.#path + type, stringifyJson(body), {}, deadlineMs))
        .results[0];
    if (result?.error) {
      const { error_code: code, message, retryable } = result.error;
      throw errorOf(code > 999 ? Math.floor(code / 100) : code, message, code, retryable);
    }
  }
}
