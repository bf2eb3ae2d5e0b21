import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { GroupDetail, GroupMember, GroupPartition } from "../../api/types";
import { useNow } from "../../app/useNow";
import { Button } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Tag } from "../../design/Status";
import { type Column, type Sort, Table } from "../../design/Table";
import { compareLong, grouped, plural } from "../../format/numbers";
import { seconds } from "../../format/times";
import { sinceWords } from "../overview/ProblemList";
import styles from "./Groups.module.css";
import { isMirrored } from "./groupState";

const VIRTUAL_FROM = 40;
const TICK_MS = 60_000;

const ORDER: Record<string, (left: GroupPartition, right: GroupPartition) => number> = {
  partition: (left, right) => left.topic.localeCompare(right.topic) || left.partition - right.partition,
  records: (left, right) => compareLong(left.records, right.records),
  seconds: (left, right) => (left.seconds ?? -1) - (right.seconds ?? -1),
};

export function sortedPositions(partitions: GroupPartition[], sort: Sort): GroupPartition[] {
  const compare = ORDER[sort.key] ?? ORDER.partition!;
  return partitions.toSorted(
    (left, right) => (sort.order === "asc" ? 1 : -1) * compare(left, right) || ORDER.partition!(left, right),
  );
}

function Reader({
  row: { member, stuckSinceMs },
  group,
  nowMs,
}: {
  row: GroupPartition;
  group: GroupDetail;
  nowMs: number;
}) {
  if (member == null) return <span className="soft">none</span>;
  return (
    <span title={member}>
      {group.members[member]?.clientId ?? member}{" "}
      {stuckSinceMs != null && <Tag tone="warn">no commit since {sinceWords(stuckSinceMs, nowMs)}</Tag>}
    </span>
  );
}

/** The group's offset and lag in each partition. */
export function GroupPositions({
  group,
  onAction,
}: {
  group: GroupDetail;
  onAction: (action: "reset" | "skip", row: GroupPartition) => void;
}) {
  const [sort, setSort] = useState<Sort>({ key: "records", order: "desc" });
  const nowMs = useNow(TICK_MS);
  const rows = sortedPositions(group.partitions, sort);
  const columns: Column<GroupPartition>[] = [
    {
      key: "partition",
      title: "Partition",
      width: "minmax(160px, 1.4fr)",
      narrowWidth: "112px",
      sortable: true,
      cell: (row) => (
        <Link
          to="/topics/$topic/records"
          params={{ topic: row.topic }}
          search={{
            partition: row.partition,
            ...(row.committed == null ? {} : { from: `${row.topic}:${row.partition}=${row.committed}` }),
          }}
          title="Show the records at this offset"
          className={styles.partition}
        >
          <span>{row.topic}</span>-{row.partition}
        </Link>
      ),
    },
    {
      key: "committed",
      title: "Committed",
      width: "minmax(120px, 1fr)",
      numeric: true,
      cell: (row) => (row.committed == null ? <Tag>none</Tag> : grouped(row.committed)),
    },
    {
      key: "end",
      title: "End offset",
      width: "minmax(120px, 1fr)",
      numeric: true,
      cell: (row) => <span className="soft">{grouped(row.end)}</span>,
    },
    {
      key: "records",
      title: "Lag (records)",
      width: "minmax(112px, 1fr)",
      narrowWidth: "96px",
      numeric: true,
      sortable: true,
      cell: (row) => (row.records == null ? <Tag tone="warn">unavailable</Tag> : grouped(row.records)),
    },
    {
      key: "seconds",
      title: "Lag (time)",
      width: "106px",
      numeric: true,
      sortable: true,
      cell: (row) => seconds(row.seconds),
    },
    {
      key: "member",
      title: "Consumer",
      width: "minmax(120px, 2.6fr)",
      cell: (row) => <Reader row={row} group={group} nowMs={nowMs} />,
    },
    {
      key: "actions",
      title: <span className="visually-hidden">Actions</span>,
      width: "128px",
      narrowWidth: "112px",
      numeric: true,
      cell: (row) =>
        group.mirroredTopics?.includes(row.topic) === true ? (
          <Tag>mirrored</Tag>
        ) : (
          <>
            {row.committed != null && BigInt(row.records ?? 0) > 0n && (
              <Button
                look="quiet"
                onClick={() => onAction("skip", row)}
                aria-label={`Skip a record of ${row.topic}-${row.partition}`}
              >
                Skip
              </Button>
            )}
            <Button
              look="quiet"
              onClick={() => onAction("reset", row)}
              aria-label={`Reset ${row.topic}-${row.partition}`}
            >
              Reset
            </Button>
          </>
        ),
    },
  ];
  return (
    <Panel
      title="Partitions"
      note={group.hasHiddenTopics === true ? "some are hidden from you" : plural(rows.length, "partition")}
      flush
    >
      <Table
        label={`Partitions of group ${group.group}`}
        columns={columns}
        count={rows.length}
        rowAt={(index) => rows[index]}
        sort={sort}
        onSort={setSort}
        {...(rows.length > VIRTUAL_FROM ? { height: 520 } : {})}
        empty={
          <Empty
            title={
              group.hasHiddenTopics === true ? "You may not describe the topics of this group" : "No committed offsets"
            }
          />
        }
      />
    </Panel>
  );
}

const MEMBER_COLUMNS: Column<[string, GroupMember]>[] = [
  {
    key: "client",
    title: "Client",
    width: "minmax(150px, 1fr)",
    cell: ([id, member]) => <span title={id}>{member.clientId}</span>,
  },
  {
    key: "host",
    title: "Host",
    width: "minmax(110px, 0.7fr)",
    cell: ([, member]) => <span className="soft">{member.host ?? "–"}</span>,
  },
  {
    key: "static",
    title: "Instance ID",
    hint: "group.instance.id",
    width: "minmax(90px, 0.6fr)",
    cell: ([, member]) => <span className="soft">{member.instanceId ?? "–"}</span>,
  },
  {
    key: "count",
    title: "Partitions",
    width: "80px",
    numeric: true,
    cell: ([, member]) => Object.values(member.assigned).reduce((sum, ids) => sum + ids.length, 0),
  },
  {
    key: "assigned",
    title: "Assigned partitions",
    width: "minmax(220px, 2fr)",
    cell: ([, member]) => {
      const words = Object.entries(member.assigned).map(
        ([topic, ids]) => `${topic}: ${ids.toSorted((a, b) => a - b).join(", ")}`,
      );
      return (
        <span title={words.join("; ")}>
          {words.length === 0 ? <span className="soft">none</span> : words.join("; ")}
        </span>
      );
    },
  },
];

export function GroupMembers({ group }: { group: GroupDetail }) {
  const members = Object.entries(group.members).toSorted(([, left], [, right]) =>
    left.clientId.localeCompare(right.clientId),
  );
  return (
    <Panel title="Members" note={plural(members.length, "member")} flush>
      <Table
        label={`Members of group ${group.group}`}
        columns={MEMBER_COLUMNS}
        count={members.length}
        rowAt={(index) => members[index]}
        empty={
          <Empty title="No active consumers">
            {isMirrored(group)
              ? "The source's members are not shown."
              : "Committed offsets are retained and can be reset."}
          </Empty>
        }
      />
    </Panel>
  );
}
