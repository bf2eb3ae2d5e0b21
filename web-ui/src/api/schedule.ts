// Records that are delivered later (docs/guides/delayed-delivery.md).
import type { Change } from "./change";
import { getJson } from "./http";

export interface PendingRecord {
  id: string;
  deliver_at: string;
  state: "pending" | "failed";
  error: string | null;
  /** The text, or an object with base64. Absent if the record is invalid. */
  key?: unknown;
  value?: unknown;
}

export interface PendingPage {
  pending: number;
  overdue: number;
  failed: number;
  problem: string | null;
  records: PendingRecord[];
}

const pathOf = (topic: string) => `/topics/${encodeURIComponent(topic)}/scheduled`;

/** The failed records, and then the next ones by time. */
export const readPending = (topic: string, signal: AbortSignal, limit = 100): Promise<PendingPage> =>
  getJson<PendingPage>(`${pathOf(topic)}?limit=${limit}`, signal);

export const cancelRecord = (topic: string, id: string): Change => ({
  method: "DELETE",
  path: `${pathOf(topic)}/${encodeURIComponent(id)}`,
  isPlanned: true,
});
