import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { readTargets, type Target, TARGET_STATES, type TargetQuery } from "../../api/targets";
import { REFRESH_MS, type Webhook, WEBHOOKS_KEY } from "../../api/webhooks";
import { Button, Search, Segmented } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { SigningSecret } from "./SigningSecret";
import { CreateTarget } from "./TargetDialogs";
import { TargetPanel } from "./TargetPanel";
import styles from "./Webhooks.module.css";
import { targetSignal } from "./webhookState";

const HEIGHT_PX = 310;

const route = getRouteApi("/webhooks");

const soft = (text: string | null) => (
  <span className="soft" title={text ?? undefined}>
    {text}
  </span>
);

const COLUMNS: Column<Target>[] = [
  {
    key: "key",
    title: "Key",
    width: "minmax(160px, 1fr)",
    narrowWidth: "160px",
    cell: (row) => (
      <b className={styles.key} title={row.key}>
        {row.key}
      </b>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "90px",
    narrowWidth: "90px",
    cell: (row) => <Status signal={targetSignal(row)}>{row.state}</Status>,
  },
  { key: "url", title: "URL", width: "minmax(200px, 1fr)", cell: (row) => soft(row.url) },
  { key: "problem", title: "Problem", width: "minmax(160px, 1fr)", cell: (row) => soft(row.problem) },
];

/** The targets of a webhook, a page at a time, and the selected one. */
export function TargetList({ webhook }: { webhook: Webhook }) {
  const { key } = route.useSearch();
  const navigate = route.useNavigate();
  const [query, setQuery] = useState<Omit<TargetQuery, "after">>({ prefix: "", state: "" });
  /** The `after` of each page up to the current one. */
  const [starts, setStarts] = useState<string[]>([]);
  const [isCreating, setCreating] = useState(false);
  const [created, setCreated] = useState<{ key: string; secret: string } | null>(null);
  const request = { ...query, after: starts.at(-1) ?? "" };
  const found = useQuery({
    queryKey: [...WEBHOOKS_KEY, webhook.group, "targets", request],
    queryFn: ({ signal }) => readTargets(webhook, request, signal),
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  const search = (change: Partial<TargetQuery>) => {
    setQuery({ ...query, ...change });
    setStarts([]);
  };
  const select = (chosen?: string) =>
    void navigate({
      search: { topic: webhook.topic, name: webhook.name, ...(chosen !== undefined && { key: chosen }) },
      resetScroll: false,
    });
  const page = failureOf(found) === null ? found.data : undefined;
  const next = page?.next ?? null;
  const isEverything = request.prefix === "" && request.state === "" && request.after === "";
  return (
    <>
      <Panel
        title="Targets"
        flush
        actions={
          <>
            <Search placeholder="Key starts with" value={query.prefix} onChange={(prefix) => search({ prefix })} />
            <Segmented
              label="State"
              value={query.state}
              options={["", ...TARGET_STATES]}
              names={{ "": "all" }}
              onChange={(state) => search({ state })}
            />
            <Button onClick={() => setCreating(true)}>Create target</Button>
          </>
        }
      >
        {page === undefined ? (
          <Pending of={found} rows={11} />
        ) : (
          <Table
            key={JSON.stringify(request)}
            label="Targets"
            columns={COLUMNS}
            height={HEIGHT_PX}
            count={page.targets.length}
            rowAt={(index) => page.targets[index]}
            keyAt={(index) => page.targets[index]?.key ?? index}
            onRow={(row) => select(row.key)}
            isMarked={(row) => row.key === key}
            empty={
              isEverything ? (
                <Empty title="No targets yet">A record whose key has no target is finished without a delivery.</Empty>
              ) : (
                <Empty
                  title={starts.length === 0 && next === null ? "No target matches" : "No target on this page matches"}
                />
              )
            }
          />
        )}
        <nav className={styles.pages} aria-label="Pages of targets">
          <span className="soft">
            Page {starts.length + 1}
            {page !== undefined && `${next === null ? ", the last" : ""}: ${plural(page.targets.length, "target")}`}
          </span>
          <Button
            repeats
            disabledBecause={starts.length === 0 && "First page"}
            onClick={() => setStarts(starts.slice(0, -1))}
          >
            Previous
          </Button>
          <Button repeats disabledBecause={next === null && "Last page"} onClick={() => setStarts([...starts, next!])}>
            Next
          </Button>
        </nav>
      </Panel>
      {key !== undefined && <TargetPanel key={key} webhook={webhook} targetKey={key} onDeleted={() => select()} />}
      {isCreating && (
        <CreateTarget
          webhook={webhook}
          onClose={() => setCreating(false)}
          onDone={(target) => {
            setCreated(target);
            select(target.key);
          }}
        />
      )}
      {created !== null && (
        <SigningSecret name={created.key} secret={created.secret} onClose={() => setCreated(null)} />
      )}
    </>
  );
}
