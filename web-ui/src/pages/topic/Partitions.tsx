import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import type { Partition } from "../../api/types";
import { Panel } from "../../design/Panel";
import { Status } from "../../design/Status";
import { type Column, type Sort, Table } from "../../design/Table";
import { bytes, compareLong, grouped, plural } from "../../format/numbers";
import { seconds } from "../../format/times";
import { compactionWords, dirtyShare } from "./compaction";
import { mirrorLag } from "./mirror";
import { HEAT_WORDS, type Heat, heat, replicaRole, replicaWords, worstFollower, worstLagSeconds } from "./replicas";
import styles from "./Topic.module.css";
import { TopicRates } from "./TopicRates";
import { useTopic } from "./TopicPage";

interface Row {
  id: number;
  partition: Partition;
}

const route = getRouteApi("/topics/$topic/partitions");
const HEATS: Heat[] = [0, 1, 2, 3, 4, 5];
const VIRTUAL_FROM = 60;

const ORDER: Record<string, (left: Row, right: Row) => number> = {
  id: (left, right) => left.id - right.id,
  records: (left, right) => compareLong(recordsIn(left.partition), recordsIn(right.partition)),
  size: (left, right) => (left.partition.sizeBytes ?? -1) - (right.partition.sizeBytes ?? -1),
  remote: (left, right) => (left.partition.remoteBytes ?? -1) - (right.partition.remoteBytes ?? -1),
  lag: (left, right) =>
    heat(left.partition) - heat(right.partition) ||
    (worstLagSeconds(left.partition) ?? -1) - (worstLagSeconds(right.partition) ?? -1),
  epoch: (left, right) => left.partition.leaderEpoch - right.partition.leaderEpoch,
};

function recordsIn({ startOffset, endOffset }: Partition): string | null {
  return startOffset == null || endOffset == null ? null : String(BigInt(endOffset) - BigInt(startOffset));
}

export function sortedPartitions(byId: Record<string, Partition>, sort: Sort): Row[] {
  const rows = Object.entries(byId).map(([id, partition]) => ({ id: Number(id), partition }));
  const compare = ORDER[sort.key] ?? ORDER.id!;
  return rows.toSorted((left, right) => (sort.order === "asc" ? 1 : -1) * compare(left, right) || left.id - right.id);
}

export function Partitions() {
  const topic = useTopic();
  const { topic: name } = route.useParams();
  const [sort, setSort] = useState<Sort>({ key: "id", order: "asc" });
  const [marked, setMarked] = useState<number | null>(null);
  // Not derived from the rows, whose order can change with each update.
  const [revealed, setRevealed] = useState(-1);
  const rows = sortedPartitions(topic.partitionsById, sort);
  const brokers = [...new Set(rows.flatMap((row) => row.partition.replicas))].toSorted((a, b) => a - b);

  return (
    <div className={styles.stack}>
      <div className={styles.pair}>
        <TopicRates topic={name} />
        <Panel title="Replication" note="highest follower lag of each partition">
          <div className={styles.strip}>
            {sortedPartitions(topic.partitionsById, { key: "id", order: "asc" }).map(({ id, partition }) => (
              <button
                key={id}
                type="button"
                className={styles.heat}
                data-heat={heat(partition)}
                aria-pressed={id === marked}
                title={`${name}-${id}: ${HEAT_WORDS[heat(partition)]}, lag ${seconds(worstLagSeconds(partition))}`}
                aria-label={`partition ${id}: ${HEAT_WORDS[heat(partition)]}`}
                onClick={() => {
                  setMarked(id === marked ? null : id);
                  setRevealed(id === marked ? -1 : rows.findIndex((row) => row.id === id));
                }}
              />
            ))}
          </div>
          <p className={styles.legend}>
            {HEATS.map((each) => (
              <span key={each}>
                <i className={styles.heat} data-heat={each} />
                {HEAT_WORDS[each]}
              </span>
            ))}
          </p>
        </Panel>
      </div>
      <Panel flush>
        <Table
          label={`Partitions of ${name}`}
          columns={columns(
            brokers,
            rows.some((row) => row.partition.compaction != null),
            topic.mirror != null,
            topic.remoteBytes != null,
          )}
          count={rows.length}
          rowAt={(index) => rows[index]}
          keyAt={(index) => rows[index]?.id ?? index}
          isMarked={(row) => row.id === marked}
          revealed={revealed}
          sort={sort}
          onSort={setSort}
          {...(rows.length > VIRTUAL_FROM ? { height: "calc(100vh - 220px)" } : {})}
        />
      </Panel>
    </div>
  );
}

const OFFSETS: Column<Row> = {
  key: "records",
  title: "Offsets",
  hint: "end − start",
  width: "minmax(86px, 1fr)",
  numeric: true,
  sortable: true,
  cell: ({ partition }) => grouped(recordsIn(partition)),
};

/** Replaces the offsets, which say little about the records of a compacted log. */
const COMPACTION: Column<Row> = {
  key: "dirty",
  title: "Not compacted",
  hint: "dirty ratio: the share of closed segments that has not been compacted",
  width: "110px",
  numeric: true,
  cell: ({ partition: { compaction } }) =>
    compaction == null ? null : (
      <span title={compactionWords(compaction)}>
        {compaction.failure == null ? dirtyShare(compaction) : <Status signal="warn">{dirtyShare(compaction)}</Status>}
      </span>
    ),
};

const MIRROR: Column<Row> = {
  key: "mirror",
  title: "Mirror lag",
  hint: "how far the copy is behind its source",
  width: "minmax(110px, 2fr)",
  cell: ({ partition: { mirror } }) =>
    mirror?.problem == null ? (
      mirror != null && mirrorLag(mirror)
    ) : (
      <span title={`${mirror.problem} Lag: ${mirrorLag(mirror)}`}>
        <Status signal="warn">{mirror.problem}</Status>
      </span>
    ),
};

const REMOTE: Column<Row> = {
  key: "remote",
  title: "Remote",
  hint: "size in object storage",
  width: "84px",
  numeric: true,
  sortable: true,
  cell: ({ partition }) => bytes(partition.remoteBytes),
};

const ROLE_SIGNS = { leader: "L", isr: "✓", late: "↓", elr: "E", out: "✕", none: "" };

function columns(brokers: number[], isCompacted: boolean, isMirrored: boolean, isTiered: boolean): Column<Row>[] {
  return [
    { key: "id", title: "Partition", width: "78px", sortable: true, numeric: true, cell: ({ id }) => <b>{id}</b> },
    ...brokers.map((broker, place): Column<Row> => ({
      key: `broker${broker}`,
      title: `B ${broker}`,
      hint: `replica on broker ${broker}`,
      width: place === brokers.length - 1 ? "44px" : "32px",
      cell: ({ partition }) => {
        const role = replicaRole(partition, broker);
        const words = `broker ${broker} ${replicaWords(partition, broker)}${partition.replicas[0] === broker ? "; preferred leader" : ""}`;
        return role === "none" ? null : (
          <span className={styles.replica} data-role={role} title={words} role="img" aria-label={words}>
            {ROLE_SIGNS[role]}
          </span>
        );
      },
    })),
    {
      key: "epoch",
      title: "Epoch",
      hint: "leader epoch: increases with each election",
      width: "62px",
      numeric: true,
      sortable: true,
      cell: ({ partition }) => partition.leaderEpoch,
    },
    {
      key: "lag",
      title: "Follower lag",
      width: "minmax(130px, 1.4fr)",
      numeric: true,
      sortable: true,
      cell: ({ partition }) => <FollowerLag partition={partition} />,
    },
    ...(isMirrored ? [MIRROR] : []),
    {
      key: "start",
      title: "Start",
      width: "minmax(86px, 1fr)",
      numeric: true,
      cell: ({ partition }) => <span className="soft">{grouped(partition.startOffset)}</span>,
    },
    {
      key: "end",
      title: "End",
      width: "minmax(86px, 1fr)",
      numeric: true,
      cell: ({ partition }) => grouped(partition.endOffset),
    },
    isCompacted ? COMPACTION : OFFSETS,
    {
      key: "size",
      title: isTiered ? "Local" : "Size",
      width: "84px",
      numeric: true,
      sortable: true,
      cell: ({ partition }) => bytes(partition.sizeBytes),
    },
    ...(isTiered ? [REMOTE] : []),
  ];
}

function FollowerLag({ partition }: { partition: Partition }) {
  const worst = worstFollower(partition);
  if (worst === null) return <span className="soft">no followers</span>;
  const { broker, records, seconds: lagSeconds } = worst;
  const role = replicaRole(partition, broker);
  const words = `broker ${broker} ${replicaWords(partition, broker)}`;
  if (records != null && records !== "0") {
    return (
      <span title={`${words}, ${seconds(lagSeconds)}`}>
        {plural(records, "record")} <span className="soft">broker {broker}</span>
      </span>
    );
  }
  if (role === "out" || role === "elr") return <span title={words}>broker {broker} out of sync</span>;
  return <span className="soft">{records == null ? "not measured" : "in sync"}</span>;
}
