import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { asCurl, resetOffsets } from "../src/api/admin";
import { readPath, type StoredRecord } from "../src/api/records";
import { taffrail } from "../src/format/shell";
import { resetWord } from "../src/pages/groups/ResetOffsets";
import { draftOf, requestOf } from "../src/pages/playground/draft";
import { produceSnippet } from "../src/pages/playground/snippets";
import { withNewest } from "../src/pages/playground/arrivalOrder";
import { inWords } from "../src/pages/topic/settingWords";
import { parseFrom, writeFrom } from "../src/pages/topic/startAt";
import { fileLines } from "../src/pages/topic/recordExport";
import { TailBuffer } from "../src/pages/topic/tailBuffer";
import { stored } from "./stored";

const record = (offset: number, timestamp = "2026-11-21T09:00:00Z"): StoredRecord =>
  stored({ offset, timestamp, value: offset });

describe("where reading begins", () => {
  it.each([
    ["-200", undefined],
    ["earliest", 3],
    ["orders:7=42", 7],
    ["10m", undefined],
    ["orders:0=43,1=17", undefined],
    ["2026-11-21T09:30:00Z", 2],
  ])("is the same in the address and on the page: %s", (from, partition) => {
    expect(writeFrom("orders", parseFrom(from, partition))).toBe(from);
  });

  it("takes the partition from the place of a record", () =>
    expect(parseFrom("a.b:7=42", undefined)).toEqual({ start: "offset", detail: "42", partition: 7 }));

  it("is the start for a search while nothing is chosen, and the newest records for a list", () => {
    expect([parseFrom(undefined, undefined, true).start, parseFrom(undefined, undefined).start]).toEqual([
      "start",
      "latest",
    ]);
    expect([
      writeFrom("t", parseFrom(undefined, undefined, true), true),
      writeFrom("t", parseFrom("-50", undefined), true),
    ]).toEqual([undefined, "-50"]);
  });

  it("takes a place in several partitions for what it is", () =>
    expect(parseFrom("a.b:0=43,1=17", undefined).start).toBe("token"));

  it("leaves the address short while nothing is chosen", () => {
    expect(writeFrom("orders", parseFrom(undefined, undefined))).toBeUndefined();
    expect(writeFrom("orders", { start: "latest", detail: "nonsense", partition: undefined })).toBe("-50");
  });

  it("is asked for with its filter, and nothing that was not chosen", () => {
    expect(readPath("a/b", { from: "-5", limit: 10, search: ["key=x y", "/a=1"] }, "records")).toBe(
      "/topics/a%2Fb/records?from=-5&key_format=base64&value=base64&decoded=1&limit=10&search=key%3Dx+y&search=%2Fa%3D1",
    );
    expect(readPath("t", { from: "10m", limit: 10, to: "t:0=5" }, "records")).toBe(
      "/topics/t/records?from=10m&key_format=base64&value=base64&decoded=1&to=t%3A0%3D5&limit=10&order=time",
    );
  });
});

describe("a record with a schema", () => {
  const encoded = stored({ value: { base64: "AAAAAAEC" }, value_schema_id: 1, value_json: { orderId: 1 } });

  it("is read as the JSON that it stands for, and its bytes as they are stored", () => {
    expect(encoded.decodedValue).toEqual({ schemaId: 1, json: '{"orderId":1}' });
    expect(encoded.value).toEqual({ base64: "AAAAAAEC" });
  });

  it("is exported with its bytes and its schema id", () => {
    expect(JSON.parse(fileLines("jsonl", [encoded], undefined as never))).toMatchObject({
      value: { base64: "AAAAAAEC" },
      value_schema_id: 1,
      value_json: { orderId: 1 },
    });
  });

  it("is produced again as its bytes, or with the same schema after an edit", () => {
    const draft = draftOf(encoded);
    expect(requestOf("t", draft).body).toContain('"value":{"base64":"AAAAAAEC"}');
    expect(requestOf("t", { ...draft, value: { ...draft.value!, text: '{"orderId":2}' } }).path).toBe(
      "/topics/t/records?mode=record&value_schema_id=1",
    );
  });
});

describe("records that arrive", () => {
  it("are listed once, though a socket that is opened anew begins some records back", () => {
    const listed = withNewest(
      withNewest([], [record(1), record(1), record(2)], 3),
      [record(1), record(2), record(3), record(4)],
      3,
    );
    expect(listed.map((each) => each.offset)).toEqual([4, 3, 2]);
    expect(withNewest([], [record(0), record(0)], 3)).toHaveLength(1);
  });
});

describe("a live tail", () => {
  it("shows the newest on top and counts what nobody could read", () => {
    const tail = new TailBuffer();
    tail.add(Array.from({ length: 150 }, (_, index) => record(index)));
    const view = tail.view(0);
    expect(view.records[0]!.offset).toBe(149);
    expect([view.records.length, view.skipped, view.seen]).toEqual([100, 50, 150]);
  });

  it("stands still while it is paused, and says how much passed by", () => {
    const tail = new TailBuffer();
    tail.add([record(1)]);
    tail.view(0);
    tail.isPaused = true;
    tail.add([record(2), record(3)]);
    expect(tail.view(0).records.map((each) => each.offset)).toEqual([1]);
    expect(tail.view(0).skipped).toBe(2);
  });

  it("is bounded, however long it runs", () => {
    const tail = new TailBuffer();
    for (let round = 0; round < 20; round += 1) {
      tail.add(Array.from({ length: 90 }, (_, index) => record(round * 90 + index)));
      tail.view(round);
    }
    expect(tail.view(20).records).toHaveLength(500);
  });

  it("says how fast records come", () => {
    const tail = new TailBuffer();
    tail.view(1_000);
    tail.add(Array.from({ length: 40 }, (_, index) => record(index)));
    expect(tail.view(3_000).perSecond).toBe(20);
  });
});

describe("a command that is shown", () => {
  const nasty = `it's $HOME \`date\` "x" \\ é`;

  it("says to a shell what was typed on the page", () => {
    const line = produceSnippet("curl", { origin: "http://localhost:8080", topic: "t 1", key: "o'k", value: nasty });
    const heard = execFileSync("sh", ["-c", line.replace(/^curl/, "printf '%s\\n'")], { encoding: "utf8" })
      .trimEnd()
      .split("\n");
    expect(heard).toEqual(["-d", nasty, "-H", "Kafka-Key: o'k", "http://localhost:8080/topics/t%201/records"]);
  });

  it("passes every name to taffrail as one argument, and never as an option", () => {
    const heard = (line: string) =>
      execFileSync("sh", ["-c", line.replace("./taffrail", "printf '%s\\0'")], { encoding: "utf8" })
        .split("\0")
        .slice(0, -1);
    expect(
      heard(taffrail("group reset", [nasty], { "--to": "-100", "-t": "a b", "--execute": true, "--all": false })),
    ).toEqual(["group", "reset", nasty, "--to=-100", "-t", "a b", "--execute", "--http", location.origin]);
    expect(heard(taffrail("group delete", ["--all"]))).toEqual([
      "group",
      "delete",
      "--http",
      location.origin,
      "--",
      "--all",
    ]);
  });

  it("never makes curl read a file", () =>
    expect(asCurl({ method: "PUT", path: "/k", text: "@ada" }, "http://h")).toBe(
      "curl -X PUT --data-raw @ada http://h/k",
    ));

  it("is the request that the button sends", () => {
    const line = asCurl(resetOffsets("c1", "it's", "-100", ["orders"]), "http://h");
    const heard = execFileSync("sh", ["-c", line.replace(/^curl/, "printf '%s\\n'")], { encoding: "utf8" })
      .trimEnd()
      .split("\n");
    expect(heard).toEqual([
      "-H",
      "Content-Type: application/json",
      "-d",
      '{"to":"-100","topics":["orders"]}',
      "http://h/v3/clusters/c1/consumer-groups/it's/offsets:reset",
    ]);
  });
});

describe("where a group goes on", () => {
  it.each([
    ["earliest", "", "earliest"],
    ["time", "1h", "1h"],
    ["time", "PT1H", "PT1H"],
    ["time", "2026-11-21T09:00:00Z", "2026-11-21T09:00:00Z"],
    ["time", "2026-11-21 09:00", new Date(2026, 10, 21, 9).toISOString()],
    ["shift", "-100", "-100"],
    ["shift", "100", null],
    ["offset", "42", "42"],
    ["offset", "1\u202f234", "1234"],
    ["offset", "1 2", null],
    ["group", "billing ", "group:billing "],
    ["offset", "-1", null],
    ["group", "billing", "group:billing"],
    ["group", " ", null],
    ["time", "", null],
  ] as const)("%s %s is written %s", (target, detail, word) => expect(resetWord(target, detail, 0)).toBe(word));
});

describe("a setting", () => {
  it.each([
    ["retention.ms", "604800000", "7 d"],
    ["retention.ms", "-1", "unlimited"],
    ["flush.ms", "9223372036854775807", "never"],
    ["segment.bytes", "1073741824", "1.07 GB"],
    ["cleanup.policy", "delete", ""],
  ])("%s=%s is %s in words", (name, value, words) => expect(inWords(name, value)).toBe(words));
});
