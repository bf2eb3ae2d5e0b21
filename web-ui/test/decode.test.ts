import { describe, expect, it } from "vitest";
import { readCbor } from "../src/decode/cbor";
import { readGroupKey, readGroupValue } from "../src/decode/groupRecords";
import { asStored, piecesOf, preview } from "../src/decode/layout";
import { readMsgpack } from "../src/decode/msgpack";
import { PLAIN, read, type ReadBytes, readForCell, sizeOf } from "../src/decode/reading";
import { indented } from "../src/json/source";
import { guessesOf, sharedGuesses } from "../src/pages/topic/guesses";
import { GROUP_RECORDS, KAFKA_NUMBERS, PACKED } from "./serialized";

const hex = (digits: string) => Uint8Array.from(Buffer.from(digits, "hex"));
const utf8 = (text: string) => Uint8Array.from(Buffer.from(text));
const inBase64 = (bytes: Uint8Array) => ({ json: `{"base64":"${Buffer.from(bytes).toString("base64")}"}` });
const shown = (reader: ReadBytes, bytes: Uint8Array) => preview(reader(bytes));

describe("bytes that nobody described", () => {
  it.each([
    ["hello"],
    ["Gdańsk 😀"],
    ["12345678"],
    ["two\r\n\tlines"],
    ['"quoted"'],
    ["<img src=x onerror=alert(1)>"],
    ["\u001b[31mred"],
    [""],
    ["{not json"],
  ])("are text where they read as one: %j", (text) => {
    expect(PLAIN.auto(utf8(text))).toEqual({ kind: "text", text });
  });

  it("are a document where they are JSON, with all digits", () =>
    expect(PLAIN.auto(utf8(' {"id": 9007199254740993}'))).toEqual({ kind: "json", json: ' {"id": 9007199254740993}' }));

  it("stay bytes where they may be a number or a text, and then both are offered", () => {
    const [long] = [hex("0000000000000031")];
    expect(PLAIN.auto(long!)).toEqual({ kind: "bytes", bytes: long });
    expect(shown(PLAIN.auto, long!)).toBe("00 00 00 00 00 00 00 31");
    expect(guessesOf(PLAIN.auto(long!), { msgpack: readMsgpack, cbor: readCbor }).map(({ words }) => words)).toEqual([
      "the number 49",
    ]);
  });

  it("may have a format that all of a list may have", () => {
    const packed = { msgpack: readMsgpack, cbor: readCbor };
    const [number, document] = [PLAIN.auto(hex("0000000000000031")), PLAIN.auto(hex("82a16101a16202"))];
    expect([
      sharedGuesses([number, number], packed),
      sharedGuesses([document, document], packed),
      sharedGuesses([number, document], packed),
      sharedGuesses([], packed),
    ]).toEqual([["number"], ["msgpack"], [], []]);
  });

  it("are nothing where there is none", () =>
    expect([read(null, PLAIN.auto), sizeOf(null), sizeOf(inBase64(hex("0001ff"))), sizeOf("é")]).toEqual([
      { kind: "none" },
      null,
      3,
      2,
    ]));
});

describe("what Kafka's serializers wrote", () => {
  it.each(KAFKA_NUMBERS)("%s is %s", (digits, number, format) =>
    expect(shown(PLAIN[format], hex(digits))).toBe(number),
  );

  it("is said to be something else where it has another size", () => {
    expect(PLAIN.number(hex("000001"))).toMatchObject({
      kind: "bytes",
      why: expect.stringContaining("not 3") as string,
    });
    expect([PLAIN.text(hex("ff")), PLAIN.json(utf8("x"))]).toMatchObject([{ why: "not UTF-8" }, { why: "not JSON" }]);
  });
});

describe("MessagePack and CBOR", () => {
  it.each(PACKED)("%s: %s", (format, digits, json) => {
    const reader = format === "msgpack" ? readMsgpack : readCbor;
    expect(reader(hex(digits))).toEqual({ kind: "json", json });
  });

  it("are shown as bytes with the reason where they are none", () => {
    expect(readMsgpack(hex("c1"))).toMatchObject({
      kind: "bytes",
      why: expect.stringContaining("not MessagePack") as string,
    });
    expect(readCbor(hex("ff"))).toMatchObject({ kind: "bytes", why: expect.stringContaining("not CBOR") as string });
  });
});

describe("a record of __consumer_offsets", () => {
  it.each(GROUP_RECORDS)("is written as Kafka's formatter does: %s", (_name, key, value, json) => {
    const [keyBytes, valueBytes] = [hex(key), value === null ? null : hex(value)];
    const { key: wantedKey, value: wantedValue } = JSON.parse(json) as Record<string, unknown>;
    const parsed = (reading: ReturnType<ReadBytes>) =>
      reading.kind === "json" ? (JSON.parse(reading.json) as unknown) : reading;
    expect(parsed(readGroupKey(keyBytes))).toEqual(wantedKey);
    if (valueBytes !== null) expect(parsed(readGroupValue(keyBytes, valueBytes))).toEqual(wantedValue);
  });

  it("keeps an offset with all of its digits", () => {
    expect(readGroupValue(hex(GROUP_RECORDS[0]![1]), hex(GROUP_RECORDS[0]![2]!))).toMatchObject({
      json: expect.stringContaining('"offset":9007199254740993') as string,
    });
  });

  it("stays bytes where it is of another kind, or cut", () => {
    expect(readGroupKey(hex("00630000"))).toMatchObject({
      kind: "bytes",
      why: expect.stringContaining("type 99") as string,
    });
    expect(readGroupKey(hex(GROUP_RECORDS[0]![1].slice(0, -2)))).toMatchObject({ kind: "bytes" });
    expect(readGroupKey(hex(""))).toMatchObject({ kind: "bytes" });
  });
});

describe("a large value", () => {
  const large = JSON.stringify(Array.from({ length: 20_000 }, (_, id) => ({ id, name: `item ${id} 😀` })));

  it("is laid out in pieces, which together are all of it", () => {
    for (const text of [large, "x😀".repeat(50_000), "line\n".repeat(9_000)]) {
      const pieces = [...piecesOf(PLAIN.auto(utf8(text)))];
      expect(pieces.length).toBeGreaterThan(3);
      expect(Math.max(...pieces.map((piece) => piece.length))).toBeLessThanOrEqual(8_000);
      expect(pieces.join("")).toBe(text === large ? indented(text) : text);
    }
  });

  it("costs a table's cell only its beginning", () => {
    const whole = () => {
      throw new Error("all of it was read");
    };
    expect(preview(readForCell(inBase64(utf8(large)), whole))).toContain('[{"id":0,"name":"item 0 😀"}');
  });

  it("is copied as it was stored", () =>
    expect([asStored(PLAIN.auto(utf8(large))), asStored(PLAIN.hex(hex("00ff")))]).toEqual([large, "AP8="]));

  it("is shown by place, digits and text where it is bytes", () => {
    expect([...piecesOf(PLAIN.hex(utf8("taffrail\u0000commit log")))].join("")).toBe(
      [
        "000000  74 61 66 66 72 61 69 6c  taffrail",
        "000008  00 63 6f 6d 6d 69 74 20  ·commit ",
        "000010  6c 6f 67                 log",
      ].join("\n"),
    );
  });
});
