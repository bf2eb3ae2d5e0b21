// The steps of a trace on one time scale: milliseconds since the page sent the record, by the clock of the page.
import type { Journey, StageName } from "../../api/journey";
import { plural } from "../../format/numbers";

export type Place = "page" | "gateway" | "leader" | "follower";

export interface Step {
  id: string;
  place: Place;
  /** The node of the step: "Broker 2". */
  where: string;
  words: string;
  /** Equal for an exact time, and otherwise the range that contains it. Null if the step was not observed. */
  fromMs: number | null;
  toMs: number | null;
  /** The step that it waited for. */
  after: string | null;
  /** What the number means, or why there is none. */
  meaning: string;
}

/** Times measured by the page's own clock, in ms since it sent the record. */
export interface PageTimes {
  /** When the page learned that the gateway had forwarded the record. */
  toldMs: number | null;
  acknowledgedMs: number | null;
  arrivedMs: number | null;
  /** Whether a socket of this page was waiting when it sent the record. */
  wasListening: boolean;
}

const US_PER_MS = 1000;
const READ = "exact time";
const ASKED = "between two requests to the leader";
const NOT_SEEN = "not observed during the trace";

export interface Transport {
  /** The combined latency of the request and the first response, which no clock can separate. */
  bothMs: number;
  /** The estimated latency of the request: half of the total, or less if the arrival at the subscriber requires it. */
  requestMs: number;
}

/** The latency between the page and the gateway; null while it is unknown. */
export function transport(journey: Journey, times: PageTimes): Transport | null {
  const at = (name: StageName) => journey.stages.find((stage) => stage.name === name);
  const sides = (
    [
      [times.toldMs, at("sent")?.toUs],
      [times.acknowledgedMs, at("acknowledged")?.toUs],
    ] as const
  ).flatMap(([pageMs, us]) => (pageMs === null || us == null ? [] : [pageMs - us / US_PER_MS]));
  if (sides.length === 0) return null;
  const bothMs = Math.max(0, Math.min(...sides));
  const readableUs = at("readable")?.fromUs;
  const causeMs = times.arrivedMs === null || readableUs == null ? bothMs : times.arrivedMs - readableUs / US_PER_MS;
  return { bothMs, requestMs: Math.max(0, Math.min(bothMs / 2, causeMs)) };
}

const WORDS: Record<StageName, (journey: Journey) => string> = {
  received: () => "received the record",
  topic_made: ({ topic }) => `created topic ${topic}`,
  sent: ({ partition, leader }) => `sent the record to partition ${partition} on broker ${leader.id}`,
  appended: ({ offset }) => `appended the record at offset ${offset}`,
  synced: () => "synced the record to disk",
  replicated: () => "replicated the record",
  readable: () => "made the record readable (high watermark)",
  acknowledged: () => "received the acknowledgement",
};

const AFTER: Record<StageName, string | null> = {
  received: "page",
  topic_made: "received",
  sent: "received",
  appended: "sent",
  synced: "appended",
  replicated: "appended",
  readable: "appended",
  acknowledged: "readable",
};

/** Describes a step that was not observed. If the leader does not report it, its state is unknown. */
function unseenWords({ standing, offset, isr }: Journey, name: StageName, broker: number | null | undefined): string {
  const end =
    standing == null || offset == null
      ? null
      : name === "synced"
        ? standing.syncedOffset
        : (standing.followers[String(broker)] ?? (String(broker) in standing.followers ? "0" : null));
  const isBehind = end !== null && BigInt(end) <= BigInt(offset!);
  if (!isBehind) return "not observed: no response from the leader";
  if (name === "synced") return "not synced to disk yet: the topic does not require it";
  return `not replicated yet${isr.includes(broker!) ? "" : ": the replica is out of sync"}`;
}

/** The steps in causal order. The gateway's clock starts when it receives the request. */
export function stepsOf(journey: Journey, times: PageTimes): Step[] {
  const shiftMs = transport(journey, times)?.requestMs ?? 0;
  const onPage = (us: number | null | undefined) => (us == null ? null : us / US_PER_MS + shiftMs);
  const steps: Step[] = [
    {
      id: "page",
      place: "page",
      where: "This page",
      words: "sent the record",
      fromMs: 0,
      toMs: 0,
      after: null,
      meaning: "start of the time scale",
    },
  ];
  for (const { name, broker, fromUs, toUs } of journey.stages) {
    const isExact = fromUs === toUs && toUs != null;
    steps.push({
      id: name === "replicated" ? `replicated-${broker}` : name,
      place: broker == null ? "gateway" : broker === journey.leader.id ? "leader" : "follower",
      where: broker == null ? `Gateway ${journey.gateway}` : `Broker ${broker}`,
      words: toUs == null ? unseenWords(journey, name, broker) : WORDS[name](journey),
      fromMs: onPage(fromUs),
      toMs: onPage(toUs),
      after: AFTER[name],
      meaning: toUs == null ? NOT_SEEN : isExact ? READ : ASKED,
    });
  }
  if (times.acknowledgedMs !== null)
    steps.push({
      id: "answer",
      place: "page",
      where: "This page",
      words: "received the response",
      fromMs: times.acknowledgedMs,
      toMs: times.acknowledgedMs,
      after: "acknowledged",
      meaning: READ,
    });
  if (times.arrivedMs !== null)
    steps.push({
      id: "arrived",
      place: "page",
      where: "This page",
      words: times.wasListening
        ? "received the record by WebSocket"
        : "received the record by WebSocket, subscribed after it was sent",
      fromMs: times.arrivedMs,
      toMs: times.arrivedMs,
      after: "readable",
      meaning: READ,
    });
  return steps;
}

/** The minimum and maximum time between a step and the step that it depends on. */
export function tookMs(step: Step, steps: Step[]): { leastMs: number; mostMs: number } | null {
  const before = steps.find((each) => each.id === step.after);
  if (
    before === undefined ||
    step.fromMs === null ||
    step.toMs === null ||
    before.fromMs === null ||
    before.toMs === null
  )
    return null;
  return { leastMs: Math.max(0, step.fromMs - before.toMs), mostMs: Math.max(0, step.toMs - before.fromMs) };
}

/** The end of the scale, at or after the last step. A quarter of it is also a round number. */
export function scaleEndMs(steps: Step[]): number {
  const lastMs = Math.max(0.5, ...steps.map((step) => step.toMs ?? 0));
  const power = 10 ** Math.floor(Math.log10(lastMs));
  return [1, 2, 4, 6, 8, 10].map((each) => each * power).find((each) => each >= lastMs) ?? 10 * power;
}

/** 0.184 → "0.18", 12.34 → "12.3", 250.2 → "250": about the precision of the clocks. */
export function digits(ms: number): string {
  return ms < 10 ? ms.toFixed(2) : ms < 100 ? ms.toFixed(1) : ms.toFixed(0);
}

/** Formats an exact time or a range. */
export function spanWords(fromMs: number | null, toMs: number | null): string {
  if (fromMs === null || toMs === null) return "–";
  const [from, to] = [digits(fromMs), digits(toMs)];
  return from === to ? `${to} ms` : `${from} – ${to} ms`;
}

/** Explains the choice of partition. */
export function placementWords({ placement, partition }: Journey): string {
  if (placement.why === "key")
    return `Partition ${partition} was chosen by the key: hash ${placement.keyHash} modulo ${plural(placement.partitions, "partition")}`;
  if (placement.why === "asked") return `Partition ${partition} was set in the request`;
  return `Partition ${partition} was chosen by the gateway, because the record has no key`;
}

/** Describes what a pending acknowledgement is waiting for. */
export function waitingWords({ standing, isr, leader }: Journey): string {
  if (standing == null) return `The leader, broker ${leader.id}, is not responding.`;
  const end = BigInt(standing.endOffset);
  const behind = isr.filter((id) => id !== leader.id && BigInt(standing.followers[id] ?? "-1") < end);
  if (BigInt(standing.highWatermark) >= end)
    return `The leader, broker ${leader.id}, has not appended the record yet. The gateway is retrying.`;
  if (behind.length === 0)
    return `The leader, broker ${leader.id}, has end offset ${standing.endOffset} and high watermark ${standing.highWatermark}.`;
  return `The leader, broker ${leader.id}, has end offset ${standing.endOffset}. It is waiting for ${behind.map((id) => `broker ${id} (${standing.followers[id] == null ? "no offset" : `offset ${standing.followers[id]}`})`).join(", ")}.`;
}
