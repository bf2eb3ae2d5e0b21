import type { Partition } from "../../api/types";
import type { RecordCount } from "../../api/volume";
import { plural } from "../../format/numbers";

/** The offsets between the start and the end of each partition, which are an upper limit for its records. */
export function countOffsets(partitionsById: Record<string, Partition>): RecordCount {
  const count: RecordCount = { records: 0, unknown: [], exact: false };
  for (const [id, { leader, startOffset, endOffset }] of Object.entries(partitionsById)) {
    if (leader == null || startOffset == null || endOffset == null) count.unknown.push(Number(id));
    else count.records += Number(BigInt(endOffset) - BigInt(startOffset));
  }
  return { ...count, exact: count.records === 0 };
}

export function describeCount({ records, unknown, exact }: RecordCount, partitions: number): string {
  if (unknown.length >= partitions) return "record count unknown";
  const known = `${exact ? "" : "up to "}${plural(records, "record")}`;
  return unknown.length === 0 ? known : `${known}, and an unknown number in ${plural(unknown.length, "partition")}`;
}
