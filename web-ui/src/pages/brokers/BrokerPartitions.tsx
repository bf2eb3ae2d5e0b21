import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { HostedReplica } from "../../api/types";
import { Search } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, type Sort, Table } from "../../design/Table";
import { bytes, plural } from "../../format/numbers";
import { usePagedRows } from "../../live/usePagedRows";

const ROWS_MAX = 12;
const ROW_PX = 34;

function Role({ row, broker }: { row: HostedReplica; broker: number }) {
  if (row.leader == null) return <Status signal="bad">offline</Status>;
  if (!row.isr.includes(broker)) return <Status signal="warn">out of sync</Status>;
  return <Status signal="ok">{row.leader === broker ? "leader" : "follower"}</Status>;
}

const columnsOf = (broker: number): Column<HostedReplica>[] => [
  {
    key: "name",
    title: "Topic",
    width: "minmax(150px, 2fr)",
    sortable: true,
    cell: ({ topic }) => (
      <Link to="/topics/$topic/partitions" params={{ topic }}>
        {topic}
      </Link>
    ),
  },
  { key: "partition", title: "Partition", width: "64px", numeric: true, cell: (row) => row.partition },
  {
    key: "size",
    title: "Size",
    hint: "on this broker",
    width: "84px",
    numeric: true,
    sortable: true,
    cell: (row) => bytes(row.sizeBytes),
  },
  { key: "role", title: "Role", width: "110px", cell: (row) => <Role row={row} broker={broker} /> },
  { key: "replicas", title: "Replicas", cell: (row) => row.replicas.join(", ") },
  { key: "isr", title: "In sync", cell: (row) => row.isr.join(", ") },
];

/** The replicas on a broker, largest first. */
export function BrokerPartitions({ id }: { id: string }) {
  const [q, setQ] = useState("");
  const [sort, setSort] = useState<Sort>({ key: "size", order: "desc" });
  const rows = usePagedRows<HostedReplica>("broker", { name: id, q, sort: sort.key, order: sort.order });
  return (
    <Panel
      title="Partitions"
      note={rows.total === undefined ? "" : plural(rows.total, "replica")}
      actions={<Search value={q} placeholder="Search topics" onChange={setQ} />}
      flush
    >
      {rows.total === undefined ? (
        <Pending of={rows} rows={6} />
      ) : (
        <Table
          label={`Partitions of broker ${id}`}
          columns={columnsOf(Number(id))}
          count={rows.total}
          rowAt={rows.rowAt}
          onRange={rows.onRange}
          sort={sort}
          onSort={setSort}
          height={Math.min(ROWS_MAX, Math.max(4, rows.total + 1)) * ROW_PX}
          empty={<Empty title={q === "" ? "No partitions" : "No matching topics"} />}
        />
      )}
    </Panel>
  );
}
