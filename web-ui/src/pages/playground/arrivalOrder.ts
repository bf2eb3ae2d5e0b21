import type { StoredRecord } from "../../api/records";

/** Includes the timestamp, because a recreated topic reuses the same offsets. */
const identity = ({ partition, offset, timestamp }: StoredRecord) => `${partition}@${offset} ${timestamp}`;

/** Prepends new records without duplicates: a reopened socket starts a few records back. */
export function withNewest(held: StoredRecord[], fresh: StoredRecord[], shownMax: number): StoredRecord[] {
  const known = new Set(held.map(identity));
  const others = fresh.filter((record) => !known.has(identity(record)) && known.add(identity(record)));
  return [...others.toReversed(), ...held].slice(0, shownMax);
}
