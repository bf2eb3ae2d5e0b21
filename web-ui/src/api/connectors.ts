// Kafka Connect connectors, as proxied by the gateway (docs/reference/dashboard-api.md).
import type { Change } from "./change";
import { getJson } from "./http";
import type { Maybe } from "./types";

export interface ConnectorTask {
  id: number;
  /** As Kafka names it, such as RUNNING. */
  state: string;
  worker: Maybe<string>;
  /** The Java stack trace of its failure. */
  trace: Maybe<string>;
}

export interface Connector {
  name: string;
  type: string;
  /** The class of the connector. */
  plugin: string;
  state: string;
  worker: Maybe<string>;
  trace: Maybe<string>;
  tasks: ConnectorTask[];
}

export interface ConnectCluster {
  id: number;
  address: string;
  /** Why its connectors are unknown. */
  problem: Maybe<string>;
  total: number;
  connectors: Connector[];
}

export type ConnectorChange = "PAUSE" | "RESUME" | "RESTART" | "RESTART_FAILED";

const PATH = "/ui/v1/connectors";
export const CONNECTORS_KEY = ["connectors"];

export const readConnectors = async (signal: AbortSignal): Promise<ConnectCluster[]> => (await getJson<{ clusters: ConnectCluster[] }>(PATH, signal)).clusters;

export const changeConnector = (cluster: number, connector: string, change: ConnectorChange): Change => ({
  method: "POST",
  path: `${PATH}/${cluster}?${new URLSearchParams({ connector, change }).toString()}`,
});
