// Mocks the part of the public API that the dashboard calls.
import { administration } from "./administration.mjs";
import { PLAN_ID } from "./plans.mjs";
import { brokers, chance, changed, group, groupDetail, groupNames, nowMs, partitionsOf, topicNames } from "./world.mjs";

const SETTINGS = [
  ["cleanup.policy", "delete"],
  ["compression.type", "producer"],
  ["confluent.value.schema.validation", "false"],
  ["delete.retention.ms", "86400000"],
  ["file.delete.delay.ms", "60000"],
  ["flush.messages", "1"],
  ["flush.ms", "9223372036854775807"],
  ["index.interval.bytes", "4096"],
  ["max.compaction.lag.ms", "9223372036854775807"],
  ["max.message.bytes", "1048588"],
  ["message.timestamp.type", "CreateTime"],
  ["min.cleanable.dirty.ratio", "0.5"],
  ["min.insync.replicas", "2"],
  ["retention.bytes", "-1"],
  ["retention.ms", "604800000"],
  ["segment.bytes", "1073741824"],
  ["segment.ms", "604800000"],
  ["unclean.leader.election.enable", "false"],
];
const CITIES = ["Hamburg", "Porto", "Bergen", "Gdańsk", "Valparaíso", "Kobe"];

export const problem = (status, title, detail) => ({
  status,
  body: { type: "about:blank", title, status, detail, error_code: status, message: detail },
});
const ok = (body, status = 200) => ({ status, body });
const noContent = () => ({ status: 204 });

export function record(topic, partition, offset) {
  const n = Number(offset % 1_000_000n);
  const city = CITIES[n % CITIES.length];
  const value =
    n % 17 === 3
      ? `plain text from ${city}, no JSON at all`
      : n % 23 === 5
        ? { base64: "AAECAwT/+nRhZmZyYWls" }
        : {
            orderId: n,
            customer: `c-${n % 913}`,
            city,
            total: Math.round(chance(topic, n) * 40_000) / 100,
            items: [{ sku: `A-${n % 77}`, count: 1 + (n % 4) }],
            placedAt: new Date(1_795_000_000_000 + n * 70).toISOString(),
          };
  return {
    topic,
    partition,
    offset: Number(offset),
    timestamp: new Date(nowMs() - 1000 * chance(topic, partition, n) * 300).toISOString(),
    key: n % 11 === 0 ? null : `c-${n % 913}`,
    value,
    headers: n % 3 === 0 ? { trace: `7f${(n * 7919).toString(16)}`, source: "web" } : {},
  };
}

/** Appends a record with the request's key, value and headers. */
export function send(topic, { key = null, value = null, headers = {} }) {
  if (!topicNames().includes(topic)) {
    changed.made.push(topic);
    changed.deleted.delete(topic);
  }
  const sent = changed.sent.get(topic) ?? [];
  changed.sent.set(topic, sent);
  const made = {
    topic,
    partition: 0,
    offset: sent.length,
    timestamp: new Date(nowMs()).toISOString(),
    key,
    value,
    headers,
  };
  sent.push(made);
  return made;
}

/** Parses the text if it is JSON, as the API does. */
export function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

const bytesOf = (value) =>
  value === null
    ? null
    : value.base64 !== undefined
      ? value
      : { base64: Buffer.from(typeof value === "string" ? value : JSON.stringify(value)).toString("base64") };

/** Encodes as the API does: binary data is `{"base64"}`, as are all keys and values on request. */
export function encoded(record, query) {
  return {
    ...record,
    key: query.get("key_format") === "base64" ? bytesOf(record.key) : record.key,
    value: query.get("value") === "base64" ? bytesOf(record.value) : record.value,
  };
}

function page(topic, query) {
  const { records, next } = read(topic, query);
  const listed =
    query.get("order") === "time"
      ? records.toSorted((left, right) => left.timestamp.localeCompare(right.timestamp))
      : records;
  return { records: listed.map((each) => encoded(each, query)), next };
}

const TABLE_KEYS = 40;

/** The latest record of each key, from a fixed set of keys. */
function table(topic, query) {
  const prefix = query.get("prefix") ?? "";
  const records = Array.from({ length: TABLE_KEYS }, (_, n) => ({
    ...record(topic, n % 3, BigInt(1000 + 17 * n)),
    key: `c-${n + 100}`,
  }));
  return {
    records: records.filter(({ key }) => key.startsWith(prefix)).map((each) => encoded(each, query)),
    next: `${topic}:0=9000`,
    searched: { reason: "end" },
  };
}

const written = (topic) => ({ topic, partition: 0, offset: 9000, timestamp: new Date(nowMs()).toISOString() });

export function one(topic, partition, offset, query) {
  if (changed.made.includes(topic)) {
    const made = changed.sent.get(topic)?.[offset];
    return made === undefined ? null : encoded(made, query);
  }
  const place = partitionsOf(topic)[partition];
  return place === undefined || BigInt(offset) >= BigInt(place.endOffset)
    ? null
    : encoded(record(topic, Number(partition), BigInt(offset)), query);
}

function read(topic, query) {
  const to = query.get("to");
  const isBefore = (each) => to === null || each.timestamp < to;
  if (changed.made.includes(topic))
    return {
      records: (changed.sent.get(topic) ?? []).filter(isBefore),
      next: `${topic}:0=${changed.sent.get(topic)?.length ?? 0}`,
    };
  const byId = partitionsOf(topic);
  const wanted = query.get("partition") ? query.get("partition").split(",") : Object.keys(byId);
  const from = query.get("from") ?? "earliest";
  const limit = Number(query.get("limit") ?? 100);
  const places = new Map([...from.matchAll(/(\d+)=(\d+)/g)].map(([, id, offset]) => [id, BigInt(offset)]));
  const records = [];
  const next = wanted.map((id) => {
    const { startOffset, endOffset } = byId[id] ?? { startOffset: "0", endOffset: "0" };
    let at = /^-\d+$/.test(from) ? BigInt(endOffset) + BigInt(from) : (places.get(id) ?? BigInt(startOffset));
    const share = Math.ceil(limit / wanted.length);
    for (let read = 0; read < share && at < BigInt(endOffset); read += 1, at += 1n)
      records.push(record(topic, Number(id), at));
    return `${id}=${at}`;
  });
  return { records: records.filter(isBefore), next: `${topic}:${next.join(",")}` };
}

function reset(name, asked) {
  const about = groupDetail(name);
  if (Object.keys(about.members).length > 0) {
    return problem(
      409,
      "Group is active",
      `group ${name} is in use: stop its ${Object.keys(about.members).length} consumers (${Object.values(about.members)
        .map((member) => member.clientId)
        .join(", ")}), then try again`,
    );
  }
  const data = about.partitions
    .filter((each) => !asked.topics || asked.topics.includes(each.topic))
    .map((each) => {
      const after =
        asked.to === "earliest"
          ? BigInt(each.start)
          : asked.to === "latest"
            ? BigInt(each.end)
            : /^[+-]/.test(asked.to)
              ? BigInt(each.committed ?? each.start) + BigInt(asked.to)
              : BigInt(each.end) - 1000n;
      const held =
        after < BigInt(each.start) ? BigInt(each.start) : after > BigInt(each.end) ? BigInt(each.end) : after;
      return {
        topic_name: each.topic,
        partition_id: each.partition,
        before: each.committed === null ? null : Number(each.committed),
        after: Number(held),
        lag_before: Number(each.records),
        lag_after: Number(BigInt(each.end) - held),
        is_clamped: held !== after,
        note: held === after ? null : "adjusted to the available range",
      };
    });
  const sum = (name) => data.reduce((total, each) => total + each[name], 0);
  return ok({
    dry_run: true,
    plan_id: PLAN_ID,
    position: data.map((each) => `${each.topic_name}:${each.partition_id}=${each.after}`).join(";"),
    total_lag_before: sum("lag_before"),
    total_lag_after: sum("lag_after"),
    data,
  });
}

function settingsOf(topic) {
  return SETTINGS.map(([name, standard]) => {
    const own =
      changed.settings.get(`${topic} ${name}`) ??
      (topic === "orders" && name === "retention.ms" ? "259200000" : undefined);
    const synonyms = [{ name: `log.${name}`, value: standard, source: "DEFAULT_CONFIG" }];
    return {
      name,
      value: own ?? standard,
      is_default: own === undefined,
      source: own === undefined ? "DEFAULT_CONFIG" : "DYNAMIC_TOPIC_CONFIG",
      synonyms: own === undefined ? synonyms : [{ name, value: own, source: "DYNAMIC_TOPIC_CONFIG" }, ...synonyms],
    };
  });
}

/** Handles requests below /v3/clusters/ID and /topics; null for an unknown route. */
export function answer(method, url, text, key = null) {
  const path = url.pathname.split("/").slice(1).map(decodeURIComponent);
  const asked = () => JSON.parse(text || "{}");
  if (path[0] === "topics" && path[2] === "partitions" && path[4] === "records" && path.length === 6) {
    const found = one(path[1], path[3], Number(path[5]), url.searchParams);
    return found
      ? ok(found)
      : problem(404, "No such record", `partition ${path[3]} of ${path[1]} has no record at offset ${path[5]}`);
  }
  if (path[0] === "topics" && path[2] === "table")
    return ok(path.length === 3 ? table(path[1], url.searchParams) : written(path[1]));
  if (path[0] === "topics" && path[2] === "records") {
    if (method === "GET")
      return topicNames().includes(path[1])
        ? ok(page(path[1], url.searchParams))
        : problem(404, "Topic not found", `topic ${path[1]} does not exist: create it, or list the topics at /topics`);
    const isRecord = url.searchParams.get("mode") === "record";
    const { partition, offset, timestamp } = send(path[1], isRecord ? JSON.parse(text) : { key, value: parsed(text) });
    if (isRecord) return ok({ results: [{ partition, offset, timestamp }], ok: 1, failed: 0 });
    return ok({ topic: path[1], partition, offset, timestamp });
  }
  if (path[0] !== "v3") return null;
  if (path.length === 3) return ok({ cluster_id: "taffrail-lab-1" });
  if (path.length === 2) return ok({ data: [{ cluster_id: "taffrail-lab-1" }] });
  const [, , , what, name, sub, id, leaf] = path;
  const route = `${method} ${what}${sub ? `/${sub}` : ""}`;
  switch (route) {
    case "GET losses":
      return ok({ data: [] });
    case "GET topics/configs":
      return ok({ data: settingsOf(name) });
    case "POST topics/configs:alter": {
      for (const change of asked().data) {
        if (change.operation === "DELETE") changed.settings.delete(`${name} ${change.name}`);
        else changed.settings.set(`${name} ${change.name}`, change.value);
      }
      return noContent();
    }
    case "POST topics":
      changed.made.push(asked().topic_name);
      return ok(asked(), 201);
    case "PATCH topics":
      return ok({});
    case "DELETE topics":
      changed.deleted.add(name);
      changed.made = changed.made.filter((each) => each !== name);
      changed.sent.delete(name);
      return noContent();
    case "GET rebalance":
      return ok({
        is_in_progress: false,
        partitions_remaining: 0,
        bytes: 0,
        bytes_remaining: 0,
        seconds_remaining: null,
        throttle_bytes_per_second: 50_000_000,
        waiting_for_broker_ids: [],
        decommissioning_broker_ids: [],
      });
    case "GET topics/partitions":
      return leaf === "reassignment" ? ok({ data: [] }) : null;
    case "POST topics/partitions": {
      const moves = asked().data;
      for (const move of moves) changed.moves.set(`${move.topic_name}-${move.partition_id}`, move.replicas);
      return ok({ data: moves.map((move) => ({ ...move, error_code: 200, message: null })) });
    }
    case "POST consumer-groups/offsets:reset":
      return groupNames().includes(name)
        ? reset(name, asked())
        : problem(404, "No such group", `group ${name} does not exist`);
    case "DELETE consumer-groups":
      changed.deleted.add(`group ${name}`);
      return noContent();
    case "DELETE transactions":
      return noContent();
    case "POST brokers/drain":
      changed.draining.add(name);
      return ok({});
    case "DELETE brokers/drain":
      changed.draining.delete(name);
      return noContent();
    case "POST leader-elections":
      return ok({ data: [] });
    default:
      return (
        administration(route, name, text, url.searchParams) ??
        problem(
          404,
          "Not found",
          `the mock does not implement ${route} ${id ?? ""} (${brokers.length} brokers, ${group.length})`,
        )
      );
  }
}
