// Records that are delivered later (docs/guides/delayed-delivery.md).
import { datum, type Datum, elementsOf, membersOf } from "../json/source";
import type { Change } from "./change";
import { getText, problemFrom } from "./http";
import { parseRecord, type StoredRecord } from "./records";

export interface PendingRecord {
  id: string;
  deliver_at: string;
  state: "pending" | "failed";
  error: string | null;
  /** Absent if the record is invalid. */
  key?: Datum;
  value?: Datum;
}

export interface PendingPage {
  pending: number;
  overdue: number;
  failed: number;
  problem: string | null;
  records: PendingRecord[];
  /** Where the next page starts; null after the last. */
  next: string | null;
}

const pathOf = (topic: string) => `/topics/${encodeURIComponent(topic)}/scheduled`;

const recordPath = (topic: string, id: string) => `${pathOf(topic)}/${encodeURIComponent(id)}`;

/** Keys and values stay JSON text, so that their numbers keep their digits. */
const record = (source: string) =>
  Object.fromEntries(
    membersOf(source).map(([name, json]) => [
      name,
      name === "key" || name === "value" ? datum(json) : JSON.parse(json),
    ]),
  ) as PendingRecord;

export function parsePending(text: string): PendingPage {
  return Object.fromEntries(
    membersOf(text).map(([name, json]) => [name, name === "records" ? elementsOf(json).map(record) : JSON.parse(json)]),
  ) as PendingPage;
}

/** The failed records, and then the next ones by time. */
export async function readPending(
  topic: string,
  signal: AbortSignal,
  limit: number,
  from?: string,
): Promise<PendingPage> {
  const query = new URLSearchParams({ limit: String(limit), ...(from === undefined ? {} : { from }) });
  return parsePending(await getText(`${pathOf(topic)}?${query}`, signal));
}

/** Null if no record with that id is pending. */
export async function lookUpPending(topic: string, id: string, signal: AbortSignal): Promise<PendingRecord | null> {
  try {
    return record(await getText(recordPath(topic, id), signal));
  } catch (failure) {
    // A text that cannot be an id is rejected with 400.
    if ([400, 404].includes(problemFrom(failure).status)) return null;
    throw failure;
  }
}

/** A pending record as the bytes that it will be delivered with. Its partition is -1 if the key determines it. */
export async function readPendingBytes(topic: string, id: string, signal: AbortSignal): Promise<StoredRecord> {
  const stored = parseRecord(await getText(`${recordPath(topic, id)}?key_format=base64&value_format=base64`, signal));
  return { ...stored, partition: (stored.partition as number | null) ?? -1 };
}

export const cancelRecord = (topic: string, id: string): Change => ({
  method: "DELETE",
  path: recordPath(topic, id),
  isPlanned: true,
});
