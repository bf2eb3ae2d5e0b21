import { getRouteApi, Link } from "@tanstack/react-router";
import type { MirrorContent, MirrorPage, MirrorSource, MirrorTopic } from "../../api/types";
import { useNow } from "../../app/useNow";
import { Search } from "../../design/Controls";
import { NoneVisible } from "../../design/NoneVisible";
import { Empty, Fact, Facts, PageHead, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { type Signal, Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { grouped } from "../../format/numbers";
import { ago, dateTime, seconds } from "../../format/times";
import { useLive } from "../../live/useLive";
import { PAGE_ROWS, usePagedRows } from "../../live/usePagedRows";
import { ProblemList } from "../overview/ProblemList";
import { mirrorLag, mirrorSignal } from "../topic/mirror";
import styles from "./Mirror.module.css";

const route = getRouteApi("/mirror");
const TICK_MS = 1_000;

const SIGNALS: Record<MirrorContent["state"], Signal> = {
  current: "ok",
  problem: "warn",
  behind: "warn",
  unknown: "off",
  not_copied: "off",
};

const CONTENT_COLUMNS: Column<MirrorContent>[] = [
  {
    key: "name",
    title: "Content",
    width: "200px",
    narrowWidth: "108px",
    wraps: true,
    cell: (row) => <b>{row.name}</b>,
  },
  {
    key: "state",
    title: "State",
    width: "110px",
    narrowWidth: "92px",
    cell: ({ state }) => <Status signal={SIGNALS[state]}>{state.replace("_", " ")}</Status>,
  },
  {
    key: "complete",
    title: "Complete up to",
    hint: "everything that the source had at this time is copied",
    width: "180px",
    narrowWidth: "94px",
    wraps: true,
    cell: ({ state, copiedUpToMs }) =>
      copiedUpToMs == null ? (state === "not_copied" ? "–" : "unknown") : dateTime(copiedUpToMs).slice(0, 19),
  },
  {
    key: "problems",
    title: "Problems",
    width: "minmax(240px, 1fr)",
    wraps: true,
    cell: ({ problems }) => problems.map((each) => <p key={each}>{each}</p>),
  },
];

const TOPIC_COLUMNS: Column<MirrorTopic>[] = [
  {
    key: "name",
    title: "Topic",
    width: "minmax(200px, 1fr)",
    narrowWidth: "122px",
    cell: ({ name }) => (
      <Link to="/topics/$topic/partitions" params={{ topic: name }} className={styles.name} title={name}>
        {name}
      </Link>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "110px",
    narrowWidth: "88px",
    cell: ({ mirror }) => <Status signal={mirrorSignal(mirror)}>{mirror.state}</Status>,
  },
  { key: "partitions", title: "Partitions", width: "80px", numeric: true, cell: (row) => row.partitions },
  {
    key: "records",
    title: "Lag (records)",
    hint: "offsets that were not copied at the last report",
    width: "112px",
    numeric: true,
    cell: ({ mirror }) => (mirror.lagRecords == null ? "unknown" : grouped(mirror.lagRecords)),
  },
  {
    key: "seconds",
    title: "Lag (time)",
    hint: "a failover would lose the records of this period",
    width: "96px",
    narrowWidth: "80px",
    numeric: true,
    cell: ({ mirror }) => (mirror.lagSeconds == null ? "unknown" : seconds(mirror.lagSeconds)),
  },
  {
    key: "problem",
    title: "Problem",
    width: "minmax(240px, 2fr)",
    cell: ({ problem }) => <span title={problem ?? undefined}>{problem}</span>,
  },
];

export function Mirror() {
  const page = useLive<MirrorPage>("mirror", { q: "", offset: 0, limit: PAGE_ROWS });
  if (page.data === undefined) return <Pending of={page} rows={8} />;
  const { sources, addresses, contents, problems, total } = page.data;
  return (
    <>
      <PageHead title="Mirror">{addresses.length > 0 && `from ${addresses.join("; ")}`}</PageHead>
      <div className={styles.page}>
        {problems.length > 0 && <ProblemList problems={problems} isLinked={false} />}
        {sources.length === 0 && (
          <Panel>
            <NoneVisible things="mirrored topics" title="No mirrored topics">
              To copy another cluster into this one, run <code>taffrail mirror run --source HOST:PORT</code>.
            </NoneVisible>
          </Panel>
        )}
        {sources.map((source) => (
          <Source key={source.clusterId} source={source} />
        ))}
        {contents.length > 0 && (
          <Panel title="What is copied" flush>
            <Table
              label="What is copied"
              columns={CONTENT_COLUMNS}
              count={contents.length}
              rowAt={(index) => contents[index]}
            />
          </Panel>
        )}
        {total > 0 && <Topics />}
      </div>
    </>
  );
}

function Source({ source }: { source: MirrorSource }) {
  const nowMs = useNow(TICK_MS);
  return (
    <Panel title="Source" note={`cluster ${source.clusterId}`}>
      <Facts>
        <Fact name="State">
          <Status signal={mirrorSignal(source)}>{source.state}</Status>
        </Fact>
        {source.topics > 0 && (
          <>
            <Fact name="Lag">{mirrorLag(source)}</Fact>
            <Fact name="Last report">{source.reportedMs == null ? "unknown" : ago(source.reportedMs, nowMs)}</Fact>
          </>
        )}
        <Fact name="Mirrored topics">{grouped(source.topics)}</Fact>
        <Fact name="Promoted topics">{grouped(source.promotedTopics)}</Fact>
      </Facts>
    </Panel>
  );
}

function Topics() {
  const { q = "" } = route.useSearch();
  const navigate = route.useNavigate();
  const rows = usePagedRows<MirrorTopic>("mirror", { q });
  const search = (text: string) => void navigate({ search: { q: text || undefined }, replace: true });
  return (
    <Panel
      title="Topics"
      actions={<Search value={q} placeholder="Search topics" width={200} onChange={search} />}
      flush
    >
      <Table
        label="Mirrored topics"
        columns={TOPIC_COLUMNS}
        count={rows.total ?? 0}
        rowAt={rows.rowAt}
        height="max(360px, calc(100vh - 200px))"
        onRange={rows.onRange}
        empty={rows.total === 0 && <Empty title={`No mirrored topic matches “${q}”`} />}
      />
    </Panel>
  );
}
