import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { reassign, type Reassignment, reassignments, type ReassignmentTarget } from "../../api/admin";
import type { Plan } from "../../api/plan";
import type { Nodes, TopicDetail } from "../../api/types";
import { Bar } from "../../design/Bar";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { useLive } from "../../live/useLive";
import styles from "./Reassign.module.css";

const POLL_MS = 2_000;
const VIRTUAL_FROM = 20;

/** Every reassignment in progress, and the lag of its new replicas. */
export function UnderWay({ clusterId }: { clusterId: string }) {
  const found = useQuery({
    queryKey: ["reassignments", clusterId],
    queryFn: () => reassignments(clusterId),
    refetchInterval: POLL_MS,
  });
  const [cancelled, setCancelled] = useState<Reassignment | null>(null);
  const moves = found.data ?? [];
  const empty =
    found.data === undefined ? (
      <Pending of={found} rows={2} />
    ) : (
      <Empty title="No reassignment in progress">Progress appears here after you apply a plan.</Empty>
    );
  const columns: Column<Reassignment>[] = [
    {
      key: "partition",
      title: "Partition",
      width: "minmax(150px, 1.2fr)",
      cell: (move) => `${move.topic_name}-${move.partition_id}`,
    },
    {
      key: "adding",
      title: "Adding",
      width: "90px",
      cell: (move) => move.adding_replicas.join(", ") || <span className="soft">–</span>,
    },
    {
      key: "removing",
      title: "Removing",
      width: "90px",
      cell: (move) => move.removing_replicas.join(", ") || <span className="soft">–</span>,
    },
    { key: "progress", title: "Progress", width: "minmax(180px, 1.4fr)", cell: (move) => <Progress move={move} /> },
    {
      key: "cancel",
      title: <span className="visually-hidden">Cancel</span>,
      width: "80px",
      numeric: true,
      cell: (move) => (
        <Button
          look="quiet"
          onClick={() => setCancelled(move)}
          aria-label={`Cancel ${move.topic_name}-${move.partition_id}`}
        >
          Cancel
        </Button>
      ),
    },
  ];
  return (
    <Panel title="In progress" note={moves.length === 0 ? "" : plural(moves.length, "partition")} flush>
      <Table
        label="Reassignments in progress"
        columns={columns}
        count={moves.length}
        rowAt={(index) => moves[index]}
        {...(moves.length > VIRTUAL_FROM ? { height: 420 } : {})}
        empty={empty}
      />
      {cancelled !== null && (
        <Confirm<Plan<ReassignmentTarget>>
          title={`Cancel the reassignment of ${cancelled.topic_name}-${cancelled.partition_id}?`}
          onClose={() => setCancelled(null)}
          action="Cancel reassignment"
          isDanger
          change={reassign(clusterId, [
            { topic_name: cancelled.topic_name, partition_id: cancelled.partition_id, replicas: null },
          ])}
          mismatch={({ targets: [now] }) =>
            cancelled.adding_replicas.every((id) => now?.before?.includes(id)) &&
            !cancelled.removing_replicas.some((id) => now?.before?.includes(id))
              ? null
              : "The partition now has a different reassignment. Close this dialog, and check the list."
          }
          onDone={() => void found.refetch()}
        >
          <p>
            The partition keeps its previous replicas.
            {cancelled.adding_replicas.length > 0 &&
              ` The new replicas on broker ${cancelled.adding_replicas.join(", ")} are deleted.`}
          </p>
        </Confirm>
      )}
    </Panel>
  );
}

/** The progress of the slowest new replica, relative to the leader. */
function Progress({ move }: { move: Reassignment }) {
  const topic = useLive<TopicDetail>("topic", { name: move.topic_name });
  const partition = topic.data?.partitionsById[move.partition_id];
  const nodes = useLive<Nodes>("nodes");
  const needed = partition !== undefined && partition.leader == null ? partition.replicas : move.adding_replicas;
  const awaited = needed.filter((id) => nodes.data?.brokers[id]?.state === "fenced");
  if (awaited.length > 0) return <Status signal="warn">waits for broker {awaited.join(", ")}</Status>;
  if (partition === undefined || partition.endOffset == null) return <span className="soft">–</span>;
  const held = Number(BigInt(partition.endOffset) - BigInt(partition.startOffset ?? 0));
  const lacks = Math.max(0, ...move.adding_replicas.map((id) => Number(partition.replicaLag?.[id]?.records ?? held)));
  return (
    <span className={styles.progress}>
      <Bar
        share={held === 0 ? 1 : 1 - lacks / held}
        level="accent"
        label={`progress of ${move.topic_name}-${move.partition_id}`}
      />
      <span className="soft">{lacks === 0 ? "in sync" : `${plural(lacks, "record")} left`}</span>
    </span>
  );
}
