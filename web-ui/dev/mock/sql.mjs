// Mock query results. Only the topic name is extracted from a statement; no SQL is evaluated.
import { problem, record } from "./publicApi.mjs";
import { topicNames } from "./world.mjs";

const ROWS = 200;
const column = (name, type) => ({ name, type, numeric: ["BIGINT", "DOUBLE"].includes(type) });
const COLUMNS = [
  column("partition", "BIGINT"),
  column("offset", "BIGINT"),
  column("timestamp", "TIMESTAMP WITH TIME ZONE"),
  column("key", "VARCHAR"),
  column("customer", "VARCHAR"),
  column("city", "VARCHAR"),
  column("total", "DOUBLE"),
  column("items", "JSON"),
];

function row(topic, index) {
  const { partition, offset, timestamp, key, value } = record(topic, index % 3, BigInt(1000 + index));
  return [
    partition,
    offset,
    timestamp,
    key,
    value.customer ?? null,
    value.city ?? null,
    value.total ?? null,
    value.items === undefined ? null : JSON.stringify(value.items),
  ];
}

export function sqlAnswer({ sql }) {
  const topic = /\b(?:from|describe)\s+"?([\w.-]+)"?/i.exec(sql)?.[1];
  if (topic === undefined)
    return problem(
      400,
      "Invalid request",
      `Parser Error: syntax error at end of input\n\nLINE 1: ${sql.split("\n")[0]}\n        ^`,
    );
  if (!topicNames().includes(topic))
    return problem(400, "Invalid request", `there is no topic ${topic}: did you mean orders; SHOW TABLES lists them`);
  const misspelt = sql.split("\n")[0].indexOf("custmer");
  if (misspelt >= 0)
    return problem(
      400,
      "Invalid request",
      `Binder Error: Referenced column "custmer" not found in FROM clause!\nCandidate bindings: "customer"\n\nLINE 1: ${sql.split("\n")[0]}\n${" ".repeat(misspelt + 8)}^`,
    );
  const notes = [`${topic}: read the newest 1,000,000 of 84,210,774 records; increase max_records to read more`];
  return {
    status: 200,
    body: {
      columns: COLUMNS,
      rows: Array.from({ length: ROWS }, (_, index) => row(topic, index)),
      more: false,
      records: 1_000_000,
      notes,
    },
  };
}
