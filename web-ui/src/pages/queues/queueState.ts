import { type DeadLetters, type Dismissed, type Queue, REDRIVE_MAX, type Redriven } from "../../api/queues";
import type { HealthProblem } from "../../api/types";
import type { Signal } from "../../design/Status";
import { grouped, plural } from "../../format/numbers";

const DELETED_SHOWN_MAX = 20;

export const isDiscarding = (queue: Queue): boolean => !queue.has_dead_letter_topic && (queue.discarded ?? 0) > 0;

const PROBLEM_WORDS: Record<string, string> = {
  unread_at_risk: "at risk",
  unread_lost: "lost records",
  queue_lag: "behind",
  dead_letters_waiting: "dead letters",
};

/** @param problems those of a queue or webhook, the most severe first */
export const problemWords = ([first]: Pick<HealthProblem, "type">[]): string | null =>
  first === undefined ? null : (PROBLEM_WORDS[first.type] ?? "problem");

export function stateOf(queue: Queue, problems: Pick<HealthProblem, "type">[] = []): { signal: Signal; words: string } {
  if (queue.ready === null) return { signal: "warn", words: "unknown" };
  if (queue.problem) return { signal: "bad", words: "problem" };
  if (queue.paused) return { signal: "off", words: "paused" };
  if (isDiscarding(queue)) return { signal: "warn", words: "discards" };
  const words = problemWords(problems);
  if (words !== null) return { signal: "warn", words };
  // The count is only an upper limit, because queues share their dead-letter topic.
  if ((queue.dead_letters_waiting ?? 0) > 0) return { signal: "off", words: "check letters" };
  return {
    signal: "ok",
    words:
      queue.ready +
        (queue.in_flight ?? 0) +
        (queue.delayed ?? 0) +
        (queue.blocked ?? 0) +
        (queue.dead_lettering ?? 0) ===
      0
        ? "empty"
        : "active",
  };
}

export function redriveSummary({
  examined,
  redriven,
  deleted,
  postponed,
  remaining,
  deleted_records,
}: Redriven): string {
  if (examined === 0 && remaining === 0) return "There are no dead letters to redrive.";
  const positions = deleted_records
    .slice(0, DELETED_SHOWN_MAX)
    .map(({ partition, offset }) => `${partition}@${offset}`);
  return [
    `Read ${plural(examined, "dead letter")}, and queued ${plural(redriven, "record")} again.`,
    deleted > 0 &&
      `No longer in the topic: ${grouped(deleted)} (partition@offset: ${positions.join(", ")}${deleted > positions.length ? ", …" : ""}). If their dead letters have copies, produce those instead.`,
    postponed > 0 && `Postponed: ${grouped(postponed)}.`,
    remaining === 0
      ? "No dead letters are left."
      : `Left: ${remaining === null ? "unknown" : `at most ${grouped(remaining)}`}. Repeat the redrive.`,
  ]
    .filter(Boolean)
    .join(" ");
}

/** The letters that were not read may belong to other queues. */
export function waitingSummary({ waiting_records: { length }, remaining }: DeadLetters): string {
  if (remaining !== null && remaining <= length) return `Waiting: ${plural(length, "dead letter")}.`;
  return `Waiting: at least ${grouped(length)}${remaining === null ? "" : ` and at most ${grouped(remaining)}`}. One check reads up to ${grouped(REDRIVE_MAX)} dead letters, including those of other queues.`;
}

export function dismissalSummary({ dismissed, remaining }: Dismissed): string {
  const done = `Dismissed ${plural(dismissed, "dead letter")}.`;
  if (remaining === 0) return `${done} None is left.`;
  return `${done} Left: ${remaining === null ? "unknown" : `at most ${grouped(remaining)}`}. Repeat the dismissal.`;
}

export function resendSummary({ redriven, deleted, postponed }: Redriven): string {
  if (redriven > 0) return "The record is queued again.";
  if (deleted > 0) return "The record is no longer in the topic. If its dead letter has a copy, produce that instead.";
  return postponed > 0
    ? "The queue cannot take the record now. Try again."
    : "The dead letter was not among those that were read, so nothing was resent.";
}
