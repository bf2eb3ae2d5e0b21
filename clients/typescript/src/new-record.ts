import type { RecordEnvelope } from "./api.js";
import { base64, stringifyJson } from "./json.js";

/** A string is stored as text, a `Uint8Array` or `ArrayBuffer` as bytes, and anything else as JSON. A null value is a tombstone. */
export type NewRecord = Omit<RecordEnvelope, "topic"> & { value: unknown };

/** @internal The record as a line of a produce request. */
export function line(record: NewRecord): string {
  // The gateway would store a record with a key and no value as a tombstone.
  if (["undefined", "function", "symbol"].includes(typeof record?.value)) throw new TypeError("the record has no value: pass { value }, with null for a tombstone");
  const pairs = record.headers && (Symbol.iterator in record.headers ? [...(record.headers as unknown as Map<string, unknown>)] : Object.entries(record.headers));
  const headers = pairs && Object.fromEntries(pairs.map(([name, value]) => [name, data(value)]));
  const list = record.header_list?.map((pair) => pair.map(data));
  return `${stringifyJson({ ...record, key: data(record.key), value: data(record.value), headers, header_list: list })}\n`;
}

function data(value: unknown): unknown {
  const bytes = value instanceof ArrayBuffer ? new Uint8Array(value) : value;
  return bytes instanceof Uint8Array ? { base64: base64(bytes) } : value;
}
