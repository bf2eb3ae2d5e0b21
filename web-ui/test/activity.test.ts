import { expect, test } from "vitest";
import type { InboundResult } from "../src/api/inbound";
import { fromNow } from "../src/format/times";
import { activityOf } from "../src/pages/inbound/activityOf";

test("an endpoint's activity has its last stored event and its rejections", () => {
  const results = [
    { outcome: "too_large", time: "1970-01-01T00:02:00Z" },
    { outcome: "stored", time: "1970-01-01T00:00:00Z" },
  ] as InboundResult[];
  expect(activityOf({ results, counts: { stored: 12, too_large: 1 }, silent_gateways: [] }, 180_000)).toBe(
    "12 stored, the last 3 min ago · 1 too large",
  );
});

test("a silent gateway does not look like an unused endpoint", () => {
  expect(activityOf({ results: [], counts: {}, silent_gateways: [] }, 0)).toBe("no requests");
  expect(activityOf({ results: [], counts: {}, silent_gateways: [2] }, 0)).toBe("not all gateways are counted");
});

test("a due time is relative in both directions", () => {
  expect([1_500_000, 500, -3_000].map((ms) => fromNow(ms, 0))).toEqual(["in 25 min", "now", "3 s ago"]);
});
