// The latest records of a compacted topic, by key (docs/guides/tables.md).
import type { Change } from "./change";
import { getText } from "./http";
import { BYTES, parseWithRecords, type RecordPage, type StoredRecord } from "./records";
import type { Topic } from "./types";

export type TableTopic = Pick<Topic, "name" | "id">;

export interface TableQuery {
  /** The key prefix. */
  prefix: string;
  /** Where the last page ended. */
  from: string | undefined;
  limit: number;
}

export function tablePath(topic: string, { prefix, from, limit }: TableQuery): string {
  const params = new URLSearchParams({ limit: String(limit), ...BYTES });
  if (prefix !== "") params.set("prefix", prefix);
  if (from !== undefined) params.set("from", from);
  return `/topics/${encodeURIComponent(topic)}/table?${params}`;
}

export async function readTable(topic: string, query: TableQuery, signal: AbortSignal): Promise<RecordPage> {
  return parseWithRecords(await getText(tablePath(topic, query), signal)) as unknown as RecordPage;
}

/** A key as it is in the path, and the `key_format` that it needs, if any. */
export interface KeyAddress {
  segment: string;
  format?: "string" | "int" | "long" | "base64";
}

const pathOf = (topic: string, { segment, format }: KeyAddress) =>
  `/topics/${encodeURIComponent(topic)}/table/${encodeURIComponent(segment)}${format === undefined ? "" : `?key_format=${format}`}`;

/** Makes the write conditional on the record still being the latest, so that a concurrent write is not overwritten. */
const whileLatest = ({ id }: TableTopic, { partition, offset }: StoredRecord) => ({
  "If-Match": `"${partition}-${offset}-${id}"`,
});

/**
 * @param before the record to replace, whose schema encodes the value; null if the key must not exist
 */
export const writeKey = (topic: TableTopic, key: KeyAddress, value: string, before: StoredRecord | null): Change => ({
  method: "PUT",
  path:
    pathOf(topic.name, key) +
    (before?.decodedValue == null
      ? ""
      : `${key.format === undefined ? "?" : "&"}value_schema_id=${before.decodedValue.schemaId}`),
  text: value,
  headers: before === null ? { "If-None-Match": "*" } : whileLatest(topic, before),
});

export const deleteKey = (topic: TableTopic, key: KeyAddress, before: StoredRecord): Change => ({
  method: "DELETE",
  path: pathOf(topic.name, key),
  headers: whileLatest(topic, before),
});
