import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { type Draft, draftOf, faultOf, NO_RECORD, requestOf, text } from "../src/pages/playground/draft";
import { requestSnippet } from "../src/pages/playground/snippets";
import { stored } from "./stored";

const draft = (change: Partial<Draft>): Draft => ({ ...NO_RECORD, value: text("v"), ...change });
const bodyOf = (change: Partial<Draft>) => requestOf("t", draft(change)).body;
const base64 = (...bytes: number[]) => ({ base64: Buffer.from(bytes).toString("base64") });

describe("the request of a record", () => {
  it("is short where that says everything", () => {
    expect(requestOf("a/b", draft({ key: text("k 1"), partition: "3" }))).toEqual({
      path: "/topics/a%2Fb/records?partition=3",
      headers: { "Kafka-Key": "k 1" },
      body: "v",
    });
  });

  it("is an object where a header could not say it", () => {
    expect(bodyOf({ key: text("ключ") })).toBe('{"key":"ключ","value":"v"}');
    expect(bodyOf({ key: text(" k") })).toBe('{"key":" k","value":"v"}');
    expect(bodyOf({ value: text("") })).toBe('{"value":""}');
    expect(bodyOf({ key: text("k"), value: null, partition: "3" })).toBe('{"key":"k","value":null,"partition":3}');
    expect(
      bodyOf({
        headers: [
          { name: "a", value: text("1") },
          { name: "a", value: null },
        ],
      }),
    ).toBe('{"value":"v","headers":{"a":"1","a":null}}');
  });

  it("has numbers as Kafka's serializers write them", () => {
    expect(bodyOf({ key: { kind: "long", text: "9007199254740993" }, value: { kind: "int", text: "-7" } })).toBe(
      '{"key":{"base64":"ACAAAAAAAAE="},"value":{"base64":"////+Q=="}}',
    );
  });

  it("waits until its fields can be sent", () => {
    expect(
      [
        faultOf({ kind: "int", text: "2147483648" }),
        faultOf({ kind: "long", text: "1.5" }),
        faultOf({ kind: "base64", text: "a" }),
      ].every((fault) => fault !== null),
    ).toBe(true);
    expect([
      faultOf({ kind: "int", text: "2147483647" }),
      faultOf({ kind: "base64", text: "AP8=" }),
      faultOf(text("a")),
    ]).toEqual([null, null, null]);
  });

  it("is said to a shell as it is sent, whatever it is", () => {
    for (const value of ["@file", "it's $HOME", "x".repeat(200_000)]) {
      const request = requestOf("t", draft({ value: text(value) }));
      const curl = `curl() { if [ "$2" = @- ]; then cat; else printf '%s\\n' "$2"; fi; }`;
      const said = execFileSync("sh", {
        input: `${curl}\n${requestSnippet("curl", "http://h", request)}\n`,
        encoding: "utf8",
        maxBuffer: 10_000_000,
      });
      expect(said.startsWith(request.body)).toBe(true);
    }
  });
});

describe("a record that is produced again", () => {
  it("keeps its key, value, headers and partition, byte for byte", () => {
    const again = (record: Record<string, unknown>) =>
      JSON.parse(requestOf("t", draftOf(stored(record))).body) as unknown;
    expect(
      again({
        partition: 2,
        key: base64(0, 255),
        value: base64(1, 2, 255),
        headers: { a: ["1", { base64: "/w==" }], b: null },
      }),
    ).toEqual({
      key: base64(0, 255),
      value: base64(1, 2, 255),
      headers: { a: { base64: "/w==" }, b: null },
      partition: 2,
    });
    expect(again({ key: "", value: base64(...Buffer.from("a\r\nb")), headers: {} })).toEqual({
      key: base64(),
      value: base64(...Buffer.from("a\r\nb")),
      partition: 0,
    });
    expect(again({ key: "k", value: null })).toEqual({ key: "k", value: null, partition: 0 });
  });

  it("keeps both headers of a name", () => {
    expect(requestOf("t", draftOf(stored({ value: "v", headers: { a: ["1", "2"] } }))).body).toContain(
      '"headers":{"a":"1","a":"2"}',
    );
  });
});

it("puts the id of a scheduled record into its record object", () => {
  const delay = new URLSearchParams({ deliver_after: "1h", deliver_id: "a" });
  const { path, body } = requestOf("t", draft({ headers: [{ name: "h", value: text("v") }] }), delay);
  expect(path).not.toContain("deliver");
  expect(JSON.parse(body)).toMatchObject({ deliver_after: "1h", deliver_id: "a" });
  expect(requestOf("t", draft({ value: text("v") }), delay).path).toBe(
    "/topics/t/records?deliver_after=1h&deliver_id=a",
  );
});
