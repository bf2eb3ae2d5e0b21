// Checks the site that `npm run manual` has built.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { searchOf } from "../manual/search";
import { BY_PATH, BY_PROBLEM, manualLink } from "../src/app/manual";

const SITE = "dist/manual";
const read = (path: string) => readFileSync(join(SITE, path), "utf8");
const pages = new Map(
  readdirSync(SITE, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".html"))
    .map((path) => [path, read(path)]),
);
const search = searchOf(JSON.parse(read("sections.json")));

function isBroken(link: string, from = "index.html") {
  const [file, anchor] = link.split("#");
  const path = file ? join(dirname(from), file) : from;
  return anchor === undefined
    ? !pages.has(path) && !existsSync(join(SITE, path))
    : !pages.get(path)?.includes(`id="${anchor}"`);
}

test("every link is relative and has a target, and no page loads anything from elsewhere", () => {
  expect(pages.size).toBeGreaterThan(79);
  for (const [path, html] of pages) {
    const links = [...html.matchAll(/ (?:src="|href="(?!https?:))([^"]*)"/g)].map((match) => match[1]!);
    expect({ path, broken: links.filter((link) => link.startsWith("/") || isBroken(link, path)) }).toEqual({
      path,
      broken: [],
    });
    expect(html).not.toMatch(/@import|sequenceDiagram|flowchart /);
  }
});

test("the dashboard links to existing sections, and each type of alert to its own", () => {
  expect([...BY_PATH, ...BY_PROBLEM].filter(([, section]) => isBroken(section))).toEqual([]);
  const table = /\| Subject \| Types \|.*?\n\n/s.exec(readFileSync("../docs/reference/alerts.md", "utf8"))![0];
  const types = table.match(/(?<=`)\w+(?=`)/g)!;
  expect(types.filter((type) => manualLink(BY_PROBLEM, type).endsWith("alerts.html"))).toEqual([]);
});

test.each([
  ["What do I do when a disk is full?", "guides/recovery.html#full-disk"],
  ["how do I reset the offsets of a group", "guides/consumer-groups.html#reset-offsets"],
  ["rotating certificates", "guides/certificates.html#rotate-certificates-and-secrets"],
  ["deletion.protection.enable", "guides/topics.html#delete-records-or-a-topic"],
  ["how long are messages kept", "concepts.html#retention"],
  ["send a message in 10 minutes", "guides/delayed-delivery.html"],
  ["kubernets", "guides/kubernetes.html"],
])("a search for %s finds %s", (query, section) => {
  expect(
    search(query)
      .slice(0, 3)
      .map(({ id }) => id),
  ).toContain(section);
});
