// JSON pointers (RFC 6901) into unparsed JSON text: `/customer/id`, with `~1` for a slash in a name and `~0` for a
// tilde.
import { elementsOf, membersOf } from "./source";

const nameOf = (step: string) => step.replaceAll("~1", "/").replaceAll("~0", "~");
const stepOf = (name: string) => name.replaceAll("~", "~0").replaceAll("/", "~1");

const opens = (json: string) => json.trimStart()[0];

/** The JSON at the pointer; undefined if there is none. */
export function at(json: string, pointer: string): string | undefined {
  let found: string | undefined = json;
  for (const step of pointer.split("/").slice(1)) {
    if (found === undefined) return undefined;
    const kind = opens(found);
    if (kind === "{") found = membersOf(found).findLast(([name]) => name === nameOf(step))?.[1];
    else found = kind === "[" && /^\d+$/.test(step) ? elementsOf(found)[Number(step)] : undefined;
  }
  return found;
}

const DEPTH_MAX = 4;

/** The pointers of all leaf fields, in document order. An array counts as a leaf. */
export function fieldsOf(json: string, above = "", depth = 0): string[] {
  if (opens(json) !== "{") return above === "" ? [] : [above];
  const members = membersOf(json);
  if (members.length === 0 || depth >= DEPTH_MAX) return above === "" ? [] : [above];
  return members.flatMap(([name, value]) => fieldsOf(value, `${above}/${stepOf(name)}`, depth + 1));
}

/** Splits a comma-separated list of pointers from the URL. Each starts with a slash. */
export const pointersIn = (word: string | undefined): string[] =>
  word === undefined ? [] : word.split(/,(?=\/)/).filter((pointer) => pointer.startsWith("/"));

export const inOneWord = (pointers: string[]): string | undefined =>
  pointers.length === 0 ? undefined : pointers.join(",");
