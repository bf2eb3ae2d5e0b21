// Destructive requests are previewed with a dry run, and then applied with its plan id (docs/reference/admin-api.md).
import type { Change } from "./change";
import { send } from "./http";
import type { Problem } from "./types";

export interface Effect {
  text: string;
  /** Whether records or offsets are deleted, or can be. */
  is_loss: boolean;
}

export interface Planned {
  plan_id: string;
  /** Absent where the dry run has a response of its own. */
  effects?: Effect[];
}

export interface Plan<Target = Record<string, unknown>> extends Planned {
  targets: Target[];
}

export interface PartitionTarget {
  topic_name: string;
  topic_id: string;
  partition_id: number;
  /** Why the controller rejects the change of this partition. */
  error: string | null;
}

export const PLAN_CHANGED = 40_901;

const withParameter = (path: string, parameter: string) => `${path}${path.includes("?") ? "&" : "?"}${parameter}`;

export const asDryRun = (change: Change): Change => ({ ...change, path: withParameter(change.path, "dry_run=true") });

export function dryRun<P extends Planned>(change: Change): Promise<P> {
  const { method, path, body } = asDryRun(change);
  return send<P>(method, path, body);
}

/** The request that applies exactly this plan, or fails because its target has changed. */
export const applying = (change: Change, plan: Planned): Change => ({
  ...change,
  path: withParameter(change.path, `plan_id=${plan.plan_id}`),
});

export const targetChanged = (detail: string): Problem => ({
  title: "Target changed",
  status: 409,
  error_code: PLAN_CHANGED,
  detail,
});

export const alreadyExists = (detail: string): Problem => ({ title: "Already exists", status: 409, detail });

/** Why a plan is not for the topic that the page shows; null if it is. */
export function recreated(topic: { name: string; id: string }, plan: Plan<{ topic_id?: unknown }>): string | null {
  return plan.targets.every((target) => target.topic_id === topic.id)
    ? null
    : `Topic ${topic.name} was deleted and recreated. Close this dialog, and check the new topic.`;
}
