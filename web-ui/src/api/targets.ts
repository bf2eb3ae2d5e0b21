// The targets of a webhook that has one for each key (docs/reference/delivery.md).
import type { Change } from "./change";
import { getJson } from "./http";
import type { Selection } from "./queues";
import { type FailingRecord, type Named, type RequestFields, webhookPath } from "./webhooks";

export const TARGET_STATES = ["active", "failing", "disabled"] as const;
export type TargetState = (typeof TARGET_STATES)[number];

export interface Target extends Selection {
  key: string;
  url: string;
  header_names: string[];
  secret_count: number;
  state: TargetState;
  problem: string | null;
  failing_record: FailingRecord | null;
}

export interface TargetPage {
  targets: Target[];
  /** The `after` of the next page; null on the last one. */
  next: string | null;
}

/** Empty text selects everything. */
export type TargetQuery = { prefix: string; state: TargetState | ""; after: string };

export const TARGETS_PER_PAGE = 1_000;

export const targetPath = (webhook: Named, key: string): string =>
  `${webhookPath(webhook)}/targets/${encodeURIComponent(key)}`;

export function readTargets(webhook: Named, query: TargetQuery, signal: AbortSignal): Promise<TargetPage> {
  const given = new URLSearchParams(Object.entries(query).filter(([, text]) => text !== ""));
  given.set("limit", String(TARGETS_PER_PAGE));
  return getJson(`${webhookPath(webhook)}/targets?${given}`, signal);
}

export const readTarget = (path: string, signal: AbortSignal): Promise<Target> => getJson(path, signal);

/** Creates or changes a target. Its plan tells the two apart. */
export const putTarget = (path: string, body: RequestFields): Change => ({
  method: "PUT",
  path,
  body,
  isPlanned: true,
});

export const resumeTarget = (path: string): Change => ({ method: "POST", path: `${path}/resume` });

export const deleteTarget = (path: string): Change => ({ method: "DELETE", path, isPlanned: true });
