import type { Draft, Language, Reference } from "../api/schemas";
import { readable } from "./differences";

/** Types that JSON Schema does not have. */
const OF_AVRO = ["record", "error", "enum", "fixed", "map", "int", "long", "float", "double", "bytes"];

function isAvro(schema: unknown): boolean {
  if (typeof schema !== "object" || schema === null || Array.isArray(schema)) return true;
  const { type, items } = schema as { type?: unknown; items?: unknown };
  return (
    !("$schema" in schema) &&
    (typeof type === "object" || OF_AVRO.includes(String(type)) || (type === "array" && isAvro(items)))
  );
}

function languageIn(name: string, text: string): Language {
  if (name.endsWith(".avsc")) return "AVRO";
  if (name.endsWith(".proto") || !/^\s*[[{"]/.test(text)) return "PROTOBUF";
  try {
    return isAvro(JSON.parse(text)) ? "AVRO" : "JSON";
  } catch {
    return "JSON";
  }
}

/** Parses a file that contains a schema, or a saved registry request body in which the schema is a string. */
export function draftIn(name: string, saved: string): Draft {
  const text = saved.replaceAll("\r\n", "\n").trimEnd();
  try {
    const request = JSON.parse(text) as {
      schema?: unknown;
      schemaType?: Language;
      references?: Reference[];
      type?: unknown;
      $schema?: unknown;
    };
    if (typeof request?.schema === "string" && request.type === undefined && request.$schema === undefined) {
      const schemaType = request.schemaType ?? "AVRO";
      return { schema: readable(schemaType, request.schema), schemaType, references: request.references ?? [] };
    }
  } catch {
    // Protobuf, or invalid JSON, for which the registry reports the error.
  }
  return { schema: text, schemaType: languageIn(name.toLowerCase(), text), references: [] };
}
