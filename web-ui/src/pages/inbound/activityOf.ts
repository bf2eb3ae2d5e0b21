import type { InboundResults } from "../../api/inbound";
import { grouped } from "../../format/numbers";
import { ago } from "../../format/times";

/** Such as "12 stored, the last 3 min ago · 1 unauthorized". */
export function activityOf({ results, counts, silent_gateways }: InboundResults, nowMs: number): string {
  const { stored = 0, ...others } = counts;
  const last = results.find((each) => each.outcome === "stored");
  const parts = Object.entries(others)
    .filter(([, count]) => count > 0)
    .map(([outcome, count]) => `${grouped(count)} ${outcome.replaceAll("_", " ")}`);
  if (last !== undefined && stored > 0)
    parts.unshift(`${grouped(stored)} stored, the last ${ago(Date.parse(last.time), nowMs)}`);
  if (silent_gateways.length > 0) parts.push("not all gateways are counted");
  return parts.join(" · ") || "no requests";
}
