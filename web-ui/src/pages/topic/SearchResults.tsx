import { getRouteApi } from "@tanstack/react-router";
import { type ReactNode, useCallback, useEffect, useMemo } from "react";
import type { ReadQuery } from "../../api/records";
import { Bar } from "../../design/Bar";
import { Button } from "../../design/Controls";
import { Empty, Notice, Panel, ProblemNote } from "../../design/Panel";
import { plural } from "../../format/numbers";
import { ExportRecords } from "./ExportRecords";
import type { ListProps } from "./listProps";
import { inLogOrder } from "./recordExport";
import { expressionsOf, withoutLayout } from "./recordFilter";
import { endsOf } from "./RecordList";
import { RecordTable } from "./RecordTable";
import styles from "./Records.module.css";
import { readOf, type SearchRun, searchedWords, totalOf } from "./searchRun";
import { parseFrom } from "./startAt";
import { useTopic } from "./TopicPage";
import { useSearchRun } from "./useSearchRun";

const route = getRouteApi("/topics/$topic/records");
/** After this many results, a search pauses until the user continues it. */
const FOUND_MAX = 1_000;

/** The results of a search as they arrive, and its progress. */
export function SearchResults({ list }: { list: ListProps }) {
  const topic = useTopic();
  const { from, to, partition, filter } = route.useSearch();
  const navigate = route.useNavigate();
  const only = parseFrom(from, partition, true).partition;
  const query = useMemo((): ReadQuery => {
    return { from: from ?? "earliest", to, partition: only, limit: FOUND_MAX, search: expressionsOf(filter) };
  }, [from, to, only, filter]);
  const { run, stop, goOn } = useSearchRun(topic.name, query);

  const compact = withoutLayout(filter ?? "");
  const searchCompact = useCallback(
    () => void navigate({ search: (old) => ({ ...old, filter: compact }), replace: true }),
    [navigate, compact],
  );
  // The record pane adds spaces to JSON, so text that was copied from it may not be stored that way.
  const isMissed = compact !== filter && run.phase === "end" && run.found.length === 0;
  useEffect(() => {
    if (isMissed) searchCompact();
  }, [isMissed, searchCompact]);
  const isWhole = from === undefined && to === undefined && query.partition === undefined;
  const searchWhole = () =>
    void navigate({ search: (old) => ({ ...old, from: undefined, to: undefined, partition: undefined }) });
  const advice = isWhole ? (
    "The whole topic was searched. See Examples for the search syntax."
  ) : (
    <Button onClick={searchWhole}>Search the whole topic</Button>
  );
  if (run.phase === "failed" && run.found.length === 0 && run.problem?.status === 400)
    return <ProblemNote problem={{ ...run.problem, title: "Invalid search" }} />;
  return (
    <Panel
      title={`${plural(run.found.length, "record")} found`}
      note={
        <span className={styles.progress}>
          <Progress run={run} />
        </span>
      }
      actions={
        <>
          {run.found.length > 0 && run.phase !== "running" && (
            <ExportRecords
              topic={topic.name}
              reader={list.reader}
              listed={inLogOrder(run.found)}
              isWhole={run.phase === "end"}
              selection="All matching records"
              query={query}
              ends={endsOf(topic.partitionsById, only)}
            />
          )}
          <Button onClick={() => list.onColumns(run.found)}>Columns</Button>
          {run.phase === "running" && <Button onClick={stop}>Stop</Button>}
          {(run.phase === "stopped" || run.phase === "limit" || run.phase === "failed") && (
            <Button look="primary" onClick={goOn}>
              Continue
            </Button>
          )}
        </>
      }
      flush
    >
      {run.problem !== null && <ProblemNote problem={run.problem} />}
      {compact !== filter && (
        <Notice>
          Other records may store this JSON without the spaces.{" "}
          <Button onClick={searchCompact}>Search without them</Button>
        </Notice>
      )}
      <p className="visually-hidden" role="status">
        {run.phase === "running" ? "" : `${plural(run.found.length, "record")} found, ${searchedWords(run)}`}
      </p>
      <RecordTable {...list} records={run.found} empty={<Nothing run={run} advice={advice} />} />
    </Panel>
  );
}

function Progress({ run }: { run: SearchRun }) {
  const total = totalOf(run);
  const words = searchedWords(run);
  return (
    <>
      {run.phase !== "end" && total !== null && (
        <Bar share={total === 0 ? 1 : readOf(run) / total} level="accent" label={words} />
      )}
      <span>{words}</span>
    </>
  );
}

function Nothing({ run, advice }: { run: SearchRun; advice: ReactNode }) {
  if (run.phase === "running") return <Empty title="Searching …">Records appear here as soon as they are found.</Empty>;
  if (run.phase === "end") return <Empty title="No record matches">{advice}</Empty>;
  return <Empty title="Nothing found so far">The search has not read all records.</Empty>;
}
