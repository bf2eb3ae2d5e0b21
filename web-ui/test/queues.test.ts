import { expect, test } from "vitest";
import { asCurl } from "../src/api/admin";
import { type Queue, redrive } from "../src/api/queues";
import { upTo } from "../src/format/numbers";
import { redriveSummary, stateOf } from "../src/pages/queues/queueState";
import { selectionChange, typedSelection } from "../src/pages/queues/selection";

const empty: Queue = {
  topic: "jobs",
  group: "a/b c",
  paused: false,
  filter: [],
  rate_limit: null,
  has_dead_letter_topic: false,
  problem: null,
  ready: 0,
  in_flight: 0,
  delayed: 0,
  blocked: 0,
  dead_lettering: 0,
  dead_lettered: 3,
  discarded: 0,
  lost_offsets: 0,
  oldest_age_ms: null,
};

test("a queue is empty only if all its counts are known and zero", () => {
  expect(
    [empty, { ...empty, ready: null }, { ...empty, delayed: 1 }, { ...empty, paused: true }].map(
      (each) => stateOf(each).words,
    ),
  ).toEqual(["empty", "unknown", "active", "paused"]);
});

test("a queue warns while it has a problem, or has discarded records and would do so again", () => {
  const queues = [
    { ...empty, problem: "no topic" },
    { ...empty, discarded: 1 },
    { ...empty, discarded: 1, has_dead_letter_topic: true },
  ];
  expect(queues.map((each) => stateOf(each).words)).toEqual(["problem", "discards", "empty"]);
});

test("a count that can include transaction markers is shown as an upper limit", () => {
  expect([4, 0, null].map(upTo)).toEqual(["up to 4", "0", "–"]);
});

test("a group name stays one path segment", () => {
  expect(asCurl(redrive(empty), "http://x")).toContain("http://x/topics/jobs/queues/a%2Fb%20c/redrive");
});

test("a redrive reports the records that it could not queue", () => {
  expect(
    redriveSummary({ examined: 0, redriven: 0, deleted: 0, postponed: 0, remaining: 0, deleted_records: [] }),
  ).toBe("There are no dead letters to redrive.");
  expect(
    redriveSummary({ examined: 0, redriven: 0, deleted: 0, postponed: 0, remaining: 50, deleted_records: [] }),
  ).toContain("at most 50");
  expect(
    redriveSummary({
      examined: 6,
      redriven: 1,
      deleted: 2,
      postponed: 3,
      remaining: null,
      deleted_records: [{ partition: 0, offset: 7 }],
    }),
  ).toMatch(/queued 1 record again.*No longer in the topic: 2.*0@7.*Postponed: 3.*unknown/);
});

test("only an edited filter or rate limit is sent, and an emptied one is removed", () => {
  const before = { filter: ["/a=1", "/b=2"], rate_limit: 0.5 };
  const shown = typedSelection(before);
  expect(selectionChange(before, shown)).toEqual({});
  expect(selectionChange(before, { ...shown, filter: "/a=1\n\n/c=3\n" })).toEqual({ filter: ["/a=1", "/c=3"] });
  expect(selectionChange(before, { filter: "", rate: " " })).toEqual({ filter: [], rate_limit: 0 });
});

test("an invalid stored filter is replaced, even by none", () => {
  const before = { filter: null, rate_limit: null };
  expect(selectionChange(before, typedSelection(before))).toEqual({ filter: [] });
});

test("a rate that is not positive is not sent as no limit", () => {
  for (const rate of ["0", "-1", "1,5", "fast", "Infinity"])
    expect(selectionChange(empty, { filter: "", rate })).toBeNull();
});

test("a queue with dead letters is not green", () => {
  const waiting = { ...empty, dead_letters_waiting: 2300 };
  expect(stateOf(waiting, [{ type: "dead_letters_waiting" }])).toEqual({ signal: "warn", words: "dead letters" });
  expect(stateOf(waiting).signal).toBe("off");
});
