import { parseRecord, type StoredRecord } from "../src/api/records";

/** A record as the API would return it. */
export function stored(change: Record<string, unknown>): StoredRecord {
  return parseRecord(
    JSON.stringify({
      topic: "t",
      partition: 0,
      offset: 0,
      timestamp: "2026-11-21T09:00:00Z",
      key: null,
      value: null,
      headers: {},
      ...change,
    }),
  );
}
