// Analyzes a sample of keys for skew, independently of the page.
import type { KeySample, KeyShare, SampledPartition } from "../../api/keys";
import { percent, plural } from "../../format/numbers";

export interface SpreadRow extends SampledPartition {
  id: number;
  /** The number of offsets that the log spans. A compacted log has fewer records. */
  held: number;
  /** Its size as a multiple of an even share; null if all partitions are empty. */
  ofEven: number | null;
}

/** The partitions in order, each compared with an even share. */
export function spreadRows(sample: KeySample): SpreadRow[] {
  const rows = Object.entries(sample.partitionsById).map(([id, partition]) => ({
    ...partition,
    id: Number(id),
    held:
      partition.startOffset == null || partition.endOffset == null
        ? 0
        : Number(BigInt(partition.endOffset) - BigInt(partition.startOffset)),
  }));
  const even = rows.reduce((sum, row) => sum + row.held, 0) / Math.max(1, rows.length);
  return rows
    .map((row) => ({ ...row, ofEven: even === 0 ? null : row.held / even }))
    .toSorted((left, right) => left.id - right.id);
}

const HEAVY_KEY_SHARE = 0.1;
const FULL_PARTITION = 2;

export interface Finding {
  level: "ok" | "warn";
  text: string;
}

/** The signs of skew in a sample, the most severe first. */
export function findings(sample: KeySample): Finding[] {
  if (sample.records === 0) return [];
  const found: Finding[] = [];
  const [first] = sample.top;
  if (first !== undefined && sample.distinctKeys > 1 && first.records / sample.records >= HEAVY_KEY_SHARE) {
    found.push({
      level: "warn",
      text: `One key has ${percent(first.records, sample.records)} of the records: ${keyText(first)}.`,
    });
  }
  const scattered = sample.top.filter((share) => share.partitions.length > 1);
  if (scattered.length > 0) {
    found.push({
      level: "warn",
      text: `${plural(scattered.length, "frequent key is", "frequent keys are")} in several partitions. Records are not ordered across partitions: ${scattered.slice(0, 3).map(keyText).join(", ")}${scattered.length > 3 ? " …" : "."}`,
    });
  }
  const fullest = spreadRows(sample).toSorted((left, right) => right.held - left.held)[0];
  if (fullest?.ofEven != null && fullest.ofEven >= FULL_PARTITION) {
    found.push({
      level: "warn",
      text: `Partition ${fullest.id} has ${fullest.ofEven.toFixed(1)} times the average number of records.`,
    });
  }
  return found.length > 0
    ? found
    : [
        {
          level: "ok",
          text:
            sample.withoutKey === sample.records
              ? "No record in the sample has a key."
              : "No hot key and no oversized partition found.",
        },
      ];
}

export function keyText(share: KeyShare): string {
  const text = share.encoding === "text" ? `“${share.key}”` : `base64 ${share.key}`;
  return share.cut ? `${text} …` : text;
}

/** The search for a key's records in the Records tab; null if a filter cannot express the key. */
export function recordsOf(
  sample: KeySample,
  share: KeyShare,
): { from: string; partition: number; filter: string } | null {
  const [partition] = share.partitions;
  const fromOffset = partition === undefined ? null : sample.partitionsById[partition]?.fromOffset;
  if (
    partition === undefined ||
    fromOffset == null ||
    share.encoding !== "text" ||
    share.cut ||
    share.key.trim() === ""
  )
    return null;
  return { from: `${sample.topic}:${partition}=${fromOffset}`, partition, filter: `key=${share.key}` };
}

/** Describes the sample in one sentence. */
export function sampleWords(sample: KeySample): string {
  const partitions = Object.keys(sample.partitionsById).length;
  const extent = sample.whole
    ? "the whole topic"
    : `the newest of ${plural(partitions, "partition")}, in proportion to their size`;
  const end =
    sample.stopped == null
      ? ""
      : sample.stopped === "time"
        ? "; stopped at the 2 s limit"
        : "; stopped at the 32 MB limit";
  return `${plural(sample.records, "record")}, ${extent}${end}`;
}
