import type { Compaction, Partition } from "../../api/types";
import { bytes, percent } from "../../format/numbers";
import { dateTime } from "../../format/times";

/**
 * Aggregates all partitions: totals, the last compaction, and the reason of the first failure. Null if no leader
 * reports compaction.
 */
export function compactionOf(partitions: Partition[]): Compaction | null {
  const told = partitions.flatMap((partition) => (partition.compaction == null ? [] : [partition.compaction]));
  if (told.length === 0) return null;
  const sum = (value: (each: Compaction) => number) => told.reduce((total, each) => total + value(each), 0);
  const lastMs = Math.max(...told.map((each) => each.compactedMs ?? -1));
  return {
    cleanBytes: sum((each) => each.cleanBytes),
    dirtyBytes: sum((each) => each.dirtyBytes),
    compactedMs: lastMs < 0 ? null : lastMs,
    savedBytes: sum((each) => each.savedBytes),
    failure: told.find((each) => each.failure != null)?.failure ?? null,
  };
}

/** The fraction that is not compacted yet, such as "12 %"; "0 %" if there is nothing to compact. */
export function dirtyShare({ cleanBytes, dirtyBytes }: Compaction): string {
  return dirtyBytes === 0 ? "0 %" : percent(dirtyBytes, cleanBytes + dirtyBytes);
}

export function compactionWords({ compactedMs, savedBytes, failure, dirtyBytes }: Compaction): string {
  const last = compactedMs == null ? "not compacted yet" : `last compacted ${dateTime(compactedMs).slice(0, -4)}`;
  return `${failure == null ? "" : `cannot be compacted: ${failure}; `}${last}; ${bytes(dirtyBytes)} to compact; ${bytes(savedBytes)} saved`;
}
