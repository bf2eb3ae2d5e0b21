import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { reassign, type ReassignmentTarget } from "../../api/admin";
import { type Plan, recreated } from "../../api/plan";
import type { Nodes, Paged, Topic, TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Confirm } from "../../design/Confirm";
import { Button, Field } from "../../design/Controls";
import { Empty, PageHead, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { RejectedPartitions } from "../../design/RejectedPartitions";
import { type Column, Table } from "../../design/Table";
import { bytes, plural } from "../../format/numbers";
import { useLive } from "../../live/useLive";
import { brokerStateWords } from "../brokers/brokerSignal";
import { asMoves, plan, type PlannedMove } from "./plan";
import styles from "./Reassign.module.css";
import { Rebalance } from "./Rebalance";
import { UnderWay } from "./UnderWay";

const route = getRouteApi("/reassign");
const SUGGESTED_MAX = 12;
const VIRTUAL_FROM = 40;

const COLUMNS: Column<PlannedMove>[] = [
  { key: "partition", title: "Partition", width: "74px", numeric: true, cell: (move) => <b>{move.partition}</b> },
  {
    key: "before",
    title: "Current replicas",
    width: "minmax(110px, 1fr)",
    cell: (move) => <Replicas ids={move.before} marked={move.removed} look="removed" />,
  },
  {
    key: "after",
    title: "New replicas",
    width: "minmax(110px, 1fr)",
    cell: (move) => <Replicas ids={move.after} marked={move.added} look="added" />,
  },
  {
    key: "leader",
    title: "Preferred leader",
    width: "minmax(110px, 1fr)",
    cell: (move) =>
      move.before[0] === move.after[0] ? (
        <span className="soft">{move.after[0]} (unchanged)</span>
      ) : (
        `${move.before[0]} → ${move.after[0]}`
      ),
  },
  {
    key: "bytes",
    title: "To copy",
    width: "90px",
    numeric: true,
    cell: (move) => (move.bytes === 0 ? <span className="soft">0 B</span> : bytes(move.bytes)),
  },
];

function Replicas({ ids, marked, look }: { ids: number[]; marked: number[]; look: "added" | "removed" }) {
  return (
    <span className={styles.replicas}>
      {ids.map((id) => (
        <span key={id} data-look={marked.includes(id) ? look : undefined}>
          {id}
        </span>
      ))}
    </span>
  );
}

export function Reassign() {
  const { topic: chosen } = route.useSearch();
  const clusterId = useClusterId();
  return (
    <>
      <PageHead title="Reassign">Moves replicas to other brokers without downtime.</PageHead>
      <div className={styles.page}>
        {clusterId !== undefined && chosen === undefined && <Rebalance clusterId={clusterId} />}
        <TopicChoice chosen={chosen} />
        {chosen !== undefined && <Planner key={chosen} topic={chosen} clusterId={clusterId} />}
        {clusterId !== undefined && <UnderWay clusterId={clusterId} />}
      </div>
    </>
  );
}

function TopicChoice({ chosen }: { chosen: string | undefined }) {
  const navigate = route.useNavigate();
  const [text, setText] = useState(chosen ?? "");
  const found = useLive<Paged<Topic>>("topics", { q: text, limit: SUGGESTED_MAX, offset: 0, internal: true });
  const go = () => void navigate({ search: text === "" ? {} : { topic: text }, replace: true });
  return (
    <form
      className={styles.choice}
      onSubmit={(event) => {
        event.preventDefault();
        go();
      }}
    >
      <Field label="Topic">
        <input
          value={text}
          list="topics"
          data-search
          placeholder="topic to reassign"
          spellCheck={false}
          onChange={(event) => setText(event.target.value)}
        />
      </Field>
      <datalist id="topics">
        {(found.data?.items ?? []).map((topic) => (
          <option key={topic.name}>{topic.name}</option>
        ))}
      </datalist>
      <Button type="submit" look={chosen === undefined ? "primary" : "plain"}>
        Create plan
      </Button>
    </form>
  );
}

const toCopy = (moves: PlannedMove[]) =>
  moves.some((move) => move.bytes === null)
    ? "an unknown amount"
    : bytes(moves.reduce((sum, move) => sum + (move.bytes ?? 0), 0));

function Planner({ topic: name, clusterId }: { topic: string; clusterId: string | undefined }) {
  const topic = useLive<TopicDetail>("topic", { name });
  const nodes = useLive<Nodes>("nodes");
  const [replicas, setReplicas] = useState<number | null>(null);
  const [without, setWithout] = useState<number[]>([]);
  // The plan on the page follows the cluster. The dialog keeps the one that the user chose.
  const [chosen, setChosen] = useState<{ topic: TopicDetail; moves: PlannedMove[] } | null>(null);
  if (topic.data === undefined) return <Pending of={topic} rows={8} />;
  if (nodes.data === undefined) return <Pending of={nodes} rows={8} />;
  const { brokers } = nodes.data;
  const wanted = replicas ?? topic.data.replicationFactor;
  const usable = Object.entries(brokers).filter(
    ([id, broker]) => broker.state === "up" && !without.includes(Number(id)),
  ).length;
  const moves = plan(topic.data.partitionsById, brokers, { replicas: wanted, without });
  return (
    <>
      <Panel title="Target">
        <div className={styles.goal}>
          <Field label="Replication factor">
            <input
              type="number"
              min={1}
              max={Object.keys(brokers).length}
              value={wanted}
              onChange={(event) => setReplicas(Math.max(1, Number(event.target.value) || 1))}
            />
          </Field>
          <fieldset className={styles.brokers}>
            <legend>Brokers</legend>
            {Object.entries(brokers).map(([id, broker]) => (
              <label key={id} data-off={broker.state !== "up"}>
                <input
                  type="checkbox"
                  disabled={broker.state !== "up"}
                  checked={broker.state === "up" && !without.includes(Number(id))}
                  onChange={(event) =>
                    setWithout(
                      event.target.checked ? without.filter((each) => each !== Number(id)) : [...without, Number(id)],
                    )
                  }
                />
                {id}
                <small>{broker.state === "up" ? (broker.rack ?? "") : brokerStateWords(broker.state)}</small>
              </label>
            ))}
          </fieldset>
        </div>
      </Panel>
      <Panel
        title="Plan"
        note={
          moves.length === 0
            ? ""
            : `${moves.length} of ${plural(topic.data.partitions, "partition")} will change, ${toCopy(moves)} to copy`
        }
        actions={
          <Button
            look="primary"
            disabledBecause={clusterId === undefined ? "Loading …" : moves.length === 0 && "No replica would move."}
            onClick={() => setChosen({ topic: topic.data!, moves })}
          >
            Apply plan
          </Button>
        }
        flush
      >
        <Table
          label="Plan"
          columns={COLUMNS}
          count={moves.length}
          rowAt={(index) => moves[index]}
          {...(moves.length > VIRTUAL_FROM ? { height: 480 } : {})}
          empty={
            usable < wanted ? (
              <Empty title={`Not enough brokers for ${plural(wanted, "replica")}`}>
                {plural(usable, "broker")} selected and up.
              </Empty>
            ) : (
              <Empty title="No changes needed">The replicas match the target and are evenly distributed.</Empty>
            )
          }
        />
      </Panel>
      {clusterId !== undefined && chosen !== null && (
        <ConfirmMoves clusterId={clusterId} {...chosen} onClose={() => setChosen(null)} />
      )}
    </>
  );
}

function ConfirmMoves({
  clusterId,
  topic,
  moves,
  onClose,
}: {
  clusterId: string;
  topic: TopicDetail;
  moves: PlannedMove[];
  onClose: () => void;
}) {
  const mismatch = (planned: Plan<ReassignmentTarget>) => {
    // During a reassignment, the page also lists the replicas that are being removed.
    const moved = planned.targets.find((target) =>
      target.before?.some((id) => !topic.partitionsById[target.partition_id]?.replicas.includes(id)),
    );
    return (
      recreated(topic, planned) ??
      (moved === undefined
        ? null
        : `The replicas of partition ${moved.partition_id} have changed. Close this dialog, and review the new plan.`)
    );
  };
  return (
    <Confirm<Plan<ReassignmentTarget>>
      title={`Reassign partitions of ${topic.name}?`}
      onClose={onClose}
      action="Start"
      change={reassign(clusterId, asMoves(topic.name, moves))}
      mismatch={mismatch}
    >
      {(planned) => (
        <>
          <p>
            This changes the replicas of {plural(moves.length, "partition")} and copies {toCopy(moves)} between brokers.
            A partition keeps its old replicas until all new ones are in sync. You can cancel a reassignment while it is
            in progress.
          </p>
          <RejectedPartitions plan={planned} />
        </>
      )}
    </Confirm>
  );
}
