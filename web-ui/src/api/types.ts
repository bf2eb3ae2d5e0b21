// The dashboard's own API as the gateway serves it below /ui/v1. Offsets and counts of records are strings, since they
// have 64 bits and JavaScript's numbers 53; times are ms since 1970; what is keyed is an object, so that patches apply.
// A patch that makes something null takes it out (RFC 7396), so what may be null may also be missing: ask with `== null`.

export type Maybe<T> = T | null | undefined;

export type Level = "ok" | "warn" | "bad";

export interface Health {
  level: Level;
  /** How many of the sentences describe a problem; an older gateway does not say. */
  problems?: number;
  sentences: string[];
  /** What needs attention, the most harmful first; an older gateway does not say. */
  details?: HealthProblem[];
}

export type ProblemPage = "broker" | "brokers" | "topic" | "topics" | "group" | "groups" | "queues" | "topology" | "events" | "connectors";

/** Something that is wrong; a note may be left as it is. */
export interface HealthProblem {
  level: "note" | "warn" | "bad";
  what: string;
  sinceMs: Maybe<number>;
  effect: string;
  advice: string;
  /** The page that helps, and the name of what it shows. */
  page: ProblemPage;
  name: Maybe<string>;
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
  /** Of the group; an older gateway does not say. */
  members?: number;
}

/** What flows through brokers; unknown where none of them tells it. */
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
}

export interface ControllerNode {
  host: Maybe<string>;
  port: Maybe<number>;
  leader: boolean;
  term: number;
  up: Maybe<boolean>;
}

export type BrokerState = "up" | "fenced" | "draining" | "stopping";

export interface BrokerNode extends Throughput {
  host: Maybe<string>;
  port: Maybe<number>;
  rack: Maybe<string>;
  state: BrokerState;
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
  jvm: Maybe<{ uptimeMs: number; heapUsedBytes: number; heapMaxBytes: number; threads: number; cpuPercent: Maybe<number>; gcPercent: Maybe<number> }>;
  requests: Maybe<RequestTimes[]>;
}

export interface GatewayNode {
  host: Maybe<string>;
  port: Maybe<number>;
  httpUrl: Maybe<string>;
  up: boolean;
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
  /** Unknown while no log of it is open. */
  sizeBytes: Maybe<number>;
  recordsInPerS: number;
  bytesInPerS: number;
  /** -1 when unlimited, as without "delete" in the policy. */
  retentionMs: number;
  /** Of each partition; -1 when unlimited. */
  retentionBytes: number;
  /** "delete", "compact", both with a comma, or empty. */
  cleanupPolicy: string;
  worstLag: Maybe<{ group: string; records: string; seconds: Maybe<number> }>;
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
  replicaLag: Record<string, { records: Maybe<string>; seconds: Maybe<number> }>;
  /** Only of a compacted topic, while its leader tells it. */
  compaction?: Maybe<Compaction>;
}

/** How far the leader's log is compacted; what is written now is not counted. */
export interface Compaction {
  cleanBytes: number;
  dirtyBytes: number;
  /** When it was compacted last. */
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
  /** What the user may do with it; an older gateway does not say. */
  allowed?: string[];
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
}

export interface GroupMember {
  clientId: string;
  host: Maybe<string>;
  instanceId: Maybe<string>;
  assigned: Record<string, number[]>;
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
  /** Since when its member has committed nothing although there is something to read. */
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
  /** Why it is behind, or what else is wrong with it. */
  standing?: Maybe<HealthProblem>;
  readPerS?: Maybe<number>;
  writtenPerS?: Maybe<number>;
  /** False if the gateway does not track the group over time, so that `standing` and the rates are unknown. */
  measured?: boolean;
  /** False if a partition is unavailable. Its `end` and `records` are null. */
  complete?: boolean;
  /** Whether `partitions` omits topics that the user may not describe. */
  hasHiddenTopics?: boolean;
}

/** A partition of an open transaction. */
export interface HeldPartition {
  topic: string;
  partition: number;
  /** Of its first record there. */
  startOffset: Maybe<string>;
  /** What readers of committed records cannot reach. */
  records: Maybe<string>;
}

export interface OpenTransaction {
  /** Missing when no coordinator knows it: it hangs, in one partition. */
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
  /** Text, or whatever JSON the change was about. */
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

/** problem+json (RFC 9457), as every door of the gateway answers what it refuses. */
export interface Problem {
  title: string;
  status: number;
  detail: string;
  error_code?: number;
  retryable?: boolean;
}
