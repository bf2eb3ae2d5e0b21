// Work queues, through the public API (docs/reference/delivery.md).
import type { Change } from "./change";
import { getJson, send } from "./http";
import type { Reader } from "./support";

/** A count is null while a partition does not report it. */
export interface QueueCounts {
  ready: number | null;
  in_flight: number | null;
  delayed: number | null;
  blocked: number | null;
  dead_lettering: number | null;
  dead_lettered: number | null;
  discarded: number | null;
  lost_offsets: number | null;
  oldest_age_ms: number | null;
}

/** Which records a queue, webhook or target delivers, and how fast. */
export interface Selection {
  /** Null if the stored filter is invalid. */
  filter: string[] | null;
  /** In records per second; null for no limit. */
  rate_limit: number | null;
}

/** An omitted field keeps its value. `[]` and 0 remove it. */
export interface SelectionChange {
  filter?: string[];
  rate_limit?: number;
}

export interface Queue extends QueueCounts, Selection {
  topic: string;
  group: string;
  paused: boolean;
  has_dead_letter_topic: boolean;
  /** Only in the list. An upper limit of the dead letters that have not been redriven. */
  dead_letters_waiting?: number | null;
  problem: string | null;
}

export interface QueuePartition extends QueueCounts {
  partition: number;
  problem: string | null;
}

export interface QueueDetails extends Queue {
  partitions: QueuePartition[];
  /** Absent without permission to read the group's settings. */
  configs?: Record<string, string>;
}

export interface Redriven {
  examined: number;
  redriven: number;
  deleted: number;
  postponed: number;
  /** An upper limit; null if unknown. */
  remaining: number | null;
  deleted_records: SourceRecord[];
}

export interface SourceRecord {
  partition: number;
  offset: number;
}

export interface Dismissed {
  dismissed: number;
  remaining: number | null;
}

/** The result of a redrive of selected records. */
export interface DeadLetters extends Redriven {
  waiting_records: (SourceRecord & { delivery_count: number; message: string })[];
}

export const QUEUES_KEY = ["queues"];
export const REDRIVE_MAX = 1_000;

const pathOf = ({ topic, group }: Pick<Queue, "topic" | "group">): string =>
  `/topics/${encodeURIComponent(topic)}/queues/${encodeURIComponent(group)}`;

export const queueReader = (queue: Queue): Reader => ({ kind: "queue", name: queue.group, path: pathOf(queue) });

export const readQueues = async (signal: AbortSignal, topic = "*"): Promise<Queue[]> =>
  (await getJson<{ queues: Queue[] }>(`/topics/${encodeURIComponent(topic)}/queues`, signal)).queues;

export const readQueue = (queue: Queue, signal: AbortSignal): Promise<QueueDetails> => getJson(pathOf(queue), signal);

/** The same request changes an existing queue. Its plan tells the two apart. */
export const createQueue = (
  topic: string,
  group: string,
  selection: SelectionChange,
  configs: Record<string, string>,
  keepsUnread: boolean,
): Change => ({
  method: "PUT",
  path: pathOf({ topic, group }),
  body: { ...selection, configs, ...(keepsUnread && { keep_unread: true }) },
  isPlanned: true,
});

export const deleteQueue = (queue: Queue): Change => ({ method: "DELETE", path: pathOf(queue), isPlanned: true });

/** A null value restores the default. */
export type SettingChanges = Record<string, string | null>;

export const changeQueue = (queue: Queue, body: SelectionChange & { configs?: SettingChanges }): Change => ({
  method: "PUT",
  path: pathOf(queue),
  body,
  isPlanned: true,
});

export const setPaused = (queue: Pick<Queue, "topic" | "group">, isPaused: boolean): Change => ({
  method: "PUT",
  path: pathOf(queue),
  body: { configs: { "share.paused": isPaused } },
  isPlanned: true,
});

export const redrive = (queue: Pick<Queue, "topic" | "group">): Change => ({
  method: "POST",
  path: `${pathOf(queue)}/redrive`,
  body: { limit: REDRIVE_MAX, list_deleted: true },
});

export const dismiss = (queue: Pick<Queue, "topic" | "group">): Change => ({
  method: "POST",
  path: `${pathOf(queue)}/dismiss`,
  body: { limit: REDRIVE_MAX },
  isPlanned: true,
});

/** Redrives only these records, and lists the other dead letters that wait. */
export const redriveOnly = (queue: Pick<Queue, "topic" | "group">, only: SourceRecord[]): Promise<DeadLetters> =>
  send<DeadLetters>("POST", `${pathOf(queue)}/redrive`, { limit: REDRIVE_MAX, list_deleted: true, only });

/** Ends the delays of a queue's or a webhook's failed records. */
export const retryNow = ({ path }: Reader): Promise<unknown> => send("POST", `${path}/retry`);
