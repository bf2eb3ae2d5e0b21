import { describe, expect, it } from "vitest";
import { at, fieldsOf, inOneWord, pointersIn } from "../src/json/pointer";

const order = '{"id":9007199254740993,"customer":{"id":"c-1","tags":["a","b"]},"a/b":{"~":1},"none":null,"empty":{}}';

describe("a JSON pointer", () => {
  it.each([
    ["/id", "9007199254740993"],
    ["/customer/id", '"c-1"'],
    ["/customer/tags/1", '"b"'],
    ["/a~1b/~0", "1"],
    ["/none", "null"],
    ["/customer/name", undefined],
    ["/id/x", undefined],
    ["/customer/tags/x", undefined],
  ])("%s is %s, with all of its digits", (pointer, json) => expect(at(order, pointer)).toBe(json));

  it("is known for each field that a record has", () => {
    expect(fieldsOf(order)).toEqual(["/id", "/customer/id", "/customer/tags", "/a~1b/~0", "/none", "/empty"]);
    expect(fieldsOf("[1]")).toEqual([]);
  });

  it("stands with others in one word of an address", () => {
    const some = ["/customer/id", "/a,b", "/total"];
    expect(pointersIn(inOneWord(some))).toEqual(some);
    expect([inOneWord([]), pointersIn(undefined), pointersIn("nonsense")]).toEqual([undefined, [], []]);
  });
});
