// Webhooks and their attempts (docs/guides/webhooks.md).
import type { Change } from "./change";
import { getJson, send } from "./http";
import type { Selection, SelectionChange, SettingChanges } from "./queues";
import type { Reader } from "./support";

export type WebhookState = "active" | "probing" | "paused" | "blocked" | "unknown";

/** A count is null while a partition does not report it. */
export interface WebhookQueue {
  ready: number | null;
  in_flight: number | null;
  delayed: number | null;
  blocked: number | null;
  accepted: number | null;
  dead_lettered: number | null;
  paused: boolean;
  /** Only in the list. An upper limit. */
  dead_letters_waiting?: number | null;
  /** Only in the description of one webhook, and with permission to read the group's settings. */
  configs?: Record<string, string>;
}

export interface Webhook extends Selection {
  topic: string;
  name: string;
  /** Null if it has a target for each key. */
  url: string | null;
  targets: boolean;
  /** Null while they are unknown, and for a webhook with one URL. */
  target_counts: { total: number; failing: number; disabled: number } | null;
  header_names: string[];
  body: "record" | "value";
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
  /** Only in the description of one webhook, while the record waits for its retry. */
  next_attempt?: string;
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

/** The fields that webhooks and targets share. An omitted one keeps its value. */
export interface RequestFields extends SelectionChange {
  url?: string;
  headers?: Record<string, string>;
}

export interface WebhookFields extends RequestFields {
  targets?: true;
  body?: Webhook["body"];
  concurrency?: number;
  configs?: SettingChanges;
}

export const WEBHOOKS_KEY = ["webhooks"];
export const REFRESH_MS = 3_000;

export type Named = Pick<Webhook, "topic" | "name">;

export const webhookPath = ({ topic, name }: Named): string =>
  `/topics/${encodeURIComponent(topic)}/webhooks/${encodeURIComponent(name)}`;

export const webhookReader = (webhook: Named): Reader => ({
  kind: "webhook",
  name: webhook.name,
  path: webhookPath(webhook),
});

export const readWebhooks = async (signal: AbortSignal, topic = "*"): Promise<Webhook[]> =>
  (await getJson<{ webhooks: Webhook[] }>(`/topics/${encodeURIComponent(topic)}/webhooks`, signal)).webhooks;

export const readWebhook = (webhook: Named, signal: AbortSignal): Promise<Webhook> =>
  getJson(webhookPath(webhook), signal);

/** The only response that contains the signing secret. With targets, each has its own instead. */
export type CreatedWebhook = Webhook & { secret?: string };

/** The same request changes an existing webhook. Its plan tells the two apart. */
export const createWebhook = (
  webhook: Named,
  fields: WebhookFields,
  configs: Record<string, string>,
  keepsUnread: boolean,
): Change => ({
  method: "PUT",
  path: webhookPath(webhook),
  body: { ...fields, configs, ...(keepsUnread && { keep_unread: true }) },
  isPlanned: true,
});

export const changeWebhook = (webhook: Named, body: WebhookFields): Change => ({
  method: "PUT",
  path: webhookPath(webhook),
  body,
  isPlanned: true,
});

export const deleteWebhook = (webhook: Named): Change => ({
  method: "DELETE",
  path: webhookPath(webhook),
  isPlanned: true,
});

// The following requests take the path of a webhook or of a target.

export const readAttempts = async (path: string, signal: AbortSignal): Promise<Attempt[]> =>
  (await getJson<{ attempts: Attempt[] }>(`${path}/attempts`, signal)).attempts;

export const sendTest = (path: string): Promise<Attempt> => send<Attempt>("POST", `${path}/test`);

export const rotateSigningSecret = (path: string, overlapMs: number): Change => ({
  method: "POST",
  path: `${path}/rotate`,
  body: { overlap_ms: overlapMs },
  isPlanned: true,
});

/** Moves a record to the dead letters. */
export const skipRecord = (path: string, { partition, offset }: FailingRecord): Change => ({
  method: "POST",
  path: `${path}/skip?partition=${partition}&offset=${offset}`,
});
