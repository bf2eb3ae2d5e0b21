// What a queue or webhook has done with a record, and repeated deliveries (docs/reference/delivery.md).
import type { Change } from "./change";
import { getJson } from "./http";

/** A queue or a webhook. */
export interface Reader {
  kind: "queue" | "webhook";
  name: string;
  path: string;
}

/** Typed numbers stay text, because a double could round them. */
export interface RecordPlace {
  partition: number | string;
  offset: number | string;
}

export interface DeliveryEvent {
  time: string;
  type: "delivered" | "failed" | "filtered" | "no_target" | "target_disabled" | "dead_lettered";
  status: number | null;
  error: string | null;
}

export interface RecordStatus {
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

export interface Replay {
  since: string;
  partitions: { partition: number; offset: number }[];
}

const recordPath = ({ path }: Reader, { partition, offset }: RecordPlace) => `${path}/records/${partition}/${offset}`;

export const readStatus = (reader: Reader, place: RecordPlace, signal: AbortSignal): Promise<RecordStatus> =>
  getJson(recordPath(reader, place), signal);

export const resend = (reader: Reader, place: RecordPlace): Change => ({
  method: "POST",
  path: `${recordPath(reader, place)}/resend`,
});

/** @param path that of a queue, a webhook or a target */
export const replay = (path: string, since: string): Change => ({
  method: "POST",
  path: `${path}/replay`,
  body: { since },
  isPlanned: true,
});
