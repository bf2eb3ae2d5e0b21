import { useQuery, useQueryClient } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { readRecords } from "../../api/records";
import type { Partition } from "../../api/types";
import { Button } from "../../design/Controls";
import { Empty, Loading, Notice, Panel } from "../../design/Panel";
import { Failure, failureOf } from "../../design/Pending";
import { grouped, plural } from "../../format/numbers";
import { ExportRecords } from "./ExportRecords";
import type { ListProps } from "./listProps";
import { readNewest } from "./newest";
import { inLogOrder, leftOf } from "./recordExport";
import { RecordTable } from "./RecordTable";
import { LATEST_DEFAULT, parseFrom } from "./startAt";
import { useTopic } from "./TopicPage";
import { shownTime } from "./typedTime";

const route = getRouteApi("/topics/$topic/records");
const PAGE_RECORDS = 200;
const LATEST_RECORDS_MAX = 1_000;

/** The end offsets of the partitions being read, where their leaders report them. */
export function endsOf(byId: Record<string, Partition>, only: number | undefined): Map<number, bigint> {
  return offsetsOf(byId, only, "endOffset");
}

function offsetsOf(
  byId: Record<string, Partition>,
  only: number | undefined,
  which: "startOffset" | "endOffset",
): Map<number, bigint> {
  const known = Object.entries(byId).filter(
    ([id, { [which]: offset }]) => offset != null && (only === undefined || only === Number(id)),
  );
  return new Map(known.map(([id, { [which]: offset }]) => [Number(id), BigInt(offset!)]));
}

/** It changes when records are written after the list was read. */
const total = (ends: Map<number, bigint>): bigint => [...ends.values()].reduce((sum, each) => sum + each, 0n);

/** The newest records, or a page from the start position that the user has chosen. */
export function RecordList({ list }: { list: ListProps }) {
  const topic = useTopic();
  const queries = useQueryClient();
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const at = parseFrom(search.from, search.partition);
  const latest = at.start === "latest" ? Math.min(LATEST_RECORDS_MAX, Number(at.detail)) : null;
  const ends = endsOf(topic.partitionsById, at.partition);
  const query = { from: search.from ?? `-${LATEST_DEFAULT}`, to: search.to, partition: at.partition };
  const page = useQuery({
    queryKey: ["records", topic.name, search.from, search.to, at.partition],
    queryFn: async ({ signal }) => {
      if (latest === null)
        return { ...(await readRecords(topic.name, { ...query, limit: PAGE_RECORDS }, signal)), endTotal: total(ends) };
      const partitions =
        at.partition === undefined ? Array.from({ length: topic.partitions }, (_, id) => id) : [at.partition];
      // If the range ends before the log does, searching for more records could read the whole log.
      const starts =
        search.to === undefined
          ? offsetsOf(topic.partitionsById, at.partition, "startOffset")
          : new Map<number, bigint>();
      const records = await readNewest(
        (from, partition, limit) => readRecords(topic.name, { ...query, from, partition, limit }, signal),
        latest,
        partitions,
        { starts, ends },
      );
      return { records, next: "", searched: undefined, endTotal: total(ends) };
    },
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    structuralSharing: false,
  });

  if (failureOf(page) !== null) return <Failure of={page} />;
  if (page.data === undefined) {
    return (
      <Panel>
        <Loading rows={10} />
      </Panel>
    );
  }
  const refresh = () => {
    void page.refetch();
    void queries.invalidateQueries({ queryKey: ["volume", topic.name] });
  };
  const { records, next, searched } = page.data;
  const hasEnded = searched === undefined ? leftOf(next, ends).partitions.length === 0 : searched.reason === "end";
  const unknownEnds = (at.partition === undefined ? topic.partitions : 1) - ends.size;
  const mayHaveMore = latest === null && records.length > 0 && !hasEnded;
  const mayHaveOlder = latest !== null && records.length >= latest && latest < LATEST_RECORDS_MAX;
  return (
    <Panel
      title={plural(records.length, "record")}
      note={latest === null ? "oldest first" : "newest first"}
      actions={
        <>
          <ExportRecords
            topic={topic.name}
            reader={list.reader}
            listed={latest === null ? records : inLogOrder(records)}
            isWhole={
              latest === null
                ? !mayHaveMore
                : records.length < latest && search.to === undefined && page.data.endTotal === total(ends)
            }
            selection={
              latest !== null && search.to === undefined
                ? `All records of the ${at.partition === undefined ? "topic" : "partition"}`
                : "All records of the range"
            }
            query={latest === null ? query : { ...query, from: "earliest" }}
            ends={ends}
          />
          <Button onClick={() => list.onColumns(records)}>Columns</Button>
          <Button onClick={refresh}>{page.isFetching ? "Reading …" : "Refresh"}</Button>
          {mayHaveMore && (
            <Button onClick={() => void navigate({ search: (old) => ({ ...old, from: next }) })}>
              Show next {PAGE_RECORDS}
            </Button>
          )}
          {mayHaveOlder && (
            <Button
              onClick={() =>
                void navigate({ search: (old) => ({ ...old, from: `-${Math.min(LATEST_RECORDS_MAX, latest * 4)}` }) })
              }
            >
              Show more
            </Button>
          )}
        </>
      }
      flush
    >
      {unknownEnds > 0 && (
        <Notice>
          The end offset is unknown for {plural(unknownEnds, "partition")}. The list and its export may be incomplete.
        </Notice>
      )}
      {latest === LATEST_RECORDS_MAX && records.length >= latest && (
        <Notice>
          At most {grouped(LATEST_RECORDS_MAX)} of the latest records are listed. To see more, start from an offset or a
          time.
        </Notice>
      )}
      <RecordTable
        {...list}
        records={records}
        empty={<Empty title="No records">{adviceFor(latest === null, at.partition, search.to)}</Empty>}
      />
    </Panel>
  );
}

function adviceFor(hasStart: boolean, partition: number | undefined, to: string | undefined): string {
  if (to !== undefined) return `The range ends at ${shownTime(to)}. Choose an earlier start or a later end.`;
  if (hasStart)
    return partition === undefined ? "Choose an earlier start." : "Choose an earlier start, or select all partitions.";
  return partition === undefined
    ? "The topic has no committed records. Records behind an open transaction are not listed."
    : "This partition has no committed records.";
}
