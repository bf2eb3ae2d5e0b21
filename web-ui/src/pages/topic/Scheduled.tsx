import { useQuery } from "@tanstack/react-query";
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
import { recordTime } from "../../format/times";
import { pendingStates, preview } from "./pendingRecords";
import { useTopic } from "./TopicPage";

const REFRESH_MS = 3_000;

const SIGNALS = { pending: "off", overdue: "warn", failed: "bad" } as const;

type Row = PendingRecord & { shown: keyof typeof SIGNALS };

const COLUMNS: Column<Row>[] = [
  { key: "time", title: "Deliver at", width: "190px", cell: (row) => recordTime(row.deliver_at) },
  {
    key: "state",
    title: "State",
    width: "100px",
    cell: (row) => <Status signal={SIGNALS[row.shown]}>{row.shown}</Status>,
  },
  { key: "id", title: "Id", width: "minmax(160px, 1fr)", cell: (row) => <span title={row.id}>{row.id}</span> },
  { key: "key", title: "Key", width: "minmax(100px, 1fr)", cell: (row) => preview(row.key) },
  {
    key: "value",
    title: "Value or error",
    width: "minmax(220px, 2fr)",
    wraps: true,
    cell: (row) => row.error ?? preview(row.value),
  },
];

/** The records that the topic receives later. */
export function Scheduled() {
  const topic = useTopic();
  const [cancelled, setCancelled] = useState<string | null>(null);
  const found = useQuery({
    queryKey: ["scheduled", topic.id],
    queryFn: ({ signal }) => readPending(topic.name, signal),
    refetchInterval: REFRESH_MS,
  });
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const { pending, overdue, failed, problem, records } = found.data;
  const states = pendingStates(found.data);
  const rows = records.map((record, index) => ({ ...record, shown: states[index]! }));
  const cancel: Column<Row> = {
    key: "cancel",
    title: "Action",
    width: "130px",
    cell: (row) => <Button onClick={() => setCancelled(row.id)}>Cancel record</Button>,
  };
  const mayCancel = topic.mirror == null && topic.allowed?.includes("WRITE") !== false;
  return (
    <Panel
      flush
      title={`${grouped(pending)} pending · ${grouped(overdue)} overdue · ${grouped(failed)} failed`}
      note={rows.length < pending ? `the first ${rows.length}` : undefined}
    >
      {problem !== null && <Notice>No records are delivered: {problem}</Notice>}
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
          onDone={() => void found.refetch()}
        />
      )}
    </Panel>
  );
}
