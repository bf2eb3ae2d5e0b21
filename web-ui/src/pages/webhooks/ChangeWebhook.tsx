import { useState } from "react";
import type { Plan } from "../../api/plan";
import { changeWebhook, type Webhook } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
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
      change={change === null ? "Change a field, and correct the marked ones." : changeWebhook(webhook, change)}
      mismatch={mismatch}
      isSecret={change?.headers !== undefined}
      command={webhookCommand(webhook, change)}
      onDone={onDone}
    >
      {fields}
    </Confirm>
  );
}
