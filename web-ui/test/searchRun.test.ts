import { describe, expect, it, onTestFinished, vi } from "vitest";
import { readEvents, type StreamEvent } from "../src/api/eventStream";
import { expressionsOf } from "../src/pages/topic/recordFilter";
import {
  evolve,
  NOTHING_YET,
  type Progress,
  readOf,
  type SearchEvent,
  searchedWords,
  totalOf,
} from "../src/pages/topic/searchRun";
import { stored } from "./stored";

const progress = (records: number, change: Partial<Progress> = {}): Progress => ({
  records,
  total: 8_000_000,
  bytes: 0,
  found: 0,
  next: `t:0=${records}`,
  partitions: [0],
  ...change,
});
const found = (...offsets: number[]): SearchEvent => ({
  kind: "found",
  records: offsets.map((offset) => stored({ offset, timestamp: new Date(1_795_000_000_000 + offset).toISOString() })),
});
const after = (...events: SearchEvent[]) => events.reduce(evolve, NOTHING_YET);

describe("a search", () => {
  it("says how far it is", () => {
    expect(searchedWords(after({ kind: "began" }))).toBe("searching …");
    expect(searchedWords(after({ kind: "progress", progress: progress(3_200_000) }))).toBe(
      "searched 3.2 of 8.0 million records",
    );
    expect(searchedWords(after({ kind: "progress", progress: progress(1_200, { total: 5_000 }) }))).toBe(
      "searched 1\u202f200 of 5\u202f000 records",
    );
    expect(searchedWords(after({ kind: "done", progress: progress(1, { total: 1 }), reason: "end" }))).toBe(
      "searched 1 record",
    );
  });

  it("lists what it finds by time, each record once", () => {
    expect(after(found(3, 1), found(2, 3)).found.map(({ offset }) => offset)).toEqual([1, 2, 3]);
  });

  it("goes on from where it stopped, and counts what it read before", () => {
    const stopped = after({ kind: "progress", progress: progress(3_000_000) }, found(1), { kind: "stopped" });
    expect([stopped.phase, stopped.next]).toEqual(["stopped", "t:0=3000000"]);
    const further = [
      { kind: "began" },
      { kind: "progress", progress: progress(1_000_000, { total: 5_000_000 }) },
    ].reduce((run, event) => evolve(run, event as SearchEvent), stopped);
    expect([further.phase, further.found.length, readOf(further), totalOf(further)]).toEqual([
      "running",
      1,
      4_000_000,
      8_000_000,
    ]);
  });

  it("can go on after a limit and after a failure, and is over at the end", () => {
    expect(after({ kind: "done", progress: progress(5), reason: "limit" })).toMatchObject({
      phase: "limit",
      next: "t:0=5",
    });
    const failed = after(
      { kind: "progress", progress: progress(5) },
      { kind: "failed", problem: { title: "No answer", status: 0, detail: "" } },
    );
    expect(failed).toMatchObject({ phase: "failed", next: "t:0=5" });
    expect(evolve(failed, { kind: "began" })).toMatchObject({ phase: "running", problem: null });
    expect(after({ kind: "done", progress: progress(5), reason: "end" }, { kind: "stopped" }).phase).toBe("end");
  });
});

describe("server-sent events", () => {
  it("are read however they are cut, without comments and waits", async () => {
    const text = 'retry: 2000\n\nid: t:0=1\nevent: record\ndata: {"a":1}\n\n:hb\n\nevent: done\ndata: {}\n\n';
    const body = new ReadableStream<Uint8Array>({
      start(stream) {
        for (const byte of new TextEncoder().encode(text)) stream.enqueue(Uint8Array.of(byte));
        stream.close();
      },
    });
    vi.stubGlobal("fetch", async () => ({ ok: true, body }));
    onTestFinished(() => void vi.unstubAllGlobals());
    const events: StreamEvent[] = [];
    await readEvents("/search", (some) => events.push(...some), new AbortController().signal);
    expect(events).toEqual([
      { event: "record", data: '{"a":1}' },
      { event: "done", data: "{}" },
    ]);
  });
});

describe("what is typed into the search", () => {
  it.each([
    ["refund failed", ["refund failed"]],
    [" key=c-1 && /total>100 ", ["key=c-1", "/total>100"]],
    ['"a && b" && key=c', ['"a && b"', "key=c"]],
    ["a&&b", ["a&&b"]],
    ["x && ", ["x"]],
    ["  ", []],
    [undefined, []],
  ])("%s is %j", (typed, expressions) => expect(expressionsOf(typed)).toEqual(expressions));
});
