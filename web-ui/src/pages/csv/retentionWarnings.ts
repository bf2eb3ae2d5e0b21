import type { Topic } from "../../api/types";
import { bytes } from "../../format/numbers";
import { duration } from "../../format/times";

/** How the topic will delete imported records. Their timestamp is the time of the import. */
export function retentionWarnings({
  cleanupPolicy,
  retentionMs,
  retentionBytes,
}: Pick<Topic, "cleanupPolicy" | "retentionMs" | "retentionBytes">): string[] {
  const deletes = cleanupPolicy.includes("delete");
  return [
    deletes &&
      retentionMs >= 0 &&
      `Retention deletes these records ${duration(retentionMs)} after the import. To keep them, set retention.ms to -1 on the Config tab.`,
    deletes &&
      retentionBytes >= 0 &&
      `Retention deletes the oldest records of a partition that exceeds ${bytes(retentionBytes)}. To keep them, set retention.bytes to -1 on the Config tab.`,
    cleanupPolicy.includes("compact") && "The topic is compacted, so only the last row of each key is kept.",
  ].filter((warning) => warning !== false);
}
