import { createMemoryHistory, createRouter } from "@tanstack/react-router";
import { describe, expect, it } from "vitest";
import { resetOffsets } from "../src/api/admin";
import { getText } from "../src/api/http";
import { router } from "../src/app/router";
import { pageName } from "../src/app/Shell";
import { pathOf, seriesNames } from "../src/live/feeds";

/** Kafka accepts any text as a group name. */
const GROUPS = [
  "team/app",
  "a;b",
  "a,b",
  "two words",
  "50%",
  "%2F",
  "what?",
  "a#b",
  "é€ 😀",
  "a+b",
  "a&b=c",
  "a\\b",
  "//x",
  "a:b",
  ".",
  "..",
  "~..",
  "...",
  "billing ",
  " billing",
  "billing ~",
  "tab\t",
];

describe("a group", () => {
  it.each(GROUPS)("has a page of its own, whatever it is called: %s", (group) => {
    const { href } = router.buildLocation({ to: "/groups/$group", params: { group } });
    // Parse the URL as a browser does, which resolves dots as relative segments.
    const { pathname } = new URL(href, "http://localhost:8080");
    const opened = createRouter({
      ...router.options,
      history: createMemoryHistory({ initialEntries: [pathname] }),
    } as never);
    const page = opened.matchRoutes(opened.latestLocation).at(-1)!;
    expect([page.routeId, page.params]).toEqual(["/groups/$group", { group }]);
  });

  it.each(GROUPS.filter((group) => !/^\.{1,2}$/.test(group)))(
    "is one part of the address of each request: %s",
    (group) => {
      for (const path of [pathOf("group", { name: group }), resetOffsets("c", group, "earliest", []).path]) {
        const parts = new URL(path, "http://localhost:8080").pathname.split("/");
        expect(parts.map(decodeURIComponent)).toContain(group);
        expect(parts).toHaveLength(path.startsWith("/ui") ? 5 : 7);
      }
    },
  );

  it("is told where no address can name it", async () => {
    await expect(getText(pathOf("group", { name: ".." }))).rejects.toThrow("taffrail group describe ..");
  });

  it("keeps its comma in a list of series", () =>
    expect(seriesNames(["group/a,b/lag_records", "records_in"])).toBe("group/a\\,b/lag_records,records_in"));

  it("names its tab, also where the address was typed by hand", () =>
    expect([pageName("/groups/50%25"), pageName("/groups/50%")]).toEqual(["50%", "50%"]));
});
