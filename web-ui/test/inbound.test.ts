import { expect, test } from "vitest";
import { issuesSecret, resultSignal } from "../src/pages/inbound/senders";

test("an event that was stored without its key is a warning", () => {
  expect(resultSignal({ status: 200, reason: null })).toBe("ok");
  expect(resultSignal({ status: 200, reason: "the request lacks the key" })).toBe("warn");
  expect(resultSignal({ status: 401, reason: "the signature does not match" })).toBe("bad");
});

test("Stripe's secret is entered, and GitHub's is generated", () => {
  expect([issuesSecret("stripe"), issuesSecret("github")]).toEqual([true, false]);
});
