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

  connectors: Connector[];
}

export type ConnectorChange = "PAUSE" | "RESUME" | "RESTART" | "RESTART_FAILED";

const PATH = "/ui/v1/connectors";
export const CONNECTORS_KEY = ["connectors"];

export const readConnectors = async (signal: AbortSignal): Promise<ConnectCluster[]> =>
  (await getJson<{ clusters: ConnectCluster[] }>(PATH, signal)).clusters;

export const changeConnector = (cluster: number, connector: string, change: ConnectorChange): Change => ({
  method: "POST",
  path: `${PATH}/${cluster}?${new URLSearchParams({ connector, change }).toString()}`,
});

export interface ConnectorPlugin {
  /** The class of the connector. */
  name: string;
  type: string;
}

export const readPlugins = async (cluster: number, signal: AbortSignal): Promise<ConnectorPlugin[]> =>
  (await getJson<{ plugins: ConnectorPlugin[] }>(`${PATH}/${cluster}/plugins`, signal)).plugins;

export const createConnector = (cluster: number, connector: string, config: Record<string, string>): Change => ({
  method: "POST",
  path: `${PATH}?${new URLSearchParams({ cluster: String(cluster), connector }).toString()}`,
  body: { config },
});

export const deleteConnector = (cluster: number, connector: string): Change => ({
  method: "POST",
  path: `${PATH}/${cluster}?${new URLSearchParams({ connector, change: "DELETE" }).toString()}`,
  isPlanned: true,
});

const configPath = (cluster: number, connector: string) =>
  `${PATH}/${cluster}/config?${new URLSearchParams({ connector }).toString()}`;

/** Values that may be secrets are masked. */
export const readConnectorConfig = async (
  cluster: number,
  connector: string,
  signal: AbortSignal,
): Promise<Record<string, string>> =>
  (await getJson<{ config: Record<string, string> }>(configPath(cluster, connector), signal)).config;

/** A value that is still masked is kept. */
export const configureConnector = (cluster: number, connector: string, config: Record<string, string>): Change => ({
  method: "PUT",
  path: configPath(cluster, connector),
  body: { config },
  isPlanned: true,
});
