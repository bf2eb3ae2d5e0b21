// Conversions between bytes and their text encodings.

export function fromBase64(base64: string): Uint8Array {
  const chars = atob(base64);
  const bytes = new Uint8Array(chars.length);
  for (let at = 0; at < chars.length; at += 1) bytes[at] = chars.charCodeAt(at);
  return bytes;
}

/** Every browser supports this many arguments in one call. */
const CHARS_A_CALL = 0x8000;

export function toBase64(bytes: Uint8Array): string {
  const parts: string[] = [];
  for (let at = 0; at < bytes.length; at += CHARS_A_CALL)
    parts.push(String.fromCharCode(...bytes.subarray(at, at + CHARS_A_CALL)));
  return btoa(parts.join(""));
}

export const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

const strict = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Decodes UTF-8, keeping any byte-order mark; null if the bytes are not valid UTF-8. */
export function textOf(bytes: Uint8Array): string | null {
  try {
    return strict.decode(bytes);
  } catch {
    return null;
  }
}

/** A line must fit next to a list, and on a phone. */
const BYTES_A_LINE = 8;
const hexByte = (byte: number) => byte.toString(16).padStart(2, "0");

export const hexOf = (bytes: Uint8Array): string => Array.from(bytes, hexByte).join(" ");

/** The format of `xxd`: the offset, the bytes in hex, and their printable characters. */
export function* hexLines(bytes: Uint8Array): Generator<string> {
  for (let at = 0; at < bytes.length; at += BYTES_A_LINE) {
    const part = bytes.subarray(at, at + BYTES_A_LINE);
    const text = Array.from(part, (byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : "·")).join("");
    yield `${at.toString(16).padStart(6, "0")}  ${hexOf(part).padEnd(BYTES_A_LINE * 3 - 1)}  ${text}`;
  }
}
