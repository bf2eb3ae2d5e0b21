import { getRouteApi, Link } from "@tanstack/react-router";
import { useState } from "react";
import { drainBroker } from "../../api/admin";
import { type BrokerNode, type Nodes, type Range, RANGES, type Series } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { useNow } from "../../app/useNow";
import { Bar } from "../../design/Bar";
import { Chart } from "../../design/Chart";
import { Confirm, LOADING } from "../../design/Confirm";
import { Button, Segmented } from "../../design/Controls";
import { Empty, Fact, Facts, PageHead, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Shape, Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { bytes, bytesPerSecond, grouped, percent, perSecond, plural } from "../../format/numbers";
import { duration } from "../../format/times";
import { useLive } from "../../live/useLive";
import { mayOnCluster, useSession } from "../../session/session";
import { BrokerLoad } from "./BrokerLoad";
import { BrokerPartitions } from "./BrokerPartitions";
import { brokerSignal, brokerStateWords } from "./brokerSignal";
import styles from "./Brokers.module.css";
import { DiskActivity } from "./DiskActivity";

const route = getRouteApi("/brokers/$broker");
const TICK_MS = 10_000;
const NOT_MEASURED = "not measured";

type DiskRow = [string, BrokerNode["disks"][string]];

const DISK_COLUMNS: Column<DiskRow>[] = [
  {
    key: "path",
    title: "Directory",
    width: "minmax(140px, 1fr)",
    cell: ([path]) => <span className="mono">{path}</span>,
  },
  {
    key: "state",
    title: "State",
    width: "96px",
    cell: ([, disk]) => <Status signal={disk.offline ? "bad" : "ok"}>{disk.offline ? "offline" : "online"}</Status>,
  },
  { key: "logs", title: "Logs", width: "84px", numeric: true, cell: ([, disk]) => bytes(disk.logBytes) },
  { key: "free", title: "Free", width: "84px", numeric: true, cell: ([, disk]) => bytes(disk.usableBytes) },
  {
    key: "used",
    title: "Used",
    width: "60px",
    numeric: true,
    cell: ([, disk]) => percent(disk.totalBytes - disk.usableBytes, disk.totalBytes),
  },
];

export function BrokerPage() {
  const { broker: id } = route.useParams();
  const { range = "15m" } = route.useSearch();
  const navigate = route.useNavigate();
  const nowMs = useNow(TICK_MS);
  const nodes = useLive<Nodes>("nodes");
  const series = useLive<Series>("series", {
    range,
    names: ["bytes_in", "bytes_out", "records_in", "heap_bytes", "produce_ms"]
      .map((name) => `broker/${id}/${name}`)
      .join(","),
  });
  const [asked, setAsked] = useState<"drain" | "end" | null>(null);
  const mayDrain = mayOnCluster(useSession(), "ALTER_CONFIGS");

  if (nodes.data === undefined) return <Pending of={nodes} rows={12} />;
  const broker = nodes.data.brokers[id];
  if (broker === undefined)
    return (
      <Empty title={`Broker ${id} not found`}>
        The cluster has these brokers: {Object.keys(nodes.data.brokers).join(", ")}.
      </Empty>
    );
  const values = (name: string) => series.data?.series[`broker/${id}/${name}`] ?? [];
  const isDraining = broker.drained === true || broker.state === "draining";
  const disks = Object.entries(broker.disks);

  return (
    <>
      <PageHead
        title={
          <span className={styles.title}>
            <Shape signal={brokerSignal(broker.state)} size={13} />
            Broker {id}
          </span>
        }
        actions={
          <>
            <Link to="/settings" search={{ broker: id }} className={styles.action}>
              Settings
            </Link>
            {mayDrain && (
              <Button look={isDraining ? "primary" : "plain"} onClick={() => setAsked(isDraining ? "end" : "drain")}>
                {isDraining ? "End drain" : "Drain"}
              </Button>
            )}
          </>
        }
      >
        <span>
          {brokerStateWords(broker.state)}
          {broker.sinceMs != null &&
            broker.state !== "unknown" &&
            ` for ${duration(Math.max(0, nowMs - broker.sinceMs))}`}
        </span>
        {broker.rack != null && <span>rack {broker.rack}</span>}
        {broker.host != null && (
          <span className="mono">
            {broker.host}:{broker.port}
          </span>
        )}
      </PageHead>
      <div className={styles.stack}>
        {broker.state === "draining" && (
          <p className={styles.drain} role="status">
            <Shape signal={broker.leaders === 0 ? "ok" : "warn"} size={12} />
            {broker.leaders === 0
              ? "Drained: the broker leads no partitions and can be stopped. It continues to replicate until then."
              : `Draining: the broker still leads ${plural(broker.leaders, "partition")}. No other in-sync replica is available.`}
          </p>
        )}
        <Facts>
          <Fact name="Leaders" title="partitions that the broker leads">
            {grouped(broker.leaders)}
          </Fact>
          <Fact name="Replicas">{grouped(broker.replicas)}</Fact>
          <Fact name="Records in">{broker.recordsInPerS == null ? NOT_MEASURED : perSecond(broker.recordsInPerS)}</Fact>
          <Fact name="Bytes in">{broker.bytesInPerS == null ? NOT_MEASURED : bytesPerSecond(broker.bytesInPerS)}</Fact>
          <Fact name="Bytes out">
            {broker.bytesOutPerS == null ? NOT_MEASURED : bytesPerSecond(broker.bytesOutPerS)}
          </Fact>
          <Fact name="Epoch" title="index of the registration in the metadata log">
            {grouped(broker.epoch)}
          </Fact>
        </Facts>
        <div className={styles.charts}>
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
                label={`Bytes in and out of broker ${id}`}
                stepMs={series.data.stepMs}
                endMs={series.data.endMs}
                format={bytesPerSecond}
                height={170}
                lines={[
                  { name: "in", values: values("bytes_in") },
                  { name: "out", values: values("bytes_out") },
                ]}
              />
            )}
          </Panel>
          <Panel title="Leaders per broker">
            <Peers self={id} brokers={nodes.data.brokers} />
          </Panel>
        </div>
        <BrokerLoad id={id} series={series} />
        <DiskActivity id={id} range={range} />
        <Panel title="Disks" note={plural(disks.length, "directory", "directories")} flush>
          <Table
            label={`Disks of broker ${id}`}
            columns={DISK_COLUMNS}
            count={disks.length}
            rowAt={(index) => disks[index]}
            empty={
              <Empty
                title={`No disk information (broker ${broker.state === "fenced" ? "is down" : "is not responding"})`}
              />
            }
          />
        </Panel>
        <BrokerPartitions id={id} />
      </div>
      {asked !== null && <DrainDialog id={id} shallDrain={asked === "drain"} onClose={() => setAsked(null)} />}
    </>
  );
}

function Peers({ self, brokers }: { self: string; brokers: Record<string, BrokerNode> }) {
  const most = Math.max(1, ...Object.values(brokers).map((broker) => broker.leaders));
  return (
    <ul className={styles.peers}>
      {Object.entries(brokers).map(([id, broker]) => (
        <li key={id} data-self={id === self}>
          <span>Broker {id}</span>
          <Bar share={broker.leaders / most} level="accent" label={`leaders of broker ${id}`} />
          <span>{grouped(broker.leaders)}</span>
        </li>
      ))}
    </ul>
  );
}

function DrainDialog({ id, shallDrain, onClose }: { id: string; shallDrain: boolean; onClose: () => void }) {
  const clusterId = useClusterId();
  return (
    <Confirm
      title={shallDrain ? `Drain broker ${id}?` : `End drain of broker ${id}?`}
      onClose={onClose}
      action={shallDrain ? "Drain" : "End drain"}
      change={clusterId === undefined ? LOADING : drainBroker(clusterId, id, shallDrain)}
    />
  );
}
