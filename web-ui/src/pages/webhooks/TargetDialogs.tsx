import { useState } from "react";
import { alreadyExists, type Plan } from "../../api/plan";
import { putTarget, type Target, targetPath } from "../../api/targets";
import type { Named } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { TextField } from "../../design/Controls";
import { useSelection } from "../queues/useSelection";
import { useRequestFields } from "./useRequestFields";

const URL_HINT = "The gateways must allow it in taffrail.gateway.webhook-targets";

const exists = ({ targets }: Plan): boolean => targets.some(({ name, before }) => name === "url" && before != null);

interface CreateProps {
  webhook: Named;
  onClose: () => void;
  onDone: (target: Target & { secret: string }) => void;
}

export function CreateTarget({ webhook, onClose, onDone }: CreateProps) {
  const [key, setKey] = useState("");
  const request = useRequestFields(URL_HINT);
  const selection = useSelection();
  return (
    <Confirm
      title={`Create a target of ${webhook.name}`}
      onClose={onClose}
      action="Create target"
      change={
        key === "" || request.change === null || selection.change === null
          ? "Enter a key and a URL, and correct the marked fields."
          : putTarget(targetPath(webhook, key), { ...request.change, ...selection.change })
      }
      mismatch={(plan) =>
        exists(plan) ? alreadyExists("This key already has a target. Open it in the list to change it.") : null
      }
      isSecret={request.change?.headers !== undefined}
      onDone={(target) => onDone(target as Target & { secret: string })}
    >
      <TextField
        label="Key"
        hint={
          key === key.trim()
            ? "It receives the records with exactly this key"
            : "The spaces at its start or end are part of the key"
        }
        value={key}
        onChange={setKey}
      />
      {request.fields}
      {selection.fields}
    </Confirm>
  );
}

export function ChangeTarget({
  path,
  target,
  onClose,
  onDone,
}: {
  path: string;
  target: Target;
  onClose: () => void;
  onDone: () => void;
}) {
  const [shownUrl] = useState(target.url);
  const request = useRequestFields(URL_HINT, target);
  const selection = useSelection(target);
  // An unedited URL is omitted, so that another user's change of it is kept.
  const { url, ...headers } = request.change ?? {};
  return (
    <Confirm
      title={`Change the target ${target.key}`}
      onClose={onClose}
      action="Save"
      change={
        url === undefined || selection.change === null
          ? "Enter a URL, and correct the marked fields."
          : putTarget(path, { ...(url !== shownUrl && { url }), ...headers, ...selection.change })
      }
      mismatch={(plan) => (exists(plan) ? null : "The target was deleted. Close this dialog.")}
      isSecret={request.change?.headers !== undefined}
      onDone={onDone}
    >
      {target.state !== "active" && <p>Saving also resumes this {target.state} target.</p>}
      {request.fields}
      {selection.fields}
    </Confirm>
  );
}
