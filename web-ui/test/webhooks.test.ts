import { expect, test } from "vitest";
import { pending, resultOf, webhookSignal } from "../src/pages/webhooks/webhookState";

const queue = { ready: 1, in_flight: 2, delayed: 3, blocked: 4, accepted: 50, dead_lettered: 60 };

test("pending records are unknown unless every count is known", () => {
  expect([queue, { ...queue, delayed: null }, null].map((each) => pending({ queue: each }))).toEqual([10, null, null]);
});

test("an active webhook whose latest request failed is a warning", () => {
  expect([null, "status 500"].map((problem) => webhookSignal({ state: "active", problem }))).toEqual(["ok", "warn"]);
});

test("an attempt shows its response, or why it has none", () => {
  expect(resultOf({ status: 400, error: null, response: "bad signature\n" })).toBe("400 bad signature");
  expect(resultOf({ status: null, error: "the connection failed", response: "" })).toBe("the connection failed");
});
