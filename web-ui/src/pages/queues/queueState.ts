import type { Queue, Redriven } from "../../api/queues";
import type { Signal } from "../../design/Status";
import { grouped, plural } from "../../format/numbers";

export function stateOf(queue: Queue): { signal: Signal; words: string } {
  if (queue.ready === null) return { signal: "warn", words: "unknown" };
  if (queue.paused) return { signal: "off", words: "paused" };
  return { signal: "ok", words: queue.ready + (queue.in_flight ?? 0) + (queue.delayed ?? 0) + (queue.blocked ?? 0) + (queue.dead_lettering ?? 0) === 0 ? "empty" : "active" };
}

export function redriveSummary({ examined, redriven, deleted, postponed }: Redriven): string {
  if (examined === 0) return "There are no dead letters to redrive.";
  return [
    `Read ${plural(examined, "dead letter")}, and queued ${plural(redriven, "record")} again.`,
    deleted > 0 && `No longer in the topic: ${grouped(deleted)}. Produce their copies from the dead-letter topic instead.`,
    postponed > 0 && `Postponed: ${grouped(postponed)}.`,
    "Repeat until no dead letters are left.",
  ]
    .filter(Boolean)
    .join(" ");
}
