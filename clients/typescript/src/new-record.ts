import type { RecordEnvelope } from "./api.js";
import { base64, requirePlain, stringifyJson } from "./json.js";
import { receivedBytes } from "./received-bytes.js";

/** A string is stored as text, a `Uint8Array` or `ArrayBuffer` as bytes, and plain data as JSON. A null value is a tombstone. */
export type NewRecord = Omit<RecordEnvelope, "topic" | `deliver_${string}`> & { value: unknown };

/** A record of a transaction. */
export type AddressedRecord = NewRecord & { topic: string };

/** @internal The field `records` of a transaction. */
export const recordsField = (records: readonly AddressedRecord[]): string => `"records":[${records.map(line)}]`;

// A record that was read can be produced again.
const OF_READS =
  /^(topic|offset|type|receipt|delivery_count|locked_until|decode_error|id|state|status|error|event|(key|value)_(json|schema_id)|deliver_(after|at|id))$/;
const FIELDS = ["key", "value", "headers", "header_list", "partition", "timestamp", "key_format", "value_format"];

/** @internal The record as a line of a produce request. */
export function line(record: NewRecord): string {
  // The gateway would store a record with a key and no value as a tombstone.
  if (["undefined", "function", "symbol"].includes(typeof record?.value))
    throw new TypeError("the record has no value: pass { value }, with null for a tombstone");
  for (const name of Object.keys(record))
    if (!FIELDS.includes(name) && !OF_READS.test(name))
      throw new TypeError(`unknown field "${name}": use ${FIELDS.join(", ")}`);
  if (record.headers && !(Symbol.iterator in record.headers)) requirePlain("headers", record.headers);
  const pairs =
    record.headers &&
    (Symbol.iterator in record.headers
      ? [...(record.headers as unknown as Map<string, unknown>)]
      : Object.entries(record.headers));
  const headers = pairs && Object.fromEntries(pairs.map(([name, value]) => [name, data(value)]));
  if (pairs && (!pairs.every(Array.isArray) || Object.keys(headers!).length < pairs.length))
    throw new TypeError(
      "the headers are not unique names with values: pass an object, or header_list to repeat a name",
    );
  const list = record.header_list?.map((pair) => pair.map((each) => data(each)));
  const value = data(record.value, record.value_format);
  // An object that is sent as its JSON text must not get the type of text.
  const isJsonText = typeof value === "string" && value !== record.value && record.value_format !== "base64";
  const value_format = isJsonText ? "string" : record.value_format;
  return `${stringifyJson({ ...record, key: data(record.key, record.key_format), value, value_format, headers, header_list: list })}\n`;
}

function data(value: unknown, format = "auto"): unknown {
  const bytes = value instanceof ArrayBuffer ? new Uint8Array(value) : value;
  if (bytes instanceof Uint8Array) {
    if (format === "auto") return { base64: base64(bytes) };
    if (format === "base64") return base64(bytes);
    throw new TypeError(`bytes cannot be stored in the format "${format}": omit the format`);
  }
  if (receivedBytes.has(value as object)) return value;
  // The gateway would decode {"base64":"…"}, but stores the same text in a string unchanged.
  const text =
    format === "auto" && typeof value === "object" && value && ("base64" in value || "toJSON" in value)
      ? stringifyJson({ value })
      : "";
  return /^{"value":({"base64":.*)}$/s.exec(text)?.[1] ?? value;
}
