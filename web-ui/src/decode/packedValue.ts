// Converts the output of the MessagePack and CBOR libraries to JSON. Numbers keep all their digits, fields keep their
// order, and a type that JSON lacks becomes an object that names it.
import { toBase64 } from "./bytes";

/** The prefix of each field name, because JavaScript would move numeric keys to the front. */
export const NAME_MARK = "=";

/** A value that has no JSON equivalent, such as a CBOR tag. */
export interface Special {
  named: [name: string, value: unknown][];
}

export type SpecialOf = (value: object) => Special | null;

export function jsonOfValue(value: unknown, specialOf: SpecialOf): string {
  if (value === null || value === undefined) return "null";
  if (typeof value === "boolean" || typeof value === "bigint") return String(value);
  if (typeof value === "number") return Number.isFinite(value) ? numberText(value) : JSON.stringify(String(value));
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object") return JSON.stringify(String(value));
  const of = (each: unknown) => jsonOfValue(each, specialOf);
  const object = (members: Iterable<[string, unknown]>) =>
    `{${Array.from(members, ([name, each]) => `${JSON.stringify(name)}:${of(each)}`).join(",")}}`;
  if (value instanceof Uint8Array) return `{"base64":"${toBase64(value)}"}`;
  if (Array.isArray(value)) return `[${value.map(of).join(",")}]`;
  if (value instanceof Date)
    return JSON.stringify(Number.isNaN(value.getTime()) ? "Invalid Date" : value.toISOString());
  const special = specialOf(value);
  if (special !== null) return object(special.named);
  if (value instanceof Map)
    return object(
      Array.from(value, ([name, each]): [string, unknown] => [typeof name === "string" ? name : of(name), each]),
    );
  return object(
    Object.entries(value).map(([name, each]): [string, unknown] => [
      name.startsWith(NAME_MARK) ? name.slice(NAME_MARK.length) : name,
      each,
    ]),
  );
}

const numberText = (value: number) => (Object.is(value, -0) ? "-0" : String(value));
