// Keys of a compacted topic, as its table shows and addresses them.
import type { StoredRecord } from "../../api/records";
import type { KeyAddress } from "../../api/table";
import { textOf, toBase64, utf8 } from "../../decode/bytes";
import { bytesOf } from "../../decode/reading";

/** In a path, this text would be a relative segment. */
const DOTS = /^\.{1,2}$/;
/** Servers and proxies reject these in a path. */
const UNSAFE = /[\p{Cc}\\]/u;
const NUMBER = /^-?\d+$/;

/** Null for a key that cannot be written in a path. */
export function addressOf(bytes: Uint8Array): KeyAddress | null {
  if (bytes.length === 0) return null;
  const text = textOf(bytes);
  if (text === null || DOTS.test(text) || UNSAFE.test(text))
    return { segment: toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", ""), format: "base64" };
  return NUMBER.test(text) ? { segment: text, format: "string" } : { segment: text };
}

export type NewKeyFormat = "string" | "int" | "long";

/** The address of a typed key; null if it is empty, or not a number where the format requires one. */
export function addressOfNew(typed: string, format: NewKeyFormat): KeyAddress | null {
  if (format === "string") return addressOf(utf8(typed));
  return NUMBER.test(typed) ? { segment: typed, format } : null;
}

/** The text of a value that can be edited; null for other bytes. */
export function editable(record: StoredRecord): string | null {
  if (record.decodedValue !== null) return record.decodedValue.json;
  const bytes = bytesOf(record.value);
  const text = bytes === null ? null : textOf(bytes);
  // A text box changes carriage returns.
  return text === null || text.includes("\r") || text.includes("\0") ? null : text;
}

/** A key that changed between two pages is on both, and its last record wins. */
export function lastOfEach(records: StoredRecord[]): StoredRecord[] {
  const byKey = new Map<string | undefined, StoredRecord>();
  for (const record of records) {
    const key = record.key?.base64;
    byKey.delete(key);
    byKey.set(key, record);
  }
  return [...byKey.values()];
}
