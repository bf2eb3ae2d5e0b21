import type { Named, WebhookFields } from "../../api/webhooks";
import { type Options, type ShellCommand, taffrail } from "../../format/shell";
import { selectionOptions } from "../queues/selection";

/** The command that makes the same change. It has no headers: a dialog shows no command for a change with secrets. */
export const webhookCommand = (
  { topic, name }: Named,
  change: WebhookFields | null,
  more: Options = {},
): ShellCommand =>
  taffrail("webhook set", change?.url === undefined ? [topic, name] : [topic, name, change.url], {
    "--targets": change?.targets === true,
    "--body": change?.body ?? null,
    ...selectionOptions(change),
    ...more,
  });
