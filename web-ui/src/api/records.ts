import { type Datum, datum, elementsOf, type JsonText, membersOf } from "../json/source";
import { getText } from "./http";

/** A record as the public API's doors give it (docs/guides/consume-http.md). What users stored is kept as it came. */
export interface StoredRecord {
  topic: string;
  partition: number;
  offset: number;
  timestamp: string;
  /** Its bytes, or with a schema the JSON that they stand for. */
  key: Datum;
  value: Datum;
  headers: JsonText;
  /** The bytes of a key or a value that has a schema. */
  storedKey?: Datum;
  storedValue?: Datum;
  key_schema_id?: number;
  value_schema_id?: number;
}

export function parseRecord(source: string): StoredRecord {
  const record: Record<string, unknown> = { key: null, value: null, headers: { json: "{}" } };
  for (const [name, text] of membersOf(source)) {
    if (name === "key" || name === "value") record[name] = datum(text);
    else if (name === "headers") record[name] = { json: text };
    else if (name === "key_json") [record["storedKey"], record["key"]] = [record["key"], datum(text)];
    else if (name === "value_json") [record["storedValue"], record["value"]] = [record["value"], datum(text)];
    else record[name] = JSON.parse(text);
  }
  return record as unknown as StoredRecord;
}

/** An answer or a frame whose `records` are records, and whose other members are the API's own. */
export function parseWithRecords(text: string): Record<string, unknown> & { records?: StoredRecord[] } {
  return Object.fromEntries(membersOf(text).map(([name, source]) => [name, name === "records" ? elementsOf(source).map(parseRecord) : JSON.parse(source)]));
}

/** The headers one by one: those that share a name come as an array. */
export function headersOf(record: StoredRecord): [name: string, value: Datum][] {
  return membersOf(record.headers.json).flatMap(([name, source]) => (source.startsWith("[") ? elementsOf(source) : [source]).map((each): [string, Datum] => [name, datum(each)]));
}

/** What is unique within a topic. */
export const identity = ({ partition, offset }: Pick<StoredRecord, "partition" | "offset">): string => `${partition}@${offset}`;

export interface RecordPage {
  records: StoredRecord[];
  next: string;
  /** Of a page whose range has an end. */
  searched?: { reason: "end" | "limit" | "time" };
}

export interface ReadQuery {
  from: string;
  /** A time or a token, exclusive. */
  to?: string | undefined;
  limit: number;
  /** One, several of them, or `*` for all where a search by key would read fewer. */
  partition?: number | number[] | "*" | undefined;
  /** Conditions of a live tail. */
  filter?: string[] | undefined;
  search?: string[] | undefined;
}

/** Keys and values come as their bytes: only these tell a text from JSON that looks the same. Beside them comes the JSON of those that have a schema. */
export const BYTES = { key_format: "base64", value: "base64", decoded: "1" };

export function readPath(topic: string, query: ReadQuery, door: "records" | "ws"): string {
  const params = new URLSearchParams({ from: query.from, ...BYTES });
  if (query.to !== undefined) params.set("to", query.to);
  if (door === "records") params.set("limit", String(query.limit));
  if (door === "records" && query.search === undefined) params.set("order", "time");
  if (door === "ws") params.set("batch", "200");
  if (query.partition !== undefined) params.set("partition", String(query.partition));
  for (const each of query.filter ?? []) params.append("filter", each);
  for (const each of query.search ?? []) params.append("search", each);
  return `/topics/${encodeURIComponent(topic)}/${door}?${params}`;
}

/** A page with the records of all partitions by their time. */
export async function readRecords(topic: string, query: ReadQuery, signal: AbortSignal): Promise<RecordPage> {
  return parseWithRecords(await getText(readPath(topic, query, "records"), signal)) as unknown as RecordPage;
}

export async function readRecord(topic: string, partition: number, offset: number, signal: AbortSignal): Promise<StoredRecord> {
  return parseRecord(await getText(`/topics/${encodeURIComponent(topic)}/partitions/${partition}/records/${offset}?${new URLSearchParams(BYTES)}`, signal));
}
