// An example value for a schema, as the JSON that the gateway encodes with it.
import type { Language } from "../api/schemas";
import { isObject, type Json, type JsonObject, listOf, literal, parse, target } from "./fields";
import { protobufFields } from "./protobuf";

/** Limits recursion through required fields, and types that expand to millions of fields. */
const STEPS_MAX = 2_000;
const UUID = "123e4567-e89b-12d3-a456-426614174000";
const ZERO = parse("0");

type Step = () => void;

/** Null if the schema is invalid, too large, or refers to another subject. */
export function sampleOf(language: Language, text: string): string | null {
  let stepsLeft = STEPS_MAX;
  const step = () => {
    if (--stepsLeft < 0) throw new RangeError("the schema is too large");
  };
  try {
    if (language === "PROTOBUF") return literal(protobuf(text, step));
    const root = parse(text.trim());
    return literal(language === "AVRO" ? avro(root, new Map(), [], step) : jsonSchema(root, root, [], step));
  } catch {
    return null;
  }
}

const AVRO: Record<string, Json> = {
  null: null,
  boolean: false,
  int: ZERO,
  long: ZERO,
  float: ZERO,
  double: ZERO,
  string: "text",
  bytes: "",
};
const lastName = (name: Json | undefined) => String(name).slice(String(name).lastIndexOf(".") + 1);

/** @param outer the records that contain this type */
function avro(type: Json | undefined, named: Map<string, JsonObject>, outer: Json[], step: Step): Json {
  step();
  const recurs = (each: Json | undefined) =>
    typeof each === "string" && outer.includes(named.get(lastName(each)) ?? "");
  const inner = (each: Json | undefined) => avro(each, named, outer, step);
  if (Array.isArray(type)) return inner(type.find((each) => each !== "null" && !recurs(each)) ?? "null");
  if (typeof type === "string" && Object.hasOwn(AVRO, type)) return AVRO[type] as Json;
  const schema = typeof type === "string" ? named.get(lastName(type)) : type;
  if (!isObject(schema)) throw new RangeError("unknown type");
  if (schema.name !== undefined) named.set(lastName(schema.name), schema);
  if (schema.logicalType === "uuid") return UUID;
  if (schema.logicalType === "decimal") return ZERO;
  switch (schema.type) {
    case "record":
    case "error":
      return Object.fromEntries(
        listOf(schema.fields)
          .filter(isObject)
          .map((field) => [String(field.name), avro(field.type, named, [...outer, schema], step)]),
      );
    case "enum":
      return listOf(schema.symbols)[0] ?? null;
    case "array":
      return recurs(schema.items) ? [] : [inner(schema.items)];
    case "map":
      return recurs(schema.values) ? {} : { key: inner(schema.values) };
    case "fixed":
      return "0".repeat(Math.min(Number(String(schema.size)), STEPS_MAX));
    default:
      return inner(schema.type);
  }
}

const FORMATS: Record<string, string> = {
  "date-time": "2026-01-01T00:00:00Z",
  date: "2026-01-01",
  time: "00:00:00Z",
  email: "user@example.org",
  uri: "https://example.org/",
  uuid: UUID,
  ipv4: "192.0.2.1",
};

function jsonSchema(schema: Json | undefined, root: Json, outer: Json[], step: Step): Json {
  step();
  if (!isObject(schema)) return "text";
  const within = [...outer, schema];
  const inner = (each: Json | undefined) => jsonSchema(each, root, within, step);
  const recurs = (each: Json | undefined) => isObject(each) && within.includes(target(each, root) ?? "");
  const number = (name: string, otherwise: number) =>
    schema[name] === undefined ? otherwise : Number(String(schema[name]));
  const given = [schema.const, listOf(schema.examples)[0], schema.default, listOf(schema.enum)[0]].find(
    (each) => each !== undefined,
  );
  if (given !== undefined) return given;
  if (schema.$ref !== undefined) {
    const referenced = target(schema, root);
    if (referenced === undefined) throw new RangeError("unknown type");
    return inner(referenced);
  }
  const choice = [...listOf(schema.oneOf), ...listOf(schema.anyOf)].filter((each) => !recurs(each)).slice(0, 1);
  const parts = [...listOf(schema.allOf), ...choice].map(inner);
  const type =
    (Array.isArray(schema.type) ? schema.type.find((each) => each !== "null") : schema.type) ??
    (schema.properties === undefined && !parts.some(isObject) ? undefined : "object");
  switch (type) {
    case "object": {
      const properties = Object.entries(isObject(schema.properties) ? schema.properties : {}).filter(
        ([, each]) => each !== false && !recurs(each),
      );
      return Object.fromEntries([
        ...parts.filter(isObject).flatMap((part) => Object.entries(part)),
        ...properties.map(([name, each]) => [name, inner(each)]),
      ]) as JsonObject;
    }
    case "array":
      return recurs(schema.items)
        ? []
        : Array.from({ length: Math.min(number("maxItems", STEPS_MAX), Math.max(1, number("minItems", 1))) }, () =>
            inner(schema.items),
          );
    case "integer":
    case "number":
      return (
        schema.minimum ??
        (schema.exclusiveMinimum === undefined
          ? (schema.maximum ?? ZERO)
          : parse(String(Math.floor(number("exclusiveMinimum", 0)) + 1)))
      );
    case "boolean":
      return false;
    case "null":
      return null;
    case "string":
      return Object.hasOwn(FORMATS, String(schema.format))
        ? FORMATS[String(schema.format)]!
        : "text".padEnd(Math.min(number("minLength", 0), STEPS_MAX), "x").slice(0, number("maxLength", STEPS_MAX));
    default:
      return parts[0] === undefined ? "text" : parts[0];
  }
}

/** The first message of the file. Fields of imported or recursive types are left unset, which is always valid in proto3. */
function protobuf(text: string, step: Step): Json {
  // Only one field of a oneof may be set.
  const fields = protobufFields(text.replace(/(\boneof\s+\w+\s*\{[^;{}]*;)[^{}]*\}/g, "$1}"));
  const types = fields.filter(({ type }) => type === "message" || type === "enum");
  const members = (path: string) =>
    fields.filter((field) => field.presence !== "" && field.path === `${path}.${lastName(field.path)}`);
  function valueOf(type: string, outer: string[]): Json | undefined {
    step();
    if (type.startsWith("map")) return {};
    if (/^(double|float|[su]?int(32|64)|s?fixed(32|64))$/.test(type)) return ZERO;
    if (type === "string" || type === "bytes" || type === "bool")
      return { string: "text", bytes: "", bool: false }[type];
    const found =
      types.find(({ path }) => path === `${outer.at(-1)}.${type}`) ??
      types.find(({ path }) => path === type) ??
      types.find(({ path }) => `.${path}`.endsWith(`.${type}`));
    if (found === undefined || outer.includes(found.path)) return undefined;
    if (found.type === "enum") return lastName(members(found.path)[0]?.path);
    const entries = members(found.path).flatMap((field) => {
      const value = valueOf(field.type.replace(/^(optional|required|repeated) /, ""), [...outer, found.path]);
      return value === undefined
        ? []
        : [[lastName(field.path), field.type.startsWith("repeated ") ? [value] : value] as const];
    });
    return Object.fromEntries(entries);
  }
  const sample = valueOf(types.find(({ type }) => type === "message")?.path ?? "", []);
  if (sample === undefined) throw new RangeError("no message");
  return sample;
}
