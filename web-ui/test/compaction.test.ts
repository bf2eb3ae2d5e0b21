import { describe, expect, it } from "vitest";
import type { Compaction, Partition } from "../src/api/types";
import { compactionOf, compactionWords, dirtyShare } from "../src/pages/topic/compaction";
import { kept } from "../src/pages/topic/kept";

const log = (change: Partial<Compaction> = {}): Compaction => ({
  cleanBytes: 75,
  dirtyBytes: 25,
  compactedMs: 1_000,
  savedBytes: 900,
  failure: null,
  ...change,
});
const partition = (compaction?: Compaction | null): Partition => ({
  leader: 1,
  leaderEpoch: 0,
  replicas: [1],
  isr: [1],
  elr: [],
  startOffset: "0",
  endOffset: "10",
  sizeBytes: 0,
  replicaLag: {},
  ...(compaction === undefined ? {} : { compaction }),
});

describe("how long a topic keeps its records", () => {
  it.each([
    ["delete", 604_800_000, -1, "retention 7 d"],
    ["delete", -1, 1_000_000_000, "retention unlimited, up to 1.00 GB per partition"],
    ["compact", -1, -1, "compacted: keeps the latest record of each key"],
    ["compact,delete", 604_800_000, -1, "compacted, retention 7 d"],
    ["", -1, -1, "keeps all records"],
  ])("with cleanup.policy=%s", (cleanupPolicy, retentionMs, retentionBytes, words) =>
    expect(kept({ cleanupPolicy, retentionMs, retentionBytes })).toBe(words),
  );
});

describe("compaction", () => {
  it("of a topic is the sum of its partitions", () =>
    expect(
      compactionOf([
        partition(log()),
        partition(),
        partition(null),
        partition(log({ dirtyBytes: 75, compactedMs: 9_000, failure: "the disk is full" })),
      ]),
    ).toEqual({
      cleanBytes: 150,
      dirtyBytes: 100,
      compactedMs: 9_000,
      savedBytes: 1_800,
      failure: "the disk is full",
    }));

  it("is not told of a topic without it", () => expect(compactionOf([partition(), partition(null)])).toBeNull());

  it("says its share, its last time and what fails", () => {
    expect(dirtyShare(log())).toBe("25 %");
    expect(dirtyShare(log({ cleanBytes: 0, dirtyBytes: 0 }))).toBe("0 %");
    expect(compactionWords(log({ compactedMs: null, failure: "the disk is full" }))).toBe(
      "cannot be compacted: the disk is full; not compacted yet; 25 B to compact; 900 B saved",
    );
  });
});
