import { useQuery } from "@tanstack/react-query";
import { lazy, Suspense, useState } from "react";
import { cancelRecord, lookUpPending, type PendingRecord, readPending } from "../../api/schedule";
import { Confirm } from "../../design/Confirm";
import { Button, Search } from "../../design/Controls";
import { Pager } from "../../design/Pager";
import { Empty, Notice, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { grouped } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { clock, day, fromNow, recordTime } from "../../format/times";
import { pendingStates, preview, searchPending, stateByTime } from "./pendingRecords";
import styles from "./Records.module.css";
import { useTopic } from "./TopicPage";

const ScheduleRecord = lazy(() => import("./ScheduleRecord").then((module) => ({ default: module.ScheduleRecord })));

const REFRESH_MS = 3_000;
const PAGE_RECORDS = 50;
const SEARCHED_RECORDS = 1_000;

const SIGNALS = { pending: "off", overdue: "warn", failed: "bad" } as const;

type Row = PendingRecord & { shown: keyof typeof SIGNALS; due: string };

const data = (text: string) => (
  <span className={styles.data} title={text}>
    {text}
  </span>
);

const COLUMNS: Column<Row>[] = [
  { key: "due", title: "Due", width: "80px", cell: (row) => row.due },
  {
    key: "time",
    title: "Deliver at",
    width: "140px",
    cell: (row) => (
      <time title={recordTime(row.deliver_at)}>{recordTime(row.deliver_at, (ms) => `${day(ms)} ${clock(ms)}`)}</time>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "84px",
    cell: (row) => <Status signal={SIGNALS[row.shown]}>{row.shown}</Status>,
  },
  { key: "id", title: "Id", width: "minmax(130px, 1fr)", narrowWidth: "130px", cell: (row) => data(row.id) },
  { key: "key", title: "Key", width: "minmax(80px, 1fr)", cell: (row) => data(preview(row.key)) },
  {
    key: "value",
    title: "Value or error",
    width: "minmax(150px, 2fr)",
    cell: (row) => (row.error === null ? data(preview(row.value)) : <span title={row.error}>{row.error}</span>),
  },
];

/** An id is also looked up directly, because a search of a long schedule may not reach it. */
async function readPage(topic: string, text: string, from: string | undefined, signal: AbortSignal) {
  if (text === "") return readPending(topic, signal, PAGE_RECORDS, from);
  const [page, exact] = await Promise.all([
    searchPending((start) => readPending(topic, signal, SEARCHED_RECORDS, start), text, from),
    from === undefined ? lookUpPending(topic, text, signal) : null,
  ]);
  return { ...page, records: [...(exact === null ? [] : [exact]), ...page.records.filter(({ id }) => id !== text)] };
}

/** The records that the topic receives later. */
export function Scheduled() {
  const topic = useTopic();
  const [text, setText] = useState("");
  const [edited, setEdited] = useState<PendingRecord | "new" | null>(null);
  const mayChange = topic.mirror == null && !topic.internal && topic.allowed.includes("WRITE");
  return (
    <Panel
      flush
      title="Scheduled records"
      actions={
        <>
          <Search value={text} onChange={setText} placeholder="Search by id, key or value" />
          {mayChange && <Button onClick={() => setEdited("new")}>Schedule record</Button>}
        </>
      }
    >
      <PendingList key={text} text={text} onEdit={mayChange ? setEdited : null} />
      <Suspense fallback={null}>
        {edited !== null && (
          <ScheduleRecord
            topic={topic.name}
            replaced={edited === "new" ? null : edited}
            onClose={() => setEdited(null)}
          />
        )}
      </Suspense>
    </Panel>
  );
}

/** @param onEdit null if the user cannot change the schedule */
function PendingList({ text, onEdit }: { text: string; onEdit: ((record: PendingRecord) => void) | null }) {
  const topic = useTopic();
  const [cancelled, setCancelled] = useState<string | null>(null);
  /** Each page after the first: its token, and the number of rows before it. */
  const [starts, setStarts] = useState<{ from: string; first: number }[]>([]);
  const { from, first = 0 } = starts.at(-1) ?? {};
  const found = useQuery({
    queryKey: ["scheduled", topic.id, text, from],
    queryFn: ({ signal }) => readPage(topic.name, text, from, signal),
    // A search can read many records.
    refetchInterval: text === "" && REFRESH_MS,
  });
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const { next, pending, overdue, failed, problem, records } = found.data;
  const states =
    text === "" && from === undefined
      ? pendingStates(found.data)
      : records.map((record) => stateByTime(record, found.data, found.dataUpdatedAt));
  const rows = records.map((record, index) => ({
    ...record,
    shown: states[index]!,
    due: fromNow(Date.parse(record.deliver_at), found.dataUpdatedAt),
  }));
  const actions: Column<Row> = {
    key: "actions",
    title: "Actions",
    width: "186px",
    narrowWidth: "186px",
    cell: (row) => (
      <>
        {"value" in row && (
          <Button look="quiet" onClick={() => onEdit?.(row)}>
            Change
          </Button>
        )}
        <Button look="quiet" onClick={() => setCancelled(row.id)}>
          Cancel record
        </Button>
      </>
    ),
  };
  // The table cuts off a long error.
  const firstFailed = records.find((record) => record.error !== null);
  return (
    <>
      <div className={styles.summary}>
        <b>
          {grouped(pending)} pending · {grouped(overdue)} overdue · {grouped(failed)} failed
        </b>
        <Pager
          first={first}
          shown={rows.length}
          total={text === "" ? Math.max(pending, first + rows.length) : undefined}
          onPrevious={from === undefined ? null : () => setStarts(starts.slice(0, -1))}
          onNext={next === null ? null : () => setStarts([...starts, { from: next, first: first + rows.length }])}
        />
      </div>
      {problem !== null && <Notice>No records are delivered: {problem}</Notice>}
      {firstFailed !== undefined && (
        <Notice>
          Record {firstFailed.id} failed: {firstFailed.error}
        </Notice>
      )}
      <Table
        label={`Pending records of ${topic.name}`}
        columns={onEdit === null ? COLUMNS : [...COLUMNS, actions]}
        count={rows.length}
        rowAt={(index) => rows[index]}
        keyAt={(index) => rows[index]?.id ?? index}
        empty={
          text !== "" ? (
            <Empty title={next === null ? "No pending record matches" : "Nothing found so far"}>
              {next === null
                ? "A record that was delivered or cancelled is no longer listed."
                : "Select Next to search later records."}
            </Empty>
          ) : from !== undefined ? (
            <Empty title="No later records" />
          ) : (
            <Empty title="No pending records">
              A record that is posted with <code>Deliver-After: 10m</code> waits here until it is due.
            </Empty>
          )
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
        />
      )}
    </>
  );
}
