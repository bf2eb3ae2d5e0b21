import { getRouteApi, Link, Outlet, useLocation, useMatchRoute } from "@tanstack/react-router";
import { createContext, lazy, Suspense, useContext, useEffect, useRef, useState } from "react";
import { deleteTopic } from "../../api/admin";
import { recreated } from "../../api/plan";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { useNow } from "../../app/useNow";
import { Confirm, LOADING } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Menu } from "../../design/Menu";
import { Fact, Facts } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Shape, Status, Tag } from "../../design/Status";
import { bytes, bytesPerSecond, perSecond, plural } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { ago, seconds } from "../../format/times";
import { useLive } from "../../live/useLive";
import { useSession } from "../../session/session";
import { topicSignal } from "../topics/topicSignal";
import { AddPartitions } from "./AddPartitions";
import { compactionOf, compactionWords, dirtyShare } from "./compaction";
import { heldSummary, holdsEverything } from "./holders";
import { kept } from "./kept";
import { mirrorLag, mirrorSignal } from "./mirror";
import { PendingCount } from "./PendingCount";
import { RecordCount } from "./RecordCount";
import styles from "./Topic.module.css";

const ProduceDialog = lazy(() =>
  import("../playground/ProduceDialog").then((module) => ({ default: module.ProduceDialog })),
);
const CreateTopic = lazy(() => import("../topics/CreateTopic").then((module) => ({ default: module.CreateTopic })));
const EraseKeys = lazy(() => import("./EraseKeys").then((module) => ({ default: module.EraseKeys })));
const ImportCsv = lazy(() => import("../csv/ImportCsv").then((module) => ({ default: module.ImportCsv })));
const ImportJson = lazy(() => import("../csv/ImportJson").then((module) => ({ default: module.ImportJson })));
const PurgeTopic = lazy(() => import("./PurgeTopic").then((module) => ({ default: module.PurgeTopic })));

const TICK_MS = 10_000;
const route = getRouteApi("/topics/$topic");
const TABS = [
  { to: "/topics/$topic/records", name: "Records" },
  { to: "/topics/$topic/partitions", name: "Partitions" },
  { to: "/topics/$topic/table", name: "Table" },
  { to: "/topics/$topic/groups", name: "Groups" },
  { to: "/topics/$topic/scheduled", name: "Scheduled" },
  { to: "/topics/$topic/keys", name: "Keys" },
  { to: "/topics/$topic/schema", name: "Schema" },
  { to: "/topics/$topic/config", name: "Config" },
] as const;

const TopicContext = createContext<TopicDetail | null>(null);

/** The topic that the tabs display. */
export function useTopic(): TopicDetail {
  const topic = useContext(TopicContext);
  if (topic === null) throw new Error("there is no topic around this part: it belongs below TopicPage");
  return topic;
}

export function TopicPage() {
  const { topic: name } = route.useParams();
  const topic = useLive<TopicDetail>("topic", { name });
  return topic.data === undefined ? (
    <Pending of={topic} rows={12} />
  ) : (
    <ExistingTopic key={topic.data.id} about={topic.data} />
  );
}

/** Unmounts, with its dialogs, when the topic is deleted or recreated. */
function ExistingTopic({ about }: { about: TopicDetail }) {
  const { name } = about;
  const { createsTopics, isRestricted } = useSession();
  const nowMs = useNow(TICK_MS);
  const navigate = route.useNavigate();
  const showsRecords = useMatchRoute()({ to: "/topics/$topic/records" }) !== false;
  const [dialog, setDialog] = useState<
    "copy" | "csv" | "delete" | "erase" | "grow" | "json" | "produce" | "purge" | null
  >(null);
  const compaction = compactionOf(Object.values(about.partitionsById));
  const may = (operation: string) => about.allowed.includes(operation);
  const { mirror } = about;
  const tabs = useRef<HTMLElement>(null);
  const path = useLocation({ select: (location) => location.pathname });
  // On a phone, the last tabs are beyond the edge.
  useEffect(() => {
    const selected = tabs.current?.querySelector('[aria-current="page"]');
    if (tabs.current == null || selected == null) return;
    const beyondPx = selected.getBoundingClientRect().right - tabs.current.getBoundingClientRect().right;
    tabs.current.scrollLeft += Math.ceil(beyondPx);
  }, [path]); // oxlint-disable-line react-hooks/exhaustive-deps
  const mayChange = (operation: string) => mirror == null && may(operation);
  return (
    <>
      <div className={styles.head}>
        <h1 className={styles.title}>
          <Shape signal={topicSignal(about)} size={13} />
          {about.name}
        </h1>
        <p>
          {about.internal && <Tag>internal</Tag>}
          {mirror != null && <Tag>mirrored</Tag>}
          <RecordCount topic={about} />
          <span>
            {plural(about.partitions, "partition")}, {plural(about.replicationFactor, "replica")} each
          </span>
          <span>{mirror == null ? kept(about) : "read-only until taffrail mirror promote"}</span>
        </p>
        {!about.internal && (
          <div className={styles.actions}>
            {mayChange("WRITE") && <Button onClick={() => setDialog("produce")}>Produce</Button>}
            <Menu
              label="Actions"
              items={[
                mayChange("WRITE") && { name: "Import CSV", onSelect: () => setDialog("csv") },
                mayChange("WRITE") && {
                  name: "Import saved records",
                  hint: "Import a file from Save JSON",
                  onSelect: () => setDialog("json"),
                },
                mayChange("WRITE") && {
                  name: "Trace a record",
                  onSelect: () => void navigate({ to: "/follow", search: { topic: name } }),
                },
                mayChange("ALTER") && { name: "Add partitions", onSelect: () => setDialog("grow") },
                createsTopics && {
                  name: "Create similar",
                  hint: "Create a topic with the same partitions, replicas and settings",
                  onSelect: () => setDialog("copy"),
                },
                mayChange("DELETE") && { name: "Delete records", isDanger: true, onSelect: () => setDialog("purge") },
                mayChange("DELETE") && { name: "Erase keys", isDanger: true, onSelect: () => setDialog("erase") },
                may("DELETE") && { name: "Delete topic", isDanger: true, onSelect: () => setDialog("delete") },
              ]}
            />
          </div>
        )}
      </div>
      <div className={styles.facts} data-yields={showsRecords}>
        <Facts>
          {mirror != null && (
            <>
              <Fact name="Mirror" title={`Source: ${mirror.source}`}>
                <Link to="/mirror">
                  <Status signal={mirrorSignal(mirror)}>{mirror.state}</Status>
                </Link>
              </Fact>
              <Fact name="Mirror lag">{mirrorLag(mirror)}</Fact>
            </>
          )}
          <Fact name="Records in">{perSecond(about.recordsInPerS)}</Fact>
          <Fact name="Bytes in">{bytesPerSecond(about.bytesInPerS)}</Fact>
          <Fact name={about.remoteBytes == null ? "Size" : "Local size"}>
            {about.offline > 0 ? "unknown" : bytes(about.sizeBytes)}
          </Fact>
          {about.remoteBytes != null && (
            <Fact name="Remote size" title="In object storage, including uploaded records that are still local">
              {bytes(about.remoteBytes)}
            </Fact>
          )}
          {about.hold != null && about.hold.holders.length > 0 && (
            <Fact name="Held beyond retention">
              <Link to="/topics/$topic/groups" params={{ topic: name }}>
                {about.hold.holders.some(holdsEverything) ? (
                  <Status signal="warn">{heldSummary(about.hold.holders)}</Status>
                ) : (
                  heldSummary(about.hold.holders)
                )}
              </Link>
            </Fact>
          )}
          <Fact name="Under-replicated">{about.underReplicated}</Fact>
          <Fact name="Offline">{about.offline}</Fact>
          {compaction !== null && (
            <>
              <Fact name="Not compacted" title={compactionWords(compaction)}>
                {compaction.failure == null ? (
                  dirtyShare(compaction)
                ) : (
                  <Status signal="warn">{dirtyShare(compaction)}</Status>
                )}
              </Fact>
              <Fact name="Saved by compaction">{bytes(compaction.savedBytes)}</Fact>
              <Fact name="Last compaction">
                {compaction.compactedMs == null ? "never" : ago(compaction.compactedMs, nowMs)}
              </Fact>
            </>
          )}
          {about.worstLag !== null && about.worstLag !== undefined && (
            <Fact name="Highest consumer lag" title={plural(about.worstLag.records, "record")}>
              <Link to="/groups/$group" params={{ group: about.worstLag.group }}>
                {about.worstLag.group}
              </Link>{" "}
              {seconds(about.worstLag.seconds)}
            </Fact>
          )}
        </Facts>
      </div>
      <nav ref={tabs} className={styles.tabs} aria-label={`Views of ${name}`}>
        {TABS.filter((tab) => tab.name !== "Table" || about.cleanupPolicy.includes("compact")).map((tab) => (
          <Link
            key={tab.to}
            to={tab.to}
            params={{ topic: name }}
            activeOptions={{ includeSearch: false }}
            activeProps={{ "aria-current": "page" }}
          >
            {tab.name}
            {tab.name === "Scheduled" && !about.internal && may("READ") && <PendingCount topic={about} />}
            {tab.name === "Groups" &&
              (Object.keys(about.groups).length > 0 || (about.groupsComplete !== false && isRestricted !== true)) && (
                <small>{Object.keys(about.groups).length}</small>
              )}
          </Link>
        ))}
      </nav>
      <TopicContext value={about}>
        <Outlet />
      </TopicContext>
      <Suspense fallback={null}>
        {dialog === "produce" && <ProduceDialog topic={name} onClose={() => setDialog(null)} />}
        {dialog === "csv" && <ImportCsv topic={about} onClose={() => setDialog(null)} />}
        {dialog === "json" && <ImportJson topic={about} onClose={() => setDialog(null)} />}
        {dialog === "copy" && <CreateTopic like={name} onClose={() => setDialog(null)} />}
        {dialog === "erase" && <EraseKeys topic={about} onClose={() => setDialog(null)} />}
        {dialog === "purge" && <PurgeTopic topic={about} onClose={() => setDialog(null)} />}
      </Suspense>
      {dialog === "grow" && <AddPartitions topic={about} onClose={() => setDialog(null)} />}
      {dialog === "delete" && <DeleteTopic topic={about} onClose={() => setDialog(null)} />}
    </>
  );
}

function DeleteTopic({ topic, onClose }: { topic: TopicDetail; onClose: () => void }) {
  const clusterId = useClusterId();
  const navigate = route.useNavigate();
  const [typed, setTyped] = useState("");
  return (
    <Confirm
      title={`Delete ${topic.name}?`}
      onClose={onClose}
      action="Delete topic"
      isDanger
      change={clusterId === undefined ? LOADING : deleteTopic(clusterId, topic.name)}
      isConfirmed={typed === topic.name}
      mismatch={(plan) => recreated(topic, plan)}
      command={taffrail("topic delete", [topic.name])}
      onDone={() => navigate({ to: "/topics" })}
    >
      <label className={styles.typed}>
        Type the topic name to confirm
        <input
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          spellCheck={false}
          autoComplete="off"
          placeholder={topic.name}
        />
      </label>
    </Confirm>
  );
}
