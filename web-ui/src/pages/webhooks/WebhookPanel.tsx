import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAction } from "../../api/useAction";
import {
  type Attempt,
  type FailingRecord,
  readAttempts,
  skipRecord,
  testWebhook,
  type Webhook,
} from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Empty, Fact, Facts, Panel, ProblemNote } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { taffrail } from "../../format/shell";
import { clockMs, dateTime, milliseconds } from "../../format/times";
import { DeadLetterList } from "../queues/DeadLetterList";
import styles from "./Webhooks.module.css";
import { attemptSignal, resultOf, webhookSignal } from "./webhookState";

const REFRESH_MS = 3_000;

const COLUMNS: Column<Attempt>[] = [
  {
    key: "time",
    title: "Time",
    width: "120px",
    cell: (row) => <span title={dateTime(Date.parse(row.time))}>{clockMs(Date.parse(row.time))}</span>,
  },
  { key: "partition", title: "Partition", width: "80px", numeric: true, cell: (row) => row.partition },
  { key: "offset", title: "Offset", width: "100px", numeric: true, cell: (row) => row.offset ?? "test" },
  {
    key: "outcome",
    title: "Outcome",
    width: "130px",
    cell: (row) => <Status signal={attemptSignal(row)}>{row.outcome}</Status>,
  },
  { key: "duration", title: "Duration", width: "90px", numeric: true, cell: (row) => milliseconds(row.duration_ms) },
  {
    key: "result",
    title: "Response",
    width: "minmax(240px, 1fr)",
    cell: (row) => <span title={resultOf(row)}>{resultOf(row)}</span>,
  },
];

/** One webhook, with a test button and its recent attempts. */
export function WebhookPanel({ webhook }: { webhook: Webhook }) {
  const found = useQuery({
    queryKey: ["webhooks", webhook.group],
    queryFn: ({ signal }) => readAttempts(webhook, signal),
    refetchInterval: REFRESH_MS,
  });
  const test = useAction(() => testWebhook(webhook).finally(() => void found.refetch()));
  const [isListing, setListing] = useState(false);
  // The dialog keeps its record when another one starts to fail.
  const [skipped, setSkipped] = useState<FailingRecord | null>(null);
  const failing = webhook.failing_record;
  const attempts = found.data;
  return (
    <>
      <Panel
        title={webhook.name}
        actions={
          <>
            <Button onClick={() => setListing(true)}>Dead letters</Button>
            <Button disabled={test.isRunning} onClick={() => test.run()}>
              {test.isRunning ? "Sending …" : "Send test"}
            </Button>
          </>
        }
      >
        <div className={styles.details}>
          <Facts>
            <Fact name="Group">{webhook.group}</Fact>
            <Fact name="Creator">{webhook.creator}</Fact>
            <Fact name="Concurrency">{webhook.concurrency}</Fact>
            <Fact name="Gateway">{webhook.gateway ?? "none"}</Fact>
          </Facts>
          {webhook.problem !== null && <Status signal={webhookSignal(webhook)}>{webhook.problem}</Status>}
          {webhook.warning != null && <Status signal="warn">{webhook.warning}</Status>}
          {failing != null && (
            <p>
              Offset {failing.offset} of partition {failing.partition} has failed since{" "}
              {dateTime(Date.parse(failing.since))}. <Button onClick={() => setSkipped(failing)}>Skip record</Button>
            </p>
          )}
          {test.problem !== null && <ProblemNote problem={test.problem} />}
          {test.result !== undefined && (
            <output>
              <Status signal={attemptSignal(test.result)}>Test request: {resultOf(test.result)}</Status>
            </output>
          )}
        </div>
      </Panel>
      {skipped !== null && (
        <Confirm
          title={`Skip offset ${skipped.offset} of partition ${skipped.partition}`}
          action="Move to dead letters"
          change={skipRecord(webhook, skipped)}
          command={taffrail("webhook skip", [
            webhook.topic,
            webhook.name,
            String(skipped.partition),
            String(skipped.offset),
          ])}
          onClose={() => setSkipped(null)}
        >
          <p>Later records with its key are then delivered. You can resend it from the dead letters.</p>
        </Confirm>
      )}
      {isListing && <DeadLetterList queue={webhook} onClose={() => setListing(false)} />}
      {attempts === undefined || failureOf(found) !== null ? (
        <Pending of={found} rows={4} />
      ) : (
        <Panel title="Recent attempts" note="the last 50 successes and 50 failures" flush>
          <Table
            label={`Attempts of ${webhook.name}`}
            columns={COLUMNS}
            count={attempts.length}
            rowAt={(index) => attempts[index]}
            empty={<Empty title="No attempts since this gateway took over" />}
          />
        </Panel>
      )}
    </>
  );
}
