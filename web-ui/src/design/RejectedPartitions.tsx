import { listed } from "../api/http";
import type { PartitionTarget, Plan } from "../api/plan";
import { plural } from "../format/numbers";
import { ProblemNote } from "./Panel";

/** The partitions of a plan that the controller will not change. */
export function RejectedPartitions({ plan }: { plan: Plan<PartitionTarget> | undefined }) {
  const lines = (plan?.targets ?? [])
    .filter(({ error }) => error != null)
    .map((target) => `${target.topic_name}-${target.partition_id}: ${target.error}`);
  return lines.length === 0 ? null : (
    <ProblemNote
      problem={{ title: `${plural(lines.length, "partition")} will be rejected`, status: 0, detail: listed(lines) }}
    />
  );
}
