import { expect, test } from "vitest";
import type { Partition } from "../src/api/types";
import { retentionWarnings } from "../src/pages/csv/retentionWarnings";
import { countOffsets, describeCount } from "../src/pages/topic/countRecords";

const partition = (startOffset: string | null, endOffset: string | null) =>
  ({ leader: endOffset === null ? null : 1, startOffset, endOffset }) as Partition;
const described = (...partitions: Partition[]) =>
  describeCount(countOffsets(Object.fromEntries(partitions.entries())), partitions.length);

test("offsets are an upper limit, and an offline partition is not counted as empty", () => {
  expect(described(partition("5", "5"))).toBe("0 records");
  expect(described(partition("5", "7"), partition("0", "1"))).toBe("up to 3 records");
  expect(described(partition("5", "7"), partition(null, null))).toBe(
    "up to 2 records, and an unknown number in 1 partition",
  );
  expect(described(partition(null, null))).toBe("record count unknown");
});

test("an import is warned about each policy that deletes records", () => {
  expect(retentionWarnings({ cleanupPolicy: "delete", retentionMs: -1, retentionBytes: -1 })).toEqual([]);
  expect(retentionWarnings({ cleanupPolicy: "compact", retentionMs: 1, retentionBytes: 1 })).toEqual([
    expect.stringContaining("compacted"),
  ]);
  expect(retentionWarnings({ cleanupPolicy: "delete", retentionMs: 604_800_000, retentionBytes: 1_000 })).toEqual([
    expect.stringContaining("7 d"),
    expect.stringContaining("retention.bytes"),
  ]);
});
