import { describe, expect, it } from "vitest";
import { asCurl } from "../src/api/admin";
import { deleteKey, tablePath, writeKey } from "../src/api/table";
import { utf8 } from "../src/decode/bytes";
import { addressOf, addressOfNew, editable, lastOfEach } from "../src/pages/topic/tableKeys";
import { stored } from "./stored";

describe("a key of a compacted topic", () => {
  it("is in a path as text, with a format where the text would mean another key", () => {
    expect(addressOf(utf8("a/b"))).toEqual({ segment: "a/b" });
    expect(addressOf(utf8("42"))).toEqual({ segment: "42", format: "string" });
    expect(addressOf(new Uint8Array([0, 0, 0, 42]))).toEqual({ segment: "AAAAKg", format: "base64" });
    expect(addressOf(utf8(".."))).toEqual({ segment: "Li4", format: "base64" });
    expect(addressOf(new Uint8Array([255, 254, 253]))).toEqual({ segment: "__79", format: "base64" });
    expect(addressOf(new Uint8Array())).toBeNull();
  });

  it("is written only while its record is the one that was read", () => {
    const record = stored({ partition: 2, offset: 7 });
    const topic = { name: "t", id: "a1" };
    const key = { segment: "a b" };
    expect(asCurl(writeKey(topic, key, "it's", record), "http://h")).toBe(
      `curl -X PUT -H 'If-Match: "2-7-a1"' --data-binary 'it'\\''s' http://h/topics/t/table/a%20b`,
    );
    expect(asCurl(writeKey(topic, key, "1", null), "http://h")).toBe(
      "curl -X PUT -H 'If-None-Match: *' --data-binary 1 http://h/topics/t/table/a%20b",
    );
    expect(asCurl(deleteKey(topic, key, record), "http://h")).toBe(
      `curl -X DELETE -H 'If-Match: "2-7-a1"' http://h/topics/t/table/a%20b`,
    );
  });

  it("can be added as a number", () => {
    expect(addressOfNew("-7", "long")).toEqual({ segment: "-7", format: "long" });
    expect(addressOfNew("seven", "int")).toBeNull();
  });

  it("is listed once, with its last record", () => {
    const of = (key: string, offset: number) => stored({ offset, key: { base64: btoa(key) } });
    expect(lastOfEach([of("a", 1), of("b", 2), of("a", 5)]).map(({ offset }) => offset)).toEqual([2, 5]);
  });

  it("has a value that can be edited where a text box does not change it", () => {
    expect(editable(stored({ value: "line\nline" }))).toBe("line\nline");
    expect(editable(stored({ value: "line\r\nline" }))).toBeNull();
    expect(editable(stored({ value: { base64: "//79" } }))).toBeNull();
  });

  it("is found by its beginning", () => {
    expect(tablePath("t", { prefix: "a b", from: "t:0=4", limit: 5 })).toBe(
      "/topics/t/table?limit=5&key_format=base64&value=base64&decoded=1&prefix=a+b&from=t%3A0%3D4",
    );
  });
});
