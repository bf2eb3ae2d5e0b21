import { within } from "./admin";
import type { Change } from "./change";
import { getJson } from "./http";
import type { Planned } from "./plan";

export interface Load {
  replicas: number;
  leaders: number;
  bytes: number;
}

export interface BrokerLoad {
  broker_id: number;
  before: Load;
  after: Load;
}

export interface RebalancePlan extends Planned {
  bytes: number;
  throttle_bytes_per_second: number;
  estimated_seconds: number;
  brokers: BrokerLoad[];
  moves: unknown[];
  configs: Record<string, string>;
  warnings: string[];
}

export interface RebalanceProgress {
  is_in_progress: boolean;
  partitions_remaining: number;
  /** As planned; 0 for reassignments that no rebalance has started. */
  bytes: number;
  /** Null while a broker's log sizes are unknown. */
  bytes_remaining: number | null;
  seconds_remaining: number | null;
  throttle_bytes_per_second: number;
  waiting_for_broker_ids: number[];
  decommissioning_broker_ids: number[];
}

export interface RebalanceOptions {
  replication_factor?: number;
  min_insync_replicas?: number;
  throttle_bytes_per_second?: number;
}

export const rebalanceProgress = (clusterId: string): Promise<RebalanceProgress> =>
  getJson(within(clusterId, "rebalance"));

export const rebalance = (clusterId: string, options: RebalanceOptions): Change => ({
  method: "POST",
  path: within(clusterId, "rebalance"),
  body: options,
  isPlanned: true,
});

export const cancelRebalance = (clusterId: string): Change => ({
  method: "DELETE",
  path: within(clusterId, "rebalance"),
  isPlanned: true,
});
