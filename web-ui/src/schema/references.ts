import type { Reference } from "../api/schemas";

/** One reference per line, in the command line's format: `io.example.Address=address-value:1`. */
export const writeReferences = (references: Reference[]): string =>
  references.map(({ name, subject, version }) => `${name}=${subject}:${version}`).join("\n");

/** Null if a line is not a valid reference. */
export function readReferences(text: string): Reference[] | null {
  const found = text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .map((line) => /^([^=]+)=(.+):([1-9]\d{0,8})$/.exec(line));
  return found.every((each) => each !== null)
    ? found.map((each) => ({ name: each[1]!, subject: each[2]!, version: Number(each[3]) }))
    : null;
}
