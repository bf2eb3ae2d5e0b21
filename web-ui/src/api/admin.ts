// The dashboard makes all changes through the public API (docs/reference/admin-api.md).
import { curlData, type ShellCommand, shellCommand } from "../format/shell";
import type { Change } from "./change";
import { getJson, send } from "./http";
import type { PartitionTarget, Planned } from "./plan";
import type { OpenTransaction } from "./types";

interface Listing<T> {
  data: T[];
}

export interface Setting {
  name: string;
  value: string;
  is_default: boolean;
  source: string;
  synonyms: { name: string; value: string; source: string }[];
}

export interface OffsetReset extends Planned {
  /** The planned offsets as a token; null if nothing is selected. */
  position: string | null;
  dry_run: boolean;
  total_lag_before: number;
  total_lag_after: number;
  data: OffsetChange[];
}

export interface OffsetChange {
  topic_name: string;
  partition_id: number;
  before: number | null;
  after: number;
  lag_before: number;
  lag_after: number;
  is_clamped: boolean;
  note: string | null;
}

export interface Reassignment {
  topic_name: string;
  partition_id: number;
  adding_replicas: number[];
  removing_replicas: number[];
}

export interface Move {
  topic_name: string;
  partition_id: number;
  replicas: number[] | null;
}

export interface ReassignmentTarget extends PartitionTarget {
  /** The replicas that the partition has or is moving to. */
  before: number[] | null;
}

export const within = (clusterId: string, ...segments: (string | number)[]) =>
  `/v3/clusters/${[clusterId, ...segments].map((segment) => encodeURIComponent(String(segment)).replaceAll("%3A", ":")).join("/")}`;

export const settingsOf = async (clusterId: string, topic: string): Promise<Setting[]> =>
  (await getJson<Listing<Setting>>(within(clusterId, "topics", topic, "configs"))).data;

/** A null value restores the default. */
export const changeSettings = (clusterId: string, topic: string, values: Record<string, string | null>): Change => ({
  method: "POST",
  path: within(clusterId, "topics", topic, "configs:alter"),
  body: {
    data: Object.entries(values).map(([name, value]) =>
      value === null ? { name, operation: "DELETE" } : { name, value, operation: "SET" },
    ),
  },
  isPlanned: true,
});

export const changeSetting = (clusterId: string, topic: string, name: string, value: string | null): Change =>
  changeSettings(clusterId, topic, { [name]: value });

export const createTopic = (
  clusterId: string,
  name: string,
  partitions: number | null,
  replication: number | null,
  settings: Record<string, string> = {},
): Change => ({
  method: "POST",
  path: within(clusterId, "topics"),
  body: {
    topic_name: name,
    ...(partitions === null ? {} : { partitions_count: partitions }),
    ...(replication === null ? {} : { replication_factor: replication }),
    ...(Object.keys(settings).length === 0
      ? {}
      : { configs: Object.entries(settings).map(([setting, value]) => ({ name: setting, value })) }),
  },
});

export const addPartitions = (clusterId: string, topic: string, partitions: number): Change => ({
  method: "PATCH",
  path: within(clusterId, "topics", topic),
  body: { partitions_count: partitions },
  isPlanned: true,
});

export const deleteTopic = (clusterId: string, topic: string): Change => ({
  method: "DELETE",
  path: within(clusterId, "topics", topic),
  isPlanned: true,
});

export const resetOffsets = (
  clusterId: string,
  group: string,
  to: string,
  topics: string[],
  only?: { topic: string; partition: number },
): Change => ({
  method: "POST",
  path: within(clusterId, "consumer-groups", group, "offsets:reset"),
  body: {
    to,
    ...(only !== undefined
      ? { partitions: [{ topic_name: only.topic, partition_id: only.partition }] }
      : topics.length === 0
        ? {}
        : { topics }),
  },
  isPlanned: true,
});

export const deleteGroup = (clusterId: string, group: string): Change => ({
  method: "DELETE",
  path: within(clusterId, "consumer-groups", group),
  isPlanned: true,
});

/** A hanging transaction is aborted in its partition, because no coordinator knows its id. */
export const abortTransaction = (
  clusterId: string,
  { id, producerId, partitions: [held] }: OpenTransaction,
): Change => ({
  method: "DELETE",
  path:
    id == null && held !== undefined
      ? within(clusterId, "topics", held.topic, "partitions", held.partition, "transactions", producerId)
      : within(clusterId, "transactions", id ?? ""),
  isPlanned: true,
});

export const drainBroker = (clusterId: string, broker: string, shallDrain: boolean): Change => ({
  method: shallDrain ? "POST" : "DELETE",
  path: within(clusterId, "brokers", broker, "drain"),
  isPlanned: true,
});

export const electPreferred = (clusterId: string): Change => ({
  method: "POST",
  path: within(clusterId, "leader-elections"),
  body: { election_type: "PREFERRED" },
  isPlanned: true,
});

export const reassign = (clusterId: string, moves: Move[]): Change => ({
  method: "POST",
  path: within(clusterId, "topics", "-", "partitions", "-", "reassignment"),
  body: { data: moves },
  isPlanned: true,
});

export const reassignments = async (clusterId: string): Promise<Reassignment[]> =>
  (await getJson<Listing<Reassignment>>(within(clusterId, "topics", "-", "partitions", "-", "reassignment"))).data;

export const carryOut = <T = unknown>({ method, path, body, text, headers }: Change): Promise<T> =>
  send<T>(method, path, text === undefined ? body : new File([text], "text"), undefined, headers);

/** A GET request as a command. */
export const readAsCurl = (path: string, origin: string): ShellCommand => shellCommand("curl", origin + path);

/** The same change as a command, for a terminal or a runbook. */
export function asCurl(change: Change, origin: string): ShellCommand {
  if (change.body instanceof File && change.method === "PUT")
    return shellCommand("curl", "-T", change.body.name, origin + change.path);
  const words = ["curl"];
  if (change.method !== "POST" || change.body === undefined) words.push("-X", change.method);
  for (const [name, value] of Object.entries(change.headers ?? {})) words.push("-H", `${name}: ${value}`);
  if (change.text !== undefined) words.push(...curlData(change.text, "--data-binary"));
  if (change.body instanceof File) words.push("--data-binary", `@${change.body.name}`);
  else if (change.body !== undefined)
    words.push("-H", "Content-Type: application/json", ...curlData(JSON.stringify(change.body)));
  return shellCommand(...words, origin + change.path);
}
