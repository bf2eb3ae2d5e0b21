import { useState } from "react";
import { type DeletedRecords, deleteRecords, type RecordDeletion } from "../../api/recordDeletion";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { useExactNow } from "../../app/useNow";
import { Confirm, LOADING } from "../../design/Confirm";
import { Field, Select } from "../../design/Controls";
import { type Column, Table } from "../../design/Table";
import { grouped, plural, readInteger } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { endsOf } from "./RecordList";
import styles from "./Topic.module.css";
import { interpreted, readTime, TIME_EXAMPLES } from "./typedTime";

type Until = "all" | "time" | "offset";

const UNTIL: { value: Until; name: string }[] = [
  { value: "all", name: "All records" },
  { value: "time", name: "Records before a time" },
  { value: "offset", name: "Records before an offset" },
];

/** The public API's value for the first record to keep; null while the input is incomplete. */
export function firstKept(until: Until, detail: string, nowMs: number): string | null {
  if (until === "all") return "latest";
  if (until === "offset") return readInteger(detail);
  return readTime(detail, nowMs);
}

/**
 * The position of one offset in all partitions. The API rejects an offset beyond the end of a partition, so a shorter one
 * gets its end.
 */
export function inEachPartition(topic: string, offset: bigint, ends: (bigint | undefined)[]): string {
  return `${topic}:${ends.map((end = offset, id) => `${id}=${end < offset ? end : offset}`).join(",")}`;
}

const COLUMNS: Column<DeletedRecords>[] = [
  { key: "partition", title: "Partition", width: "60px", numeric: true, cell: (log) => <b>{log.partition_id}</b> },
  {
    key: "records",
    title: "Deleted",
    width: "minmax(90px, 1fr)",
    numeric: true,
    cell: (log) => grouped(log.records_count),
  },
  {
    key: "start",
    title: "New start",
    hint: "the new log start offset",
    width: "minmax(90px, 1fr)",
    numeric: true,
    cell: (log) => grouped(log.new_start_offset),
  },
];

/** Deletes the oldest records. The server counts them first, and exactly those are deleted. */
export function PurgeTopic({ topic, onClose }: { topic: TopicDetail; onClose: () => void }) {
  const clusterId = useClusterId();
  const [until, setUntil] = useState<Until>("all");
  const [detail, setDetail] = useState("");
  const [partition, setPartition] = useState("");

  const typed = firstKept(until, detail, useExactNow());
  // The ends are taken when the input changes, so that the plan of a busy topic stays on the screen.
  const [ends, setEnds] = useState(() => endsOf(topic.partitionsById, undefined));
  const ids = partition === "" ? Array.from({ length: topic.partitions }, (_, id) => id) : [Number(partition)];
  const offset = until === "offset" && typed !== null ? BigInt(typed) : null;
  const highest = ids.map((id) => ends.get(id) ?? offset ?? 0n).reduce((left, right) => (left > right ? left : right));
  const before =
    offset !== null && partition === ""
      ? inEachPartition(
          topic.name,
          offset,
          ids.map((id) => ends.get(id)),
        )
      : typed;
  const partitions = [
    { value: "", name: "all partitions" },
    ...Object.keys(topic.partitionsById).map((id) => ({ value: id, name: `partition ${id}` })),
  ];
  const example = until === "time" ? `For example ${TIME_EXAMPLES}` : "The offset of the first record to keep";
  return (
    <Confirm<RecordDeletion>
      title={`Delete records of ${topic.name}`}
      onClose={onClose}
      isDanger
      action={(plan) =>
        plan === undefined || plan.records_count === 0
          ? "Delete records"
          : `Delete ${plural(plan.records_count, "record")}`
      }
      change={
        clusterId === undefined || before === null
          ? before === null
            ? `Enter ${until === "time" ? "a time" : "an offset"}.`
            : LOADING
          : offset !== null && offset > highest
            ? `The records end before offset ${highest}. Enter at most that, or select All records.`
            : deleteRecords(clusterId, topic.name, before, partition === "" ? null : Number(partition))
      }
      apply={({ position, records_count: count }) =>
        position === null || count === 0 ? null : deleteRecords(clusterId!, topic.name, position)
      }
      command={(plan) => taffrail("topic purge", [topic.name], { "--before": plan?.position ?? null })}
    >
      {(plan) => (
        <>
          <div className={styles.fields}>
            <Field label="Delete">
              <Select label="Delete" value={until} options={UNTIL} onChange={setUntil} />
            </Field>
            {until !== "all" && (
              <Field
                label={until === "time" ? "Time" : "Offset"}
                hint={
                  before === null && detail.trim() !== ""
                    ? `Invalid ${until}. ${example}`
                    : ((until === "time" ? interpreted(before) : null) ?? example)
                }
              >
                <input
                  value={detail}
                  aria-invalid={before === null}
                  onChange={(event) => {
                    setDetail(event.target.value);
                    setEnds(endsOf(topic.partitionsById, undefined));
                  }}
                  spellCheck={false}
                  autoComplete="off"
                />
              </Field>
            )}
            {topic.partitions > 1 && (
              <Field label="Partition">
                <Select label="Partition" value={partition} options={partitions} onChange={setPartition} />
              </Field>
            )}
          </div>
          {plan !== undefined && <Preview plan={plan} isCompacted={topic.cleanupPolicy.includes("compact")} />}
        </>
      )}
    </Confirm>
  );
}

function Preview({ plan, isCompacted }: { plan: RecordDeletion; isCompacted: boolean }) {
  if (plan.records_count === 0) return <p role="status">No records to delete.</p>;
  const shortened = plan.data.filter((log) => log.records_count > 0);
  return (
    <>
      <p role="status">
        This deletes {isCompacted && "up to "}
        <b>{plural(plan.records_count, "record")}</b> on all replicas. The count includes any transaction markers. This
        cannot be undone. The topic and its settings are kept. Consumers that have not read these records will miss
        them.
      </p>
      <div className={styles.plan}>
        <Table
          label="Records to delete"
          columns={COLUMNS}
          count={shortened.length}
          rowAt={(index) => shortened[index]}
          rowHeight={30}
        />
      </div>
    </>
  );
}
