import type { Field } from "./field";

const COMMENT = /"(?:[^"\\\n]|\\.)*"|\/\/[^\n]*|\/\*[\s\S]*?\*\//g;
/** Matches the start of a block, the end of a block, a field, or an enum value. */
const PART =
  /\b(message|enum|oneof|service|extend)\s+([\w.]+)\s*\{|\{|\}|\b(?:(optional|required|repeated)\s+)?(map\s*<[^>]*>|[\w.]+)\s+(\w+)\s*=\s*(\d+)[^;{}]*;|\b(\w+)\s*=\s*(-?\d+)[^;{}]*;/g;

/** The fields of all messages in a file, each with its number, which records contain instead of a name. */
export function protobufFields(text: string): Field[] {
  const plain = text.replace(COMMENT, (found) => (found.startsWith('"') ? '""' : " "));
  const fields: Field[] = [];
  const blocks: string[] = [];
  for (const [all, kind, name, label, type, field, number, value, valueNumber] of plain.matchAll(PART)) {
    const path = (last: string) => [...blocks.filter((block) => block !== ""), last].join(".");
    if (all === "}") blocks.pop();
    else if (all === "{") blocks.push("");
    else if (kind !== undefined) {
      if (kind === "message" || kind === "enum") fields.push({ path: path(name!), type: kind, presence: "" });
      blocks.push(kind === "message" || kind === "enum" ? name! : "");
    } else if (field !== undefined)
      fields.push({ path: path(field), type: [label, type].filter(Boolean).join(" "), presence: `number ${number}` });
    else if (value !== undefined && blocks.length > 0)
      fields.push({ path: path(value), type: "value", presence: `number ${valueNumber}` });
  }
  return fields;
}
