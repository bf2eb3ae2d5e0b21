import { expect, test } from "vitest";
import { parsePending } from "../src/api/schedule";
import { pendingStates, preview } from "../src/pages/topic/pendingRecords";

test("the first records that have not failed are the overdue ones", () => {
  const records = (["failed", "pending", "pending"] as const).map((state) => ({
    id: "",
    deliver_at: "",
    state,
    error: null,
  }));

  expect(pendingStates({ pending: 3, overdue: 1, failed: 1, problem: null, next: null, records })).toEqual([
    "failed",
    "overdue",
    "pending",
  ]);
});

test("shows the digits of a pending record", () => {
  const value = '{"amount":1.234567890123456789,"rate":1.10}';
  const [record] = parsePending(`{"pending":1,"records":[{"id":"a","key":"12e345","value":${value}}]}`).records;
  expect([record!.id, preview(record!.key), preview(record!.value)]).toEqual(["a", "12e345", value]);
});
