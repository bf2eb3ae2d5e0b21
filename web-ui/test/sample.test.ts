import { expect, test } from "vitest";
import { sampleOf } from "../src/schema/sample";

test("a sample ends at a recursive type", () => {
  expect(
    sampleOf(
      "AVRO",
      '{"type":"record","name":"a.Node","fields":[{"name":"id","type":"int"},{"name":"next","type":["null","a.Node"]}]}',
    ),
  ).toBe('{"id":0,"next":null}');
  expect(sampleOf("JSON", '{"properties":{"id":{"const":9007199254740993},"next":{"$ref":"#"}}}')).toBe(
    '{"id":9007199254740993}',
  );
  expect(
    sampleOf("PROTOBUF", "message Node { int32 id = 1; Node next = 2; oneof of { bool a = 3; bool b = 4; } }"),
  ).toBe('{"id":0,"a":false}');
});

test("a schema with an unknown type has no sample", () => {
  expect(sampleOf("AVRO", '{"type":"record","name":"A","fields":[{"name":"b","type":"other.B"}]}')).toBeNull();
  expect(sampleOf("JSON", '{"$ref":"other.json"}')).toBeNull();
});
