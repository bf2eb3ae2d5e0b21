// Webhooks and their attempts (docs/guides/webhooks.md).
import type { Change } from "./change";
import { getJson, send } from "./http";

export type WebhookState = "active" | "probing" | "paused" | "blocked" | "unknown";

/** A count is null while a partition does not report it. */
export interface WebhookQueue {
  ready: number | null;
  in_flight: number | null;
  delayed: number | null;
  blocked: number | null;
  accepted: number | null;
  dead_lettered: number | null;
}

export interface Webhook {
  topic: string;
  name: string;
  url: string;
  group: string;
  creator: string;
  concurrency: number;
  gateway: number | null;
  state: WebhookState;
  problem: string | null;
  warning?: string | null;
  queue: WebhookQueue | null;
  failing_record?: FailingRecord | null;
}

export interface FailingRecord {
  partition: number;
  offset: number;
  since: string;
}

export interface Attempt {
  id: string;
  time: string;
  /** Null for a test. */
  partition: number | null;
  offset: number | null;
  outcome: string;
  status: number | null;
  duration_ms: number;
  error: string | null;
  response: string;
}

export const WEBHOOKS_KEY = ["webhooks"];

type Named = Pick<Webhook, "topic" | "name">;

const pathOf = ({ topic, name }: Named) => `/topics/${encodeURIComponent(topic)}/webhooks/${encodeURIComponent(name)}`;

export const readWebhooks = async (signal: AbortSignal): Promise<Webhook[]> =>
  (await getJson<{ webhooks: Webhook[] }>("/topics/*/webhooks", signal)).webhooks;

export const readAttempts = async (webhook: Named, signal: AbortSignal): Promise<Attempt[]> =>
  (await getJson<{ attempts: Attempt[] }>(`${pathOf(webhook)}/attempts`, signal)).attempts;

/** The only response that contains the signing secret. */
export type CreatedWebhook = Webhook & { secret: string };

/** The same request changes an existing webhook. Its plan tells the two apart. */
export const createWebhook = (
  webhook: Named,
  url: string,
  configs: Record<string, string>,
  keepsUnread: boolean,
): Change => ({
  method: "PUT",
  path: pathOf(webhook),
  body: { url, configs, ...(keepsUnread && { keep_unread: true }) },
  isPlanned: true,
});

export const testWebhook = (webhook: Named): Promise<Attempt> => send<Attempt>("POST", `${pathOf(webhook)}/test`);

/** Moves a record to the dead letters. */
export const skipRecord = (webhook: Named, { partition, offset }: FailingRecord): Change => ({
  method: "POST",
  path: `${pathOf(webhook)}/skip?partition=${partition}&offset=${offset}`,
});
