import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { dryRun } from "../../api/admin";
import { Refused } from "../../api/http";
import { type DeletedRecords, deleteRecords, exactly, type RecordDeletion } from "../../api/recordDeletion";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Field, Select } from "../../design/Controls";
import { Confirm } from "../../design/Dialog";
import { Loading, ProblemNote } from "../../design/Panel";
import { type Column, Table } from "../../design/Table";
import { grouped, plural } from "../../format/numbers";
import styles from "./Topic.module.css";
import { readTime, TIME_EXAMPLES } from "./typedTime";

type Until = "all" | "time" | "offset";

const UNTIL: { value: Until; name: string }[] = [
  { value: "all", name: "All records" },
  { value: "time", name: "Records before a time" },
  { value: "offset", name: "Records before an offset" },
];

/** The public API's word for the first record that stays; null while it is not whole. */
export function firstKept(until: Until, detail: string, nowMs: number): string | null {
  if (until === "all") return "latest";
  if (until === "offset") return /^\d{1,18}$/.test(detail.trim()) ? detail.trim() : null;
  return readTime(detail, nowMs);
}

const COLUMNS: Column<DeletedRecords>[] = [
  { key: "partition", title: "Partition", width: "60px", numeric: true, cell: (log) => <b>{log.partition_id}</b> },
  { key: "records", title: "Deleted", width: "minmax(90px, 1fr)", numeric: true, cell: (log) => grouped(log.records_count) },
  { key: "start", title: "New start", hint: "the new log start offset", width: "minmax(90px, 1fr)", numeric: true, cell: (log) => grouped(log.new_start_offset) },
];

/** Deletes the oldest records. The server counts them first, and exactly those are deleted. */
export function PurgeTopic({ topic, onClose }: { topic: TopicDetail; onClose: () => void }) {
  const clusterId = useClusterId();
  const [until, setUntil] = useState<Until>("all");
  const [detail, setDetail] = useState("");
  const [partition, setPartition] = useState("");
  const [openedMs] = useState(() => Date.now());
  const before = firstKept(until, detail, openedMs);
  const asked = clusterId === undefined || before === null ? null : deleteRecords(clusterId, topic.name, before, partition === "" ? null : Number(partition));
  const plan = useQuery({
    queryKey: ["purge", clusterId, topic.name, before, partition],
    queryFn: () => dryRun<RecordDeletion>(asked!),
    enabled: asked !== null,
    retry: false,
    gcTime: 0,
  });
  const problem = plan.error instanceof Refused ? plan.error.problem : null;
  const counted = asked === null ? undefined : plan.data;
  const isAny = counted !== undefined && counted.records_count > 0;
  const shortened = counted?.data.filter((log) => log.records_count > 0) ?? [];
  const exact = isAny ? exactly(topic.name, counted) : "";
  const partitions = [{ value: "", name: "all partitions" }, ...Object.keys(topic.partitionsById).map((id) => ({ value: id, name: `partition ${id}` }))];

  return (
    <Confirm
      title={`Delete records of ${topic.name}`}
      open
      onClose={onClose}
      isDanger
      action={isAny ? `Delete ${plural(counted.records_count, "record")}` : "Delete records"}
      change={isAny && clusterId !== undefined ? deleteRecords(clusterId, topic.name, exact) : null}
      command={`./taffrail topic purge ${topic.name} --before ${exact}`}
    >
      <div className={styles.fields}>
        <Field label="Delete">
          <Select label="Delete" value={until} options={UNTIL} onChange={setUntil} />
        </Field>
        {until !== "all" && (
          <Field label={until === "time" ? "Time" : "Offset"} hint={until === "time" ? `For example ${TIME_EXAMPLES}` : "The offset of the first record to keep"}>
            <input value={detail} onChange={(event) => setDetail(event.target.value)} spellCheck={false} autoComplete="off" />
          </Field>
        )}
        {topic.partitions > 1 && (
          <Field label="Partition">
            <Select label="Partition" value={partition} options={partitions} onChange={setPartition} />
          </Field>
        )}
      </div>
      {problem !== null && <ProblemNote problem={problem} />}
      {asked !== null && counted === undefined && problem === null && <Loading rows={3} />}
      {counted !== undefined && !isAny && <p role="status">No records to delete.</p>}
      {isAny && (
        <>
          <p role="status">
            This deletes {topic.cleanupPolicy.includes("compact") && "up to "}<b>{plural(counted.records_count, "record")}</b> on all replicas. This cannot be undone. The topic and its settings are kept. Consumers that have not read these records will miss them.
          </p>
          <div className={styles.plan}>
            <Table label="Records to delete" columns={COLUMNS} count={shortened.length} rowAt={(index) => shortened[index]} rowHeight={30} />
          </div>
        </>
      )}
    </Confirm>
  );
}
