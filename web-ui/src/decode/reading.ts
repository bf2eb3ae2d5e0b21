// Decodes a key or a value in a format, without loss. Text and JSON stay as stored, and bytes that do not match the
// format are shown as bytes, with the reason.
import type { Datum, JsonText } from "../json/source";
import { fromBase64, textOf, utf8 } from "./bytes";

export type Reading =
  | { kind: "none" }
  | { kind: "json"; json: string }
  | { kind: "text"; text: string }
  | { kind: "bytes"; bytes: Uint8Array; why?: string };

/** Stored bytes, or JSON from the API. */
export type Displayed = Datum | { readonly base64: string };

export type ReadBytes = (bytes: Uint8Array) => Reading;

/** The API returns `{"base64": "…"}` for bytes that are not text, and for all bytes if base64 is requested. */
const BYTES = /^\{\s*"base64"\s*:\s*"([A-Za-z0-9+/]*={0,2})"\s*\}$/;

export function base64Of(value: Displayed): string | undefined {
  if (value === null || typeof value === "string") return undefined;
  return "base64" in value ? value.base64 : BYTES.exec(value.json)?.[1];
}

/** The stored bytes; null if there is no key or value. */
export function bytesOf(value: Displayed): Uint8Array | null {
  if (value === null) return null;
  const base64 = base64Of(value);
  if (base64 !== undefined) return fromBase64(base64);
  return utf8(typeof value === "string" ? value : (value as JsonText).json);
}

/** The size in bytes; null if there is no key or value. */
export function sizeOf(value: Displayed): number | null {
  const base64 = base64Of(value);
  if (base64 === undefined) return bytesOf(value)?.length ?? null;
  return (base64.length / 4) * 3 - (base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0);
}

/** Text does not contain these characters, but small 4-byte or 8-byte numbers consist of them. */
// oxlint-disable-next-line no-control-regex
const CONTROLS = /[\u0000-\u0008\u000b\u000e-\u001a\u001c-\u001f\u007f]/;

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

const looksLikeDocument = (text: string) => /^\s*[[{]/.test(text);

/** Shows JSON or text if the bytes are unambiguously that, and otherwise the raw bytes. */
export const readAuto: ReadBytes = (bytes) => {
  const text = textOf(bytes);
  if (text === null || CONTROLS.test(text)) return { kind: "bytes", bytes };
  return looksLikeDocument(text) && isJson(text) ? { kind: "json", json: text } : { kind: "text", text };
};

const readText: ReadBytes = (bytes) => {
  const text = textOf(bytes);
  return text === null ? { kind: "bytes", bytes, why: "not UTF-8" } : { kind: "text", text };
};

const readJson: ReadBytes = (bytes) => {
  const text = textOf(bytes);
  return text !== null && isJson(text) ? { kind: "json", json: text } : { kind: "bytes", bytes, why: "not JSON" };
};

/** Big-endian, as Kafka's serializers write a Short, an Integer and a Long. */
const readNumber: ReadBytes = (bytes) => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (bytes.length === 8) return { kind: "text", text: String(view.getBigInt64(0)) };
  if (bytes.length === 4) return { kind: "text", text: String(view.getInt32(0)) };
  if (bytes.length === 2) return { kind: "text", text: String(view.getInt16(0)) };
  return { kind: "bytes", bytes, why: `an integer has 2, 4 or 8 bytes, not ${bytes.length}` };
};

/** As Kafka's serializers write a Float and a Double. */
const readFloat: ReadBytes = (bytes) => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (bytes.length === 8) return { kind: "text", text: String(view.getFloat64(0)) };
  // The shortest decimal that identifies the float: 0.1 instead of 0.10000000149011612.
  if (bytes.length === 4) return { kind: "text", text: shortest(view.getFloat32(0)) };
  return { kind: "bytes", bytes, why: `a floating-point number has 4 or 8 bytes, not ${bytes.length}` };
};

const FLOAT_DIGITS_MAX = 9;

function shortest(value: number): string {
  for (let digits = 1; digits < FLOAT_DIGITS_MAX; digits += 1) {
    const text = String(Number(value.toPrecision(digits)));
    if (Math.fround(Number(text)) === value) return text;
  }
  return String(value);
}

const readHex: ReadBytes = (bytes) => ({ kind: "bytes", bytes });

/** The formats that need no library. */
export const PLAIN = {
  auto: readAuto,
  json: readJson,
  text: readText,
  number: readNumber,
  float: readFloat,
  hex: readHex,
};

export function read(value: Displayed, bytesReader: ReadBytes): Reading {
  const bytes = bytesOf(value);
  return bytes === null ? { kind: "none" } : bytesReader(bytes);
}

const NUMBER_BYTES = [4, 8];

/** Whether bytes that `auto` does not decode may be a number, which only the user can confirm. */
export function mayBeNumber(reading: Reading): boolean {
  return reading.kind === "bytes" && NUMBER_BYTES.includes(reading.bytes.length);
}

/** Above this size a table cell decodes only the beginning, because a page may have many megabyte-sized values. */
const CELL_BASE64_MAX = 100_000;
const BEGINNING_BASE64 = 4_000;
const UTF8_TAIL_MAX = 3;

/** Decodes as much of a value as a table cell needs. */
export function readForCell(value: Displayed, whole: () => Reading): Reading {
  const base64 = base64Of(value);
  if (base64 === undefined || base64.length <= CELL_BASE64_MAX) return whole();
  const bytes = fromBase64(base64.slice(0, BEGINNING_BASE64));
  // The truncation may split a character.
  for (let dropped = 0; dropped <= UTF8_TAIL_MAX; dropped += 1) {
    const reading = readAuto(bytes.subarray(0, bytes.length - dropped));
    if (reading.kind !== "bytes") return reading;
  }
  return { kind: "bytes", bytes };
}
