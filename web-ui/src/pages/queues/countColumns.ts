import type { QueueCounts } from "../../api/queues";
import type { Column } from "../../design/Table";
import { grouped } from "../../format/numbers";
import { duration } from "../../format/times";

const count = (key: keyof QueueCounts, title: string, hint: string): Column<QueueCounts> => ({
  key,
  title,
  hint,
  width: "104px",
  numeric: true,
  cell: (row) => grouped(row[key]),
});

/** Shared by the tables of queues and of partitions. */
export const COUNT_COLUMNS: Column<QueueCounts>[] = [
  {
    ...count("ready", "Ready", "records that can be delivered; an upper limit with transactions or compaction"),
    narrowWidth: "56px",
  },
  { ...count("in_flight", "In flight", "records that a worker has locked"), narrowWidth: "52px" },
  count(
    "delayed",
    "Delayed",
    "records that wait for a retry or a delivery delay; an upper limit with transactions or compaction",
  ),
  count("blocked", "Blocked", "records that wait for an earlier record of their key"),
  {
    key: "age",
    title: "Oldest",
    hint: "age of the oldest unfinished record",
    width: "84px",
    numeric: true,
    cell: (row) => duration(row.oldest_age_ms),
  },
  {
    ...count(
      "dead_lettered",
      "Dead letters",
      "records written to the dead-letter topic, including those redriven since",
    ),
    narrowWidth: "76px",
  },
];
