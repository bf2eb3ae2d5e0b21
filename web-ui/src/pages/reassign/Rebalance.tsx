import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import {
  type BrokerLoad,
  cancelRebalance,
  type Load,
  rebalance,
  type RebalanceOptions,
  type RebalancePlan,
  type RebalanceProgress,
  rebalanceProgress,
} from "../../api/rebalance";
import { Bar } from "../../design/Bar";
import { Confirm } from "../../design/Confirm";
import { Button, Field } from "../../design/Controls";
import { Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { type Column, Table } from "../../design/Table";
import { bytes, plural } from "../../format/numbers";
import styles from "./Reassign.module.css";

const POLL_MS = 2_000;
const MB = 1_000_000;

const time = (seconds: number) =>
  seconds < 120
    ? `${seconds} s`
    : seconds < 7_200
      ? `${Math.round(seconds / 60)} min`
      : `${Math.round(seconds / 3_600)} h`;

const column = (key: keyof Load, title: string, format: (value: number) => string): Column<BrokerLoad> => ({
  key,
  title,
  width: "minmax(90px, 1fr)",
  cell: ({ before, after }) =>
    before[key] === after[key] ? format(after[key]) : `${format(before[key])} → ${format(after[key])}`,
});

const COLUMNS: Column<BrokerLoad>[] = [
  { key: "broker", title: "Broker", width: "70px", cell: (load) => <b>{load.broker_id}</b> },
  column("replicas", "Replicas", String),
  column("leaders", "Leaders", String),
  column("bytes", "Data", bytes),
];

/** Plans and follows a rebalance of the whole cluster. */
export function Rebalance({ clusterId }: { clusterId: string }) {
  const found = useQuery({
    queryKey: ["rebalance", clusterId],
    queryFn: () => rebalanceProgress(clusterId),
    refetchInterval: POLL_MS,
  });
  const [options, setOptions] = useState<RebalanceOptions>({});
  const [dialog, setDialog] = useState<"start" | "cancel" | null>(null);
  const progress = found.data;
  const isActive =
    progress !== undefined && (progress.is_in_progress || progress.decommissioning_broker_ids.length > 0);
  const start = rebalance(clusterId, options);
  const field = (label: string, name: keyof RebalanceOptions, placeholder: string, unit = 1) => (
    <Field label={label}>
      <input
        type="number"
        min={1}
        placeholder={placeholder}
        defaultValue={options[name] === undefined ? "" : options[name] / unit}
        onChange={({ target }) =>
          setOptions((before) => ({
            ...before,
            [name]: target.value === "" ? undefined : Math.round(Number(target.value) * unit),
          }))
        }
      />
    </Field>
  );
  return (
    <Panel
      title="Rebalance the cluster"
      actions={
        <Button
          disabledBecause={progress === undefined && "The current moves are not known."}
          onClick={() => setDialog(isActive ? "cancel" : "start")}
        >
          {isActive ? "Cancel all moves" : "Plan rebalance"}
        </Button>
      }
    >
      {progress === undefined ? (
        <Pending of={found} rows={2} />
      ) : isActive ? (
        <Progress of={progress} />
      ) : (
        <div className={styles.goal}>
          {field("Raise replicas to", "replication_factor", "keep")}
          {field("Raise min. in-sync replicas to", "min_insync_replicas", "keep")}
          {field(
            "Throttle per broker, MB/s",
            "throttle_bytes_per_second",
            String(progress.throttle_bytes_per_second / MB),
            MB,
          )}
        </div>
      )}
      {dialog === "start" && (
        <Confirm<RebalancePlan>
          title="Rebalance the cluster?"
          action="Start"
          wide
          change={start}
          apply={(plan) => (plan.moves.length + Object.keys(plan.configs).length === 0 ? null : start)}
          onClose={() => setDialog(null)}
          onDone={() => void found.refetch()}
        >
          {(plan) => plan !== undefined && <Summary plan={plan} />}
        </Confirm>
      )}
      {dialog === "cancel" && (
        <Confirm
          title="Cancel all moves?"
          action="Cancel moves"
          isDanger
          change={cancelRebalance(clusterId)}
          onClose={() => setDialog(null)}
          onDone={() => void found.refetch()}
        >
          <p>
            Partitions that are still moving keep their previous replicas, and decommissions stop. Completed moves stay.
          </p>
        </Confirm>
      )}
    </Panel>
  );
}

function Summary({ plan }: { plan: RebalancePlan }) {
  return (
    <>
      <p>
        {plan.moves.length === 0
          ? "No replicas need to move."
          : `This moves ${plural(plan.moves.length, "partition")} and copies ${bytes(plan.bytes)}, which takes at least ${time(plan.estimated_seconds)}. A partition keeps its old replicas until all new ones are in sync.`}
      </p>
      <Table
        label="Brokers before and after"
        columns={COLUMNS}
        count={plan.brokers.length}
        rowAt={(index) => plan.brokers[index]}
        empty={null}
      />
      {[
        ...Object.entries(plan.configs).map(([name, value]) => `The cluster's ${name} becomes ${value}.`),
        ...plan.warnings,
      ].map((line) => (
        <p key={line}>{line}</p>
      ))}
    </>
  );
}

function Progress({ of }: { of: RebalanceProgress }) {
  return (
    <>
      <span className={styles.progress}>
        {of.bytes > 0 && of.bytes_remaining !== null && (
          <Bar
            share={Math.max(0, 1 - of.bytes_remaining / of.bytes)}
            level="accent"
            label="progress of the rebalance"
          />
        )}
        <span>
          {plural(of.partitions_remaining, "partition")} and{" "}
          {of.bytes_remaining === null ? "an unknown size" : bytes(of.bytes_remaining)} left
          {of.seconds_remaining !== null && `, about ${time(of.seconds_remaining)}`}
        </span>
      </span>
      {of.decommissioning_broker_ids.length > 0 && (
        <p>Decommissioning broker {of.decommissioning_broker_ids.join(", ")}.</p>
      )}
      {of.waiting_for_broker_ids.length > 0 && (
        <p>Waiting for broker {of.waiting_for_broker_ids.join(", ")}, which is down. Start it, or cancel the moves.</p>
      )}
    </>
  );
}
