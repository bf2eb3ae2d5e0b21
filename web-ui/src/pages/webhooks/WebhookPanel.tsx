import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { deleteWebhook, readWebhook, REFRESH_MS, type Webhook, webhookReader, WEBHOOKS_KEY } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Menu } from "../../design/Menu";
import { Fact, Facts, Panel } from "../../design/Panel";
import { Selected } from "../../design/Selected";
import { Status } from "../../design/Status";
import { taffrail } from "../../format/shell";
import { QueueProblems } from "../queues/QueueProblems";
import { SelectionFacts } from "../queues/SelectionFacts";
import { useQueueActions } from "../queues/useQueueActions";
import { Attempts } from "./Attempts";
import { ChangeWebhook } from "./ChangeWebhook";
import { FailingRecordNote } from "./FailingRecordNote";
import { RotateSecret, SigningSecret } from "./SigningSecret";
import { TargetList } from "./TargetList";

import { useTest } from "./useTest";
import styles from "./Webhooks.module.css";
import { BODIES, targetCounts, webhookStatus } from "./webhookState";

/** One webhook with its actions, and its recent attempts or its targets. */
export function WebhookPanel({ listed }: { listed: Webhook }) {
  const found = useQuery({
    queryKey: [...WEBHOOKS_KEY, listed.group],
    queryFn: ({ signal }) => readWebhook(listed, signal),
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  const webhook = found.isSuccess ? found.data : listed;
  const { topic, name, targets: hasTargets } = webhook;
  const reader = webhookReader(webhook);

  const test = useTest(reader.path);
  const [action, setAction] = useState<"change" | "rotate" | "delete" | null>(null);
  const [secret, setSecret] = useState<string | null>(null);
  const [summary, report] = useState<string | null>(null);
  const close = () => setAction(null);
  const shared = useQueueActions(
    { topic, group: webhook.group, paused: webhook.queue?.paused ?? webhook.state === "paused" },
    reader,
    (webhook.queue?.delayed ?? 0) > 0 || webhook.state === "probing",
    report,
  );
  return (
    <Selected label="Selected webhook">
      <Panel
        title={name}
        actions={
          <>
            <Button isBusy={found.isPending} onClick={() => setAction("change")}>
              Change
            </Button>
            {shared.buttons}
            {!hasTargets && test.button}
            <Menu
              label="Actions"
              items={[
                ...shared.menuItems,
                !hasTargets && { name: "Rotate secret", onSelect: () => setAction("rotate") },
                { name: "Delete webhook", isDanger: true, onSelect: () => setAction("delete") },
              ]}
            />
          </>
        }
      >
        <div className={styles.details}>
          <QueueProblems queue={webhook} />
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
          {webhook.problem !== null && <Status signal={webhookStatus(webhook).signal}>{webhook.problem}</Status>}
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
          {shared.dialogs}
          {summary !== null && <output>{summary}</output>}
        </div>
      </Panel>
      {hasTargets ? <TargetList webhook={webhook} /> : <Attempts of={reader} kept={50} />}
      {action === "change" && (
        <ChangeWebhook webhook={webhook} onClose={close} onDone={() => report("The webhook was saved.")} />
      )}
      {action === "rotate" && <RotateSecret of={reader} onClose={close} onDone={setSecret} />}
      {action === "delete" && (
        <Confirm
          title={`Delete the webhook ${name}?`}
          action="Delete webhook"
          isDanger
          change={deleteWebhook(webhook)}
          command={taffrail("webhook delete", [topic, name])}
          onClose={close}
        >
          {hasTargets && <p>All its targets and their secrets are deleted too.</p>}
        </Confirm>
      )}
      {secret !== null && <SigningSecret name={name} secret={secret} onClose={() => setSecret(null)} />}
    </Selected>
  );
}
