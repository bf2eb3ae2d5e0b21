import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { INBOUND_KEY, type InboundEndpoint, readEndpoints } from "../../api/inbound";
import { Button } from "../../design/Controls";
import { NoneVisible } from "../../design/NoneVisible";
import { PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { plural } from "../../format/numbers";
import styles from "../webhooks/Webhooks.module.css";
import { activityOf } from "./activityOf";
import { CreateEndpoint, SenderSettings } from "./EndpointDialogs";
import { EndpointPanel } from "./EndpointPanel";
import { senderName } from "./senders";
import { useResults } from "./useResults";

const REFRESH_MS = 3_000;
/** Each row asks every gateway. */
const ACTIVITY_MS = 10_000;

const route = getRouteApi("/inbound");

const COLUMNS: Column<InboundEndpoint>[] = [
  {
    key: "name",
    title: "Endpoint",
    width: "minmax(180px, 2fr)",
    narrowWidth: "112px",
    wraps: true,
    cell: (row) => <b>{row.name}</b>,
  },
  { key: "topic", title: "Topic", width: "minmax(140px, 1fr)", narrowWidth: "112px", cell: (row) => row.topic },
  {
    key: "state",
    title: "State",
    width: "110px",
    narrowWidth: "96px",
    cell: (row) => <State endpoint={row} />,
  },
  { key: "sender", title: "Sender", width: "minmax(140px, 1fr)", cell: (row) => senderName(row.sender) },
  {
    key: "activity",
    title: "Activity",
    hint: "requests since the gateways started",
    width: "minmax(240px, 3fr)",
    cell: (row) =>
      row.problem === null ? <Activity endpoint={row} /> : <span title={row.problem}>{row.problem}</span>,
  },
];

function State({ endpoint }: { endpoint: InboundEndpoint }) {
  const found = useResults(endpoint, ACTIVITY_MS);
  const latest = found.data?.results[0];
  if (endpoint.paused) return <Status signal="off">paused</Status>;
  if (endpoint.state !== "active") return <Status signal="bad">{endpoint.state}</Status>;
  if (failureOf(found) !== null) return <Status signal="off">unknown</Status>;
  if (found.data === undefined) return <span className="soft">…</span>;
  return latest !== undefined && latest.status >= 300 ? (
    <Status signal="warn">last failed</Status>
  ) : (
    <Status signal="ok">active</Status>
  );
}

function Activity({ endpoint }: { endpoint: InboundEndpoint }) {
  const found = useResults(endpoint, ACTIVITY_MS);
  if (failureOf(found) !== null) return <span className="soft">unknown</span>;
  const text = found.data === undefined ? "…" : activityOf(found.data, found.dataUpdatedAt);
  return <span title={text}>{text}</span>;
}

/** The inbound endpoints of all topics that the user may describe. */
export function Inbound() {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const [isCreating, setCreating] = useState(false);
  const [fresh, setFresh] = useState<InboundEndpoint | null>(null);
  const found = useQuery({
    queryKey: INBOUND_KEY,
    queryFn: ({ signal }) => readEndpoints(signal),
    refetchInterval: REFRESH_MS,
  });
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const endpoints = found.data;
  const blocked = endpoints.filter((each) => each.state === "blocked").length;
  const chosen = endpoints.find(({ topic, name }) => topic === search.topic && name === search.name);

  return (
    <>
      <PageHead
        title="Inbound"
        actions={
          <Button look="primary" onClick={() => setCreating(true)}>
            Create endpoint
          </Button>
        }
      >
        {plural(endpoints.length, "endpoint")}
        {blocked > 0 && ` · ${blocked} blocked`}
      </PageHead>
      <div className={styles.page}>
        <Panel flush>
          <ListTable
            label="Inbound endpoints"
            columns={COLUMNS}
            rows={endpoints}
            keyOf={(row) => row.url}
            textOf={({ name, topic, sender, state }) => `${name} ${topic} ${senderName(sender)} ${state}`}
            onRow={({ topic, name }) => void navigate({ search: { topic, name }, resetScroll: false })}
            isMarked={(row) => row === chosen}
            empty={
              <NoneVisible things="inbound endpoints" title="No inbound endpoints yet">
                An endpoint gives a topic a URL for the webhooks of GitHub, Stripe or another sender.
              </NoneVisible>
            }
          />
        </Panel>
        {chosen !== undefined && <EndpointPanel key={chosen.url} endpoint={chosen} onSecret={setFresh} />}
      </div>
      {isCreating && (
        <CreateEndpoint
          onClose={() => setCreating(false)}
          onDone={(endpoint) => {
            setFresh(endpoint);
            void navigate({ search: { topic: endpoint.topic, name: endpoint.name } });
          }}
        />
      )}
      {fresh !== null && <SenderSettings endpoint={fresh} onClose={() => setFresh(null)} />}
    </>
  );
}
