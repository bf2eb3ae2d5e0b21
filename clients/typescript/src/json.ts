/** @internal Unlike `crypto.randomUUID`, this also works on pages without HTTPS. */
export const randomId = (): string => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** @internal */
export const base64 = (bytes: Uint8Array): string => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/** Like `JSON.parse`, but an integer that a number cannot hold exactly becomes a bigint. */
export function parseJson(text: string): unknown {
  const parsed: unknown = JSON.parse(text);
  if (!/\d{16}/.test(text)) return parsed;
  // Large integers pass through JSON.parse as strings, with a prefix that no data can anticipate.
  const mark = randomId();
  let isInString = false;
  const marked = text.replace(/\\.|"|-?\d[\d.eE+-]*/g, (token) => {
    if (token === '"') isInString = !isInString;
    return !isInString && /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${mark}${token}"` : token;
  });
  return marked === text ? parsed : JSON.parse(marked, (_, value) => (typeof value === "string" && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value));
}

/** Like `JSON.stringify`, but writes a bigint as an integer, and rejects NaN and infinity instead of writing null. */
export function stringifyJson(data: unknown): string {
  let mark: string | undefined;
  const text = JSON.stringify(data, (name, value) => {
    if (typeof value === "number" && !Number.isFinite(value)) throw new TypeError(`field "${name}" is ${value}, which JSON cannot represent: use a finite number`);
    return typeof value === "bigint" ? `${(mark ??= randomId())}${value}` : value;
  });
  return mark ? text.replace(new RegExp(`"${mark}(-?\\d+)"`, "g"), "$1") : text;
}
