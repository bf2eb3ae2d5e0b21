import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { type CreatedWebhook, readWebhooks, REFRESH_MS, type Webhook, WEBHOOKS_KEY } from "../../api/webhooks";
import { Button } from "../../design/Controls";
import { PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { count, plural, upTo } from "../../format/numbers";
import { problemsOfQueue, useProblems } from "../overview/useProblems";
import { CreateWebhook } from "./CreateWebhook";
import { SigningSecret } from "./SigningSecret";
import { WebhookPanel } from "./WebhookPanel";
import styles from "./Webhooks.module.css";
import { isFailing, pending, targetCounts, webhookStatus } from "./webhookState";
import { NoneVisible } from "../../design/NoneVisible";

const route = getRouteApi("/webhooks");

type Row = Webhook & { status: ReturnType<typeof webhookStatus> };

const COLUMNS: Column<Row>[] = [
  {
    key: "name",
    title: "Webhook",
    width: "minmax(150px, 2fr)",
    narrowWidth: "112px",
    wraps: true,
    cell: (row) => <b>{row.name}</b>,
  },
  { key: "topic", title: "Topic", width: "minmax(110px, 1fr)", cell: (row) => row.topic },
  {
    key: "state",
    title: "State",
    width: "116px",
    narrowWidth: "96px",
    cell: ({ status }) => <Status signal={status.signal}>{status.words}</Status>,
  },
  {
    key: "pending",
    title: "Pending",
    width: "90px",
    narrowWidth: "72px",
    numeric: true,
    cell: (row) => count(pending(row)),
  },
  { key: "delivered", title: "Delivered", width: "90px", numeric: true, cell: (row) => count(row.queue?.accepted) },
  {
    key: "dead",
    title: "Dead letters",
    hint: "dead letters that have not been resent; open them for the exact number",
    width: "90px",
    numeric: true,
    cell: (row) => upTo(row.queue?.dead_letters_waiting),
  },
  {
    key: "url",
    title: "Sends to",
    width: "minmax(180px, 2fr)",
    cell: (row) => (
      <span className="soft" title={row.url ?? targetCounts(row)}>
        {row.url ?? targetCounts(row)}
      </span>
    ),
  },
];

/** The webhooks of all topics that the user may describe. */
export function Webhooks() {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const [isCreating, setCreating] = useState(false);
  const [created, setCreated] = useState<CreatedWebhook | null>(null);
  const found = useQuery({
    queryKey: WEBHOOKS_KEY,
    queryFn: ({ signal }) => readWebhooks(signal),
    refetchInterval: REFRESH_MS,
  });
  const problems = useProblems();
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const webhooks = found.data.map((each) => ({
    ...each,
    status: webhookStatus(each, problemsOfQueue(problems, each)),
  }));
  const failing = webhooks.filter(isFailing).length;
  const chosen = webhooks.find(({ topic, name }) => topic === search.topic && name === search.name);
  return (
    <>
      <PageHead
        title="Webhooks"
        actions={
          <Button look="primary" onClick={() => setCreating(true)}>
            Create webhook
          </Button>
        }
      >
        {plural(webhooks.length, "webhook")}
        {failing > 0 && ` · ${failing} failing`}
      </PageHead>
      <div className={styles.page}>
        <Panel flush>
          <ListTable
            label="Webhooks"
            columns={COLUMNS}
            rows={webhooks}
            keyOf={(row) => row.group}
            textOf={({ name, topic, status, url }) => `${name} ${topic} ${status.words} ${url ?? ""}`}
            onRow={({ topic, name }) => void navigate({ search: { topic, name }, resetScroll: false })}
            isMarked={(row) => row === chosen}
            empty={
              <NoneVisible things="webhooks" title="No webhooks yet">
                A webhook sends each record of a topic to a URL. Before you create one, add its host to{" "}
                <code>taffrail.gateway.webhook-targets</code>.
              </NoneVisible>
            }
          />
        </Panel>
        {chosen !== undefined && <WebhookPanel key={chosen.group} listed={chosen} />}
      </div>
      {isCreating && (
        <CreateWebhook
          onClose={() => setCreating(false)}
          onDone={(webhook) => {
            setCreated(webhook);

            void navigate({ search: { topic: webhook.topic, name: webhook.name }, resetScroll: false });
          }}
        />
      )}
      {created?.secret !== undefined && (
        <SigningSecret name={created.name} secret={created.secret} onClose={() => setCreated(null)} />
      )}
    </>
  );
}
