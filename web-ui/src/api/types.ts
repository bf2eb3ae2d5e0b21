// The dashboard's API, which the gateway serves below /ui/v1. Offsets and record counts are strings, because they have
// 64 bits and JavaScript's numbers only 53. Times are epoch milliseconds. Keyed collections are objects, so that merge
// patches apply. A patch removes a field that becomes null (RFC 7396), so a nullable field may also be missing: test it
// with `== null`.

export type Maybe<T> = T | null | undefined;

export type Level = "ok" | "warn" | "bad";

export interface Health {
  level: Level;
  /** How many of the sentences describe a problem. */
  problems: number;
  sentences: string[];
  /** The problems, the most severe first. */
  details: HealthProblem[];
}

export type ProblemPage =
  | "broker"
  | "brokers"
  | "topic"
  | "topics"
  | "group"
  | "groups"
  | "queues"
  | "scheduled"
  | "inbound"
  | "mirror"
  | "topology"
  | "events"
  | "connectors"
  | "security"
  | "settings";

/** A problem. One with the level note needs no action. */
export interface HealthProblem {
  level: "note" | "warn" | "bad";
  what: string;
  sinceMs: Maybe<number>;
  effect: string;
  advice: string;
  /** The relevant page, and the name of the resource that it shows. */
  page: ProblemPage;
  name: Maybe<string>;
  /** The topic of a queue, or the one whose records a group loses. */
  topic?: Maybe<string>;
  /** As in an alert record. */
  type: string;
}

export interface Counts {
  brokers: number;
  brokersUp: number;
  controllers: number;
  controllersUp: number;
  gateways: number;
  topics: number;
  partitions: number;
  offline: number;
  underReplicated: number;
  underMinIsr: number;
  groups: Maybe<number>;
  singleReplicaTopics?: number;
}

export interface Disk {
  totalBytes: number;
  usableBytes: number;
  logBytes: number;
  offline: boolean;
}

export interface WorstLag {
  group: string;
  topic: string;
  partition: number;
  records: string;
  seconds: Maybe<number>;
  /** The group's member count. */
  members: number;
  mirrored?: boolean;
}

/** Broker throughput; unknown until a broker reports it. */
export interface Throughput {
  recordsInPerS: Maybe<number>;
  bytesInPerS: Maybe<number>;
  bytesOutPerS: Maybe<number>;
}

export interface Overview {
  clusterId: string;
  version: string;
  timeMs: number;
  health: Health;
  counts: Counts;
  quorum: {
    leader: Maybe<number>;
    term: number;
    voters: Record<string, { lagRecords: Maybe<number>; lastCaughtUpMs: number | null }>;
  };
  rates: Throughput;
  worstLags: WorstLag[];
  disks: Record<string, Record<string, Disk>>;
  events: ClusterEvent[];
  /** Listeners that other machines can reach without a password. */
  openListeners: string[];
  /** Null if alerts are not published. */
  alertTopic?: Maybe<string>;
  /** When the last successful backup began; null if there is none. */
  lastBackupMs?: Maybe<number>;
}

export interface ControllerNode {
  host: Maybe<string>;
  port: Maybe<number>;
  leader: boolean;
  term: number;
  up: Maybe<boolean>;
}

export type BrokerState = "up" | "fenced" | "draining" | "stopping" | "unknown";

export interface BrokerNode extends Throughput {
  host: Maybe<string>;
  port: Maybe<number>;
  rack: Maybe<string>;
  state: BrokerState;
  /** Whether a drain is set, also while the broker is down. */
  drained?: boolean;
  epoch: string;
  leaders: number;
  replicas: number;
  disks: Record<string, Disk>;
  sinceMs: Maybe<number>;
}

export interface HostedReplica {
  topic: string;
  partition: number;
  leader: Maybe<number>;
  replicas: number[];
  isr: number[];
  sizeBytes: Maybe<number>;
}

export interface RequestTimes {
  api: string;
  perS: number;
  meanMs: number;
  maxMs: number;
}

export interface BrokerDetail extends Paged<HostedReplica> {
  jvm: Maybe<{
    uptimeMs: number;
    heapUsedBytes: number;
    heapMaxBytes: number;
    threads: number;
    cpuPercent: Maybe<number>;
    gcPercent: Maybe<number>;
  }>;
  requests: Maybe<RequestTimes[]>;
}

export interface GatewayNode {
  host: Maybe<string>;
  port: Maybe<number>;
  httpUrl: Maybe<string>;
  up: Maybe<boolean>;
  coordinates: number;
  bytesInPerS?: number;
  bytesOutPerS?: number;
}

export interface Nodes {
  controllers: Record<string, ControllerNode>;
  brokers: Record<string, BrokerNode>;
  gateways: Record<string, GatewayNode>;
}

export interface Topic {
  name: string;
  id: string;
  internal: boolean;
  partitions: number;
  replicationFactor: number;
  underReplicated: number;
  offline: number;
  /** Unknown while none of its logs is open. */
  sizeBytes: Maybe<number>;
  /** The size in object storage; present only for a tiered topic. */
  remoteBytes?: Maybe<number>;
  recordsInPerS: number;
  bytesInPerS: number;
  /** -1 when unlimited, as without "delete" in the policy. */
  retentionMs: number;
  /** Per partition; -1 when unlimited. */
  retentionBytes: number;
  /** "delete", "compact", both with a comma, or empty. */
  cleanupPolicy: string;
  worstLag: Maybe<{ group: string; records: string; seconds: Maybe<number> }>;
  /** Present only while the topic is mirrored, and therefore read-only. */
  mirror?: Maybe<Mirror>;
}

export interface MirrorLag {
  lagRecords: Maybe<string>;
  lagSeconds: Maybe<number>;
}

export interface Mirror extends MirrorLag {
  source: string;
  state: "unknown" | "stopped" | "problem" | "lagging" | "starting" | "running";
  reportedMs: Maybe<number>;
}

/** A cluster from which topics are or were mirrored. */
export interface MirrorSource extends MirrorLag {
  clusterId: string;
  topics: number;
  promotedTopics: number;
  state: Mirror["state"] | "promoted";
  reportedMs: Maybe<number>;
}

export interface MirrorTopic {
  name: string;
  partitions: number;
  mirror: Mirror;
  problem: Maybe<string>;
}

/** How complete the copy of one kind of state is. */
export interface MirrorContent {
  name: string;
  state: "problem" | "behind" | "unknown" | "not_copied" | "current";
  copiedUpToMs: Maybe<number>;
  problems: string[];
}

export interface MirrorPage extends Paged<MirrorTopic> {
  sources: MirrorSource[];
  /** The bootstrap servers that the mirrors have reported. */
  addresses: string[];
  contents: MirrorContent[];
  problems: HealthProblem[];
}

export interface Paged<T> {
  total: number;
  items: T[];
}

export interface Partition {
  leader: Maybe<number>;
  leaderEpoch: number;
  replicas: number[];
  isr: number[];
  elr: number[];
  /** Replicas that a reassignment is adding do not count. */
  underReplicated?: boolean;
  startOffset: Maybe<string>;
  endOffset: Maybe<string>;
  sizeBytes: Maybe<number>;
  /** The size in object storage; present only for a tiered topic. */
  remoteBytes?: Maybe<number>;
  replicaLag: Record<string, { records: Maybe<string>; seconds: Maybe<number> }>;
  /** Present only for a compacted topic whose leader reports it. */
  compaction?: Maybe<Compaction>;
  /** Present only for a mirrored topic whose status is known. */
  mirror?: Maybe<MirrorLag & { problem: Maybe<string> }>;
}

/** The compaction progress of the leader's log, excluding the active segment. */
export interface Compaction {
  cleanBytes: number;
  dirtyBytes: number;
  /** The time of the last compaction. */
  compactedMs: Maybe<number>;
  savedBytes: number;
  /** Why it cannot be compacted now. */
  failure: Maybe<string>;
}

export interface TopicDetail extends Topic {
  partitionsById: Record<string, Partition>;
  groups: Record<string, { state: string; lagRecords: Maybe<string>; lagSeconds: number | null }>;
  /** False if `groups` may lack some, because they were not measured. */
  groupsComplete?: boolean;
  /** The operations that the user may perform on it. */
  allowed: string[];
  /** The groups for which retention waits, if the topic names any. */
  hold?: Maybe<{ maxMs: number; holders: Holder[] }>;
}

export interface Holder {
  group: string;
  state: "position" | "dead_letter" | "no_position" | "unknown" | "not_checked" | "inactive";
  records: Maybe<string>;
  bytes: Maybe<number>;
}

export interface GroupRow {
  group: string;
  protocol: string;
  state: string;
  members: Maybe<number>;
  coordinator: Maybe<number>;
  lagRecords: Maybe<string>;
  lagSeconds: Maybe<number>;
  topics: string[];
  /** Whether a mirror maintains offsets of the group. */
  mirrored?: boolean;
}

export interface GroupMember {
  clientId: string;
  host: Maybe<string>;
  instanceId: Maybe<string>;
  assigned: Record<string, number[]>;
  /** Only in a streams group, whose members are the threads of its instances. */
  tasks?: Maybe<{ processId: string; endpoint: Maybe<string>; active: string[]; standby: string[] }>;
}

export interface GroupPartition {
  topic: string;
  partition: number;
  committed: Maybe<string>;
  start: Maybe<string>;
  end: Maybe<string>;
  records: Maybe<string>;
  seconds: Maybe<number>;
  member: Maybe<string>;
  /** Since when its member has committed nothing although there are records to read. */
  stuckSinceMs?: Maybe<number>;
}

export interface GroupDetail {
  group: string;
  protocol: string;
  state: string;
  epoch: Maybe<number>;
  coordinator: Maybe<number>;
  assignor: Maybe<string>;
  members: Record<string, GroupMember>;
  partitions: GroupPartition[];
  /** Why the group is lagging, or its other problem. */
  standing?: Maybe<HealthProblem>;
  readPerS?: Maybe<number>;
  writtenPerS?: Maybe<number>;
  /** False if the gateway does not track the group over time, so that `standing` and the rates are unknown. */
  measured?: boolean;
  /** False if a partition is unavailable. Its `end` and `records` are null. */
  complete?: boolean;
  /** Whether `partitions` omits topics that the user may not describe. */
  hasHiddenTopics?: boolean;
  /** The topics in which a mirror maintains the group's offsets. */
  mirroredTopics?: string[];
}

/** A partition of an open transaction. */
export interface HeldPartition {
  topic: string;
  partition: number;
  /** The offset of the transaction's first record in the partition. */
  startOffset: Maybe<string>;
  /** The offsets that `read_committed` consumers cannot read yet. */
  records: Maybe<string>;
}

export interface OpenTransaction {
  /** Missing for a hanging transaction, which no coordinator tracks and which is listed per partition. */
  id: Maybe<string>;
  producerId: string;
  producerEpoch: number;
  state: string;
  startMs: number;
  timeoutMs: Maybe<number>;
  partitions: HeldPartition[];
}

export interface TransactionPage extends Paged<OpenTransaction> {
  heldBack: number;
  heldBackRecords: string;
}

export const EVENT_KINDS = ["election", "isr", "node", "config", "topic", "group", "admin", "quorum"] as const;
export type EventKind = (typeof EVENT_KINDS)[number];

export interface ClusterEvent {
  index: string;
  timeMs: number;
  type: string;
  kind: EventKind;
  subject: string;
  who: Maybe<string>;
  why: Maybe<string>;
  /** A string, or the JSON of the changed state. */
  before: unknown;
  after: unknown;
  text: string;
}

export interface EventPage {
  items: ClusterEvent[];
  more: boolean;
}

export const RANGES = ["15m", "24h", "30d"] as const;
export type Range = (typeof RANGES)[number];

export interface Series {
  stepMs: number;
  endMs: number;
  series: Record<string, (number | null)[]>;
}

/** problem+json (RFC 9457), the error format of every gateway API. */
export interface Problem {
  title: string;
  status: number;
  detail: string;
  error_code?: number;
  retryable?: boolean;
}
