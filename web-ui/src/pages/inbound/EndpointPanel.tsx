import { useState } from "react";
import { deleteEndpoint, type InboundEndpoint, type InboundResult } from "../../api/inbound";
import { Confirm } from "../../design/Confirm";
import { Button, Code } from "../../design/Controls";
import { Empty, Fact, Facts, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Selected } from "../../design/Selected";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { count } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { clockMs, dateTime } from "../../format/times";
import styles from "../webhooks/Webhooks.module.css";
import { ChangeEndpoint } from "./ChangeEndpoint";
import { ChangeSecret } from "./EndpointDialogs";
import { hasSecretUrl, resultSignal } from "./senders";
import { useResults } from "./useResults";

const text = (value: string | null) => <span title={value ?? undefined}>{value}</span>;

const COLUMNS: Column<InboundResult>[] = [
  {
    key: "time",
    title: "Time",
    width: "120px",
    cell: (row) => <span title={dateTime(Date.parse(row.time))}>{clockMs(Date.parse(row.time))}</span>,
  },
  {
    key: "outcome",
    title: "Outcome",
    width: "170px",
    cell: (row) => <Status signal={resultSignal(row)}>{`${row.status} ${row.outcome.replace("_", " ")}`}</Status>,
  },
  { key: "type", title: "Event", width: "minmax(120px, 1fr)", cell: (row) => text(row.event_type) },
  { key: "id", title: "Delivery id", width: "minmax(120px, 1fr)", cell: (row) => text(row.delivery_id) },
  { key: "reason", title: "Reason", width: "minmax(240px, 3fr)", cell: (row) => text(row.reason) },
];

/** One endpoint, with its URL and its recent results. */
export function EndpointPanel({
  endpoint,
  onSecret,
}: {
  endpoint: InboundEndpoint;
  onSecret: (withSecret: InboundEndpoint) => void;
}) {
  const { topic, name } = endpoint;
  const found = useResults(endpoint);
  const [dialog, setDialog] = useState<"change" | "secret" | "delete" | null>(null);
  const [chosen, setChosen] = useState<InboundResult | null>(null);
  const results = found.data?.results;
  const silent = found.data?.silent_gateways ?? [];
  // The table cuts off a long reason.
  const explained = chosen ?? results?.[0];
  return (
    <Selected label="Selected endpoint">
      <Panel
        title={name}
        actions={
          <>
            <Button onClick={() => setDialog("change")}>Change</Button>
            <Button onClick={() => setDialog("secret")}>Change secret</Button>
            <Button onClick={() => setDialog("delete")}>Delete endpoint</Button>
          </>
        }
      >
        <div className={styles.details}>
          <Code text={endpoint.url} label="URL" />
          {hasSecretUrl(endpoint.sender) && (
            <p className="soft">The sender's URL also has the secret, which is shown only when it is new.</p>
          )}
          <Facts>
            <Fact name="Creator">{endpoint.creator}</Fact>
            <Fact name="Delivery id">{endpoint.id_from ?? "none"}</Fact>
            <Fact name="Key">{endpoint.key_from ?? "none"}</Fact>
            <Fact name="Rate limit">{count(endpoint.rate_max)}/s</Fact>
          </Facts>
          {endpoint.problem !== null && <Status signal="bad">{endpoint.problem}</Status>}
          {endpoint.warning !== null && <Status signal="warn">{endpoint.warning}</Status>}
          {silent.length > 0 && <Status signal="warn">The results of gateways {silent.join(", ")} are missing.</Status>}
          {explained?.reason != null && (
            <Status signal={resultSignal(explained)}>
              {dateTime(Date.parse(explained.time))}, from {explained.address}: {explained.reason}
            </Status>
          )}
        </div>
      </Panel>
      {results === undefined || failureOf(found) !== null ? (
        <Pending of={found} rows={4} />
      ) : (
        <Panel title="Recent results" note="the last 20 of each outcome at each gateway" flush>
          <Table
            label={`Results of ${name}`}
            columns={COLUMNS}
            count={results.length}
            rowAt={(index) => results[index]}
            onRow={setChosen}
            empty={<Empty title="No requests since the gateways started" />}
          />
        </Panel>
      )}
      {dialog === "secret" && (
        <ChangeSecret
          endpoint={endpoint}
          onClose={() => setDialog(null)}
          onDone={(changed) => changed.secret !== undefined && onSecret(changed)}
        />
      )}
      {dialog === "delete" && (
        <Confirm
          title={`Delete inbound endpoint ${name}`}
          onClose={() => setDialog(null)}
          action="Delete endpoint"
          change={deleteEndpoint(endpoint)}
          command={taffrail("inbound delete", [topic, name])}

          isDanger
        />
      )}
      {dialog === "change" && <ChangeEndpoint endpoint={endpoint} onClose={() => setDialog(null)} />}
    </Selected>
  );
}
