// Rewrites the dates, times and timestamps in the JSON of an Avro record as ISO 8601 text. For display only.
import { elementsOf, membersOf } from "../json/source";
import { isObject, type Json, type JsonObject, listOf, parse } from "../schema/fields";

const DAY_MS = 86_400_000n;
const DEPTH_MAX = 50;
const FRACTION_DIGITS: Record<string, number> = { millis: 3, micros: 6, nanos: 9 };
const TEMPORAL = /^(?:date|(time|timestamp|local-timestamp)-(millis|micros|nanos))$/;

/** Null outside the years 0 to 9999, where a number is more likely a mistake in the unit than a date. */
function isoOf(ms: bigint): string | null {
  const time = new Date(Number(ms));
  return time.getUTCFullYear() >= 0 && time.getUTCFullYear() <= 9999 ? time.toISOString() : null;
}

/** The text of a logical type's number, with all its digits; null for another type or a number out of range. */
export function temporalText(logicalType: string, value: bigint): string | null {
  const match = TEMPORAL.exec(logicalType);
  if (match === null) return null;
  const [, kind, unit] = match;
  if (unit === undefined) return isoOf(value * DAY_MS)?.slice(0, 10) ?? null;
  const digits = FRACTION_DIGITS[unit]!;
  const perSecond = 10n ** BigInt(digits);
  const fraction = ((value % perSecond) + perSecond) % perSecond;
  const ms = ((value - fraction) / perSecond) * 1000n;
  const iso = isoOf(ms);
  if (iso === null || (kind === "time" && (ms < 0n || ms >= DAY_MS))) return null;
  return (
    iso.slice(kind === "time" ? 11 : 0, 19) +
    (fraction === 0n ? "" : `.${String(fraction).padStart(digits, "0")}`) +
    (kind === "timestamp" ? "Z" : "")
  );
}

/** A type with its references resolved. */
interface Type {
  kind: string;
  /** The name of its branch in a union. */
  tag: string;
  logicalType?: string;
  fields?: Map<string, Type>;
  /** The items of an array, the values of a map, or the branches of a union. */
  inner?: Type[];
}

function compile(schema: Json | undefined, namespace: string, named: Map<string, Type>): Type {
  if (Array.isArray(schema))
    return { kind: "union", tag: "", inner: schema.map((each) => compile(each, namespace, named)) };
  if (!isObject(schema))
    return (
      named.get(`${namespace}.${String(schema)}`) ??
      named.get(String(schema)) ?? { kind: String(schema), tag: String(schema) }
    );
  const kind = String(schema.type);
  if (kind === "array" || kind === "map")
    return { kind, tag: kind, inner: [compile(schema.items ?? schema.values, namespace, named)] };
  if (["record", "error", "enum", "fixed"].includes(kind)) return compileNamed(schema, namespace, named);
  const type = compile(schema.type, namespace, named);
  return typeof schema.logicalType === "string" ? { ...type, logicalType: schema.logicalType } : type;
}

function compileNamed(schema: JsonObject, outer: string, named: Map<string, Type>): Type {
  const [name, namespace] = [String(schema.name), String(schema.namespace ?? outer)];
  const tag = name.includes(".") || namespace === "" ? name : `${namespace}.${name}`;
  const fields = new Map<string, Type>();
  const type: Type = {
    kind: schema.fields === undefined ? String(schema.type) : "record",
    tag,
    fields,
    ...(typeof schema.logicalType === "string" ? { logicalType: schema.logicalType } : {}),
  };
  // Registered before its fields, which may refer to it.
  named.set(tag, type);
  for (const field of listOf(schema.fields).filter(isObject))
    fields.set(String(field.name), compile(field.type, tag.slice(0, Math.max(0, tag.lastIndexOf("."))), named));
  return type;
}

/** The types that could have produced a union's value. A named branch counts as a record with that one field. */
function branchesFor(json: string, branches: Type[]): Type[] {
  if (json.startsWith("[")) return branches.filter(({ kind }) => kind === "array");
  if (!json.startsWith("{"))
    return branches.filter(
      ({ kind, logicalType }) => ["int", "long", "float", "double"].includes(kind) || logicalType === "decimal",
    );
  const names = membersOf(json).map(([name]) => name);
  const wrapped = branches.map((branch): Type => ({
    kind: "record",
    tag: "",
    fields: new Map([[branch.tag, branch]]),
  }));
  return [...branches, ...wrapped].filter(
    ({ kind, fields }) =>
      kind === "map" || (kind === "record" && fields?.size === names.length && names.every((name) => fields.has(name))),
  );
}

function rewrite(json: string, type: Type | undefined, depth: number): string {
  if (type === undefined || depth > DEPTH_MAX) return json;
  if (type.kind === "union") {
    // A number is better than a date of the wrong type.
    const branches = branchesFor(json, type.inner!);
    return branches.length === 1 ? rewrite(json, branches[0], depth) : json;
  }
  if (json.startsWith("["))
    return `[${elementsOf(json)
      .map((each) => rewrite(each, type.inner?.[0], depth + 1))
      .join(",")}]`;
  if (json.startsWith("{"))
    return `{${membersOf(json)
      .map(
        ([name, each]) =>
          `${JSON.stringify(name)}:${rewrite(each, type.fields?.get(name) ?? type.inner?.[0], depth + 1)}`,
      )
      .join(",")}}`;
  // Avro ignores a logical type on the wrong underlying type.
  const underlying = type.logicalType === "date" || type.logicalType === "time-millis" ? "int" : "long";
  const text =
    type.logicalType !== undefined && type.kind === underlying && /^-?\d+$/.test(json)
      ? temporalText(type.logicalType, BigInt(json))
      : null;
  return text === null ? json : `"${text}"`;
}

export type ShowDates = (json: string) => string;

/** Null if the schema has no dates or times. It must include the schemas that it references. */
export function datesOf(schema: string): ShowDates | null {
  if (!/"logicalType"\s*:\s*"(date|time|local-time)/.test(schema)) return null;
  const type = compile(parse(schema.trim()), "", new Map());
  return (json) => rewrite(json, type, 0);
}
