import type { Target } from "../../api/targets";
import type { HealthProblem } from "../../api/types";
import type { Attempt, Webhook, WebhookState } from "../../api/webhooks";
import type { Signal } from "../../design/Status";
import { grouped, plural } from "../../format/numbers";
import { problemWords } from "../queues/queueState";

export const BODIES: Record<Webhook["body"], string> = { record: "The whole record", value: "Only the value" };

const SIGNALS: Record<WebhookState, Signal> = {
  active: "ok",
  probing: "bad",
  blocked: "bad",
  paused: "off",
  unknown: "warn",
};

type Standing = Pick<Webhook, "state" | "problem" | "failing_record">;

/** That includes a webhook that its receiver has paused with status 410. */
export const isFailing = ({ state, problem, failing_record }: Standing): boolean =>
  state !== "unknown" && (SIGNALS[state] === "bad" || problem !== null || failing_record != null);

export function webhookStatus(
  webhook: Standing,
  problems: Pick<HealthProblem, "type">[] = [],
): { signal: Signal; words: string } {
  const { state } = webhook;
  if (isFailing(webhook))
    return { signal: "bad", words: state === "active" || state === "probing" ? "failing" : state };
  const words = state === "active" ? problemWords(problems) : null;
  return words === null ? { signal: SIGNALS[state], words: state } : { signal: "warn", words };
}

export const attemptSignal = ({ outcome }: Pick<Attempt, "outcome">): Signal =>
  outcome === "delivered" ? "ok" : "bad";

/** The records that still have to be delivered; null unless all counts are known. */
export function pending({ queue }: Pick<Webhook, "queue">): number | null {
  const counts = queue === null ? [null] : [queue.ready, queue.in_flight, queue.delayed, queue.blocked];
  return counts.reduce((sum, each) => (sum === null || each === null ? null : sum + each), 0);
}

export const targetCounts = ({ target_counts: counts }: Pick<Webhook, "target_counts">): string =>
  counts === null
    ? "unknown number of targets"
    : `${plural(counts.total, "target")}: ${grouped(counts.failing)} failing, ${grouped(counts.disabled)} disabled`;

/** A customer's receiver is not a problem of the cluster, so it is never shown as one. */
export const targetSignal = ({ state }: Pick<Target, "state">): Signal =>
  ({ active: "ok", failing: "warn", disabled: "off" } as const)[state];

const TARGET_SENTENCES: Record<Target["state"], string> = {
  active: "Active.",
  failing: "Failing. Its first undelivered record is retried, and later ones wait in the log.",
  disabled: "Disabled. It receives nothing until you resume it.",
};

export const targetSentence = ({ state, problem }: Pick<Target, "state" | "problem">): string =>
  TARGET_SENTENCES[state] + (problem === null ? "" : ` Problem: ${problem}`);

/** The status with the start of the response, or why there was none. */
export const resultOf = ({ status, error, response }: Pick<Attempt, "status" | "error" | "response">): string =>
  status === null ? (error ?? "no response") : `${status} ${response}`.trim();
