import type { Gateways } from "./gateways.js";
import { stringifyJson } from "./json.js";

/** The result of `produce` and a received record both have these fields. */
export interface RecordPosition {
  partition: number;
  offset?: number | bigint;
}

/** A time, or a duration before now such as "2h". */
export type Since = Date | string;

export interface Replay {
  since: string;
  partitions: Required<RecordPosition>[];
}

export interface DeliveryEvent {
  time: string;
  type: "delivered" | "failed" | "filtered" | "no_target" | "target_disabled" | "dead_lettered";
  status: number | null;
  error: string | null;
}

export interface RecordStatus extends Required<RecordPosition> {
  key: string | null;
  state:
    | "ready"
    | "in_flight"
    | "delayed"
    | "blocked"
    | "dead_lettering"
    | "finished"
    | Exclude<DeliveryEvent["type"], "failed">;
  delivery_count: number | null;
  next_attempt: string | null;
  reason: string | null;
  matches_filter: boolean;
  /** Oldest first. Null for a queue. */
  history: DeliveryEvent[] | null;
  history_complete: boolean;
}

/** What a queue or webhook has done with records, and their repeated delivery. */
export interface Support {
  status(record: RecordPosition): Promise<RecordStatus>;
  /** Delivers a finished record again. `resent` is false if it is still unfinished. */
  resend(record: RecordPosition): Promise<{ resent: boolean }>;
  /** Delivers everything from that time again. */
  replay(since: Since): Promise<Replay>;
}

/** @internal A POST is not retried, because it would act twice. */
export const requester =
  (gateways: Gateways, base: string) =>
  async <T>(method: string, path: string, body?: object): Promise<T> =>
    gateways.request(
      base + path,
      { method, body: body && stringifyJson(body), headers: body && { "Content-Type": "application/json" } },
      method === "POST" ? 0 : undefined,
    );

/** @internal */
export function support(gateways: Gateways, path: string): Support {
  const request = requester(gateways, path);
  return {
    status: ({ partition, offset }) => request("GET", `/records/${partition}/${offset}`),
    resend: ({ partition, offset }) => request("POST", `/records/${partition}/${offset}/resend`),
    replay: (since) => request("POST", "/replay", { since }),
  };
}
