import { useQuery, useQueryClient } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import {
  dismiss,
  type Dismissed,
  type Queue,
  type QueuePartition,
  queueReader,
  QUEUES_KEY,
  readQueue,
  redrive,
  REDRIVE_MAX,
  type Redriven,
  setPaused,
} from "../../api/queues";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Menu } from "../../design/Menu";
import { Fact, Facts, Notice, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Selected } from "../../design/Selected";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { grouped } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { LookUpRecord } from "../support/LookUpRecord";
import { ReplaySince } from "../support/ReplaySince";
import { ChangeQueue } from "./ChangeQueue";
import { COUNT_COLUMNS, DEAD_LETTERED } from "./countColumns";
import { DeadLetterList } from "./DeadLetterList";
import { dismissalSummary, isDiscarding, redriveSummary } from "./queueState";
import { SelectionFacts } from "./SelectionFacts";

export const REFRESH_MS = 3_000;

const COLUMNS: Column<QueuePartition>[] = [
  {
    key: "partition",
    title: "Partition",
    width: "84px",
    narrowWidth: "60px",
    numeric: true,
    cell: (row) => row.partition,
  },
  {
    key: "problem",
    title: "Problem",
    width: "minmax(200px, 1fr)",
    wraps: true,
    cell: ({ problem }) =>
      problem !== null && (
        <span title={problem}>
          <Status signal="bad">{problem}</Status>
        </span>
      ),
  },
  ...COUNT_COLUMNS,
  DEAD_LETTERED,
];

/** The partitions and dead letters of one queue, and its actions. */
export function QueuePanel({ queue }: { queue: Queue }) {
  const { topic, group } = queue;
  const cache = useQueryClient();
  const found = useQuery({
    queryKey: [...QUEUES_KEY, topic, group],
    queryFn: ({ signal }) => readQueue(queue, signal),
    refetchInterval: REFRESH_MS,
  });
  // The action is fixed when its dialog opens, even if somebody else pauses the queue meanwhile.
  const [action, setAction] = useState<
    "Pause" | "Resume" | "Redrive" | "Dismiss" | "List" | "Change" | "LookUp" | "Replay" | null
  >(null);
  const [summary, setSummary] = useState<string | null>(null);
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={4} />;

  const { paused, partitions, configs, dead_lettering, discarded, lost_offsets } = found.data;
  const deadLetterTopic = configs?.["errors.deadletterqueue.topic.name"];
  const close = () => setAction(null);
  const refresh = () => void cache.invalidateQueries({ queryKey: QUEUES_KEY });
  return (
    <Selected label="Selected queue">
      <Panel
        title={`${group} on ${topic}`}
        actions={
          <>
            <Button onClick={() => setAction(paused ? "Resume" : "Pause")}>{paused ? "Resume" : "Pause"}</Button>
            <Button onClick={() => setAction("Change")}>Change</Button>
            <Button onClick={() => setAction("LookUp")}>Look up record</Button>
            <Button onClick={() => setAction("List")}>Dead letters</Button>
            <Button onClick={() => setAction("Redrive")}>Redrive</Button>
            <Button onClick={() => setAction("Dismiss")}>Dismiss</Button>
            <Menu label="Actions" items={[{ name: "Send again since …", onSelect: () => setAction("Replay") }]} />
          </>
        }
      >
        {summary !== null && <Notice>{summary}</Notice>}
        {isDiscarding(found.data) && (
          <Notice>
            This queue has discarded records that failed. To keep them, set{" "}
            <code>errors.deadletterqueue.topic.name</code> for its group.
          </Notice>
        )}
        <Facts>
          <SelectionFacts of={found.data} />
          <Fact name="Dead-letter topic">
            {deadLetterTopic === undefined && "no permission to read the settings"}
            {deadLetterTopic === "" && "none: failed records are discarded"}
            {deadLetterTopic ? (
              <Link to="/topics/$topic/records" params={{ topic: deadLetterTopic }}>
                {deadLetterTopic}
              </Link>
            ) : null}
          </Fact>
          <Fact name="Being written to it">{grouped(dead_lettering)}</Fact>
          <Fact name="Discarded">{grouped(discarded)}</Fact>
          <Fact name="Lost" title="Records that were deleted before they were finished">
            {grouped(lost_offsets)}
          </Fact>
        </Facts>
      </Panel>
      <Panel flush>
        <Table
          label="Partitions of the queue"
          columns={COLUMNS}
          count={partitions.length}
          rowAt={(index) => partitions[index]}
          keyAt={(index) => index}
        />
      </Panel>
      {(action === "Pause" || action === "Resume") && (
        <Confirm
          title={`${action} the group ${group}?`}
          onClose={close}
          action={action}
          change={setPaused(queue, action === "Pause")}
          mismatch={(plan) => (plan.targets[0]?.exists === false ? "The queue was deleted. Reload the page." : null)}
          command={taffrail(`queue ${action.toLowerCase()}`, [topic, group])}
          onDone={refresh}
        >
          <p>
            This applies to all topics of the group. While it is paused, workers receive no records, but can settle
            those that they hold.
          </p>
        </Confirm>
      )}
      {action === "Change" && <ChangeQueue queue={found.data} onClose={close} onDone={refresh} />}
      {action === "LookUp" && <LookUpRecord reader={queueReader(queue)} onClose={close} />}
      {action === "Replay" && (
        <ReplaySince
          of={queueReader(queue)}
          onClose={close}
          onDone={(words) => {
            setSummary(words);
            refresh();
          }}
        />
      )}
      {action === "List" && <DeadLetterList queue={queue} onClose={close} />}
      {action === "Dismiss" && (
        <Confirm
          title={`Dismiss the dead letters of ${group}?`}
          onClose={close}
          action="Dismiss"
          change={dismiss(queue)}
          command={taffrail("queue dismiss", [topic, group])}
          onDone={(response) => {
            setSummary(dismissalSummary(response as Dismissed));
            refresh();
          }}
        >
          <p>Reads up to {grouped(REDRIVE_MAX)} dead letters, and gives up those of this queue.</p>
        </Confirm>
      )}
      {action === "Redrive" && (
        <Confirm
          title={`Redrive the dead letters of ${group}?`}
          onClose={close}
          action="Redrive"
          change={redrive(queue)}
          command={taffrail("queue redrive", [topic, group], { "-n": REDRIVE_MAX })}
          onDone={(response) => {
            setSummary(redriveSummary(response as Redriven));
            refresh();
          }}
        >
          <p>Reads up to {grouped(REDRIVE_MAX)} dead letters, and delivers their records again to this group only.</p>
        </Confirm>
      )}
    </Selected>
  );
}
