// The relevant window of a drill: the request, the longest gap between records, and some normal traffic on both sides.
import type { DrillReport } from "../../api/drill";

const BEFORE_MS = 60;
const SPAN_MS_MIN = 240;
const REST_SHARE = 0.25;

export interface Strip {
  fromMs: number;
  toMs: number;
  /** The arrival times of the records in the window. */
  ticksMs: number[];
  gap: { fromMs: number; toMs: number };
}

export function stripOf({ arrivalsMs }: Pick<DrillReport, "arrivalsMs">): Strip {
  const gap = longestAfter(arrivalsMs);
  const fromMs = Math.min(0, gap.fromMs) - BEFORE_MS;
  const shownMs = (gap.toMs - fromMs) * (1 + REST_SHARE);
  const toMs = fromMs + Math.max(SPAN_MS_MIN, shownMs);
  return { fromMs, toMs, ticksMs: arrivalsMs.filter((at) => at >= fromMs && at <= toMs), gap };
}

/** The longest gap between two records that ended after the request. */
function longestAfter(arrivalsMs: readonly number[]): Strip["gap"] {
  let longest = { fromMs: 0, toMs: 0 };
  for (let i = 1; i < arrivalsMs.length; i++) {
    const fromMs = arrivalsMs[i - 1]!;
    const toMs = arrivalsMs[i]!;
    if (toMs > 0 && toMs - fromMs > longest.toMs - longest.fromMs) longest = { fromMs, toMs };
  }
  return longest;
}
