import { useInfiniteQuery } from "@tanstack/react-query";
import { getRouteApi, Link } from "@tanstack/react-router";
import { useState } from "react";
import { readAsCurl } from "../../api/admin";
import { gatewayAddress } from "../../api/gateway";
import { problemFrom } from "../../api/http";
import { identity, type StoredRecord, viewOf } from "../../api/records";
import { readTable, tablePath } from "../../api/table";
import { preview } from "../../decode/layout";
import { type Displayed, PLAIN, read, readForCell } from "../../decode/reading";
import { useDates } from "../../decode/useDates";
import { Button, Copy, Search } from "../../design/Controls";
import { Empty, Loading, Panel, ProblemNote } from "../../design/Panel";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { recordTime } from "../../format/times";
import { EditKey } from "./EditKey";
import { HeldBack } from "./HeldBack";
import { lastOfEach } from "./tableKeys";
import { useTopic } from "./TopicPage";

const route = getRouteApi("/topics/$topic/table");
const PAGE_RECORDS = 200;
const VIRTUAL_FROM = 60;

/** The latest record of each key of a compacted topic. */
export function LatestRecords() {
  const topic = useTopic();
  const { q = "" } = route.useSearch();
  const navigate = route.useNavigate();
  const [edited, setEdited] = useState<StoredRecord | "new" | null>(null);
  const pages = useInfiniteQuery({
    queryKey: ["table", topic.name, q],
    queryFn: ({ pageParam, signal }) =>
      readTable(topic.name, { prefix: q, from: pageParam, limit: PAGE_RECORDS }, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (last) => (last.searched?.reason === "end" ? undefined : last.next),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
    structuralSharing: false,
  });
  const mayWrite = !topic.internal && topic.mirror == null && topic.allowed.includes("WRITE");
  const records = lastOfEach(pages.data?.pages.flatMap((page) => page.records) ?? []);
  const shown = columnsOf(useDates(records));
  return (
    <Panel
      title="Latest record of each key"
      note={
        pages.data === undefined ? undefined : `${plural(records.length, "key")}${pages.hasNextPage ? " so far" : ""}`
      }
      actions={
        <>
          <Search
            value={q}
            placeholder="Key begins with"
            width={200}
            onChange={(prefix) => void navigate({ search: prefix === "" ? {} : { q: prefix }, replace: true })}
          />
          <Copy
            text={readAsCurl(
              tablePath(topic.name, { prefix: q, from: undefined, limit: PAGE_RECORDS }),
              gatewayAddress(),
            )}
          >
            Copy as curl
          </Copy>
          <Button onClick={() => void pages.refetch()}>{pages.isRefetching ? "Reading …" : "Refresh"}</Button>
          {mayWrite && <Button onClick={() => setEdited("new")}>Add key</Button>}
        </>
      }
      flush
    >
      <HeldBack topic={topic.name} />
      {pages.error !== null && <ProblemNote problem={problemFrom(pages.error)} />}
      {pages.data === undefined && !pages.isError && <Loading rows={10} />}
      {pages.data !== undefined && (
        <Table
          label={`Latest records of ${topic.name}`}
          columns={mayWrite ? [...shown, changing(setEdited)] : shown}
          count={records.length}
          rowAt={(index) => records[index]}
          keyAt={(index) => (records[index] === undefined ? index : identity(records[index]))}
          {...(records.length > VIRTUAL_FROM ? { height: "max(360px, calc(100vh - 400px))" } : {})}
          empty={<Empty title="No keys">{q === "" ? "No key has a value." : `No key begins with “${q}”.`}</Empty>}
        />
      )}
      {pages.hasNextPage && (
        <Button look="quiet" onClick={() => void pages.fetchNextPage()} isBusy={pages.isFetchingNextPage}>
          {pages.isFetchingNextPage ? "Reading …" : "More"}
        </Button>
      )}
      {edited !== null && (
        <EditKey topic={topic} record={edited === "new" ? null : edited} onClose={() => setEdited(null)} />
      )}
    </Panel>
  );
}

const previewOf = (value: Displayed) => (
  <span className="mono">{preview(readForCell(value, () => read(value, PLAIN.auto)))}</span>
);

const columnsOf = (withDates: (record: StoredRecord) => StoredRecord): Column<StoredRecord>[] => [
  // A key is shown as it is typed to look it up or change it.
  {
    key: "key",
    title: "Key",
    width: "minmax(120px, 1fr)",
    narrowWidth: "84px",
    cell: (record) => previewOf(viewOf(record, "key")),
  },
  {
    key: "value",
    title: "Value",
    width: "minmax(200px, 1.5fr)",
    narrowWidth: "minmax(124px, 1fr)",
    cell: (record) => previewOf(viewOf(withDates(record), "value")),
  },
  { key: "time", title: "Written", width: "172px", cell: ({ timestamp }) => <time>{recordTime(timestamp)}</time> },
  {
    key: "place",
    title: "Record",
    hint: "partition and offset",
    width: "110px",
    numeric: true,
    cell: ({ topic, partition, offset }) => (
      <Link
        to="/topics/$topic/records/$partition/$offset"
        params={{ topic, partition: String(partition), offset: String(offset) }}
      >
        {partition}, {offset}
      </Link>
    ),
  },
];

function changing(onEdit: (record: StoredRecord) => void): Column<StoredRecord> {
  return {
    key: "edit",
    title: <span className="visually-hidden">Change</span>,
    width: "76px",
    narrowWidth: "70px",
    numeric: true,
    cell: (record) => (
      <Button
        look="quiet"
        onClick={() => onEdit(record)}
        aria-label={`Change ${preview(read(viewOf(record, "key"), PLAIN.auto))}`}
      >
        Change
      </Button>
    ),
  };
}
