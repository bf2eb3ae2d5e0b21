// A record that is being written in the form, and the request that stores it byte for byte.
import type { ProduceRequest } from "../../api/produce";
import { type Decoded, headersOf, type StoredBytes, type StoredRecord } from "../../api/records";
import { fromBase64, textOf, toBase64 } from "../../decode/bytes";
import { isJson } from "../../decode/reading";
import { inOneLine } from "../../json/source";

/** The encodings of a field's text. */
export const KINDS = ["text", "int", "long", "base64"] as const;
/** `schema` is JSON that the gateway encodes with the schema of the original record. */
export type Kind = (typeof KINDS)[number] | "schema";

export interface Part {
  kind: Kind;
  text: string;
  /** Set for a key or a value that was stored with a schema. */
  original?: { bytes: StoredBytes; decoded: Decoded };
}

export interface HeaderDraft {
  name: string;
  /** Whether it is from a stored record, where a name can be empty. */
  isStored?: true;
  /** Null for a header without a value. */
  value: Part | null;
}

export interface Draft {
  /** Empty text means no key, and empty base64 means an empty key. */
  key: Part;
  /** Null for a tombstone. */
  value: Part | null;
  headers: HeaderDraft[];
  /** Empty if the key determines the partition. */
  partition: string;
}

export const text = (words: string): Part => ({ kind: "text", text: words });

export const NO_RECORD: Draft = { key: text(""), value: text(""), headers: [], partition: "" };

/** Form fields alter carriage returns, and a single-line field drops line feeds. */
const changesInField = (words: string, isLine: boolean) =>
  words.includes("\r") || words.includes("\0") || (isLine && words.includes("\n"));

function partOf(bytes: StoredBytes | null, isLine: boolean, decoded: Decoded | null = null): Part | null {
  if (bytes === null) return null;
  if (decoded !== null) return { kind: "schema", text: inOneLine(decoded.json), original: { bytes, decoded } };
  const words = textOf(fromBase64(bytes.base64));
  return words === null || changesInField(words, isLine) ? { kind: "base64", text: bytes.base64 } : text(words);
}

/** A draft that reproduces the record. */
export function draftOf(record: StoredRecord): Draft {
  const key = partOf(record.key, true, record.decodedKey);
  return {
    key: key === null ? text("") : key.text === "" ? { kind: "base64", text: "" } : key,
    value: partOf(record.value, false, record.decodedValue),
    headers: headersOf(record).map(([name, value]) => ({ name, value: partOf(value, true), isStored: true })),
    partition: String(record.partition),
  };
}

const LIMITS = { int: [-(2n ** 31n), 2n ** 31n - 1n], long: [-(2n ** 63n), 2n ** 63n - 1n] } as const;
const BYTES = { int: 4, long: 8 } as const;

/** The validation error of a part; null if it can be sent. */
export function faultOf({ kind, text: words }: Part): string | null {
  if (kind === "text") return null;
  if (kind === "schema") return isJson(words) ? null : "Enter valid JSON.";
  if (kind === "base64")
    return /^[A-Za-z0-9+/\s]*={0,2}\s*$/.test(words) && words.replace(/[\s=]/g, "").length % 4 !== 1
      ? null
      : "Enter valid base64.";
  const [least, most] = LIMITS[kind];
  if (!/^-?\d+$/.test(words.trim())) return "Enter an integer.";
  const number = BigInt(words.trim());
  return number >= least && number <= most ? null : `Enter an integer from ${least} to ${most}.`;
}

/** Big-endian, as Kafka's serializers write an Integer and a Long. */
function numberBytes(kind: "int" | "long", words: string): Uint8Array {
  const bytes = new Uint8Array(BYTES[kind]);
  const view = new DataView(bytes.buffer);
  if (kind === "int") view.setInt32(0, Number(words));
  else view.setBigInt64(0, BigInt(words.trim()));
  return bytes;
}

/** Re-encoding the decoded view may not reproduce the stored bytes, so only an edited part is encoded. */
const isEdited = ({ text: words, original }: Part) =>
  original !== undefined && words !== inOneLine(original.decoded.json);

const schemaParameter = (name: string, part: Part | null) =>
  part?.kind === "schema" && isEdited(part) ? `&${name}_schema_id=${part.original!.decoded.schemaId}` : "";

function jsonOf(part: Part | null): string {
  if (part === null) return "null";
  if (part.kind === "schema" && !isEdited(part)) return JSON.stringify(part.original!.bytes);
  if (part.kind === "text" || part.kind === "schema") return JSON.stringify(part.text);
  return `{"base64":"${part.kind === "base64" ? part.text.replace(/\s/g, "") : toBase64(numberBytes(part.kind, part.text))}"}`;
}

/** Typed JSON is sent as a string. Without this field, a schema that accepts strings would store it as one. */
const formatOf = (name: string, part: Part | null) =>
  part !== null && (part.kind === "text" || (part.kind === "schema" && isEdited(part))) && isJson(part.text)
    ? [`"${name}_format":"string"`]
    : [];

/** A valid HTTP header value: printable ASCII without leading or trailing spaces. */
export const FITS_A_HEADER = /^[\x21-\x7e](?:[\x20-\x7e]*[\x21-\x7e])?$/;

/**
 * Above this size, a shell can pass a value only on standard input, which appends a newline. That is harmless after a
 * JSON object, but would alter a plain value.
 */
const PLAIN_CHARS_MAX = 100_000;

/** Uses the short request form if it can express the record, and otherwise a JSON envelope. */
export function requestOf(
  topic: string,
  { key, value, headers, partition }: Draft,
  delay = new URLSearchParams(),
): ProduceRequest {
  const path = `/topics/${encodeURIComponent(topic)}/records`;
  const place = partition.trim();
  const hasKey = key.kind !== "text" || key.text !== "";
  const isPlain =
    value?.kind === "text" &&
    value.text !== "" &&
    value.text.length <= PLAIN_CHARS_MAX &&
    headers.length === 0 &&
    (!hasKey || (key.kind === "text" && FITS_A_HEADER.test(key.text)));
  if (isPlain) {
    const query = String(new URLSearchParams([...(place === "" ? [] : [["partition", place]]), ...delay]));
    return {
      path: query === "" ? path : `${path}?${query}`,
      headers: hasKey ? { "Kafka-Key": key.text } : {},
      body: value.text,
    };
  }
  const members = [
    ...(hasKey ? [`"key":${jsonOf(key)}`] : []),
    `"value":${jsonOf(value)}`,
    ...formatOf("key", key),
    ...formatOf("value", value),
    ...(headers.length === 0
      ? []
      : [`"headers":{${headers.map((header) => `${JSON.stringify(header.name)}:${jsonOf(header.value)}`).join(",")}}`]),
    ...(place === "" ? [] : [`"partition":${/^\d+$/.test(place) ? place : JSON.stringify(place)}`]),
    ...[...delay].map(([name, text]) => `"${name}":${JSON.stringify(text)}`),
  ];
  return {
    path: `${path}?mode=record${schemaParameter("key", key)}${schemaParameter("value", value)}`,
    headers: { "Content-Type": "application/x-ndjson" },
    body: `{${members.join(",")}}`,
  };
}
