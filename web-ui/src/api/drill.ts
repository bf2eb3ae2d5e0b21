import type { Change } from "./change";

/** The result of a failover test, in milliseconds (docs/reference/dashboard-api.md). */
export interface DrillReport {
  fromBroker: number;
  toBroker: number;
  electedMs: number;
  gapMs: number;
  usualGapMs: number;
  came: number;
  failed: number;
  /** When each record arrived, relative to the request; negative before it. */
  arrivalsMs: number[];
}

export const leaderDrill: Change = { method: "POST", path: "/ui/v1/canary/drill" };
