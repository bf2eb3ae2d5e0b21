import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { deleteQueue, type Queue, type QueuePartition, queueReader, QUEUES_KEY, readQueue } from "../../api/queues";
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
import { ChangeQueue } from "./ChangeQueue";
import { COUNT_COLUMNS, DEAD_LETTERED } from "./countColumns";
import { QueueProblems } from "./QueueProblems";
import styles from "./Queues.module.css";
import { isDiscarding } from "./queueState";
import { SelectionFacts } from "./SelectionFacts";
import { useQueueActions } from "./useQueueActions";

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

  const found = useQuery({
    queryKey: [...QUEUES_KEY, topic, group],
    queryFn: ({ signal }) => readQueue(queue, signal),
    refetchInterval: REFRESH_MS,
  });
  const [action, setAction] = useState<"Change" | "Delete" | null>(null);
  const [summary, setSummary] = useState<string | null>(null);
  const shared = useQueueActions(queue, queueReader(queue), (queue.delayed ?? 0) > 0, setSummary);
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={4} />;

  const { partitions, configs, dead_lettering, discarded, lost_offsets } = found.data;
  const deadLetterTopic = configs?.["errors.deadletterqueue.topic.name"];
  const close = () => setAction(null);

  return (
    <Selected label="Selected queue">
      <Panel
        title={`${group} on ${topic}`}
        actions={
          <>
            <Button onClick={() => setAction("Change")}>Change</Button>
            {shared.buttons}
            <Menu
              label="Actions"
              items={[
                ...shared.menuItems,
                { name: "Delete queue", isDanger: true, onSelect: () => setAction("Delete") },
              ]}
            />
          </>
        }
      >
        <div className={styles.details}>
          <QueueProblems queue={queue} />
          {shared.dialogs}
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
        </div>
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
      {action === "Change" && <ChangeQueue queue={found.data} onClose={close} />}
      {action === "Delete" && (
        <Confirm
          title={`Delete the queue ${group}?`}
          action="Delete queue"
          isDanger
          change={deleteQueue(queue)}
          command={taffrail("queue delete", [topic, group])}
          onClose={close}
        />
      )}
    </Selected>
  );
}
