import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { type Queue, QUEUES_KEY, readQueues } from "../../api/queues";
import { Button } from "../../design/Controls";
import { PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { plural, upTo } from "../../format/numbers";
import { problemsOfQueue, useProblems } from "../overview/useProblems";
import { COUNT_COLUMNS } from "./countColumns";
import { CreateQueue } from "./CreateQueue";
import { QueuePanel, REFRESH_MS } from "./QueuePanel";
import styles from "./Queues.module.css";
import { stateOf } from "./queueState";
import { NoneVisible } from "../../design/NoneVisible";

const route = getRouteApi("/queues");

type Row = Queue & { status: ReturnType<typeof stateOf> };

const COLUMNS: Column<Row>[] = [
  {
    key: "group",
    title: "Group",
    width: "minmax(136px, 2fr)",
    narrowWidth: "92px",
    wraps: true,
    cell: (row) => <b title={row.group}>{row.group}</b>,
  },
  { key: "topic", title: "Topic", width: "minmax(110px, 1fr)", cell: (row) => row.topic },
  {
    key: "state",
    title: "State",
    width: "116px",
    cell: ({ status }) => <Status signal={status.signal}>{status.words}</Status>,
  },
  ...COUNT_COLUMNS,
  {
    key: "letters",
    title: "Dead letters",
    hint: "dead letters that have not been resent; open them for the exact number",
    width: "90px",
    narrowWidth: "76px",
    numeric: true,
    wraps: true,
    cell: (row) => upTo(row.dead_letters_waiting),
  },
];

/** A topic name has no slash. */
const keyOf = ({ topic, group }: Queue): string => `${topic}/${group}`;

export function Queues() {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const [isCreating, setCreating] = useState(false);
  const found = useQuery({
    queryKey: QUEUES_KEY,
    queryFn: ({ signal }) => readQueues(signal),
    refetchInterval: REFRESH_MS,
  });
  const problems = useProblems();
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const queues = found.data.map((queue) => ({ ...queue, status: stateOf(queue, problemsOfQueue(problems, queue)) }));
  const chosen = queues.find(({ topic, group }) => topic === search.topic && group === search.group);
  return (
    <>
      <PageHead
        title="Queues"
        actions={
          <Button look="primary" onClick={() => setCreating(true)}>
            Create queue
          </Button>
        }
      >
        {queues.length > 0 && plural(queues.length, "queue")}
      </PageHead>
      <div className={styles.page}>
        <Panel flush>
          <ListTable
            label="Queues"
            columns={COLUMNS}
            rows={queues}
            keyOf={keyOf}
            textOf={({ group, topic, status }) => `${group} ${topic} ${status.words}`}
            onRow={({ topic, group }) => void navigate({ search: { topic, group }, resetScroll: false })}
            isMarked={(row) => row === chosen}
            empty={
              <NoneVisible things="queues" title="No queues yet">
                A queue gives each record of a topic to one worker. Create one here, or start a worker: a Kafka share
                consumer, or <code>POST /topics/TOPIC/queues/GROUP/receive</code>.
              </NoneVisible>
            }
          />
        </Panel>
        {chosen !== undefined && <QueuePanel key={keyOf(chosen)} queue={chosen} />}
      </div>
      {isCreating && (
        <CreateQueue
          onClose={() => setCreating(false)}
          onDone={(topic, group) => navigate({ search: { topic, group }, resetScroll: false })}
        />
      )}
    </>
  );
}
