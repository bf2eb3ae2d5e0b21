// Reads the newest records of a topic. Any partition may have all of them, so a few are requested from each first. More
// are requested only from partitions whose records are all among the newest.
import type { RecordPage, StoredRecord } from "../../api/records";
import { identity } from "../../api/records";
import { leftOf } from "./recordExport";

export type Ask = (from: string, partitions: number[], limit: number) => Promise<RecordPage>;

const FEW_MIN = 5;
/** The API's page limit. */
const PAGE_RECORDS_MAX = 10_000;
/** Pages are also limited by size. */
const PAGES_MAX = 20;
const WIDER = 16;

/** The known end offsets, and the start offsets of the logs that may be searched back to their start. */
export type Logs = { starts: ReadonlyMap<number, bigint>; ends: ReadonlyMap<number, bigint> };

/** Newest first. */
export function newestOf(records: StoredRecord[], count: number): StoredRecord[] {
  const timed = records.map((record) => ({ record, ms: Date.parse(record.timestamp) }));
  return timed
    .toSorted(
      (left, right) =>
        right.ms - left.ms ||
        right.record.partition - left.record.partition ||
        right.record.offset - left.record.offset,
    )
    .slice(0, count)
    .map(({ record }) => record);
}

export async function readNewest(ask: Ask, count: number, partitions: number[], logs: Logs): Promise<StoredRecord[]> {
  const few = Math.min(count, Math.max(FEW_MIN, Math.ceil((2 * count) / partitions.length)));
  const first = await last(ask, few, partitions, logs);
  const newest = newestOf(first, count);
  const border = newest.length < count ? undefined : newest.at(-1);
  const mayHaveMore = (id: number) => {
    const own = first.filter(({ partition }) => partition === id);
    return (
      own.length >= few &&
      (border === undefined || own.every(({ timestamp }) => Date.parse(timestamp) >= Date.parse(border.timestamp)))
    );
  };
  const open = few === count ? [] : partitions.filter(mayHaveMore);
  if (open.length === 0) return newest;
  const known = new Set(first.map(identity));
  return newestOf(
    [...first, ...(await last(ask, count, open, logs)).filter((record) => !known.has(identity(record)))],
    count,
  );
}

/**
 * At least that many records of each partition, or all that it has. The API counts offsets, and compaction leaves
 * offsets without records.
 */
async function last(ask: Ask, count: number, partitions: number[], { starts, ends }: Logs): Promise<StoredRecord[]> {
  let records: StoredRecord[] = [];
  let offsets = count;
  for (let short = partitions; short.length > 0; offsets *= WIDER) {
    const again = new Set(short);
    records = [
      ...records.filter(({ partition }) => !again.has(partition)),
      ...(await behind(ask, offsets, count, short, ends)),
    ];
    const found = (id: number) => records.filter(({ partition }) => partition === id).length;
    const hasOlder = (id: number) => starts.has(id) && (ends.get(id) ?? 0n) - BigInt(offsets) > starts.get(id)!;
    short = short.filter((id) => found(id) < count && hasOlder(id));
  }
  return records;
}

/** All records within the last offsets. */
async function behind(
  ask: Ask,
  offsets: number,
  count: number,
  partitions: number[],
  ends: ReadonlyMap<number, bigint>,
): Promise<StoredRecord[]> {
  const limit = Math.min(PAGE_RECORDS_MAX, count * partitions.length);
  const records: StoredRecord[] = [];
  let from = `-${offsets}`;
  let open = partitions;
  for (let pages = 0; pages < PAGES_MAX && open.length > 0; pages += 1) {
    const page = await ask(from, open, limit);
    records.push(...page.records);
    if (page.records.length === 0) break;
    from = page.next;
    open = leftOf(page.next, ends).partitions;
  }
  return records;
}
