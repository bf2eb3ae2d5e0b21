import { useState } from "react";
import { alreadyExists } from "../../api/plan";
import { type CreatedWebhook, createWebhook } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button, Code, Field } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { taffrail } from "../../format/shell";
import { useQueueSettings } from "../queues/useQueueSettings";
import { settingPairs } from "../topics/settingLines";
import { TopicField } from "../topics/TopicField";

export function CreateWebhook({ onClose, onDone }: { onClose: () => void; onDone: (webhook: CreatedWebhook) => void }) {
  const [topic, setTopic] = useState("");
  const [name, setName] = useState("");
  const [url, setUrl] = useState("");
  const { configs, keepsUnread, fields } = useQueueSettings(
    "share.delivery.count.limit=5",
    "They apply to the webhook's queue.",
  );
  return (
    <Confirm
      title="Create a webhook"
      onClose={onClose}
      action="Create webhook"
      change={
        topic !== "" && name !== "" && url !== "" && configs !== null
          ? createWebhook({ topic, name }, url, configs, keepsUnread)
          : null
      }
      mismatch={({ targets: [webhook] }) =>
        webhook?.revision == null
          ? null
          : alreadyExists(`Topic ${topic} already has a webhook named ${name}. Use another name.`)
      }
      command={taffrail("webhook set", [topic, name, url], {
        "-c": settingPairs(configs ?? {}),
        "--keep-unread": keepsUnread,
      })}
      onDone={(webhook) => onDone(webhook as CreatedWebhook)}
    >
      <TopicField hint="Each of its records is sent with a signed POST request" value={topic} onChange={setTopic} />
      <Field label="Name" hint="Up to 64 letters, digits, dots, hyphens and underscores">
        <input
          value={name}
          onChange={(event) => setName(event.target.value.trim())}
          spellCheck={false}
          autoComplete="off"
        />
      </Field>
      <Field label="URL" hint="The gateways must allow it in taffrail.gateway.webhook-targets">
        <input
          inputMode="url"
          value={url}
          placeholder="https://example.com/orders"
          onChange={(event) => setUrl(event.target.value.trim())}
          spellCheck={false}
          autoComplete="off"
        />
      </Field>
      {fields}
    </Confirm>
  );
}

export function SigningSecret({
  webhook: { topic, name, secret },
  onClose,
}: {
  webhook: CreatedWebhook;
  onClose: () => void;
}) {
  return (
    <Dialog
      title={`Signing secret of ${name}`}
      open
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <p>
        Copy the secret now. It cannot be shown again. Your endpoint uses it to verify the signature of each request.
      </p>
      <Code text={secret} label="Signing secret" />
      <p className="soft">
        To replace it, run <code>{taffrail("webhook rotate", [topic, name])}</code>
      </p>
    </Dialog>
  );
}
