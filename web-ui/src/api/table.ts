// The latest records of a compacted topic, by key (docs/guides/tables.md).
import type { Change } from "./change";
import { gatewayAddress } from "./gateway";
import { getText, problemOf, Refused } from "./http";
import { BYTES, parseWithRecords, readRecord, type RecordPage, type StoredRecord } from "./records";
import type { Topic } from "./types";

const NOT_FOUND = 404;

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

/** The latest record of a key; null if it has no value. */
export async function readKey(topic: string, key: KeyAddress, signal: AbortSignal): Promise<StoredRecord | null> {
  const place = await locate(pathOf(topic, key), signal);
  return place === null ? null : readRecord(topic, place.partition, place.offset, signal);
}

/** The ETag of a key names its latest record. */
async function locate(path: string, signal: AbortSignal): Promise<{ partition: number; offset: number } | null> {
  const response = await fetch(gatewayAddress() + path, { signal, cache: "no-store" });
  if (response.status === NOT_FOUND) return null;
  if (!response.ok) throw new Refused(await problemOf(response));
  const [, partition, offset] = /(\d+)-(\d+)-/.exec(response.headers.get("ETag") ?? "") ?? [];
  if (offset === undefined) throw new Error("The response has no ETag. Check whether a proxy removes it.");
  return { partition: Number(partition), offset: Number(offset) };
}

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
