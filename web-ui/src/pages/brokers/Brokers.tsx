import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { electPreferred } from "../../api/admin";
import type { PartitionTarget, Plan } from "../../api/plan";
import type { BrokerNode, Nodes } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Bar } from "../../design/Bar";
import { Confirm, LOADING } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { PageHead, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { RejectedPartitions } from "../../design/RejectedPartitions";
import { Status } from "../../design/Status";
import { type Column, type Sort, Table } from "../../design/Table";
import { bytesPerSecond, grouped, percent, perSecond, plural } from "../../format/numbers";
import { useLive } from "../../live/useLive";
import { mayOnCluster, useSession } from "../../session/session";
import { LeaderDrill } from "../drill/LeaderDrill";
import styles from "./Brokers.module.css";
import { brokerSignal, brokerStateWords } from "./brokerSignal";
import { usedDisk } from "./usedDisk";

type Row = BrokerNode & { id: string };

const COLUMNS: Column<Row>[] = [
  {
    key: "id",
    title: "Broker",
    width: "80px",
    sortable: true,
    cell: (row) => (
      <Link to="/brokers/$broker" params={{ broker: row.id }} className={styles.name}>
        Broker {row.id}
      </Link>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "124px",
    cell: (row) => <Status signal={brokerSignal(row.state)}>{brokerStateWords(row.state)}</Status>,
  },
  { key: "rack", title: "Rack", width: "64px", cell: (row) => <span className="soft">{row.rack ?? "–"}</span> },
  {
    key: "address",
    title: "Address",
    width: "minmax(132px, 1fr)",
    cell: (row) => <span className="soft">{row.host == null ? "–" : `${row.host}:${row.port}`}</span>,
  },
  {
    key: "leaders",
    title: "Leaders",
    hint: "partitions that the broker leads",
    width: "76px",
    numeric: true,
    sortable: true,
    cell: (row) => grouped(row.leaders),
  },
  {
    key: "replicas",
    title: "Replicas",
    width: "76px",
    numeric: true,
    sortable: true,
    cell: (row) => grouped(row.replicas),
  },
  {
    key: "recordsInPerS",
    title: "Records in",
    width: "98px",
    numeric: true,
    sortable: true,
    cell: (row) => measured(row.recordsInPerS, perSecond),
  },
  {
    key: "bytesInPerS",
    title: "Bytes in",
    width: "102px",
    numeric: true,
    sortable: true,
    cell: (row) => measured(row.bytesInPerS, bytesPerSecond),
  },
  {
    key: "bytesOutPerS",
    title: "Bytes out",
    width: "102px",
    numeric: true,
    sortable: true,
    cell: (row) => measured(row.bytesOutPerS, bytesPerSecond),
  },
  {
    key: "disk",
    title: "Disk",
    hint: "the directory with the least free space",
    width: "minmax(116px, 0.8fr)",
    cell: (row) => <DiskCell row={row} />,
  },
];

function measured(value: number | null | undefined, format: (value: number) => string) {
  return value == null ? (
    <span className="soft" title="not measured: the broker is not responding">
      –
    </span>
  ) : (
    format(value)
  );
}

function DiskCell({ row }: { row: Row }) {
  const used = usedDisk(row.disks);
  if (used === null) return <span className="soft">–</span>;
  return (
    <span className={styles.disk}>
      <Bar share={used.share} level={used.level} label={`disk of broker ${row.id}`} />
      {percent(used.share, 1)}
    </span>
  );
}

export function sortedBrokers(brokers: Record<string, BrokerNode>, sort: Sort): Row[] {
  const rows = Object.entries(brokers).map(([id, broker]) => ({ ...broker, id }));
  const value = (row: Row) => Number(row[sort.key as keyof Row] ?? -1);
  return rows.toSorted(
    (left, right) =>
      (sort.order === "asc" ? 1 : -1) * (value(left) - value(right)) || Number(left.id) - Number(right.id),
  );
}

export function Brokers() {
  const nodes = useLive<Nodes>("nodes");
  const [sort, setSort] = useState<Sort>({ key: "id", order: "asc" });
  const [isElecting, setElecting] = useState(false);
  const [isDrilling, setDrilling] = useState(false);
  const mayMoveLeaders = mayOnCluster(useSession(), "ALTER");
  if (nodes.data === undefined) return <Pending of={nodes} rows={8} />;
  const rows = sortedBrokers(nodes.data.brokers, sort);
  const leaders = rows.map((row) => row.leaders);
  const even = Math.round(leaders.reduce((sum, each) => sum + each, 0) / Math.max(1, rows.length));

  return (
    <>
      <PageHead
        title="Brokers"
        actions={
          <>
            {mayMoveLeaders && (
              <Link to="/reassign" className={styles.action}>
                Reassign partitions
              </Link>
            )}
            <Link to="/settings" className={styles.action}>
              Settings
            </Link>
            {mayMoveLeaders && (
              <>
                <Button onClick={() => setDrilling(true)}>Test failover</Button>
                <Button onClick={() => setElecting(true)}>Rebalance leaders</Button>
              </>
            )}
          </>
        }
      >
        {plural(rows.length, "broker")}. An even distribution is {plural(even, "leader")} per broker.
      </PageHead>
      <Panel flush>
        <Table
          label="Brokers"
          columns={COLUMNS}
          count={rows.length}
          rowAt={(index) => rows[index]}
          sort={sort}
          onSort={setSort}
          rowHeight={40}
        />
      </Panel>
      {isDrilling && <LeaderDrill onClose={() => setDrilling(false)} />}
      {isElecting && <RebalanceLeaders onClose={() => setElecting(false)} />}
    </>
  );
}

function RebalanceLeaders({ onClose }: { onClose: () => void }) {
  const clusterId = useClusterId();
  const change = clusterId === undefined ? null : electPreferred(clusterId);
  return (
    <Confirm<Plan<PartitionTarget>>
      title="Rebalance leaders?"
      onClose={onClose}
      action="Start"
      change={change ?? LOADING}
      apply={(plan) => (plan.targets.length === 0 ? null : change)}
    >
      {(plan) => (
        <>
          <p>
            The preferred (first) replica of each partition becomes its leader again if it is in sync. Producers and
            consumers of these partitions pause for a few milliseconds and find the new leader automatically. Draining
            brokers are not elected.
          </p>
          {plan !== undefined && (
            <p role="status">
              {plan.targets.length === 0
                ? "All partitions already have their preferred leader."
                : `${plural(plan.targets.filter(({ error }) => error == null).length, "partition")} will change leader.`}
            </p>
          )}
          <RejectedPartitions plan={plan} />
        </>
      )}
    </Confirm>
  );
}
