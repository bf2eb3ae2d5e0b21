// Mocks the public API for topic definitions, record deletion and broker settings.
import { PLAN_ID } from "./plans.mjs";
import { brokers, changed, partitionsOf, topic, topicNames } from "./world.mjs";

const BROKER_SETTINGS = [
  [
    "auto.create.topics.enable",
    "true",
    "BOOLEAN",
    "Whether to create a topic automatically when a client requests one that does not exist.",
  ],
  [
    "broker.session.timeout.ms",
    "2000",
    "INT",
    "How long the controller waits for a heartbeat before it fences a broker or gateway, in milliseconds.",
    "start",
  ],
  ["default.replication.factor", "1", "INT", "The default replication factor for new topics."],
  ["log.local.retention.ms", "-2", "LONG", "The default of local.retention.ms."],
  [
    "log.retention.ms",
    "604800000",
    "LONG",
    "The default of retention.ms: the minimum time to retain a record, in milliseconds.",
  ],
  [
    "log.segment.bytes",
    "1073741824",
    "INT",
    "The default of segment.bytes: the size at which a new segment is rolled.",
  ],
  [
    "num.io.threads",
    "8",
    "INT",
    "Accepted for compatibility with Kafka. It has no effect: the thread count depends on the number of CPUs.",
    "unneeded",
  ],
  ["num.partitions", "1", "INT", "The default number of partitions for new topics."],
  [
    "replica.lag.time.max.ms",
    "10000",
    "LONG",
    "How long a follower can lag before it is removed from the in-sync replicas.",
  ],
];
const given = new Map([
  ["broker 3 log.retention.ms", "86400000"],
  ["all default.replication.factor", "3"],
]);

const definition = (name) => ({
  name,
  partitions: topic(name).partitions,
  replicas: topic(name).replicationFactor,
  settings: Object.fromEntries(
    [...changed.settings]
      .filter(([key]) => key.startsWith(`${name} `))
      .map(([key, value]) => [key.slice(name.length + 1), value]),
  ),
});

function imported(text, isDryRun) {
  const file = JSON.parse(text);
  const data = [];
  for (const wanted of file.topics ?? [file]) {
    const isNew = !topicNames().includes(wanted.name);
    const now = isNew ? { partitions: null, settings: {} } : definition(wanted.name);
    const after = { ...wanted.settings };
    const changes = [...new Set([...Object.keys(now.settings), ...Object.keys(after)])]
      .filter((name) => now.settings[name] !== after[name])
      .map((name) => ({ name, before: now.settings[name] ?? null, after: after[name] ?? null }));
    if (now.partitions !== wanted.partitions)
      changes.unshift({
        name: "partitions",
        before: now.partitions === null ? null : String(now.partitions),
        after: String(wanted.partitions),
      });
    if (changes.length > 0)
      data.push({
        topic_name: wanted.name,
        is_new: isNew,
        may_delete_records: changes.some((change) => change.name === "retention.ms"),
        changes,
      });
    if (isNew && !isDryRun) changed.made.push(wanted.name);
  }
  const created = data.filter((each) => each.is_new).length;
  return {
    dry_run: isDryRun,
    plan_id: PLAN_ID,
    created_count: created,
    changed_count: data.length - created,
    unchanged_count: (file.topics ?? [file]).length - data.length,
    data,
  };
}

function deleted(name, { before, partitions }, isDryRun) {
  const data = Object.entries(partitionsOf(name))
    .filter(([id]) => !partitions || partitions.includes(Number(id)))
    .map(([id, { startOffset, endOffset }]) => {
      const [start, end] = [Number(startOffset), Number(endOffset)];
      const after = before === "latest" ? end : Math.max(start, end - 1_000);
      return {
        partition_id: Number(id),
        log_start_offset: start,
        log_end_offset: end,
        new_start_offset: after,
        records_count: after - start,
      };
    });
  return {
    dry_run: isDryRun,
    plan_id: PLAN_ID,
    position: `${name}:${data.map((each) => `${each.partition_id}=${each.new_start_offset}`).join(",")}`,
    records_count: data.reduce((sum, each) => sum + each.records_count, 0),
    data,
  };
}

function brokerSettings(id) {
  return BROKER_SETTINGS.map(([name, standard, type, documentation, use]) => {
    const synonyms = [
      { name, value: given.get(`broker ${id} ${name}`), source: "DYNAMIC_BROKER_CONFIG" },
      { name, value: given.get(`all ${name}`), source: "DYNAMIC_DEFAULT_BROKER_CONFIG" },
      { name, value: standard, source: "DEFAULT_CONFIG" },
    ].filter((each) => each.value !== undefined);
    return {
      broker_id: Number(id),
      name,
      value: synonyms[0].value,
      is_default: synonyms.length === 1,
      is_read_only: use === "start",
      is_sensitive: false,
      source: synonyms[0].source,
      synonyms,
      type,
      documentation,
      has_effect: use !== "unneeded",
    };
  });
}

function give(owner, changes) {
  for (const { name, value, operation } of changes) {
    if (operation === "DELETE") given.delete(`${owner} ${name}`);
    else given.set(`${owner} ${name}`, value);
  }
}

/** The response's status and body; null for an unknown route. */
export function administration(route, name, text, query) {
  const isDryRun = query.get("dry_run") === "true";
  switch (route) {
    case "GET topic-definitions":
      return {
        status: 200,
        body: name
          ? definition(name)
          : {
              topics: topicNames()
                .filter((each) => !each.startsWith("__"))
                .map(definition),
            },
      };
    case "PUT topic-definitions":
      return { status: 200, body: imported(text, isDryRun) };
    case "POST topics/records:delete":
      return { status: 200, body: deleted(name, JSON.parse(text), isDryRun) };
    case "GET brokers/configs":
      return {
        status: 200,
        body: { data: (name === "-" ? brokers.map(({ id }) => id) : [name]).flatMap(brokerSettings) },
      };
    case "POST brokers/configs:alter":
      give(`broker ${name}`, JSON.parse(text).data);
      return { status: 204 };
    case "POST broker-configs:alter":
      give("all", JSON.parse(text).data);
      return { status: 204 };
    default:
      return null;
  }
}
