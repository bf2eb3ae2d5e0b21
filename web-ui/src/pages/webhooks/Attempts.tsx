import { useQuery } from "@tanstack/react-query";
import { type Attempt, readAttempts, REFRESH_MS, WEBHOOKS_KEY } from "../../api/webhooks";
import { Empty, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { clockMs, dateTime, milliseconds } from "../../format/times";
import { attemptSignal, resultOf } from "./webhookState";

const COLUMNS: Column<Attempt>[] = [
  {
    key: "time",
    title: "Time",
    width: "120px",
    narrowWidth: "100px",
    cell: (row) => <span title={dateTime(Date.parse(row.time))}>{clockMs(Date.parse(row.time))}</span>,
  },
  { key: "partition", title: "Partition", width: "80px", numeric: true, cell: (row) => row.partition },
  { key: "offset", title: "Offset", width: "100px", numeric: true, cell: (row) => row.offset ?? "test" },
  {
    key: "outcome",
    title: "Outcome",
    width: "130px",
    narrowWidth: "110px",
    cell: (row) => <Status signal={attemptSignal(row)}>{row.outcome}</Status>,
  },
  { key: "duration", title: "Duration", width: "90px", numeric: true, cell: (row) => milliseconds(row.duration_ms) },
  {
    key: "result",
    title: "Response",
    width: "minmax(240px, 1fr)",
    narrowWidth: "240px",
    cell: (row) => <span title={resultOf(row)}>{resultOf(row)}</span>,
  },
];

/**
 * The recent attempts of a webhook or target.
 * @param kept how many successes and how many failures its gateway remembers
 */
export function Attempts({ of: { name, path }, kept }: { of: { name: string; path: string }; kept: number }) {
  const found = useQuery({
    queryKey: [...WEBHOOKS_KEY, path, "attempts"],
    queryFn: ({ signal }) => readAttempts(path, signal),
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  const attempts = found.data;
  if (attempts === undefined || failureOf(found) !== null) return <Pending of={found} rows={4} />;
  return (
    <Panel title="Recent attempts" note={`up to ${kept} successes and ${kept} failures`} flush>
      <Table
        label={`Attempts of ${name}`}
        columns={COLUMNS}
        count={attempts.length}
        rowAt={(index) => attempts[index]}
        empty={<Empty title="No attempts in this gateway's memory" />}
      />
    </Panel>
  );
}
