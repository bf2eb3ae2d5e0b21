import { expect, test } from "vitest";
import { pendingStates } from "../src/pages/topic/pendingRecords";

test("the first records that have not failed are the overdue ones", () => {
  const records = (["failed", "pending", "pending"] as const).map((state) => ({
    id: "",
    deliver_at: "",
    state,
    error: null,
  }));

  expect(pendingStates({ pending: 3, overdue: 1, failed: 1, problem: null, records })).toEqual([
    "failed",
    "overdue",
    "pending",
  ]);
});
