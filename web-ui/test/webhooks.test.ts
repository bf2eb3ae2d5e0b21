import { expect, test } from "vitest";
import { targetPath } from "../src/api/targets";
import { readHeaders } from "../src/pages/webhooks/headerLines";
import { pending, resultOf, targetCounts, webhookStatus } from "../src/pages/webhooks/webhookState";

const queue = { ready: 1, in_flight: 2, delayed: 3, blocked: 4, accepted: 50, dead_lettered: 60, paused: false };

test("pending records are unknown unless every count is known", () => {
  expect([queue, { ...queue, delayed: null }, null].map((each) => pending({ queue: each }))).toEqual([10, null, null]);
});

test("every way in which a receiver fails counts as failing", () => {
  const failing = [
    { state: "active", problem: "status 404" },
    { state: "paused", problem: "status 410" },
    { state: "probing", problem: "connection refused" },
    { state: "active", problem: null, failing_record: { partition: 0, offset: 1, since: "" } },
  ] as const;
  expect(failing.map((each) => webhookStatus(each).signal)).toEqual(["bad", "bad", "bad", "bad"]);
  expect(webhookStatus({ state: "active", problem: null }).signal).toBe("ok");
  expect(webhookStatus({ state: "active", problem: null }, [{ type: "unread_at_risk" }]).words).toBe("at risk");
});

test("an attempt shows its response, or why it has none", () => {
  expect(resultOf({ status: 400, error: null, response: "bad signature\n" })).toBe("400 bad signature");
  expect(resultOf({ status: null, error: "the connection failed", response: "" })).toBe("the connection failed");
});

test("unknown counts of targets are not shown as zero", () => {
  expect(targetCounts({ target_counts: null })).toBe("unknown number of targets");
  expect(targetCounts({ target_counts: { total: 9, failing: 2, disabled: 0 } })).toBe(
    "9 targets: 2 failing, 0 disabled",
  );
});

test("a target's key is one segment of its path", () => {
  const key = " ../zoë 50%+?# ";
  const segments = new URL(targetPath({ topic: "t", name: "w" }, key), "http://localhost").pathname.split("/");
  expect(segments.slice(5).map(decodeURIComponent)).toEqual(["targets", key]);
});

test("a header's value keeps its colons, and an invalid line is not quoted", () => {
  expect(readHeaders("Authorization: Basic a:b\r\n\nX-Shop:1").headers).toEqual({
    Authorization: "Basic a:b",
    "X-Shop": "1",
  });
  expect(readHeaders("A: 1\nBearer s3cret").problem).toBe("Line 2: expected Name: value");
  expect(readHeaders("A: 1\na: 2").problem).toBe("Line 2: a is set twice");
});
