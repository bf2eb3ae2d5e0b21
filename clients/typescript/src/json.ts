/** @internal Unlike `crypto.randomUUID`, this also works on pages without HTTPS. */
export const randomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** @internal */
export const base64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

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
  return marked === text
    ? parsed
    : JSON.parse(marked, (_, value) =>
        typeof value === "string" && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value,
      );
}

/** Also true for the objects of another realm, such as a frame. */
function isPlain(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  return Array.isArray(value) || !prototype || !Object.getPrototypeOf(prototype);
}

/** @internal Throws unless JSON represents the value itself. Its fields are not checked. */
export function requirePlain(name: string, value: unknown): void {
  if (
    typeof value === "object"
      ? !value || isPlain(value)
      : ["string", "number", "bigint", "boolean"].includes(typeof value)
  )
    return;
  throw new TypeError(
    `field "${name}" has the type ${value?.constructor?.name || typeof value}, which is not plain JSON data: convert it to a plain object, an array or a string`,
  );
}

/** Like `JSON.stringify`, but writes a bigint as an integer, and accepts only plain data and objects whose `toJSON` returns it. */
export function stringifyJson(data: unknown): string {
  let mark: string | undefined;
  const text = JSON.stringify(data, function (this: Record<string, unknown>, name, value) {
    if (typeof value === "number" && !Number.isFinite(value))
      throw new TypeError(`field "${name}" is ${value}, which JSON cannot represent: use a finite number`);
    if (value === null && this[name] instanceof Date)
      throw new TypeError(`field "${name}" is an invalid date: use a valid one`);
    const original = this[name];
    // An undefined field is omitted. A Buffer has a toJSON, but would not be read back as bytes.
    if (original !== undefined || Array.isArray(this))
      requirePlain(name, ArrayBuffer.isView(original) ? original : value);
    return typeof value === "bigint" ? `${(mark ??= randomId())}${value}` : value;
  });
  return mark ? text.replace(new RegExp(`"${mark}(-?\\d+)"`, "g"), "$1") : text;
}
