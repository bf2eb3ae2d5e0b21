import { useState } from "react";
import { deleteWebhook, type Webhook, webhookReader } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Menu } from "../../design/Menu";
import { Fact, Facts, Panel } from "../../design/Panel";
import { Selected } from "../../design/Selected";
import { Status } from "../../design/Status";
import { taffrail } from "../../format/shell";
import { DeadLetterList } from "../queues/DeadLetterList";
import { SelectionFacts } from "../queues/SelectionFacts";
import { LookUpRecord } from "../support/LookUpRecord";
import { ReplaySince } from "../support/ReplaySince";
import { Attempts } from "./Attempts";
import { ChangeWebhook } from "./ChangeWebhook";
import { FailingRecordNote } from "./FailingRecordNote";
import { RotateSecret, SigningSecret } from "./SigningSecret";
import { TargetList } from "./TargetList";
import { useRefresh } from "./useRefresh";
import { useTest } from "./useTest";
import styles from "./Webhooks.module.css";
import { BODIES, targetCounts, webhookSignal } from "./webhookState";

/** One webhook with its actions, and its recent attempts or its targets. */
export function WebhookPanel({ webhook }: { webhook: Webhook }) {
  const { topic, name, targets: hasTargets } = webhook;
  const reader = webhookReader(webhook);
  const refresh = useRefresh();
  const test = useTest(reader.path);
  const [action, setAction] = useState<"change" | "list" | "lookUp" | "replay" | "rotate" | "delete" | null>(null);
  const [secret, setSecret] = useState<string | null>(null);
  const [summary, setSummary] = useState<string | null>(null);
  const close = () => setAction(null);
  const report = (words: string) => {
    setSummary(words);
    refresh();
  };
  return (
    <Selected label="Selected webhook">
      <Panel
        title={name}
        actions={
          <>
            <Button onClick={() => setAction("change")}>Change</Button>
            <Button onClick={() => setAction("lookUp")}>Look up record</Button>
            <Button onClick={() => setAction("list")}>Dead letters</Button>
            {!hasTargets && test.button}
            <Menu
              label="Actions"
              items={[
                { name: "Send again since …", onSelect: () => setAction("replay") },
                !hasTargets && { name: "Rotate secret", onSelect: () => setAction("rotate") },
                { name: "Delete webhook", isDanger: true, onSelect: () => setAction("delete") },
              ]}
            />
          </>
        }
      >
        <div className={styles.details}>
          <Facts>
            {hasTargets ? (
              <Fact name="Targets">{targetCounts(webhook)}</Fact>
            ) : (
              <>
                <Fact name="URL">{webhook.url}</Fact>
                <Fact name="Headers">{webhook.header_names.join(", ") || "none"}</Fact>
              </>
            )}
            <Fact name="Body">{BODIES[webhook.body]}</Fact>
            <SelectionFacts of={webhook} />
            <Fact name="Group">{webhook.group}</Fact>
            <Fact name="Creator">{webhook.creator}</Fact>
            <Fact name="Concurrency">{webhook.concurrency}</Fact>
            <Fact name="Gateway">{webhook.gateway ?? "none"}</Fact>
          </Facts>
          {webhook.problem !== null && <Status signal={webhookSignal(webhook)}>{webhook.problem}</Status>}
          {webhook.warning != null && <Status signal="warn">{webhook.warning}</Status>}
          <FailingRecordNote
            path={reader.path}
            record={webhook.failing_record}
            commandFor={({ partition, offset }) =>
              taffrail("webhook skip", [topic, name, String(partition), String(offset)])
            }
            onDone={report}
          />
          {test.result}
          {summary !== null && <output>{summary}</output>}
        </div>
      </Panel>
      {hasTargets ? <TargetList webhook={webhook} /> : <Attempts of={reader} kept={50} />}
      {action === "change" && (
        <ChangeWebhook webhook={webhook} onClose={close} onDone={() => report("The webhook was saved.")} />
      )}
      {action === "list" && <DeadLetterList queue={webhook} onClose={close} />}
      {action === "lookUp" && <LookUpRecord reader={reader} onClose={close} />}
      {action === "replay" && <ReplaySince of={reader} onClose={close} onDone={report} />}
      {action === "rotate" && <RotateSecret of={reader} onClose={close} onDone={setSecret} />}
      {action === "delete" && (
        <Confirm
          title={`Delete the webhook ${name}?`}
          action="Delete webhook"
          isDanger
          change={deleteWebhook(webhook)}
          command={taffrail("webhook delete", [topic, name])}
          onClose={close}
          onDone={refresh}
        >
          {hasTargets && <p>All its targets and their secrets are deleted too.</p>}
        </Confirm>
      )}
      {secret !== null && <SigningSecret name={name} secret={secret} onClose={() => setSecret(null)} />}
    </Selected>
  );
}
