import { describe, expect, it } from "vitest";
import type { RecordPage, StoredRecord } from "../src/api/records";
import { csvField } from "../src/format/csv";
import { stored } from "./stored";
import { fileHead, fileLines, jsonOfStored, leftOf, placesOf, readOn } from "../src/pages/topic/recordExport";
import { PLAIN, read } from "../src/decode/reading";
import type { RecordReader } from "../src/decode/useReader";
import { endsOf } from "../src/pages/topic/RecordList";

const reader: RecordReader = { key: ({ key }) => read(key, PLAIN.auto), value: ({ value }) => read(value, PLAIN.auto) };

const record = (partition: number, offset: number, change: Record<string, unknown> = {}): StoredRecord =>
  stored({ partition, offset, value: offset, ...change });

/** A fake topic, paged partition by partition as the server does, which grows by one record with each request. */
function growing(lengths: number[], limit: number) {
  const asked: (number[] | undefined)[] = [];
  const ask = (from: string, partitions: number[] | undefined): Promise<RecordPage> => {
    asked.push(partitions);
    lengths.forEach((length, id) => (lengths[id] = length + 1));
    const places = placesOf(from === "earliest" ? lengths.map((_, id) => `${id}=0`).join(",") : from);
    const records: StoredRecord[] = [];
    for (const id of partitions ?? lengths.keys()) {
      let at = Number(places.get(id));
      while (at < lengths[id]! && records.length < limit) records.push(record(id, at++));
      places.set(id, BigInt(at));
    }
    const next = (partitions ?? [...lengths.keys()]).map((id) => `${id}=${places.get(id)}`).join(",");
    return Promise.resolve({ records, next: `t:${next}` });
  };
  return { ask, asked };
}

describe("an export", () => {
  it("reads each partition to where it ended when it began, however the topic grows", async () => {
    const { ask, asked } = growing([5, 3, 0], 2);
    const read: string[] = [];
    let share = 0;
    for await (const portion of readOn(
      ask,
      "earliest",
      new Map([
        [0, 5n],
        [1, 3n],
        [2, 0n],
      ]),
    )) {
      read.push(...portion.records.map((each) => `${each.partition}@${each.offset}`));
      expect(portion.share).toBeGreaterThanOrEqual(share);
      share = portion.share;
    }
    expect(read).toEqual(["0@0", "0@1", "0@2", "0@3", "0@4", "1@0", "1@1", "1@2"]);
    expect(share).toBe(1);
    expect(asked.at(-1)).toEqual([1]);
  });

  it("reports the offsets that cannot be read yet", async () => {
    const portions = readOn(() => Promise.resolve({ records: [], next: "t:0=3" }), "earliest", new Map([[0, 5n]]));
    const all = [];
    for await (const portion of portions) all.push(portion);
    expect(all.map(({ unread }) => unread)).toEqual([undefined, { partitions: [0], offsets: 2 }]);
  });

  it("takes a range as complete unless a partition stops at its stable end", async () => {
    const page = () => Promise.resolve({ records: [], next: "t:0=3,1=3" });
    const unread = [];
    for await (const portion of readOn(
      page,
      "earliest",
      new Map([
        [0, 5n],
        [1, 5n],
      ]),
      () => Promise.resolve("t:0=5,1=3"),
    ))
      unread.push(portion.unread);
    expect(unread).toEqual([undefined, { partitions: [1], offsets: 2 }]);
  });

  it("goes on behind a page of which a filter left nothing", async () => {
    const pages = [
      { records: [], next: "t:0=3" },
      { records: [record(0, 4)], next: "t:0=5" },
    ];
    const read = [];
    for await (const portion of readOn(() => Promise.resolve(pages.shift()!), "earliest", new Map([[0, 5n]])))
      read.push(...portion.records);
    expect(read).toHaveLength(1);
  });
});

describe("what is left", () => {
  it("is told by partition, and does not know of those that are not read", () => {
    expect(
      leftOf(
        "a.b:0=43,1=17",
        new Map([
          [0, 50n],
          [1, 17n],
          [2, 9n],
        ]),
      ),
    ).toEqual({ partitions: [0], offsets: 7 });
  });

  it("is of one partition where one is chosen, and of none whose leader does not say", () => {
    const partition = {
      leader: 1,
      leaderEpoch: 0,
      replicas: [1],
      isr: [1],
      elr: [],
      startOffset: "0",
      endOffset: "9",
      sizeBytes: 0,
      replicaLag: {},
    };
    expect([...endsOf({ 0: partition, 1: partition }, 1)]).toEqual([[1, 9n]]);
    expect([...endsOf({ 0: partition, 1: { ...partition, endOffset: null } }, undefined)]).toEqual([[0, 9n]]);
  });
});

describe("a file", () => {
  it("keeps a formula as text, unless it is raw CSV", () => {
    const formula = [record(0, 1, { value: "=1+1" })];
    expect(fileLines("csv", formula, reader)).toContain(",'=1+1,");
    expect(fileLines("rawCsv", formula, reader)).toContain(",=1+1,");
  });

  it("is CSV that a spreadsheet reads: quotes doubled, nothing for what is missing", () => {
    const text =
      fileHead("csv") +
      fileLines(
        "csv",
        [
          record(0, 1, { key: 'say "hi", twice', value: { a: 1 }, headers: { trace: "7f" } }),
          record(0, 2, { key: "", value: "two\nlines" }),
        ],
        reader,
      );
    expect(text).toBe(
      'partition,offset,timestamp,key,value,headers\r\n0,1,2026-11-21T09:00:00Z,"say ""hi"", twice","{""a"":1}","{""trace"":""7f""}"\r\n0,2,2026-11-21T09:00:00Z,"","two\nlines",{}\r\n',
    );
  });

  it("has no CSV cell that a spreadsheet evaluates", () =>
    expect(["=1+1", "@a", "-x", "-1.5"].map(csvField)).toEqual(["'=1+1", "'@a", "'-x", "-1.5"]));

  it("has no timestamp for a record without one", () =>
    expect(
      JSON.parse(fileLines("jsonl", [record(0, 1, { timestamp: "1969-12-31T23:59:59.999Z" })], reader)).timestamp,
    ).toBeNull());

  it("is one record a line as JSON", () => {
    expect(
      fileLines("jsonl", [record(0, 1), record(0, 2)], reader)
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line).offset),
    ).toEqual([1, 2]);
  });

  it("marks JSON with spaces, so that it is not produced as text", () => {
    const line = (text: string): unknown =>
      JSON.parse(fileLines("jsonl", [record(0, 0, { value: { base64: btoa(text) } })], reader));
    expect(line('{"id": 7}')).toMatchObject({ value: '{"id": 7}', value_format: "string" });
    expect(line("hello")).not.toHaveProperty("value_format");
  });

  it("has JSON from which the same bytes are produced again", () => {
    const json = (bytes: string | Uint8Array) =>
      jsonOfStored({ base64: Buffer.from(bytes as string).toString("base64") });
    expect(JSON.parse(json('{"id": 7}'))).toBe('{"id": 7}');
    expect([json('{"id":9007199254740993}'), json("1.10"), json("hello")]).toEqual([
      '{"id":9007199254740993}',
      "1.10",
      '"hello"',
    ]);
    // Each of these would become a different value if it were written verbatim.
    expect([json("null"), json('"quoted"'), json('{"base64":"AA=="}'), json("7\n"), json(Uint8Array.of(255))]).toEqual([
      '"null"',
      '"\\"quoted\\""',
      '"{\\"base64\\":\\"AA==\\"}"',
      '"7\\n"',
      '{"base64":"/w=="}',
    ]);
    expect(jsonOfStored(null)).toBe("null");
  });
});
