import type { QueueCounts } from "../../api/queues";
import type { Column } from "../../design/Table";
import { grouped, upTo } from "../../format/numbers";
import { duration } from "../../format/times";

const count = (key: keyof QueueCounts, title: string, hint: string): Column<QueueCounts> => ({
  key,
  title,
  hint,
  width: "76px",
  numeric: true,
  cell: (row) => grouped(row[key]),
});

const limit = (key: keyof QueueCounts, title: string, hint: string): Column<QueueCounts> => ({
  ...count(key, title, `${hint}; the count includes transaction markers and compacted records`),
  wraps: true,
  cell: (row) => upTo(row[key]),
});

/** Shared by the tables of queues and of partitions. */
export const COUNT_COLUMNS: Column<QueueCounts>[] = [
  {
    ...limit("ready", "Ready", "records that can be delivered"),
    narrowWidth: "56px",
  },
  { ...count("in_flight", "In flight", "records that a worker has locked"), narrowWidth: "52px" },
  limit("delayed", "Delayed", "records that wait for a retry or a delivery delay"),
  count("blocked", "Blocked", "records that wait for an earlier record of their key"),
  {
    key: "age",
    title: "Oldest",
    hint: "age of the oldest unfinished record",
    width: "76px",
    numeric: true,
    cell: (row) => duration(row.oldest_age_ms),
  },
];

export const DEAD_LETTERED: Column<QueueCounts> = {
  ...count(
    "dead_lettered",
    "Dead-lettered",
    "records written to the dead-letter topic, including those redriven since",
  ),
  width: "104px",
};
