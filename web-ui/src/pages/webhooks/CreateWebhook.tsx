import { useState } from "react";
import { alreadyExists } from "../../api/plan";
import { type CreatedWebhook, createWebhook } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Field, Select, TextField } from "../../design/Controls";
import { useQueueSettings } from "../queues/useQueueSettings";
import { settingPairs } from "../topics/settingLines";
import { TopicField } from "../topics/TopicField";
import { useWebhookFields } from "./useWebhookFields";
import { webhookCommand } from "./webhookCommand";

const RECEIVERS = [
  { value: "url", name: "One URL" },
  { value: "targets", name: "A target for each key" },
];

export function CreateWebhook({ onClose, onDone }: { onClose: () => void; onDone: (webhook: CreatedWebhook) => void }) {
  const [topic, setTopic] = useState("");
  const [name, setName] = useState("");
  const [receiver, setReceiver] = useState("url");
  const hasTargets = receiver === "targets";
  const definition = useWebhookFields(hasTargets);
  const { configs, keepsUnread, fields } = useQueueSettings(
    "share.delivery.count.limit=5",
    "They apply to the webhook's queue.",
    !hasTargets,
  );
  return (
    <Confirm
      title="Create a webhook"
      onClose={onClose}
      action="Create webhook"
      change={
        topic !== "" && name !== "" && definition.change !== null && configs !== null
          ? createWebhook({ topic, name }, definition.change, configs, keepsUnread)
          : "Enter a topic, a name and a URL, and correct the marked fields."
      }
      mismatch={({ targets: [webhook] }) =>
        webhook?.revision == null
          ? null
          : alreadyExists(`Topic ${topic} already has a webhook named ${name}. Use another name.`)
      }
      isSecret={definition.change?.headers !== undefined}
      command={webhookCommand({ topic, name }, definition.change, {
        "-c": settingPairs(configs ?? {}),
        "--keep-unread": keepsUnread,
      })}
      onDone={(webhook) => onDone(webhook as CreatedWebhook)}
    >
      <TopicField hint="Each of its records is sent with a signed POST request" value={topic} onChange={setTopic} />
      <TextField
        label="Name"
        hint="Up to 64 letters, digits, dots, hyphens and underscores"
        value={name}
        onChange={(text) => setName(text.trim())}
      />
      <Field
        label="Send to"
        hint={
          hasTargets ? "It starts with the next new record. Add its targets afterwards" : "This cannot be changed later"
        }
      >
        <Select label="Send to" value={receiver} options={RECEIVERS} onChange={setReceiver} />
      </Field>
      {definition.fields}
      {fields}
    </Confirm>
  );
}
