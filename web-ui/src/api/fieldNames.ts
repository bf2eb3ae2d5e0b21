import type { Problem } from "./types";

/** The label on the page of each of the API's parameters or fields, such as `{ date_order: "Date order" }`. */
export type FieldNames = Record<string, string>;

/** Rewrites a message for the API's callers so that it names the page's fields. */
export function withFieldNames(problem: Problem, names: FieldNames): Problem {
  // A quoted word, or a part of a path or a dotted name, is the user's data.
  const detail = problem.detail.replace(/(?<![\w"'/.-])`?(\w+)`?(?![\w"'/-]|\.\w)/g, (word, name: string) =>
    Object.hasOwn(names, name) ? `“${names[name]}”` : word,
  );
  return { ...problem, detail };
}

/** The dashboard does not override the server's safety checks. */
export const withoutForce = (detail: string): string =>
  detail.replace(/\badd \??force=true/g, "use the command line with --force");
