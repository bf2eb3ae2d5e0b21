// Describes each field of a schema in one form for all schema languages, for display and comparison.
import type { Language } from "../api/schemas";
import { isJson } from "../decode/reading";
import { elementsOf, membersOf } from "../json/source";
import type { Field } from "./field";
import { protobufFields } from "./protobuf";

/** A number as written, because JSON.parse rounds 64-bit defaults and limits. */
class Numeral {
  constructor(private readonly text: string) {}

  toString(): string {
    return this.text;
  }
}

export type Json = string | Numeral | boolean | null | Json[] | { [name: string]: Json };
export type JsonObject = { [name: string]: Json };

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Numeral);
export const listOf = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : []);
const below = (path: string, name: string) => (path === "" ? name : `${path}.${name}`);
const docOf = (text: Json | undefined) => (typeof text === "string" ? { doc: text } : {});

export function parse(source: string): Json {
  if (source.startsWith("{")) return Object.fromEntries(membersOf(source).map(([name, value]) => [name, parse(value)]));
  if (source.startsWith("[")) return elementsOf(source).map(parse);
  return /^[-\d]/.test(source) ? new Numeral(source) : (JSON.parse(source) as Json);
}

export function literal(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(",")}]`;
  if (isObject(value))
    return `{${Object.entries(value)
      .map(([name, each]) => `${JSON.stringify(name)}:${literal(each)}`)
      .join(",")}}`;
  return value instanceof Numeral ? String(value) : JSON.stringify(value);
}

/** Types that are referenced repeatedly can expand to millions of fields. */
export const FIELDS_MAX = 2_000;

/** Null while the text is not a schema of that language. */
export function fieldsOf(language: Language, text: string): Field[] | null {
  if (language === "PROTOBUF") return protobufFields(text).slice(0, FIELDS_MAX);
  try {
    if (!isJson(text)) return null;
    const schema = parse(text.trim());
    return (language === "AVRO" ? avroFields(schema) : jsonFields(schema)).slice(0, FIELDS_MAX);
  } catch {
    return null;
  }
}

function avroFields(schema: Json): Field[] {
  const fields: Field[] = [
    { path: "", type: avroWords(schema), presence: "", ...(isObject(schema) ? docOf(schema.doc) : {}) },
  ];
  addAvro(schema, "", fields);
  return fields;
}

function addAvro(schema: Json | undefined, path: string, found: Field[]): void {
  if (Array.isArray(schema)) for (const each of schema) addAvro(each, path, found);
  if (!isObject(schema)) return;
  if (typeof schema.type === "object") addAvro(schema.type, path, found);
  if (schema.type === "array") addAvro(schema.items, `${path}[]`, found);
  if (schema.type === "map") addAvro(schema.values, `${path}{}`, found);
  for (const field of listOf(schema.fields)) {
    if (!isObject(field)) continue;
    const place = below(path, String(field.name));
    found.push({
      path: place,
      type: avroWords(field.type),
      presence: field.default === undefined ? "no default" : `default ${literal(field.default)}`,
      ...docOf(field.doc),
    });
    addAvro(field.type, place, found);
  }
}

function avroWords(type: Json | undefined): string {
  if (Array.isArray(type)) {
    const words = type.map(avroWords).toSorted((left, right) => Number(left === "null") - Number(right === "null"));
    return words.join(" or ");
  }
  if (!isObject(type)) return String(type);
  if (type.logicalType === "decimal") return `decimal(${String(type.precision)}, ${String(type.scale ?? 0)})`;
  if (typeof type.logicalType === "string") return type.logicalType;
  switch (type.type) {
    case "array":
      return `array of ${inBrackets(avroWords(type.items))}`;
    case "map":
      return `map of ${inBrackets(avroWords(type.values))}`;
    case "enum":
      return `${String(type.name)}: ${listOf(type.symbols).join(", ")}`;
    case "fixed":
      return `${String(type.name)}: ${String(type.size)} bytes`;
    case "record":
    case "error":
      return `record ${String(type.name)}`;
    default:
      return avroWords(type.type);
  }
}

const inBrackets = (words: string) => (words.includes(" or ") ? `(${words})` : words);

/** The constraints that are shown after the type, each with its value. */
const RULES = [
  "format",
  "pattern",
  "minimum",
  "maximum",
  "exclusiveMinimum",
  "exclusiveMaximum",
  "multipleOf",
  "minLength",
  "maxLength",
  "minItems",
  "maxItems",
  "uniqueItems",
];
/** Limits the work on references that add no fields. */
const STEPS_MAX = 50 * FIELDS_MAX;

interface Walk {
  root: Json;
  stepsLeft: number;
  found: Field[];
}

function jsonFields(root: Json): Field[] {
  const walk: Walk = { root, stepsLeft: STEPS_MAX, found: [] };
  walk.found.push({
    path: "",
    type: jsonWords(root, walk),
    presence: "",
    ...(isObject(root) ? docOf(root.description) : {}),
  });
  addJson(root, "", [], walk);
  return walk.found;
}

/** The target of a reference within the schema; undefined if there is none. */
export function target({ $ref }: JsonObject, root: Json): Json | undefined {
  if (typeof $ref !== "string" || !/^#(\/|$)/.test($ref)) return undefined;
  const steps = $ref
    .split("/")
    .slice(1)
    .map((step) => decodeURIComponent(step).replaceAll("~1", "/").replaceAll("~0", "~"));
  return steps.reduce<Json | undefined>(
    (found, step) => (Array.isArray(found) ? found[Number(step)] : isObject(found) ? found[step] : undefined),
    root,
  );
}

/** @param outer the schemas that contain this one: a recursive type is not expanded again */
function addJson(schema: Json | undefined, path: string, outer: Json[], walk: Walk): void {
  if (!isObject(schema) || outer.includes(schema) || walk.found.length >= FIELDS_MAX) return;
  if (--walk.stepsLeft < 0) throw new RangeError("too many references");
  const within = [...outer, schema];
  const required = new Set(listOf(schema.required));
  for (const [name, property] of Object.entries(isObject(schema.properties) ? schema.properties : {})) {
    const place = below(path, name);
    const referenced = isObject(property) ? target(property, walk.root) : undefined;
    const about = { ...(isObject(referenced) ? referenced : {}), ...(isObject(property) ? property : {}) };
    const standard = about.default === undefined ? "" : `, default ${literal(about.default)}`;
    walk.found.push({
      path: place,
      type: jsonWords(property, walk),
      presence: (required.has(name) ? "required" : "optional") + standard,
      ...docOf(about.description),
    });
    addJson(property, place, within, walk);
  }
  addJson(schema.items, `${path}[]`, within, walk);
  addJson(schema.additionalProperties, `${path}{}`, within, walk);
  for (const each of [
    target(schema, walk.root),
    ...listOf(schema.allOf),
    ...listOf(schema.anyOf),
    ...listOf(schema.oneOf),
  ])
    addJson(each, path, within, walk);
}

/** @param named the referenced schemas that are being described */
function jsonWords(schema: Json | undefined, walk: Walk, named: Json[] = []): string {
  if (!isObject(schema)) return schema === false ? "never" : "any";
  if (--walk.stepsLeft < 0) throw new RangeError("too many references");
  const words = (each: Json | undefined) => jsonWords(each, walk, named);
  const rules = RULES.filter((rule) => schema[rule] !== undefined).map((rule) => `${rule} ${String(schema[rule])}`);
  if (typeof schema.$ref === "string") {
    const name = schema.$ref.slice(schema.$ref.lastIndexOf("/") + 1);
    const referenced = target(schema, walk.root);
    return [
      referenced === undefined || named.includes(referenced)
        ? name
        : `${name} (${jsonWords(referenced, walk, [...named, referenced])})`,
      ...rules,
    ].join(", ");
  }
  if (schema.const !== undefined) return literal(schema.const);
  if (Array.isArray(schema.enum)) return schema.enum.map(literal).join(" or ");
  const either = [...listOf(schema.anyOf), ...listOf(schema.oneOf)];
  const types = schema.type === undefined ? [] : Array.isArray(schema.type) ? schema.type : [schema.type];
  const all = [
    ...types.map((type) => typeWords(String(type), schema, words)),
    ...either.map(words),
    ...(listOf(schema.allOf).length > 0 ? [listOf(schema.allOf).map(words).join(" and ")] : []),
  ];
  return [all.length === 0 ? "any" : all.join(" or "), ...rules].join(", ");
}

function typeWords(type: string, schema: JsonObject, words: (schema: Json | undefined) => string): string {
  if (type === "array" && schema.items !== undefined) return `array of ${inBrackets(words(schema.items))}`;
  if (type !== "object") return type;
  if (isObject(schema.additionalProperties) && schema.properties === undefined)
    return `map of ${inBrackets(words(schema.additionalProperties))}`;
  return schema.additionalProperties === false ? "closed object" : "object";
}
