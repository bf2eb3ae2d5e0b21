import { getRouteApi, Link } from "@tanstack/react-router";
import {
  type EventPage,
  type Health,
  type Nodes,
  type Overview as OverviewData,
  type Range,
  RANGES,
  type Series,
} from "../../api/types";
import { Chart, newest } from "../../design/Chart";
import { Segmented } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Spark } from "../../design/Spark";
import { Shape } from "../../design/Status";
import { bytesPerSecond, count, grouped, perSecond, plural } from "../../format/numbers";
import { ago, dateTime, seconds } from "../../format/times";
import { useIsLost, useLive } from "../../live/useLive";
import { EventList } from "../events/EventList";
import { GroupsNotMeasured, MEASURED_GROUPS_MAX } from "../groups/GroupsNotMeasured";
import { Losses } from "../groups/Losses";
import { NodeStrip } from "./NodeStrip";
import styles from "./Overview.module.css";
import { ProblemList } from "./ProblemList";
import { WorstLags } from "./WorstLags";
import { RecentAlerts } from "./RecentAlerts";

const route = getRouteApi("/");
const NAMES = "records_in,bytes_in,bytes_out,worst_lag_seconds";

/** The same parameters as on the events page, so that it opens from the cache. */
const EVENTS = { limit: 200 };

/** The heading of the page, with the number of problems. */
function verdict({ level, details }: Health): string {
  if (level === "ok") return "Cluster is healthy";
  return `${level === "bad" ? "Critical" : "Needs attention"}: ${plural(details.length, "problem")}`;
}

export function Overview() {
  const { range = "15m" } = route.useSearch();
  const navigate = route.useNavigate();
  const overview = useLive<OverviewData>("overview");
  const nodes = useLive<Nodes>("nodes");
  const series = useLive<Series>("series", { range, names: NAMES });
  const latest = useLive<EventPage>("events", EVENTS);
  const isLost = useIsLost();
  if (overview.data === undefined) return <Pending of={overview} rows={12} />;
  const { health, counts, quorum, rates, worstLags, events, alertTopic, lastBackupMs, timeMs } = overview.data;
  const values = (name: string) => series.data?.series[name] ?? [];
  const isEmpty = counts.topics === 0;
  const problems = health.details;
  // Only an active controller notices that a replica has failed.
  const measured = (value: number) => (quorum.leader == null && value === 0 ? null : value);

  const worstLag = highest([newest(values("worst_lag_seconds")), ...worstLags.map((lag) => lag.seconds)]);
  const areAllMeasured = measured(counts.offline) === 0 && counts.groups != null;
  return (
    <div className={styles.page}>
      <section className={styles.health} data-level={health.level}>
        <Shape signal={isLost ? "off" : health.level} size={22} />
        <div>
          <h1>{isLost ? `Last known: ${verdict(health)}` : verdict(health)}</h1>
          {problems.length === 0 && <p>{sentence(health.sentences)}</p>}
        </div>
        <dl>
          <Tally name="Topics" value={counts.topics} />
          <Tally name="Partitions" value={counts.partitions} />
          <Tally name="Groups" value={counts.groups} />
          <Tally name="Under-replicated" value={measured(counts.underReplicated)} isBad={counts.underReplicated > 0} />
          <Tally name="Offline" value={measured(counts.offline)} isBad={counts.offline > 0} />
          {counts.brokers > 1 && (counts.singleReplicaTopics ?? 0) > 0 && (
            <div title="The loss of one broker stops these topics. To add replicas, run taffrail cluster rebalance --replication-factor 3">
              <dt>Single replica</dt>
              <dd>
                <Link to="/topics" search={{ sort: "replicas", order: "asc" }}>
                  {plural(counts.singleReplicaTopics!, "topic")}
                </Link>
              </dd>
            </div>
          )}
          {lastBackupMs != null && (
            <div title={dateTime(lastBackupMs)}>
              <dt>Last backup</dt>
              <dd>{ago(lastBackupMs, timeMs)}</dd>
            </div>
          )}
        </dl>
      </section>

      {problems.length > 0 && <ProblemList problems={problems} />}
      {problems.some(({ type }) => type === "unread_lost" || type === "late_write") && <Losses />}

      {isEmpty && (
        <Panel>
          <Empty title="No topics yet">
            The <Link to="/playground">playground</Link> creates a topic when you send the first record, and shows the
            equivalent commands.
          </Empty>
        </Panel>
      )}

      <div className={styles.tiles}>
        <Tile
          name="Records in"
          value={perSecond(rates.recordsInPerS)}
          values={values("records_in")}
          colour="var(--series-4)"
        />
        <Tile
          name="Bytes in"
          value={bytesPerSecond(rates.bytesInPerS)}
          values={values("bytes_in")}
          colour="var(--series-1)"
        />
        <Tile
          name="Bytes out"
          value={bytesPerSecond(rates.bytesOutPerS)}
          values={values("bytes_out")}
          colour="var(--series-2)"
        />
        <Tile
          name="Highest consumer lag"
          value={seconds(worstLag === 0 && !areAllMeasured ? null : worstLag)}
          values={values("worst_lag_seconds")}
          colour="var(--series-3)"
        />
      </div>

      <div className={styles.columns}>
        <Panel
          title="Throughput"
          actions={
            <Segmented<Range>
              label="Range"
              value={range}
              options={RANGES}
              onChange={(chosen) => void navigate({ search: { range: chosen }, replace: true })}
            />
          }
        >
          {series.data === undefined ? (
            <Pending of={series} />
          ) : (
            <Chart
              label="Bytes in and out per second"
              stepMs={series.data.stepMs}
              endMs={series.data.endMs}
              format={bytesPerSecond}
              height={206}
              lines={[
                { name: "in", values: values("bytes_in"), current: rates.bytesInPerS },
                { name: "out", values: values("bytes_out"), current: rates.bytesOutPerS },
              ]}
            />
          )}
        </Panel>
        <Panel
          title="Highest consumer lag"
          actions={
            <Link to="/groups" search={{ sort: "seconds", order: "desc" }}>
              All groups
            </Link>
          }
          flush
        >
          {(counts.groups == null || counts.groups > MEASURED_GROUPS_MAX) && <GroupsNotMeasured />}
          {counts.groups != null && <WorstLags lags={worstLags} hasOffline={measured(counts.offline) !== 0} />}
        </Panel>
      </div>

      <NodeStrip overview={overview.data} nodes={nodes} />

      {alertTopic != null && <RecentAlerts topic={alertTopic} />}

      <Panel title="Recent events" actions={<Link to="/events">All events</Link>} flush>
        <EventList events={latest.data?.items ?? events} linesMax={8} />
      </Panel>
    </div>
  );
}

/** The history omits abandoned groups, which the panel of the same name lists. */
function highest(values: (number | null | undefined)[]): number | null {
  const known = values.filter((value) => value != null);
  return known.length === 0 ? null : Math.max(...known);
}

/** Joins the health sentences. */
function sentence(parts: string[]): string {
  const text = parts.join(", ");
  return text === "" ? "" : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

function Tally({ name, value, isBad = false }: { name: string; value: number | null | undefined; isBad?: boolean }) {
  return (
    <div
      data-bad={isBad}
      title={value == null ? `${name} not measured` : plural(value, name.toLowerCase(), name.toLowerCase())}
    >
      <dt>{name}</dt>
      <dd>{value == null || value < 100_000 ? grouped(value) : count(value)}</dd>
    </div>
  );
}

function Tile({
  name,
  value,
  values,
  colour,
}: {
  name: string;
  value: string;
  values: readonly (number | null)[];
  colour: string;
}) {
  return (
    <section className={styles.tile}>
      <h2>{name}</h2>
      <p>{value}</p>
      <Spark values={values} colour={colour} height={34} />
    </section>
  );
}
