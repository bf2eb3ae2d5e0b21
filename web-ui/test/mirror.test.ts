import { expect, test } from "vitest";
import { mirrorLag } from "../src/pages/topic/mirror";

test("a lag that is not known is not shown as zero", () => {
  expect(mirrorLag({ lagRecords: null, lagSeconds: null })).toBe("unknown");
  expect(mirrorLag({ lagRecords: "1", lagSeconds: null })).toBe("1 record");
  expect(mirrorLag({ lagRecords: "0", lagSeconds: 90 })).toMatch(/^0 records, 1/);
});
