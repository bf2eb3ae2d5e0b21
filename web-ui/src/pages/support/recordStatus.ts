import type { DeliveryEvent, Reader, RecordStatus, Replay } from "../../api/support";
import type { Signal } from "../../design/Status";
import { dateTime } from "../../format/times";

const STATES: Record<RecordStatus["state"], [Signal, string]> = {
  ready: ["off", "It is waiting for its delivery."],
  in_flight: ["off", "It is being delivered now."],
  delayed: ["warn", "It is waiting for a later attempt."],
  blocked: ["warn", "It is waiting for an earlier record with the same key."],
  dead_lettering: ["bad", "It has failed, and is being moved to the dead letters."],
  dead_lettered: ["bad", "It was not delivered, and was moved to the dead letters."],
  delivered: ["ok", "It was delivered."],
  filtered: ["off", "It was not sent, because it did not match the filter."],
  no_target: ["off", "It was not sent, because its key had no target."],
  target_disabled: ["warn", "It was not sent, because its target was disabled."],
  finished: ["off", "It is finished, but its outcome is not recorded."],
};

const UNFINISHED = new Set<RecordStatus["state"]>(["ready", "in_flight", "delayed", "blocked", "dead_lettering"]);

export const isFinished = ({ state }: RecordStatus): boolean => !UNFINISHED.has(state);

/** The record's state in plain sentences. A finished record is not called delivered unless that is recorded. */
export function describeStatus(status: RecordStatus, kind: Reader["kind"]): { signal: Signal; words: string } {
  const [signal, sentence] = STATES[status.state];
  const words = [
    sentence,
    status.state === "finished" &&
      kind === "queue" &&
      `It was acknowledged, filtered out or discarded, or precedes the queue's start${status.history_complete ? "" : ", or is among the dead letters"}.`,
    status.next_attempt !== null && `The next attempt is at ${dateTime(Date.parse(status.next_attempt))}.`,
    !status.matches_filter && status.state !== "filtered" && "It does not match the current filter.",
  ];
  return { signal, words: words.filter(Boolean).join(" ") };
}

const EVENTS: Record<DeliveryEvent["type"], [Signal, string]> = {
  delivered: ["ok", "Delivered"],
  failed: ["bad", "Failed"],
  filtered: ["off", "Did not match the filter"],
  no_target: ["off", "Its key had no target"],
  target_disabled: ["warn", "Its target was disabled"],
  dead_lettered: ["bad", "Moved to the dead letters"],
};

export function describeEvent({ type, status, error }: DeliveryEvent): { signal: Signal; words: string } {
  const [signal, name] = EVENTS[type];
  return {
    signal,
    words: error === null ? `${name}${status === null ? "" : ` with status ${status}`}` : `${name}: ${error}`,
  };
}

export const replaySummary = ({ since }: Replay): string =>
  `Any records since ${dateTime(Date.parse(since))} are queued again.`;
