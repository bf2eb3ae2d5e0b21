import { type ReactNode, useState } from "react";
import type { Webhook, WebhookFields } from "../../api/webhooks";
import { Field, Select } from "../../design/Controls";
import { useSelection } from "../queues/useSelection";
import { useRequestFields } from "./useRequestFields";
import { BODIES } from "./webhookState";

const URL_HINT =
  "The gateways must allow it in taffrail.gateway.webhook-targets. Its path and query can contain {id}, {key}, {partition} and {offset}";

/**
 * The fields that a new and an existing webhook share.
 * @returns `change` is null while a field is missing or invalid
 */
export function useWebhookFields(
  hasTargets: boolean,
  current?: Webhook,
): { change: WebhookFields | null; fields: ReactNode } {
  const request = useRequestFields(URL_HINT, current);
  const selection = useSelection(current);
  const [before] = useState(current?.body ?? "record");
  const [body, setBody] = useState(before);
  const receiver = hasTargets ? { targets: true as const } : request.change;
  return {
    change:
      receiver === null || selection.change === null
        ? null
        : { ...receiver, ...selection.change, ...(body !== before && { body }) },
    fields: (
      <>
        {!hasTargets && request.fields}
        <Field label="Body">
          <Select
            label="Body"
            value={body}
            options={(["record", "value"] as const).map((value) => ({ value, name: BODIES[value] }))}
            onChange={setBody}
          />
        </Field>
        {selection.fields}
      </>
    ),
  };
}
