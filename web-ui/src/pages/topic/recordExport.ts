// Reads a selection of records to its end, page by page, and formats it as a file.
import type { Decoded, RecordPage, StoredBytes, StoredRecord } from "../../api/records";
import { fromBase64, textOf } from "../../decode/bytes";
import { inFull } from "../../decode/layout";
import { isJson, type Reading } from "../../decode/reading";
import type { RecordReader } from "../../decode/useReader";
import { csvField, rawCsvField } from "../../format/csv";
import { hasTime } from "../../format/times";
import { inOneLine, membersOf } from "../../json/source";

export type ExportFormat = "jsonl" | "csv" | "rawCsv";

/** The browser holds the file in memory until it is complete. */
export const EXPORT_RECORDS_MAX = 100_000;
export const EXPORT_CHARS_MAX = 128_000_000;

/** The offsets in a token such as `orders:0=43,1=17`, by partition. */
export function placesOf(token: string): Map<number, bigint> {
  const places = new Map<number, bigint>();
  for (const [, partition, offset] of token.slice(token.lastIndexOf(":") + 1).matchAll(/(\d+)=(\d+)/g))
    places.set(Number(partition), BigInt(offset!));
  return places;
}

/** The partitions that have records between a token's position and the end offsets, and the number of those offsets. */
export function leftOf(token: string, ends: ReadonlyMap<number, bigint>): { partitions: number[]; offsets: number } {
  let offsets = 0n;
  const partitions: number[] = [];
  for (const [partition, place] of placesOf(token)) {
    const end = ends.get(partition);
    if (end === undefined || place >= end) continue;
    partitions.push(partition);
    offsets += end - place;
  }
  return { partitions, offsets: Number(offsets) };
}

export interface Portion {
  records: StoredRecord[];
  /** How much of the selection has been read, from 0 to 1. */
  share: number;
  /**
   * Set in the last portion if the gateway returns nothing before the end offsets, as happens after an open
   * transaction.
   */
  unread?: { partitions: number[]; offsets: number };
}

/**
 * Reads page by page up to the end offsets, which stay fixed while the topic grows. A finished partition is no longer
 * requested, because a busy one would fill every page with later records.
 * @param stableEnds for a range that ends before `ends`: the token of the end offsets that are currently readable
 */
export async function* readOn(
  ask: (from: string, partitions: number[] | undefined) => Promise<RecordPage>,
  from: string,
  ends: ReadonlyMap<number, bigint>,
  stableEnds?: () => Promise<string>,
): AsyncGenerator<Portion> {
  let page = await ask(from, undefined);
  let left = leftOf(page.next, ends);
  const total = left.offsets + page.records.length;
  while (true) {
    const isWanted = (record: StoredRecord) => BigInt(record.offset) < (ends.get(record.partition) ?? 0n);
    yield { records: page.records.filter(isWanted), share: total === 0 ? 1 : 1 - left.offsets / total };
    if (left.partitions.length === 0) return;
    const before = page.next;
    page = await ask(before, left.partitions);
    const after = leftOf(page.next, ends);
    if (page.records.length === 0 && after.offsets === left.offsets) {
      // A partition that stopped before its stable end has reached the end of the range.
      const ended = stableEnds === undefined ? [] : leftOf(page.next, placesOf(await stableEnds())).partitions;
      const unread = leftOf(page.next, new Map([...ends].filter(([partition]) => !ended.includes(partition))));
      return yield { records: [], share: 1 - unread.offsets / total, ...(unread.offsets === 0 ? {} : { unread }) };
    }
    left = after;
  }
}

export const CSV_COLUMNS = ["partition", "offset", "timestamp", "key", "value", "headers"] as const;

/** An import writes a file in its order, so a list that is sorted by time must not decide which record of a key is last. */
export const inLogOrder = (records: StoredRecord[]): StoredRecord[] =>
  records.toSorted((left, right) => left.partition - right.partition || left.offset - right.offset);

/** The header of a file. */
export function fileHead(format: ExportFormat): string {
  return format === "jsonl" ? "" : `${CSV_COLUMNS.join(",")}\r\n`;
}

/**
 * Formats records as lines of a file: CSV (RFC 4180) with keys and values as displayed, or JSON lines that can be
 * produced again with `mode=record`.
 */
export function fileLines(format: ExportFormat, records: StoredRecord[], reader: RecordReader): string {
  if (format === "jsonl") return records.map((record) => `${jsonLine(record)}\n`).join("");
  const field = format === "rawCsv" ? rawCsvField : csvField;
  // A missing key or value is an empty field, an empty one is `""`.
  const cell = (reading: Reading): string => (reading.kind === "none" ? "" : field(inFull(reading)));
  return records
    .map(
      (record) =>
        `${[record.partition, record.offset, hasTime(record.timestamp) ? record.timestamp : "", cell(reader.key(record)), cell(reader.value(record)), csvField(inOneLine(record.headers.json))].join(",")}\r\n`,
    )
    .join("");
}

/** The decoded view of a key or a value is added for readers. Producing ignores it. */
function jsonLine({
  topic,
  partition,
  offset,
  timestamp,
  key,
  value,
  decodedKey,
  decodedValue,
  headers,
  headerList,
}: StoredRecord): string {
  const part = (name: string, bytes: StoredBytes | null, decoded: Decoded | null) =>
    decoded === null
      ? plainPart(name, jsonOfStored(bytes))
      : `"${name}":${JSON.stringify(bytes)},"${name}_schema_id":${decoded.schemaId},"${name}_json":${inOneLine(decoded.json)}`;
  const place = `"topic":${JSON.stringify(topic)},"partition":${partition},"offset":${offset},"timestamp":${hasTime(timestamp) ? `"${timestamp}"` : "null"}`;
  const ordered = headerList === null ? "" : `,"header_list":${inOneLine(headerList.json)}`;
  return `{${place},${part("key", key, decodedKey)},${part("value", value, decodedValue)},"headers":${inOneLine(headers.json)}${ordered}}`;
}

/** Without the format, a string value that is also JSON would be produced as text, with a header. */
const plainPart = (name: string, json: string): string =>
  `"${name}":${json}${name === "value" && json.startsWith('"') && isJson(JSON.parse(json) as string) ? ',"value_format":"string"' : ""}`;

const DOCUMENT_OR_NUMBER = /^(?:[[{]|-?\d|true$|false$)/;

/** JSON from which `mode=record` produces the same bytes: the JSON itself if it is compact and unambiguous, or else a string or base64. */
export function jsonOfStored(value: StoredBytes | null): string {
  if (value === null) return "null";
  const text = textOf(fromBase64(value.base64));
  if (text === null) return JSON.stringify(value);
  const isItself =
    DOCUMENT_OR_NUMBER.test(text) &&
    isJson(text) &&
    text === inOneLine(text) &&
    !(text.startsWith("{") && membersOf(text)[0]?.[0] === "base64");
  return isItself ? text : JSON.stringify(text);
}
