import { expect, test } from "vitest";
import { createQueue } from "../src/api/queues";
import type { Holder } from "../src/api/types";
import { heldSummary } from "../src/pages/topic/holders";

const idle: Holder = { group: "billing", state: "position", records: "0", bytes: 0 };

test("the summary names the group that holds the most", () => {
  expect(
    heldSummary([
      { ...idle, bytes: 5 },
      { ...idle, group: "audit", bytes: 900 },
    ]),
  ).toMatch(/^900\sB by audit$/);
});

test("an amount that is not known yet is not shown as nothing", () => {
  expect(heldSummary([idle])).toBe("nothing");
  expect(heldSummary([idle, { ...idle, state: "not_checked", bytes: null }])).toBe("not checked yet");
});

test("a new queue changes its topic only if that is selected", () => {
  expect(createQueue("jobs", "workers", {}, {}, false).body).toEqual({ configs: {} });
  expect(createQueue("jobs", "workers", {}, {}, true).body).toEqual({ configs: {}, keep_unread: true });
});
