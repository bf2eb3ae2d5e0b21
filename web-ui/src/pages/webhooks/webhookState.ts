import type { Attempt, Webhook, WebhookState } from "../../api/webhooks";
import type { Signal } from "../../design/Status";

const SIGNALS: Record<WebhookState, Signal> = {
  active: "ok",
  probing: "bad",
  blocked: "bad",
  paused: "off",
  unknown: "warn",
};

export const webhookSignal = ({ state, problem }: Pick<Webhook, "state" | "problem">): Signal =>
  state === "active" && problem !== null ? "warn" : SIGNALS[state];

export const attemptSignal = ({ outcome }: Pick<Attempt, "outcome">): Signal =>
  outcome === "delivered" ? "ok" : "bad";

/** The records that still have to be delivered; null unless all counts are known. */
export function pending({ queue }: Pick<Webhook, "queue">): number | null {
  const counts = queue === null ? [null] : [queue.ready, queue.in_flight, queue.delayed, queue.blocked];
  return counts.reduce((sum, each) => (sum === null || each === null ? null : sum + each), 0);
}

/** The status with the start of the response, or why there was none. */
export const resultOf = ({ status, error, response }: Pick<Attempt, "status" | "error" | "response">): string =>
  status === null ? (error ?? "no response") : `${status} ${response}`.trim();
