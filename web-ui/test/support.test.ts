import { expect, test } from "vitest";
import type { RecordStatus } from "../src/api/support";
import { describeEvent, describeStatus, isFinished } from "../src/pages/support/recordStatus";

const status: RecordStatus = {
  key: "ada",
  state: "finished",
  delivery_count: null,
  next_attempt: null,
  reason: null,
  matches_filter: true,
  history: null,
  history_complete: false,
};

test("only a recorded delivery is shown as a success", () => {
  expect(describeStatus({ ...status, state: "delivered" }, "webhook").signal).toBe("ok");
  for (const kind of ["queue", "webhook"] as const) {
    expect(describeStatus(status, kind)).toMatchObject({
      signal: "off",
      words: expect.stringContaining("not recorded"),
    });
  }
});

test("a waiting record tells its next attempt, and that the filter will skip it", () => {
  const next_attempt = new Date(2030, 0, 2, 3, 4).toISOString();
  expect(describeStatus({ ...status, state: "delayed", next_attempt, matches_filter: false }, "queue").words).toBe(
    "It is waiting for a later attempt. The next attempt is at 2030-01-02 03:04:00.000. It does not match the current filter.",
  );
});

test("a record can be sent again only when it is finished", () => {
  const states = ["blocked", "dead_lettering", "dead_lettered", "no_target"] as const;
  expect(states.map((state) => isFinished({ ...status, state }))).toEqual([false, false, true, true]);
});

test("a failure shows its status or its error", () => {
  const failed = { time: "", type: "failed", status: null, error: null } as const;
  expect(describeEvent({ ...failed, status: 500 }).words).toBe("Failed with status 500");
  expect(describeEvent({ ...failed, error: "connection refused" }).words).toBe("Failed: connection refused");
});

test("a queue's finished record can be a dead letter unless all of them were checked", () => {
  expect(describeStatus(status, "queue").words).toContain("dead letters");
  expect(describeStatus({ ...status, history_complete: true }, "queue").words).not.toContain("dead letters");
});
