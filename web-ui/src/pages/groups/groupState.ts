import type { GroupDetail } from "../../api/types";
import type { Signal } from "../../design/Status";

// Kafka's group states in all protocols, regardless of spelling.
const STATES: Record<string, { signal: Signal; words: string }> = {
  stable: { signal: "ok", words: "stable" },
  empty: { signal: "off", words: "no consumers" },
  notready: { signal: "warn", words: "waiting for topics" },
  assigning: { signal: "warn", words: "assigning" },
  reconciling: { signal: "warn", words: "reconciling" },
  preparingrebalance: { signal: "warn", words: "rebalancing" },
  completingrebalance: { signal: "warn", words: "rebalancing" },
  dead: { signal: "bad", words: "dead" },
};

const find = (state: string) => STATES[state.toLowerCase().replaceAll(/[^a-z]/g, "")];

export const isMirrored = (group: Pick<GroupDetail, "mirroredTopics">): boolean =>
  (group.mirroredTopics ?? []).length > 0;

export function groupSignal(state: string): Signal {
  return find(state)?.signal ?? "off";
}

export function groupStateWords(state: string): string {
  return find(state)?.words ?? state.toLowerCase().replaceAll("_", " ");
}
