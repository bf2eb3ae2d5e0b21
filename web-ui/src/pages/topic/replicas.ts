import type { Partition } from "../../api/types";
import { compareLong, plural } from "../../format/numbers";

export type ReplicaRole = "leader" | "isr" | "late" | "elr" | "out" | "none";

/** A lag below one second is normal, because a follower of a busy partition is always slightly behind. */
const LATE_SECONDS = 1;

/**
 * A broker's role in a partition. An eligible replica (KIP-966) has all records but is not currently in the ISR. A late
 * replica is in the ISR, but is missing records.
 */
export function replicaRole(partition: Partition, broker: number): ReplicaRole {
  if (partition.leader === broker) return "leader";
  if (partition.isr.includes(broker)) return isLate(partition, broker) ? "late" : "isr";
  if (partition.elr?.includes(broker) === true) return "elr";
  return partition.replicas.includes(broker) ? "out" : "none";
}

function isLate(partition: Partition, broker: number): boolean {
  const lag = partition.replicaLag?.[broker];
  return lag?.records != null && lag.records !== "0" && (lag.seconds ?? 0) >= LATE_SECONDS;
}

const ROLE_WORDS: Record<ReplicaRole, string> = {
  leader: "is leader",
  isr: "in sync",
  late: "replicating",
  elr: "eligible, not in sync",
  out: "out of sync",
  none: "no replica",
};

/** Uses "in sync" only for a replica that has all records. */
export function replicaWords(partition: Partition, broker: number): string {
  const role = replicaRole(partition, broker);
  const records = partition.replicaLag?.[broker]?.records;
  if (role === "leader" || role === "none") return ROLE_WORDS[role];
  if (records == null) return role === "isr" ? ROLE_WORDS.isr : `${ROLE_WORDS[role]}, lag not measured`;
  return records === "0"
    ? ROLE_WORDS[role]
    : `${role === "isr" ? ROLE_WORDS.late : ROLE_WORDS[role]}, ${plural(records, "record")} behind`;
}

/** The follower with the highest lag, preferring one that is out of sync. Null if there are no followers. */
export function worstFollower(
  partition: Partition,
): { broker: number; records: string | null | undefined; seconds: number | null | undefined } | null {
  const followers = partition.replicas
    .filter((broker) => broker !== partition.leader)
    .map((broker) => ({
      broker,
      records: partition.replicaLag?.[broker]?.records,
      seconds: partition.replicaLag?.[broker]?.seconds,
    }));
  const isOut = (broker: number) => Number(!partition.isr.includes(broker));
  return (
    followers.toSorted(
      (left, right) => isOut(right.broker) - isOut(left.broker) || compareLong(right.records, left.records),
    )[0] ?? null
  );
}

/** How long the slowest follower has been behind; null if the leader does not know. */
export function worstLagSeconds(partition: Partition): number | null {
  const known = Object.values(partition.replicaLag ?? {})
    .map((lag) => lag.seconds)
    .filter((each): each is number => each !== null && each !== undefined);
  return known.length === 0 ? null : Math.max(...known);
}

export type Heat = 0 | 1 | 2 | 3 | 4 | 5;

const HEAT_SECONDS = [1, 5] as const;

/** 0 to 2 for follower lag, 3 with an out-of-sync replica, 4 without a leader, and 5 if unknown. */
export function heat(partition: Partition): Heat {
  if (partition.leader === null || partition.leader === undefined) return 4;
  if (partition.underReplicated ?? partition.isr.length < partition.replicas.length) return 3;
  const seconds = worstLagSeconds(partition);
  if (seconds === null) return partition.replicas.length > 1 ? 5 : 0;
  return seconds >= HEAT_SECONDS[1] ? 2 : seconds >= HEAT_SECONDS[0] ? 1 : 0;
}

export const HEAT_WORDS: Record<Heat, string> = {
  0: "in sync",
  1: "lag ≥ 1 s",
  2: "lag ≥ 5 s",
  3: "replica out of sync",
  4: "no leader",
  5: "not measured",
};
