import { useState } from "react";
import { createEndpoint, type InboundEndpoint, rotateSecret } from "../../api/inbound";
import { alreadyExists } from "../../api/plan";
import { Confirm } from "../../design/Confirm";
import { Button, Code, Field, Select, TextField } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Status } from "../../design/Status";
import { taffrail } from "../../format/shell";
import { readSettings, settingPairs } from "../topics/settingLines";
import { TopicField } from "../topics/TopicField";
import { OVERLAPS } from "./overlaps";
import { hasSecretUrl, issuesSecret, senderName, SENDERS } from "./senders";

interface DialogProps {
  onClose: () => void;
  onDone: (endpoint: InboundEndpoint) => void;
}

export function CreateEndpoint({ onClose, onDone }: DialogProps) {
  const [topic, setTopic] = useState("");
  const [name, setName] = useState("");
  const [sender, setSender] = useState("github");
  const [secret, setSecret] = useState("");
  const [keyFrom, setKeyFrom] = useState("");
  const [lines, setLines] = useState("");
  const { settings, problem } = readSettings(lines);
  const given = Object.entries({ sender, key_from: keyFrom.trim(), secret: secret.trim() }).filter(
    ([, text]) => text !== "",
  );
  const body = { ...settings, ...Object.fromEntries(given) };
  return (
    <Confirm
      title="Create an inbound endpoint"
      onClose={onClose}
      action="Create endpoint"
      change={
        topic !== "" && name !== "" && problem === null
          ? createEndpoint({ topic, name }, body)
          : (problem ?? "Enter a topic and a name.")
      }
      mismatch={({ targets: [endpoint] }) =>
        endpoint?.revision == null
          ? null
          : alreadyExists(`Topic ${topic} already has an endpoint named ${name}. Use another name.`)
      }
      isSecret={"secret" in body}
      command={taffrail("inbound set", [topic, name], { "-c": settingPairs(body) })}
      onDone={(endpoint) => onDone(endpoint as InboundEndpoint)}
    >
      <TopicField
        hint="Each event becomes one of its records. A missing topic is created"
        value={topic}
        onChange={setTopic}
      />
      <TextField
        label="Name"
        hint="Up to 64 letters, digits, dots, hyphens and underscores"
        value={name}
        onChange={(text) => setName(text.trim())}
      />
      <Field label="Sender">
        <Select label="Sender" value={sender} options={SENDERS} onChange={setSender} />
      </Field>
      <TextField
        label="Secret"
        hint={
          issuesSecret(sender)
            ? "Optional. Add it later if the sender needs the URL first"
            : "Optional. By default, one is generated"
        }
        value={secret}
        onChange={setSecret}
        isSecret
      />
      <TextField
        label="Key"
        hint="Optional. A JSON pointer such as /repository/id, or header:NAME"
        value={keyFrom}
        onChange={setKeyFrom}
      />
      <Field
        label="Settings"
        hint={problem ?? "Optional, one per line, such as keep_headers, id_from or signature_header"}
      >
        <textarea
          rows={2}
          value={lines}
          placeholder={sender === "hmac" ? "signature_header=X-Signature" : "keep_headers=User-Agent"}
          aria-invalid={problem !== null}
          onChange={(event) => setLines(event.target.value)}
          spellCheck={false}
        />
      </Field>
    </Confirm>
  );
}

export function ChangeSecret({ endpoint, onClose, onDone }: DialogProps & { endpoint: InboundEndpoint }) {
  const [secret, setSecret] = useState("");
  const [overlapMs, setOverlapMs] = useState("86400000");
  const isRequired = issuesSecret(endpoint.sender);
  return (
    <Confirm
      title={`Change the secret of ${endpoint.name}`}
      onClose={onClose}
      action="Change secret"
      change={
        isRequired && secret.trim() === ""
          ? "Enter the new secret."
          : rotateSecret(endpoint, secret.trim(), Number(overlapMs))
      }
      isSecret={secret !== ""}
      command={taffrail("inbound rotate", [endpoint.topic, endpoint.name], {
        "--overlap": `${Number(overlapMs) / 1000}s`,
      })}
      onDone={(changed) => onDone(changed as InboundEndpoint)}
    >
      <TextField
        label="Secret"
        hint={
          isRequired ? `The one that ${senderName(endpoint.sender)} shows` : "Optional. By default, one is generated"
        }
        value={secret}
        onChange={setSecret}
        isSecret
      />
      <Field label="Accept the old secret">
        <Select label="Accept the old secret" value={overlapMs} options={OVERLAPS} onChange={setOverlapMs} />
      </Field>
    </Confirm>
  );
}

/** What the user pastes into the sender's settings. */
export function SenderSettings({
  endpoint: { name, url, sender, secret, warning },
  onClose,
}: {
  endpoint: InboundEndpoint;
  onClose: () => void;
}) {
  return (
    <Dialog
      title={`Sender settings of ${name}`}
      open
      holds={secret === undefined ? "nothing" : "secret"}
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <p>
        Paste this URL into the sender, with the public host name of your proxy.
        {secret !== undefined && " Copy the secret now. It cannot be shown again."}
      </p>
      <Code text={url} label="URL" />
      {secret !== undefined && !hasSecretUrl(sender) && <Code text={secret} label="Secret" />}
      {warning !== null && <Status signal="warn">{warning}</Status>}
    </Dialog>
  );
}
