// The gateway's responses below /ui/v1 for the cluster in world.mjs.
import { readFileSync } from "node:fs";
import {
  brokers,
  chance,
  group,
  groupDetail,
  groupNames,
  nodes,
  nowMs,
  partitionsOf,
  rate,
  topic,
  topicNames,
} from "./world.mjs";

const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
const EVENT_EVERY_MS = 47_000;
const MOCK_START_MS = nowMs();
const EVENTS_KEPT = 4_000;
const RANGES = {
  "15m": { stepMs: 1_000, length: 900 },
  "24h": { stepMs: 10_000, length: 8_640 },
  "30d": { stepMs: 300_000, length: 8_640 },
};

const EVENTS = [
  (n) => ({
    type: "LEADER_CHANGED",
    kind: "election",
    subject: `payments-${n % 24}`,
    who: "controller 2",
    why: "BROKER_DRAINED",
    before: { leader: 4, leaderEpoch: 11 },
    after: { leader: 1 + (n % 3), leaderEpoch: 12 },
    text: `payments-${n % 24}: leader changed from broker 4 to broker ${1 + (n % 3)} (broker drained)`,
  }),
  (n) => ({
    type: "ISR_CHANGED",
    kind: "isr",
    subject: "payments-7",
    who: "broker 3",
    why: "REPLICA_LAGS",
    before: { isr: [3, 4, 5] },
    after: { isr: [3, 4] },
    text: "payments-7: broker 5 left the in-sync replicas (replica lagging)",
    n,
  }),
  (n) => ({
    type: "ISR_CHANGED",
    kind: "isr",
    subject: `orders-${n % 24}`,
    who: `broker ${1 + (n % 5)}`,
    why: "REPLICA_CAUGHT_UP",
    before: { isr: [1, 2] },
    after: { isr: [1, 2, 3] },
    text: `orders-${n % 24}: broker 3 joined the in-sync replicas (replica caught up)`,
  }),
  (n) => ({
    type: "CONFIG_CHANGED",
    kind: "config",
    subject: "orders",
    who: "User:dana",
    why: null,
    before: { "retention.ms": "259200000" },
    after: { "retention.ms": "604800000" },
    text: "orders: retention.ms changed from 3 d to 7 d",
    n,
  }),
  (n) => ({
    type: "COORDINATOR_CHANGED",
    kind: "group",
    subject: `__consumer_offsets-${n % 50}`,
    who: "controller 2",
    why: "GATEWAY_JOINED",
    before: { coordinator: 101 },
    after: { coordinator: 102 },
    text: `Gateway 102 became group coordinator (partition ${n % 50})`,
  }),
  (n) => ({
    type: "TOPIC_CREATED",
    kind: "topic",
    subject: `search.raw.v${n % 9}`,
    who: "User:kim",
    why: null,
    before: null,
    after: { partitions: 3, replicationFactor: 3 },
    text: `Topic search.raw.v${n % 9} created (3 partitions, replication factor 3)`,
  }),
  (n) => ({
    type: "REPLICAS_CHANGED",
    kind: "admin",
    subject: `clicks.raw.v1-${n % 8}`,
    who: "User:dana",
    why: null,
    before: { replicas: [1, 2, 4] },
    after: { replicas: [1, 2, 5] },
    text: `clicks.raw.v1-${n % 8}: replicas changed from 1, 2, 4 to 1, 2, 5 (reassignment completed)`,
  }),
  (n) => ({
    type: "NODE_UNFENCED",
    kind: "node",
    subject: `broker ${1 + (n % 5)}`,
    who: "controller 2",
    why: null,
    before: { fenced: true },
    after: { fenced: false },
    text: `Broker ${1 + (n % 5)} is up`,
  }),
  (n) => ({
    type: "NODE_FENCED",
    kind: "node",
    subject: `broker ${1 + (n % 5)}`,
    who: "controller 2",
    why: "CONNECTION_CLOSED",
    before: { fenced: false },
    after: { fenced: true },
    text: `Broker ${1 + (n % 5)} went down`,
  }),
];

/**
 * An index is a log entry's index, with the event's number in its lowest bits. Periodically a broker fails, and its
 * partitions get new leaders.
 */
const NUMBER_BITS = 20n;
const ENTRY_EVERY = 23;
const TOGETHER = 7;
const FENCED = EVENTS.length - 1;

function event(n) {
  const number = n % ENTRY_EVERY < TOGETHER ? n % ENTRY_EVERY : 0;
  const entry = n - number;
  const kind = n % ENTRY_EVERY >= TOGETHER ? Math.floor(chance("event", n) * EVENTS.length) : number === 0 ? FENCED : 0;
  const { n: _unused, ...about } = EVENTS[kind](n);
  return {
    index: String((BigInt(entry) << NUMBER_BITS) + BigInt(number)),
    timeMs: entry * EVENT_EVERY_MS + Math.floor(chance("at", entry) * 30_000),
    ...about,
  };
}

const placeOf = (index) => Number(BigInt(index) >> NUMBER_BITS) + Number(BigInt(index) & 0xfffffn);

const newestIndex = () => Math.floor(nowMs() / EVENT_EVERY_MS) - 1;

export function events(query) {
  const limit = Number(query.limit ?? 100);
  const items = [];
  let index = query.before === undefined ? newestIndex() : placeOf(query.before) - 1;
  const oldest = newestIndex() - EVENTS_KEPT;
  for (; index > oldest && items.length < limit; index -= 1) {
    const each = event(index);
    const text = `${each.text} ${each.subject} ${each.who}`.toLowerCase();
    const isAsked =
      (!query.type || each.type === query.type || each.kind === query.type) &&
      (!query.q || text.includes(String(query.q).toLowerCase())) &&
      (!query.from || each.timeMs >= Number(query.from)) &&
      (!query.to || each.timeMs < Number(query.to));
    if (isAsked) items.push(each);
  }
  return { items, more: index > oldest };
}

function sorted(rows, by, order) {
  const direction = order === "desc" ? -1 : 1;
  return rows.toSorted((left, right) => {
    const [a, b] = [by(left), by(right)];
    return (a < b ? -1 : a > b ? 1 : 0) * direction;
  });
}

const TOPIC_SORTS = {
  name: (t) => t.name,
  partitions: (t) => t.partitions,
  replicas: (t) => t.replicationFactor,
  size: (t) => t.sizeBytes,
  records: (t) => t.recordsInPerS,
  bytes: (t) => t.bytesInPerS,
  lag: (t) => t.worstLag?.seconds ?? -1,
};

export function topics(query) {
  const q = String(query.q ?? "").toLowerCase();
  const names = topicNames().filter(
    (name) => name.toLowerCase().includes(q) && (String(query.internal) === "true" || !name.startsWith("__")),
  );
  const all = sorted(names.map(topic), TOPIC_SORTS[query.sort] ?? TOPIC_SORTS.name, query.order);
  const offset = Number(query.offset ?? 0);
  return { total: all.length, items: all.slice(offset, offset + Number(query.limit ?? 100)) };
}

export function topicDetail(name) {
  if (!topicNames().includes(name)) return null;
  const isRead = name === "orders" || name === "payments";
  const readers = isRead
    ? ["billing", "fraud-orders", "warehouse-orders"]
    : groupNames().filter((each) => group(each).topics.includes(name));
  return {
    ...topic(name),
    partitionsById: partitionsOf(name),
    allowed: ["READ", "WRITE", "CREATE", "DELETE", "ALTER", "DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"],
    groups: Object.fromEntries(
      readers.map((each) => {
        const { state, lagRecords, lagSeconds } = group(each);
        return [each, { state, lagRecords, lagSeconds }];
      }),
    ),
  };
}

const GROUP_SORTS = {
  name: (g) => g.group,
  lag: (g) => Number(g.lagRecords),
  seconds: (g) => g.lagSeconds,
  members: (g) => g.members,
};

export function groups(query) {
  const q = String(query.q ?? "").toLowerCase();
  const all = sorted(
    groupNames()
      .filter((name) => name.includes(q))
      .map(group),
    GROUP_SORTS[query.sort] ?? GROUP_SORTS.name,
    query.order,
  );
  const offset = Number(query.offset ?? 0);
  return { total: all.length, items: all.slice(offset, offset + Number(query.limit ?? 100)) };
}

export const groupView = (name) =>
  groupNames().includes(name)
    ? {
        ...groupDetail(name),
        standing: name === "billing" ? behind(nowMs()) : null,
        readPerS: 8_100,
        writtenPerS: 9_000,
      }
    : null;

/** A long-running batch job, and a hanging transaction. */
export function mirror(query) {
  const reportedMs = nowMs() - 1_000;
  const lag = { reportedMs, lagRecords: "12", lagSeconds: 0.4, state: "running" };
  const all = topicNames()
    .filter((name) => name.startsWith("shipping."))
    .map((name) => ({
      name,
      partitions: topic(name).partitions,
      mirror: { ...lag, source: "primary" },
      problem: null,
    }));
  const found = all.filter(({ name }) => name.includes(query.q ?? ""));
  const offset = Number(query.offset ?? 0);
  return {
    sources: [
      { ...lag, clusterId: "primary", topics: all.length, promotedTopics: 0, lagRecords: String(12 * all.length) },
    ],
    addresses: ["primary.example.com:9092"],
    contents: ["records", "group offsets", "queues", "schemas", "access control"].map((name) => ({
      name,
      state: "current",
      copiedUpToMs: reportedMs,
      problems: [],
    })),
    problems: [],
    total: found.length,
    items: found.slice(offset, offset + Number(query.limit ?? 100)),
  };
}

export function transactions() {
  const held = (topic, partition, startOffset, records) => ({ topic, partition, startOffset, records });
  const items = [
    {
      id: null,
      producerId: "4021",
      producerEpoch: 3,
      state: "Hanging",
      startMs: MOCK_START_MS - 5_400_000,
      timeoutMs: null,
      partitions: [held("payments", 7, "981200", "41233")],
    },
    {
      id: "billing-export-3",
      producerId: "7114",
      producerEpoch: 12,
      state: "Ongoing",
      startMs: MOCK_START_MS - 190_000,
      timeoutMs: 900_000,
      partitions: [
        held("orders", 0, "1000400", "912"),
        held("orders", 3, "1000391", "877"),
        held("orders", 11, "1000102", "1204"),
      ],
    },
    {
      id: "billing-export-1",
      producerId: "7112",
      producerEpoch: 12,
      state: "PrepareCommit",
      startMs: MOCK_START_MS - 2_000,
      timeoutMs: 900_000,
      partitions: [held("orders", 5, "1000812", "0")],
    },
  ];
  return { total: items.length, heldBack: 4, heldBackRecords: "44226", items };
}

const behind = (at) => ({
  level: "warn",
  type: "group_behind",
  what: `Group billing is ${Math.round(rate("lag", 42, at))} s behind and slower than its producers`,
  sinceMs: null,
  effect: "It consumes 8100 records/s, and producers write 9000 records/s.",
  advice: "Add consumers, up to one per partition, or make them faster.",
  page: "group",
  name: "billing",
});

/** With PROBLEMS=1, the cluster has one problem of each kind. */
const problems = (at) => [
  ...(process.env.PROBLEMS
    ? [
        {
          level: "bad",
          type: "partitions_offline",
          what: "2 partitions are offline",
          sinceMs: at - 240_000,
          effect: "They can be neither written nor read: no in-sync replica is up (audit.dlq.v3-0, audit.dlq.v3-1).",
          advice: "Start broker 3.",
          page: "topic",
          name: "orders",
        },
        {
          level: "bad",
          type: "writes_refused",
          what: "Broker 5 is rejecting writes: the disk of /data/a is full",
          sinceMs: at - 95_000,
          effect:
            "1204 writes to orders, payments, clicks.raw.v1 and 4 more topics were rejected. Reads are not affected.",
          advice: "Free some space. Writes resume automatically.",
          page: "broker",
          name: "5",
        },
        {
          level: "warn",
          type: "broker_down",
          what: "Broker 3 is down",
          sinceMs: at - 240_000,
          effect: "31 partitions have one fewer replica until it is back.",
          advice: "Start the broker. Check its log for why it stopped.",
          page: "broker",
          name: "3",
        },
        {
          level: "warn",
          type: "group_rebalances",
          what: "Group fraud-orders is rebalancing repeatedly: 12 times",
          sinceMs: at - 840_000,
          effect: "Its consumers pause at each rebalance; the oldest unread record is 4 min old.",
          advice:
            "Last cause: fraud-orders-2 took longer than 5 min between polls. Reduce max.poll.records, or increase max.poll.interval.ms.",
          page: "group",
          name: "fraud-orders",
        },
      ]
    : []),
  {
    level: "warn",
    type: "replicas_behind",
    what: "Broker 5 is out of sync on 1 partition",
    sinceMs: at - 60_000,
    effect: "They have one fewer in-sync replica until it catches up.",
    advice: "Wait for it to catch up. If it does not, check its disk and network.",
    page: "broker",
    name: "5",
  },
  behind(at),
];

export function overview() {
  const at = nowMs();
  const worst = ["billing", "fraud-orders", "ml-features-clicks", "reporting-audit", "indexer-catalog"].map(
    (name, index) => ({
      group: name,
      topic: index === 0 ? "orders" : (group(name).topics[0] ?? "orders"),
      partition: Math.floor(chance(name) * 12),
      records: String(Math.round(rate("lag", 84_000, at) / (index * index * 3 + 1))),
      seconds: Math.round(rate("lag", 42, at) / (index * 2 + 1)),
      members: group(name).members,
    }),
  );
  return {
    clusterId: "taffrail-lab-1",
    version,
    timeMs: at,
    health: {
      level: process.env.PROBLEMS ? "bad" : "warn",
      problems: 2,
      sentences: [
        "1 under-replicated partition",
        `group billing: lag ${Math.round(rate("lag", 42, at))} s`,
        "5 brokers up",
      ],
      details: problems(at),
    },
    counts: {
      brokers: brokers.length,
      brokersUp: 5,
      controllers: 3,
      controllersUp: 3,
      gateways: 2,
      topics: topicNames().length,
      partitions: 13_552,
      offline: 0,
      underReplicated: 1,
      underMinIsr: 0,
      groups: groupNames().length,
    },
    quorum: {
      leader: 2,
      term: 7,
      voters: {
        1: { lagRecords: 0, lastCaughtUpMs: at },
        2: { lagRecords: 0, lastCaughtUpMs: at },
        3: { lagRecords: 2, lastCaughtUpMs: at - 40 },
      },
    },
    rates: {
      recordsInPerS: Math.round(rate("records_in", 58_000, at)),
      bytesInPerS: Math.round(rate("bytes_in", 24e6, at)),
      bytesOutPerS: Math.round(rate("bytes_out", 47e6, at)),
    },
    worstLags: worst,
    disks: Object.fromEntries(Object.entries(nodes().brokers).map(([id, broker]) => [id, broker.disks])),
    events: events({ limit: 20 }).items,
    openListeners: process.env.OPEN ? ["gateway 1000: HTTP at 0.0.0.0:8099"] : [],
  };
}

const MEANS = {
  records_in: 58_000,
  bytes_in: 24e6,
  bytes_out: 47e6,
  under_replicated: 0,
  offline: 0,
  worst_lag_seconds: 42,
};

export function valueOf(name, atMs) {
  if (name === "under_replicated") return 1;
  if (name === "offline") return 0;
  if (name === "worst_lag_seconds") return Math.round(rate("lag", 42, atMs));
  const [kind, id, what] = name.split("/");
  if (kind === "topic")
    return Math.round(rate(`${id}${what}`, topic(id).recordsInPerS * (what === "bytes_in" ? 400 : 1), atMs));
  if (kind === "group")
    return (
      Math.round(rate("lag", what === "lag_seconds" ? group(id).lagSeconds : Number(group(id).lagRecords), atMs) * 10) /
      10
    );
  if (what === "heap_bytes") return Math.round(rate(`heap${id}`, 210e6, atMs));
  if (what?.endsWith("_ms")) return rate(`${what}${id}`, 2.4, atMs);
  if (kind === "broker")
    return Math.round(
      rate(`broker${id}${what}`, what === "records_in" ? 14_000 : what === "bytes_in" ? 6.4e6 : 11.8e6, atMs),
    );
  return Math.round(rate(name, MEANS[name] ?? 100, atMs));
}

export function series(query) {
  const { stepMs, length } = RANGES[query.range ?? "15m"] ?? RANGES["15m"];
  const endMs = Math.floor(nowMs() / stepMs) * stepMs;
  const names = query.names ? String(query.names).split(",") : Object.keys(MEANS);
  return {
    stepMs,
    endMs,
    series: Object.fromEntries(
      names.map((name) => [
        name,
        Array.from({ length }, (_, index) => valueOf(name, endMs - (length - 1 - index) * stepMs)),
      ]),
    ),
  };
}

export function brokerDetail({ name, q = "", sort = "name", order = "asc", offset = 0, limit = 100 }) {
  const all = topicNames()
    .filter((each) => each.includes(q))
    .slice(0, 40)
    .flatMap((each) =>
      Object.entries(partitionsOf(each)).map(([partition, { leader, replicas, isr, sizeBytes }]) => ({
        topic: each,
        partition: Number(partition),
        leader,
        replicas,
        isr,
        sizeBytes,
      })),
    )
    .filter(({ replicas }) => replicas.includes(Number(name)))
    .toSorted(
      (left, right) =>
        (sort === "size" ? left.sizeBytes - right.sizeBytes : left.topic.localeCompare(right.topic)) *
        (order === "desc" ? -1 : 1),
    );
  return {
    total: all.length,
    items: all.slice(Number(offset), Number(offset) + Number(limit)),
    jvm: {
      uptimeMs: 86_400_000,
      heapUsedBytes: valueOf(`broker/${name}/heap_bytes`, nowMs()),
      heapMaxBytes: 512e6,
      threads: 41,
      cpuPercent: 37.5,
      gcPercent: 0.4,
    },
    requests: [
      { api: "Fetch", perS: 950, meanMs: 112, maxMs: 503 },
      { api: "Produce", perS: 420, meanMs: 2.4, maxMs: 31 },
      { api: "Metadata", perS: 3, meanMs: 0.21, maxMs: 4 },
    ],
  };
}

export { nodes };
