import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { getJson } from "../../api/http";
import { Empty, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { dateTime } from "../../format/times";

const RECENT_MAX = 10;
const READ_MAX = 500;
const REFRESH_MS = 5_000;

/** A record of the alert topic (docs/reference/alerts.md). */
interface AlertEvent {
  status: "firing" | "resolved";
  severity: string;
  summary: string;
  started_at: string;
  ended_at: string | null;
}

/** Users can write other records to the topic, to test a webhook. */
const isAlert = (value: unknown): value is AlertEvent =>
  typeof (value as Partial<AlertEvent> | null)?.summary === "string" &&
  typeof (value as AlertEvent).started_at === "string";

async function readAlerts(topic: string, signal: AbortSignal): Promise<AlertEvent[]> {
  const { records } = await getJson<{ records: { key: unknown; value: unknown }[] }>(
    `/topics/${encodeURIComponent(topic)}/records?from=-${READ_MAX}&limit=${READ_MAX}`,
    signal,
  );
  const latest = new Map(records.map(({ key, value }) => [key, value]));
  return records
    .toReversed()
    .filter(
      ({ key, value }, age) =>
        age < RECENT_MAX || (latest.get(key) === value && isAlert(value) && value.status === "firing"),
    )
    .map(({ value }) => value)
    .filter(isAlert);
}

const COLUMNS: Column<AlertEvent>[] = [
  {
    key: "time",
    title: "Time",
    width: "250px",
    cell: (event) => dateTime(Date.parse(event.ended_at ?? event.started_at)),
  },
  {
    key: "status",
    title: "Status",
    width: "110px",
    cell: (event) => (
      <Status signal={event.status === "resolved" ? "ok" : event.severity === "critical" ? "bad" : "warn"}>
        {event.status}
      </Status>
    ),
  },
  { key: "summary", title: "Alert", width: "minmax(240px, 1fr)", cell: (event) => event.summary },
];

/** The latest events of the alert topic, and older alerts that are still open. */
export function RecentAlerts({ topic }: { topic: string }) {
  const found = useQuery({
    queryKey: ["alerts", topic],
    queryFn: ({ signal }) => readAlerts(topic, signal),
    refetchInterval: REFRESH_MS,
  });
  const events = found.data;
  return (
    <Panel
      title="Recent alerts"
      actions={
        <Link to="/topics/$topic/records" params={{ topic }}>
          All alerts
        </Link>
      }
      flush
    >
      {events === undefined || failureOf(found) !== null ? (
        <Pending of={found} rows={2} />
      ) : (
        <Table
          label="Recent alerts"
          columns={COLUMNS}
          count={events.length}
          rowAt={(index) => events[index]}
          empty={<Empty title="No alerts yet" />}
        />
      )}
    </Panel>
  );
}
