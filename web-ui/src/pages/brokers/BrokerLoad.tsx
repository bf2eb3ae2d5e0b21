import type { BrokerDetail, RequestTimes, Series } from "../../api/types";
import { Chart } from "../../design/Chart";
import { Empty, Fact, Facts, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { type Column, Table } from "../../design/Table";
import { bytes, grouped, perSecond } from "../../format/numbers";
import { duration } from "../../format/times";
import { type Live, useLive } from "../../live/useLive";
import styles from "./Brokers.module.css";
import { latency } from "./latency";

const ROWS_MAX = 6;
const ROW_PX = 34;

const share = (value: number | null | undefined) => (value == null ? "not measured" : `${value} %`);

const COLUMNS: Column<RequestTimes>[] = [
  { key: "api", title: "API", width: "minmax(120px, 1fr)", cell: (row) => row.api },
  {
    key: "rate",
    title: "Rate",
    width: "64px",
    numeric: true,
    cell: (row) => (row.perS < 0.1 ? "< 0.1/s" : perSecond(row.perS)),
  },
  { key: "mean", title: "Mean", width: "64px", numeric: true, cell: (row) => latency(row.meanMs) },
  {
    key: "max",
    title: "Max",
    hint: "the slowest request in about the last two minutes",
    width: "64px",
    numeric: true,
    cell: (row) => latency(row.maxMs),
  },
];

/** Produce and Fetch are the client traffic, so they come first. */
const rank = ({ api }: RequestTimes) => (api === "Produce" ? 0 : api === "Fetch" ? 1 : 2);

/** A broker's request latency and JVM. */
export function BrokerLoad({ id, series }: { id: string; series: Live<Series> }) {
  const detail = useLive<BrokerDetail>("broker", { name: id, limit: 1 });
  if (detail.data === undefined) return <Pending of={detail} rows={6} />;
  const { jvm } = detail.data;
  const requests = detail.data.requests?.toSorted((left, right) => rank(left) - rank(right));
  const notMeasured = <Empty title="Not measured">The broker is not responding, or has just started.</Empty>;
  const chart = (name: string, label: string, format: (value: number) => string, height: number) =>
    series.data === undefined ? (
      <Pending of={series} />
    ) : (
      <Chart
        label={`${label} of broker ${id}`}
        stepMs={series.data.stepMs}
        endMs={series.data.endMs}
        format={format}
        height={height}
        lines={[{ name: label, values: series.data.series[`broker/${id}/${name}`] ?? [] }]}
      />
    );
  return (
    <div className={styles.charts}>
      <Panel title="Request latency" note="last minute; Fetch includes waiting for records" flush>
        {requests === undefined ? (
          notMeasured
        ) : (
          <Table
            label={`Requests of broker ${id}`}
            columns={COLUMNS}
            count={requests.length}
            rowAt={(index) => requests[index]}
            height={ROWS_MAX * ROW_PX}
            empty={<Empty title="No requests" />}
          />
        )}
        <div className={styles.inset}>{chart("produce_ms", "mean Produce latency", latency, 130)}</div>
      </Panel>
      <Panel title="JVM">
        <div className={styles.stack}>
          {jvm == null ? (
            notMeasured
          ) : (
            <Facts>
              <Fact name="Heap">
                {bytes(jvm.heapUsedBytes)} of {bytes(jvm.heapMaxBytes)}
              </Fact>
              <Fact name="CPU" title="of one CPU, in the last minute">
                {share(jvm.cpuPercent)}
              </Fact>
              <Fact name="Garbage collection" title="share of the last minute">
                {share(jvm.gcPercent)}
              </Fact>
              <Fact name="Threads">{grouped(jvm.threads)}</Fact>
              <Fact name="Uptime">{duration(jvm.uptimeMs)}</Fact>
            </Facts>
          )}
          {chart("heap_bytes", "used heap", bytes, 220)}
        </div>
      </Panel>
    </div>
  );
}
