import type { BrokerState } from "../../api/types";
import type { Signal } from "../../design/Status";

const SIGNALS: Record<BrokerState, Signal> = {
  up: "ok",
  draining: "warn",
  stopping: "warn",
  fenced: "bad",
  unknown: "off",
};

/** Like Kafka, the API uses "fenced" for a broker that the controllers consider down. */
export function brokerStateWords(state: BrokerState): string {
  return state === "fenced" ? "down (fenced)" : state;
}

export function brokerSignal(state: BrokerState): Signal {
  return SIGNALS[state];
}

/** Of a controller or a gateway. Without an active controller, nobody knows. */
export const nodeSignal = (isUp: boolean | null | undefined): Signal => (isUp == null ? "off" : isUp ? "ok" : "bad");
