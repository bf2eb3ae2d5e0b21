import { useState } from "react";
import type { Plan } from "../../api/plan";
import { changeWebhook, type Webhook } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { NumberField } from "../../design/Controls";
import { numberIn } from "../../format/numbers";
import { otherSettings } from "../queues/selection";
import { useEditedSettings } from "../topics/useEditedSettings";
import { useWebhookFields } from "./useWebhookFields";
import { webhookCommand } from "./webhookCommand";

export function ChangeWebhook({
  webhook,
  onClose,
  onDone,
}: {
  webhook: Webhook;
  onClose: () => void;
  onDone: () => void;
}) {
  const [shownUrl] = useState(webhook.url);
  const { change, fields } = useWebhookFields(webhook.targets, webhook);
  const { changes: configs, field } = useEditedSettings(otherSettings(webhook.queue?.configs));
  const [shownConcurrency] = useState(String(webhook.concurrency));
  const [typedConcurrency, setConcurrency] = useState(shownConcurrency);
  const concurrency = numberIn(typedConcurrency, 1);
  const more = {
    ...(configs !== null && Object.keys(configs).length > 0 && { configs }),
    ...(concurrency !== null && typedConcurrency !== shownConcurrency && { concurrency }),
  };
  // The request always has the URL, and would undo another user's change of it.
  const mismatch = ({ targets }: Plan) => {
    if (targets[0]?.revision == null) return "The webhook was deleted. Reload the page.";
    const stored = targets.find(({ name }) => name === "url")?.before;
    return webhook.targets || stored === undefined || stored === shownUrl
      ? null
      : "Its URL was changed meanwhile. Close this dialog, and open it again.";
  };
  return (
    <Confirm
      title={`Change the webhook ${webhook.name}`}
      onClose={onClose}
      action="Save"
      change={
        change === null || configs === null || concurrency === null
          ? "Correct the marked field."
          : changeWebhook(webhook, { ...change, ...more })
      }
      mismatch={mismatch}
      isSecret={change?.headers !== undefined}
      command={Object.keys(more).length > 0 ? undefined : webhookCommand(webhook, change)}
      onDone={onDone}
    >
      {fields}
      <NumberField
        label="Concurrency"
        hint="The highest number of requests at a time"
        min={1}
        value={typedConcurrency}
        onChange={setConcurrency}
      />
      {field}
    </Confirm>
  );
}
