import { expect, test } from "vitest";

const sources = import.meta.glob<string>("../src/api/*.ts", { query: "?raw", import: "default", eager: true });
const [coverage] = Object.values(
  import.meta.glob<{ DESTRUCTIVE: Record<string, string[]> }>("../dev/coverage.mjs", { eager: true }),
);

test("every destructive request has a dialog in the browser test", () => {
  const declarations = Object.values(sources).flatMap((text) => text.split(/^export (?:const|function) /m).slice(1));
  const destructive = declarations
    .filter((text) => /isPlanned: true|method: "DELETE"/.test(text))
    .map((text) => /^\w+/.exec(text)![0]);

  expect([...new Set(destructive)].toSorted()).toEqual(Object.keys(coverage!.DESTRUCTIVE));
});
