import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { cancelRecord, type PendingRecord, readPending } from "../../api/schedule";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Empty, Notice, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { grouped } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { clock, day, fromNow, recordTime } from "../../format/times";
import { pendingStates, preview } from "./pendingRecords";
import styles from "./Records.module.css";
import { useTopic } from "./TopicPage";

const REFRESH_MS = 3_000;

const SIGNALS = { pending: "off", overdue: "warn", failed: "bad" } as const;

type Row = PendingRecord & { shown: keyof typeof SIGNALS; due: string };

const data = (text: string) => (
  <span className={styles.data} title={text}>
    {text}
  </span>
);

const COLUMNS: Column<Row>[] = [
  { key: "due", title: "Due", width: "100px", cell: (row) => row.due },
  {
    key: "time",
    title: "Deliver at",
    width: "160px",
    cell: (row) => (
      <time title={recordTime(row.deliver_at)}>{recordTime(row.deliver_at, (ms) => `${day(ms)} ${clock(ms)}`)}</time>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "100px",
    cell: (row) => <Status signal={SIGNALS[row.shown]}>{row.shown}</Status>,
  },
  { key: "id", title: "Id", width: "minmax(160px, 1fr)", cell: (row) => data(row.id) },
  { key: "key", title: "Key", width: "minmax(100px, 1fr)", cell: (row) => data(preview(row.key)) },
  {
    key: "value",
    title: "Value or error",
    width: "minmax(220px, 2fr)",
    cell: (row) => (row.error === null ? data(preview(row.value)) : <span title={row.error}>{row.error}</span>),
  },
];

/** The records that the topic receives later. */
export function Scheduled() {
  const topic = useTopic();
  const queries = useQueryClient();
  const [cancelled, setCancelled] = useState<string | null>(null);
  const found = useQuery({
    queryKey: ["scheduled", topic.id],
    queryFn: ({ signal }) => readPending(topic.name, signal),
    refetchInterval: REFRESH_MS,
  });
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const { pending, overdue, failed, problem, records } = found.data;
  const states = pendingStates(found.data);
  const rows = records.map((record, index) => ({
    ...record,
    shown: states[index]!,
    due: fromNow(Date.parse(record.deliver_at), found.dataUpdatedAt),
  }));
  const cancel: Column<Row> = {
    key: "cancel",
    title: "Action",
    width: "130px",
    cell: (row) => (
      <Button look="quiet" onClick={() => setCancelled(row.id)}>
        Cancel record
      </Button>
    ),
  };
  // The table cuts off a long error.
  const firstFailed = records.find((record) => record.error !== null);
  const mayCancel = topic.mirror == null && topic.allowed.includes("WRITE");
  return (
    <Panel
      flush
      title={`${grouped(pending)} pending · ${grouped(overdue)} overdue · ${grouped(failed)} failed`}
      note={rows.length < pending ? `the first ${rows.length}` : undefined}
    >
      {problem !== null && <Notice>No records are delivered: {problem}</Notice>}
      {firstFailed !== undefined && (
        <Notice>
          Record {firstFailed.id} failed: {firstFailed.error}
        </Notice>
      )}
      <Table
        label={`Pending records of ${topic.name}`}
        columns={mayCancel ? [...COLUMNS, cancel] : COLUMNS}
        count={rows.length}
        rowAt={(index) => rows[index]}
        keyAt={(index) => rows[index]?.id ?? index}
        empty={
          <Empty title="No pending records">
            A record that is posted with <code>Deliver-After: 10m</code> waits here until it is due.
          </Empty>
        }
      />
      {cancelled !== null && (
        <Confirm
          title={`Cancel record ${cancelled}`}
          action="Cancel the record"
          isDanger
          change={cancelRecord(topic.name, cancelled)}
          command={taffrail("schedule cancel", [topic.name, cancelled])}
          onClose={() => setCancelled(null)}
          onDone={() => void queries.invalidateQueries({ queryKey: ["scheduled", topic.id] })}
        />
      )}
    </Panel>
  );
}
