// Works on JSON as it was sent. Parsing it into values would round 9007199254740993, turn 1.10 into 1.1, reorder fields
// with numeric names, and keep only the last of duplicate fields. So stored data stays text, which this module only
// splits and formats.

/** Any JSON value except a string or null, as it was sent. */
export interface JsonText {
  json: string;
}

/** A key, a value or a header. */
export type Datum = string | null | JsonText;

/** Wraps a complete JSON value. Only strings are parsed. */
export function datum(source: string): Datum {
  if (source === "null") return null;
  return source.startsWith('"') ? (JSON.parse(source) as string) : { json: source };
}

/** Converts a datum back to JSON. */
export function jsonOf(value: Datum): string {
  if (value === null) return "null";
  return typeof value === "string" ? JSON.stringify(value) : value.json;
}

const isSpace = (char: string | undefined) => char === " " || char === "\n" || char === "\r" || char === "\t";

function behindSpace(text: string, at: number): number {
  let place = at;
  while (isSpace(text[place])) place += 1;
  return place;
}

function endOfString(text: string, at: number): number {
  for (let quote = text.indexOf('"', at + 1); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let before = quote - 1;
    while (text[before] === "\\") before -= 1;
    if ((quote - before) % 2 === 1) return quote + 1;
  }
  throw new SyntaxError("unterminated JSON string");
}

function endOfToken(text: string, at: number): number {
  if (text[at] === '"') return endOfString(text, at);
  if ("{}[],:".includes(text[at]!)) return at + 1;
  let end = at + 1;
  while (end < text.length && !isSpace(text[end]) && !'{}[],:"'.includes(text[end]!)) end += 1;
  return end;
}

function* tokens(text: string): Generator<string> {
  for (let at = behindSpace(text, 0); at < text.length;) {
    const end = endOfToken(text, at);
    yield text.slice(at, end);
    at = behindSpace(text, end);
  }
}

/** The end of the value that starts at the position. */
function endOfValue(text: string, from: number): number {
  let depth = 0;
  let at = from;
  do {
    if (at >= text.length) throw new SyntaxError("unexpected end of JSON");
    const char = text[at]!;
    if (char === "{" || char === "[") depth += 1;
    if (char === "}" || char === "]") depth -= 1;
    at = endOfToken(text, at);
    if (depth > 0) at = behindSpace(text, at);
  } while (depth > 0);
  return at;
}

/** The elements of an array, each as its own text. */
export function elementsOf(array: string): string[] {
  const elements: string[] = [];
  let at = behindSpace(array, behindSpace(array, 0) + 1);
  while (array[at] !== "]") {
    const end = endOfValue(array, at);
    elements.push(array.slice(at, end));
    at = behindSpace(array, end);
    if (array[at] === ",") at = behindSpace(array, at + 1);
  }
  return elements;
}

/** The fields of an object with the text of their values, in order and including duplicates. */
export function membersOf(object: string): [name: string, source: string][] {
  const members: [string, string][] = [];
  let at = behindSpace(object, behindSpace(object, 0) + 1);
  while (object[at] !== "}") {
    const endOfName = endOfValue(object, at);
    const value = behindSpace(object, behindSpace(object, endOfName) + 1);
    const end = endOfValue(object, value);
    members.push([JSON.parse(object.slice(at, endOfName)) as string, object.slice(value, end)]);
    at = behindSpace(object, end);
    if (object[at] === ",") at = behindSpace(object, at + 1);
  }
  return members;
}

/** Removes the whitespace between tokens. */
export function inOneLine(json: string): string {
  return /\s/.test(json) ? [...tokens(json)].join("") : json;
}

/**
 * At least the first `charsMin` characters without the whitespace between tokens, or all of them if there are fewer.
 */
export function beginningInOneLine(json: string, charsMin: number): string {
  let line = "";
  for (const token of tokens(json)) {
    line += token;
    if (line.length >= charsMin) break;
  }
  return line;
}

/**
 * Formats as `JSON.stringify(value, null, 2)` does, but incrementally, so that a large value costs only as much as is
 * displayed.
 */
export function* layoutOf(json: string): Generator<string> {
  let depth = 0;
  let before = "";
  for (const token of tokens(json)) {
    const closes = token === "}" || token === "]";
    const wasOpened = before === "{" || before === "[";
    if (closes) depth -= 1;
    if (closes ? !wasOpened : wasOpened || before === ",") yield `\n${"  ".repeat(depth)}`;
    yield token === ":" ? ": " : token;
    if (token === "{" || token === "[") depth += 1;
    before = token;
  }
}

export const indented = (json: string): string => [...layoutOf(json)].join("");
