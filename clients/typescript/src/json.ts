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

/** Types whose content `JSON.stringify` drops. */
const OPAQUE = /^\[object (Map|Set|Promise|Blob|File|ArrayBuffer|DataView)]$/;

/** Like `JSON.stringify`, but writes a bigint as an integer, and rejects what it would replace with `null` or `{}`, such as NaN and a `Map`. */
export function stringifyJson(data: unknown): string {
  let mark: string | undefined;
  const text = JSON.stringify(data, function (this: Record<string, unknown>, name, value) {
    if (typeof value === "number" && !Number.isFinite(value)) throw new TypeError(`field "${name}" is ${value}, which JSON cannot represent: use a finite number`);
    if (value === null && this[name] instanceof Date) throw new TypeError(`field "${name}" is an invalid date: use a valid one`);
    const opaque = typeof value === "object" && OPAQUE.exec(Object.prototype.toString.call(value));
    if (opaque) throw new TypeError(`field "${name}" has the type ${opaque[1]}, which JSON cannot represent: use an object, an array or a string`);
    return typeof value === "bigint" ? `${(mark ??= randomId())}${value}` : value;
  });
  return mark ? text.replace(new RegExp(`"${mark}(-?\\d+)"`, "g"), "$1") : text;
}
