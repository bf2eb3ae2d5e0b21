import type { ClusterEvent, EventKind } from "../../api/types";
import { summaryOf } from "./summary";

// An event's index is its entry in the metadata log, with its number within that entry in the lowest bits.
const NUMBER_BITS = 20n;

/** The entry of the metadata log that an event belongs to. Events of one entry happened together. */
export function entryOf(index: string): string {
  return String(BigInt(index) >> NUMBER_BITS);
}

/** A line of the list: the main event of an entry, or one of its other events below it. */
export interface Line {
  event: ClusterEvent;
  /** A summary, if the line has related events. */
  text: string;
  /** The entry of the oldest event, so that the line stays open when newer events join it. */
  entry: string;
  /** The number of related events; 0 for a related event itself. */
  more: number;
  isOpen: boolean;
  isBelow: boolean;
}

/** The main event is the node that stopped or started, which caused the others, or else the first event written. */
function mainOf(events: ClusterEvent[]): ClusterEvent {
  return events.findLast((event) => event.kind === "node") ?? events.at(-1)!;
}

const ALIKE_WITHIN_MS = 2_000;
const OF_THE_CLUSTER: readonly EventKind[] = ["isr", "election", "group"];

/** Changes that the cluster makes for many partitions at once are grouped, as when a restarted broker joins all of its ISRs. */
function isAlike(one: ClusterEvent, other: ClusterEvent): boolean {
  return (
    OF_THE_CLUSTER.includes(one.kind) &&
    one.type === other.type &&
    one.why === other.why &&
    Math.abs(one.timeMs - other.timeMs) <= ALIKE_WITHIN_MS
  );
}

/** The lines of the list, newest first. Open lines, and the one with the selected event, have their related events below. */
export function linesOf(events: ClusterEvent[], open: ReadonlySet<string>, selected: string | undefined): Line[] {
  const byEntry = new Map<string, ClusterEvent[]>();
  for (const event of events) {
    const entry = entryOf(event.index);
    const known = byEntry.get(entry);
    if (known === undefined) byEntry.set(entry, [event]);
    else known.push(event);
  }
  const lines: ClusterEvent[][] = [];
  for (const together of byEntry.values()) {
    const last = lines.at(-1);
    if (last !== undefined && isAlike(mainOf(last), mainOf(together))) last.push(...together);
    else lines.push([...together]);
  }
  return lines.flatMap((together) => {
    const entry = entryOf(together.at(-1)!.index);
    const main = mainOf(together);
    const others = together.filter((event) => event !== main);
    const isOpen = open.has(entry) || others.some((event) => event.index === selected);
    const line: Line = {
      event: main,
      text: summaryOf(main, others),
      entry,
      more: others.length,
      isOpen,
      isBelow: false,
    };
    return isOpen
      ? [
          line,
          ...others.map((event): Line => ({ event, text: event.text, entry, more: 0, isOpen: false, isBelow: true })),
        ]
      : [line];
  });
}

/** The principal of an event as text. */
export function whoWords(who: string | null | undefined): string {
  if (who == null) return "–";
  const [kind, name] = who.split(":");
  if (name === undefined) return kind === "Controller" ? "controller" : who;
  if (kind === "User") return name === "ANONYMOUS" ? "anonymous" : name;
  return `${kind!.toLowerCase()} ${name}`;
}
