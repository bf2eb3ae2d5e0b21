import { describe, expect, it } from "vitest";
import { batchesOf, inFile } from "../src/api/recordImport";
import type { PendingPage } from "../src/api/schedule";
import { recordLines } from "../src/pages/csv/exportedRecords";
import { searchPending } from "../src/pages/topic/pendingRecords";
import { withoutLayout } from "../src/pages/topic/recordFilter";
import { withUnit } from "../src/pages/topic/settingWords";

describe("an import", () => {
  it("has every line in one batch, in order, and a key for each batch", () => {
    const lines = [...Array.from({ length: 12_000 }, (_, index) => String(index)), "x".repeat(2_000_000), "last"];
    const batches = batchesOf(lines);
    expect(batches.flatMap((batch) => batch.lines)).toEqual(lines);
    expect(batches.map((batch) => batch.first)).toEqual([0, 5_000, 10_000, 12_000, 12_001]);
    expect(new Set(batches.map((batch) => batch.idempotencyKey)).size).toBe(5);
  });

  it("numbers a rejected record within the file", () => {
    expect(inFile("record 0 failed, so no records were written: too large", 5_000)).toBe("Record 5001: too large");
    expect(inFile("line 2: no value", 5_000)).toBe("Record 5002: no value");
  });

  it("drops only the chosen fields, and keeps the digits of numbers", () => {
    const line = '{"partition":3,"timestamp":"t","value":{"partition":9007199254740993,"eur":1.10}}';
    expect(recordLines(`${line}\r\n\n`, { keepsPartitions: true, keepsTimestamps: true })).toEqual([line]);
    expect(recordLines(line, { keepsPartitions: false, keepsTimestamps: false })).toEqual([
      '{"value":{"partition":9007199254740993,"eur":1.10}}',
    ]);
    expect(() => recordLines(`${line}\n{`, { keepsPartitions: true, keepsTimestamps: true })).toThrow("Record 2");
  });
});

it("a search of a schedule returns where it stopped, so that it does not claim that nothing matches", async () => {
  const read = (from = "0"): Promise<PendingPage> =>
    Promise.resolve({
      pending: 99,
      overdue: 0,
      failed: 0,
      problem: null,
      next: String(Number(from) + 1),
      records: [{ id: `id-${from}`, deliver_at: "", state: "pending", error: null }],
    });
  expect(await searchPending(read, "ID-14", undefined)).toMatchObject({ records: [], next: "10" });
  expect(await searchPending(read, "ID-14", "10")).toMatchObject({ records: [{ id: "id-14" }], next: "15" });
});

it.each([
  ['"orderId": 1', '"orderId":1'],
  ['key=a && "city": "New York",  "n": [1, 2]', 'key=a && "city":"New York","n":[1,2]'],
  ['"city": "New Yo', '"city":"New Yo'],
  ["refund  failed", "refund  failed"],
])("the search %s is %s without the layout of JSON", (typed, compact) => expect(withoutLayout(typed)).toBe(compact));

it("a default has the unit of its own name", () => expect(withUnit("log.retention.hours", "168")).toBe("7 d"));
