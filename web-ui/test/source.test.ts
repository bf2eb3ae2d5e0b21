import { describe, expect, it } from "vitest";
import { parseWithRecords } from "../src/api/records";
import { textOf } from "../src/decode/bytes";
import { datum, elementsOf, indented, inOneLine, membersOf } from "../src/json/source";
import { asStored, piecesOf, preview } from "../src/decode/layout";
import { bytesOf, PLAIN, read } from "../src/decode/reading";

/** JSON.parse followed by JSON.stringify changes each of these. */
const FRAGILE = [
  "9007199254740993",
  "1.10",
  "1e400",
  "-0",
  '{"b":1,"2":0,"1":0,"b":2}',
  '{"__proto__":{"a":1}}',
  '["\\u00e9\\/",0.30000000000000004]',
];

describe("what users stored", () => {
  it.each(FRAGILE)("is shown and copied as it came: %s", (json) => {
    const bytes = JSON.stringify({ base64: Buffer.from(json).toString("base64") });
    const page = `{ "records": [{"topic":"t","partition":0,"offset":7,"timestamp":"2026-11-21T09:00:00Z","key":${json},"value":${bytes},"headers":{"h":${json}}}], "next": "t:0=8" }`;
    const { records, next } = parseWithRecords(page);
    const record = records![0]!;
    const value = read(record.value, PLAIN.auto);
    expect([next, record.offset]).toEqual(["t:0=8", 7]);
    expect([
      preview(value),
      asStored(value),
      textOf(bytesOf(record.key)!),
      inOneLine([...piecesOf(value)].join("")),
      record.headers.json,
    ]).toEqual([json, json, json, json, `{"h":${json}}`]);
  });

  it("is text where it is text, and nothing where it is nothing", () => {
    expect([datum("null"), datum('"a\\n\\"b\\\\"'), datum("true")]).toEqual([null, 'a\n"b\\', { json: "true" }]);
  });
});

describe("JSON in its source", () => {
  it.each(["{}", "[]", '{"a":[],"b":{},"c":[1,{"d":"x, {y}: \\"z\\""}],"e":null}', '"text"', "12"])(
    "is laid out as JSON.stringify does it: %s",
    (json) => {
      expect(indented(json)).toBe(JSON.stringify(JSON.parse(json), null, 2));
      expect(inOneLine(indented(json))).toBe(json);
    },
  );

  it("is cut into its parts, however it is spaced", () => {
    expect(elementsOf(' [ 1 , [2, 3] ,{"a":"]"} ] ')).toEqual(["1", "[2, 3]", '{"a":"]"}']);
    expect(membersOf('{ "a" : 1 , "a":{ "b" : 2 }, "\\"" : "}" }')).toEqual([
      ["a", "1"],
      ["a", '{ "b" : 2 }'],
      ['"', '"}"'],
    ]);
    expect([elementsOf("[]"), membersOf("{ }")]).toEqual([[], []]);
  });

  it("is refused where it has no end", () => {
    for (const cut of ['{"a":"b', '{"a":[1,', "[1", "{"])
      expect(() => inOneLine(JSON.stringify(membersOf(cut)))).toThrow();
  });
});
