import { describe, expect, it } from "vitest";
import type { ClusterEvent } from "../src/api/types";
import { entryOf, linesOf, whoWords } from "../src/pages/events/causes";

const event = (entry: number, number: number, kind: ClusterEvent["kind"] = "group"): ClusterEvent => ({
  index: String((BigInt(entry) << 20n) + BigInt(number)),
  timeMs: entry * 60_000,
  type: "COORDINATOR_CHANGED",
  kind,
  subject: "",
  who: null,
  why: null,
  before: null,
  after: null,
  text: `${entry}.${number}`,
});

/** In the order that the log reports them: a change, a gateway failure with its consequences, and another change. */
const EVENTS = [event(9, 0), event(7, 3), event(7, 2), event(7, 1, "node"), event(7, 0), event(6, 0)];
const told = (open: string[] = [], selected?: string) =>
  linesOf(EVENTS, new Set(open), selected).map(
    (line) => `${line.isBelow ? "  " : ""}${line.event.text}${line.more > 0 ? ` +${line.more}` : ""}`,
  );

describe("events that came with one decision", () => {
  it("are one line, under the node that caused them", () => expect(told()).toEqual(["9.0", "7.1 +3", "6.0"]));

  it("stand below it once it is opened", () =>
    expect(told(["7"])).toEqual(["9.0", "7.1 +3", "  7.3", "  7.2", "  7.0", "6.0"]));

  it("are shown while one of them is selected, since an address names it", () => {
    expect(told([], event(7, 2).index)).toHaveLength(6);
    expect(told([], event(7, 1).index)).toHaveLength(3);
  });

  it("have the same entry in all 64 bits of their index", () =>
    expect(entryOf("9007199254740993000")).toBe(String(9007199254740993000n >> 20n)));

  it("are under the first of them where no node caused them", () =>
    expect(linesOf([event(3, 1), event(3, 0)], new Set(), undefined)[0]!.event.text).toBe("3.0"));
});

describe("what the cluster decides for one partition after the other", () => {
  const joins = (entry: number, atMs: number): ClusterEvent => ({
    ...event(entry, 0, "isr"),
    type: "ISR_CHANGED",
    timeMs: atMs,
  });

  it("is one line while it is one moment", () => {
    const lines = linesOf([joins(5, 9_000), joins(4, 3_500), joins(3, 3_000), joins(2, 2_000)], new Set(), undefined);
    expect(lines.map((line) => [line.event.text, line.more])).toEqual([
      ["5.0", 0],
      ["2.0", 2],
    ]);
  });

  it("stays open while more comes", () => {
    const open = new Set([linesOf([joins(3, 3_000), joins(2, 2_000)], new Set(), undefined)[0]!.entry]);
    expect(linesOf([joins(4, 3_500), joins(3, 3_000), joins(2, 2_000)], open, undefined)).toHaveLength(3);
  });

  it("is not what people changed, each of which is a line", () => {
    const set = (entry: number): ClusterEvent => ({
      ...event(entry, 0, "config"),
      type: "CONFIG_CHANGED",
      timeMs: 1_000,
    });
    expect(linesOf([set(2), set(1)], new Set(), undefined)).toHaveLength(2);
  });
});

describe("the summary of a moment", () => {
  const of = (entry: number, number: number, change: Partial<ClusterEvent>): ClusterEvent => ({
    ...event(entry, number),
    ...change,
  });
  const summary = (events: ClusterEvent[]) => linesOf(events, new Set(), undefined).map((line) => line.text);
  const moves = (partition: number, after: number) =>
    of(5, partition + 1, {
      kind: "election",
      type: "LEADER_CHANGED",
      subject: `orders-${partition}`,
      before: { leader: 2 },
      after: { leader: after },
    });
  const leaves = (partition: number) =>
    of(5, partition + 10, {
      kind: "isr",
      type: "ISR_CHANGED",
      subject: `orders-${partition}`,
      before: { isr: [1, 2] },
      after: { isr: [1] },
    });
  const down = of(5, 0, { kind: "node", type: "NODE_FENCED", subject: "broker 2", text: "Broker 2 went down" });

  it("says what a broker's end meant for partitions", () => {
    expect(summary([leaves(1), leaves(0), moves(1, 3), moves(0, 1), down])).toEqual([
      "Broker 2 went down; 2 partitions moved",
    ]);
    expect(summary([moves(1, -1), moves(0, 1), down])).toEqual([
      "Broker 2 went down; 1 partition moved; 1 partition went offline",
    ]);
    expect(summary([down])).toEqual(["Broker 2 went down"]);
  });

  it("names the broker that many partitions have in common", () => {
    const joins = [0, 1, 2].map((partition) =>
      of(9 - partition, 0, {
        kind: "isr",
        type: "ISR_CHANGED",
        timeMs: 1_000,
        subject: `orders-${partition}`,
        before: { isr: [1] },
        after: { isr: [1, 2] },
      }),
    );
    expect(summary(joins)).toEqual(["Broker 2 is in sync again in 3 partitions"]);
  });
});

describe("who did it", () => {
  it.each([
    ["User:ANONYMOUS", "anonymous"],
    ["User:dana", "dana"],
    ["Node:101", "node 101"],
    ["Controller", "controller"],
    [null, "–"],
  ])("is said in words: %s", (who, words) => expect(whoWords(who)).toBe(words));
});
