import type { Topic } from "../../api/types";
import { bytes } from "../../format/numbers";
import { duration } from "../../format/times";

/** Describes a topic's retention: by age and size, by key, by both, or unlimited. */
export function kept({
  cleanupPolicy,
  retentionMs,
  retentionBytes,
}: Pick<Topic, "cleanupPolicy" | "retentionMs" | "retentionBytes">): string {
  const isCompacted = cleanupPolicy.includes("compact");
  if (!cleanupPolicy.includes("delete"))
    return isCompacted ? "compacted: keeps the latest record of each key" : "keeps all records";
  const size = retentionBytes >= 0 ? `, up to ${bytes(retentionBytes)} per partition` : "";
  return `${isCompacted ? "compacted, " : ""}retention ${duration(retentionMs)}${size}`;
}
