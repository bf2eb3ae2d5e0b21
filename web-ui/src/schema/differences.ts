// The differences between two schemas: first as readable descriptions, then line by line.
import { diffLines } from "diff";
import type { Language } from "../api/schemas";
import { indented } from "../json/source";
import type { Field } from "./field";

export interface Difference {
  kind: "added" | "removed" | "changed";
  path: string;
  /** The added or removed definition, or each change as before and after. */
  words: string[];
}

const isWithin = (path: string, outer: string) =>
  outer !== "" && path.startsWith(outer) && ".[{".includes(path[outer.length] ?? " ");

/** Fields nested in an added or removed field are not listed again. */
const outermost = (fields: Field[]) =>
  fields.filter((field) => !fields.some((other) => isWithin(field.path, other.path)));

const inWords = (field: Field) => [field.type, field.presence].filter(Boolean).join(", ");

export function differences(before: Field[], after: Field[]): Difference[] {
  const old = new Map(before.map((field) => [field.path, field]));
  const now = new Set(after.map((field) => field.path));
  const changed = after.flatMap((field): Difference[] => {
    const earlier = old.get(field.path);
    if (earlier === undefined) return [];
    const words = [
      ...(earlier.type === field.type ? [] : [`${earlier.type} → ${field.type}`]),
      ...(earlier.presence === field.presence ? [] : [`${earlier.presence} → ${field.presence}`]),
      ...(earlier.doc === field.doc ? [] : ["documentation"]),
    ];
    return words.length === 0 ? [] : [{ kind: "changed", path: field.path, words }];
  });
  return [
    ...outermost(after.filter((field) => !old.has(field.path))).map((field): Difference => ({
      kind: "added",
      path: field.path,
      words: [inWords(field)],
    })),
    ...outermost(before.filter((field) => !now.has(field.path))).map((field): Difference => ({
      kind: "removed",
      path: field.path,
      words: [inWords(field)],
    })),
    ...changed,
  ];
}

/** Pretty-prints JSON. Other text is unchanged. */
export function readable(language: Language, text: string): string {
  if (language === "PROTOBUF") return text;
  try {
    JSON.parse(text);
    return indented(text);
  } catch {
    return text;
  }
}

export interface Line {
  sign: "+" | "−" | " " | "…";
  text: string;
}

const CONTEXT_LINES = 3;

/** The lines that differ, with some context. */
export function lineDifferences(before: string, after: string): Line[] {
  const lines = diffLines(`${before.trimEnd()}\n`, `${after.trimEnd()}\n`).flatMap(({ value, added, removed }) =>
    value
      .split("\n")
      .slice(0, -1)
      .map((text): Line => ({ sign: added ? "+" : removed ? "−" : " ", text })),
  );
  const isNear = lines.map((_, index) =>
    lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1).some((line) => line.sign !== " "),
  );
  return lines.flatMap((line, index): Line[] => {
    if (isNear[index]) return [line];
    return index === 0 || isNear[index - 1] ? [{ sign: "…", text: "" }] : [];
  });
}
