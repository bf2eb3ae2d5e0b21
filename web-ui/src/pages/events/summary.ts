import type { ClusterEvent } from "../../api/types";

// Summarizes simultaneous events in one line: "Broker 2 went down; 31 partitions moved".

function field(value: unknown, name: string): unknown {
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>)[name] : undefined;
}

const ids = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const count = (howMany: number, one: string) => `${howMany} ${one}${howMany === 1 ? "" : "s"}`;
const subjects = (events: ClusterEvent[]) => new Set(events.map((event) => event.subject)).size;
const isOffline = (event: ClusterEvent) => field(event.after, "leader") === -1;
const hasMoved = (event: ClusterEvent) =>
  event.kind === "election" && !isOffline(event) && field(event.before, "leader") !== field(event.after, "leader");

/** The single broker that left or joined the ISRs in all the events; null if there were several. */
function brokerOf(events: ClusterEvent[], from: "before" | "after", to: "before" | "after"): unknown {
  const moved = new Set(
    events.flatMap((event) =>
      ids(field(event[from], "isr")).filter((id) => !ids(field(event[to], "isr")).includes(id)),
    ),
  );
  return moved.size === 1 ? [...moved][0] : null;
}

/** The user-visible consequences of a node stopping or starting. */
function consequences(others: ClusterEvent[]): string[] {
  const moved = subjects(others.filter(hasMoved));
  const offline = subjects(others.filter((event) => event.kind === "election" && isOffline(event)));
  const coordinated = subjects(others.filter((event) => event.kind === "group"));
  return [
    ...(moved > 0 ? [`${count(moved, "partition")} moved`] : []),
    ...(offline > 0 ? [`${count(offline, "partition")} went offline`] : []),
    ...(coordinated > 0 ? [`its consumer groups moved to other gateways`] : []),
  ];
}

/** Summarizes many changes of one kind by what they have in common; null if they have too little in common. */
function alike(events: ClusterEvent[]): string | null {
  const partitions = count(subjects(events), "partition");
  if (events.every((event) => event.kind === "isr")) {
    const gone = brokerOf(events, "before", "after");
    const come = brokerOf(events, "after", "before");
    if (gone !== null && come === null) return `Broker ${gone} left the in-sync replicas of ${partitions}`;
    return come !== null && gone === null ? `Broker ${come} is in sync again in ${partitions}` : null;
  }
  if (events.every(hasMoved)) return `${partitions} changed leader`;
  return events.every((event) => event.kind === "group") ? `Group coordinators changed (${partitions})` : null;
}

/**
 * @param main the event that caused the others
 * @param others the related events
 */
export function summaryOf(main: ClusterEvent, others: ClusterEvent[]): string {
  if (others.length === 0) return main.text;
  if (main.kind !== "node") return alike([main, ...others]) ?? main.text;
  return [main.text, ...consequences(others)].join("; ");
}
