import { getRouteApi, Link } from "@tanstack/react-router";
import { lazy, Suspense, useState } from "react";
import { prefix } from "../../api/gateway";
import { definitionsPath } from "../../api/topicFiles";
import type { Topic } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Button, Search } from "../../design/Controls";
import { PageHead, Panel, ProblemNote } from "../../design/Panel";
import { Shape, Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { bytes, bytesPerSecond, perSecond, plural } from "../../format/numbers";
import { duration, seconds } from "../../format/times";
import { usePagedRows } from "../../live/usePagedRows";
import { useSession } from "../../session/session";
import { OffsetCount } from "./OffsetCount";
import styles from "./Topics.module.css";
import { topicSignal } from "./topicSignal";
import { NoneVisible } from "../../design/NoneVisible";

const CreateTopic = lazy(() => import("./CreateTopic").then((module) => ({ default: module.CreateTopic })));
const ImportTopics = lazy(() => import("./ImportTopics").then((module) => ({ default: module.ImportTopics })));

const route = getRouteApi("/topics");

function stateWords(topic: Topic): string {
  if (topic.offline > 0) return `${plural(topic.offline, "partition")} offline`;
  return topic.underReplicated > 0
    ? `${plural(topic.underReplicated, "partition")} under-replicated`
    : "all replicas in sync";
}

const COLUMNS: Column<Topic>[] = [
  {
    key: "name",
    title: "Topic",
    width: "minmax(190px, 3fr)",
    sortable: true,
    cell: (topic) => (
      <span className={styles.name}>
        <Shape signal={topicSignal(topic)} size={9} title={stateWords(topic)} />
        <Link to="/topics/$topic/records" params={{ topic: topic.name }}>
          {topic.name}
        </Link>
        {topic.internal && <Tag>internal</Tag>}
        {topic.mirror != null && <Tag>mirrored</Tag>}
        {topic.remoteBytes != null && <Tag>tiered</Tag>}
        {topic.cleanupPolicy.includes("compact") && <Tag>compact</Tag>}
      </span>
    ),
  },
  {
    key: "partitions",
    title: "Partitions",
    width: "72px",
    numeric: true,
    sortable: true,
    cell: (topic) => topic.partitions,
  },
  {
    key: "replicas",
    title: "Replicas",
    hint: "with one replica, the loss of a broker stops the topic",
    width: "64px",
    numeric: true,
    sortable: true,
    cell: (topic) => topic.replicationFactor,
  },
  {
    key: "records",
    title: "Records in",
    width: "78px",
    numeric: true,
    sortable: true,
    cell: (topic) => quiet(topic.recordsInPerS, perSecond),
  },
  {
    key: "bytes",
    title: "Bytes in",
    width: "78px",
    numeric: true,
    sortable: true,
    cell: (topic) => quiet(topic.bytesInPerS, bytesPerSecond),
  },
  {
    key: "count",
    title: "Records",
    hint: "an upper limit: offsets, which include transaction markers and aborted and compacted records",
    width: "104px",
    numeric: true,
    cell: (topic) => <OffsetCount key={topic.id} topic={topic} />,
  },
  {
    key: "size",
    title: "Size",
    hint: "size on the leaders' disks and in object storage",
    width: "66px",
    numeric: true,
    sortable: true,
    cell: ({ sizeBytes, remoteBytes }) => (
      <span title={remoteBytes == null ? undefined : `${bytes(sizeBytes)} local, ${bytes(remoteBytes)} remote`}>
        {bytes(sizeBytes == null ? null : sizeBytes + (remoteBytes ?? 0))}
      </span>
    ),
  },
  {
    key: "retention",
    title: "Retention",
    hint: "retention.ms",
    width: "62px",
    numeric: true,
    cell: (topic) => <span className="soft">{duration(topic.retentionMs)}</span>,
  },
  {
    key: "lag",
    title: "Highest lag",
    hint: "consumer group with the highest lag",
    width: "minmax(120px, 0.8fr)",
    numeric: true,
    sortable: true,
    cell: (topic) =>
      topic.worstLag === null || topic.worstLag === undefined ? (
        <span className="soft">–</span>
      ) : (
        <span title={`${topic.worstLag.group}: ${plural(topic.worstLag.records, "record")}`}>
          <Link to="/groups/$group" params={{ group: topic.worstLag.group }} className={styles.reader}>
            {topic.worstLag.group}
          </Link>{" "}
          {seconds(topic.worstLag.seconds)}
        </span>
      ),
  },
];

/** For an idle topic, a zero would only be noise. */
function quiet(value: number, format: (value: number) => string) {
  return value < 0.05 ? <span className="soft">0</span> : format(value);
}

export function Topics() {
  const chosen = route.useSearch();
  const { q = "", sort = "name", order = "asc", internal = false } = chosen;
  const navigate = route.useNavigate();
  const clusterId = useClusterId();
  const { createsTopics } = useSession();
  const [dialog, setDialog] = useState<"create" | "import" | null>(null);
  const rows = usePagedRows<Topic>("topics", { q, sort, order, internal });
  const go = (change: Partial<typeof chosen>) =>
    void navigate({ search: (old) => ({ ...old, ...change }), replace: true });

  return (
    <>
      <PageHead
        title="Topics"
        actions={
          <>
            <Search value={q} placeholder="Search topics" onChange={(text) => go({ q: text || undefined })} />
            <label className={styles.check}>
              <input
                type="checkbox"
                checked={internal}
                onChange={(event) => go({ internal: event.target.checked || undefined })}
              />
              internal
            </label>
            {clusterId !== undefined && (
              <a
                href={prefix + definitionsPath(clusterId)}
                download="topics.json"
                className={styles.action}
                title="Partitions, replicas and settings of all topics, as a file"
              >
                Export
              </a>
            )}
            {createsTopics && (
              <>
                <Button onClick={() => setDialog("import")}>Import</Button>
                <Button look="primary" onClick={() => setDialog("create")}>
                  Create topic
                </Button>
              </>
            )}
          </>
        }
      >
        {rows.total !== undefined &&
          (q === "" ? plural(rows.total, "topic") : `${plural(rows.total, "topic")} matching “${q}”`)}
      </PageHead>
      {rows.problem !== null ? (
        <ProblemNote problem={rows.problem} />
      ) : (
        <Panel flush>
          <Table
            label="Topics"
            columns={COLUMNS}
            count={rows.total ?? 24}
            rowAt={rows.rowAt}
            height="calc(100vh - 168px)"
            sort={{ key: sort, order }}
            onSort={(next) => go({ sort: next.key as typeof sort, order: next.order })}
            onRange={rows.onRange}
            empty={
              <NoneVisible things="topics" title={q === "" ? "No topics yet" : `No topic matches “${q}”`}>
                {q === "" ? (
                  <Link to="/playground">Create a topic in the playground</Link>
                ) : (
                  "Select “internal” to include internal topics."
                )}
              </NoneVisible>
            }
          />
        </Panel>
      )}
      <Suspense fallback={null}>
        {dialog === "create" && <CreateTopic onClose={() => setDialog(null)} />}
        {dialog === "import" && <ImportTopics onClose={() => setDialog(null)} />}
      </Suspense>
    </>
  );
}
