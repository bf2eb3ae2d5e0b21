// What a schema says of each field, in the same words for all languages: to be read, and to be compared.
import type { Language } from "../api/schemas";
import { protobufFields } from "./protobuf";

export interface Field {
  /** `items[].price`; `{}` stands for the values of a map. Empty for the whole. */
  path: string;
  type: string;
  /** Whether it may be missing: a default, or "required". */
  presence: string;
  doc?: string;
}

type Json = string | number | boolean | null | Json[] | { [name: string]: Json };
type JsonObject = { [name: string]: Json };

const isObject = (value: Json | undefined): value is JsonObject => typeof value === "object" && value !== null && !Array.isArray(value);
const listOf = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : []);
const below = (path: string, name: string) => (path === "" ? name : `${path}.${name}`);
const docOf = (text: Json | undefined) => (typeof text === "string" ? { doc: text } : {});

/** Null while the text is not a schema of that language. */
export function fieldsOf(language: Language, text: string): Field[] | null {
  if (language === "PROTOBUF") return protobufFields(text);
  try {
    const schema = JSON.parse(text) as Json;
    return language === "AVRO" ? avroFields(schema) : jsonFields(schema);
  } catch {
    return null;
  }
}

function avroFields(schema: Json): Field[] {
  const fields: Field[] = [{ path: "", type: avroWords(schema), presence: "", ...(isObject(schema) ? docOf(schema.doc) : {}) }];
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
    found.push({ path: place, type: avroWords(field.type), presence: field.default === undefined ? "no default" : `default ${JSON.stringify(field.default)}`, ...docOf(field.doc) });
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

/** Rules that stand behind the type, each with its value. */
const RULES = ["format", "pattern", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "minLength", "maxLength", "minItems", "maxItems", "uniqueItems"];
const DEPTH_MAX = 12;

function jsonFields(schema: Json): Field[] {
  const fields: Field[] = [{ path: "", type: jsonWords(schema), presence: "", ...(isObject(schema) ? docOf(schema.description) : {}) }];
  addJson(schema, schema, "", 0, fields);
  return fields;
}

/** What a reference within the schema stands for; the schema itself without one. */
function target(schema: Json | undefined, root: Json): Json | undefined {
  if (!isObject(schema) || typeof schema.$ref !== "string" || !schema.$ref.startsWith("#/")) return schema;
  const steps = schema.$ref.slice(2).split("/").map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"));
  return steps.reduce<Json | undefined>((found, step) => (isObject(found) ? found[step] : undefined), root);
}

/** A schema may contain itself, so it ends at some depth. */
function addJson(given: Json | undefined, root: Json, path: string, depth: number, found: Field[]): void {
  const schema = target(given, root);
  if (!isObject(schema) || depth > DEPTH_MAX) return;
  const required = new Set(listOf(schema.required));
  for (const [name, property] of Object.entries(isObject(schema.properties) ? schema.properties : {})) {
    const place = below(path, name);
    const standard = isObject(property) && property.default !== undefined ? `, default ${JSON.stringify(property.default)}` : "";
    found.push({ path: place, type: jsonWords(property), presence: (required.has(name) ? "required" : "optional") + standard, ...(isObject(property) ? docOf(property.description) : {}) });
    addJson(property, root, place, depth + 1, found);
  }
  addJson(schema.items, root, `${path}[]`, depth + 1, found);
  addJson(schema.additionalProperties, root, `${path}{}`, depth + 1, found);
  for (const each of [...listOf(schema.allOf), ...listOf(schema.anyOf), ...listOf(schema.oneOf)]) addJson(each, root, path, depth + 1, found);
}

function jsonWords(schema: Json | undefined): string {
  if (!isObject(schema)) return schema === false ? "never" : "any";
  if (typeof schema.$ref === "string") return schema.$ref.slice(schema.$ref.lastIndexOf("/") + 1);
  if (schema.const !== undefined) return JSON.stringify(schema.const);
  if (Array.isArray(schema.enum)) return schema.enum.map((value) => JSON.stringify(value)).join(" or ");
  const either = [...listOf(schema.anyOf), ...listOf(schema.oneOf)];
  const types = schema.type === undefined ? [] : Array.isArray(schema.type) ? schema.type : [schema.type];
  const words = [...types.map((type) => typeWords(String(type), schema)), ...either.map(jsonWords), ...(listOf(schema.allOf).length > 0 ? [listOf(schema.allOf).map(jsonWords).join(" and ")] : [])];
  const rules = RULES.filter((rule) => schema[rule] !== undefined).map((rule) => `${rule} ${String(schema[rule])}`);
  return [words.length === 0 ? "any" : words.join(" or "), ...rules].join(", ");
}

function typeWords(type: string, schema: JsonObject): string {
  if (type === "array" && schema.items !== undefined) return `array of ${inBrackets(jsonWords(schema.items))}`;
  if (type !== "object") return type;
  if (isObject(schema.additionalProperties) && schema.properties === undefined) return `map of ${inBrackets(jsonWords(schema.additionalProperties))}`;
  return schema.additionalProperties === false ? "closed object" : "object";
}
