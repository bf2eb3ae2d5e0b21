// Formats decoded values for display: a one-line preview for a table, or the full text in chunks that the browser lays
// out incrementally.
import { beginningInOneLine, inOneLine, layoutOf } from "../json/source";
import { hexLines, hexOf, toBase64 } from "./bytes";
import type { Reading } from "./reading";

const PREVIEW_CHARS_MAX = 400;
const PREVIEW_BYTES_MAX = 64;
const PIECE_CHARS = 8_000;

/** A one-line preview for a table cell. */
export function preview(reading: Reading): string {
  switch (reading.kind) {
    case "none":
      return "null";
    case "bytes":
      return (
        hexOf(reading.bytes.subarray(0, PREVIEW_BYTES_MAX)) + (reading.bytes.length > PREVIEW_BYTES_MAX ? " …" : "")
      );
    case "json":
      return cut(beginningInOneLine(reading.json, PREVIEW_CHARS_MAX + 1));
    case "text":
      return cut(reading.text);
  }
}

const cut = (text: string) => (text.length > PREVIEW_CHARS_MAX ? `${text.slice(0, PREVIEW_CHARS_MAX)}…` : text);

/** The whole value on one line, for line-based files. */
export function inFull(reading: Reading): string {
  switch (reading.kind) {
    case "none":
      return "";
    case "bytes":
      return hexOf(reading.bytes);
    case "json":
      return inOneLine(reading.json);
    case "text":
      return reading.text;
  }
}

/** For the clipboard: the stored text, without formatting. */
export function asStored(reading: Reading): string {
  switch (reading.kind) {
    case "none":
      return "";
    case "bytes":
      return toBase64(reading.bytes);
    case "json":
      return reading.json;
    case "text":
      return reading.text;
  }
}

/** The whole formatted value, in chunks of a few thousand characters that end at a line break where possible. */
export function piecesOf(reading: Reading): Generator<string> {
  switch (reading.kind) {
    case "none":
      return gathered([]);
    case "bytes":
      return gathered(withLineEnds(hexLines(reading.bytes)));
    case "json":
      return gathered(layoutOf(reading.json));
    case "text":
      return gathered([reading.text]);
  }
}

function* withLineEnds(lines: Iterable<string>): Generator<string> {
  let isFirst = true;
  for (const line of lines) {
    yield isFirst ? line : `\n${line}`;
    isFirst = false;
  }
}

function* gathered(parts: Iterable<string>): Generator<string> {
  let held = "";
  for (const part of parts) {
    held += part;
    let from = 0;
    while (held.length - from > PIECE_CHARS) {
      const end = endOfPiece(held, from);
      yield held.slice(from, end);
      from = end;
    }
    if (from > 0) held = held.slice(from);
  }
  if (held !== "") yield held;
}

const isLowSurrogate = (code: number) => code >= 0xdc00 && code < 0xe000;

function endOfPiece(text: string, from: number): number {
  const lineEnd = text.lastIndexOf("\n", from + PIECE_CHARS - 1);
  if (lineEnd >= from) return lineEnd + 1;
  const end = from + PIECE_CHARS;
  return isLowSurrogate(text.charCodeAt(end)) ? end - 1 : end;
}
