import { expect, test } from "vitest";
import type { ConnectCluster, Connector } from "../src/api/connectors";
import { connectorProblems } from "../src/pages/connectors/connectorState";
import { sampleOf } from "../src/schema/sample";

test("a sample ends at a recursive type", () => {
  expect(sampleOf("AVRO", '{"type":"record","name":"a.Node","fields":[{"name":"id","type":"int"},{"name":"next","type":["null","a.Node"]}]}')).toBe('{"id":0,"next":null}');
  expect(sampleOf("JSON", '{"properties":{"id":{"const":9007199254740993},"next":{"$ref":"#"}}}')).toBe('{"id":9007199254740993}');
  expect(sampleOf("PROTOBUF", "message Node { int32 id = 1; Node next = 2; oneof of { bool a = 3; bool b = 4; } }")).toBe('{"id":0,"a":false}');
});

test("a schema with an unknown type has no sample", () => {
  expect(sampleOf("AVRO", '{"type":"record","name":"A","fields":[{"name":"b","type":"other.B"}]}')).toBeNull();
  expect(sampleOf("JSON", '{"$ref":"other.json"}')).toBeNull();
});

test("the overview lists failed connectors and unreachable Connect clusters", () => {
  const connector = (name: string, state: string): Connector => ({ name, type: "sink", plugin: "P", state: "RUNNING", worker: null, trace: null, tasks: [{ id: 0, state, worker: null, trace: "java.io.IOException: disk full" }] });
  const clusters: ConnectCluster[] = [
    { id: 0, address: "http://a", problem: null, total: 2, connectors: [connector("good", "RUNNING"), connector("bad", "FAILED")] },
    { id: 1, address: "http://b", problem: "no response", total: 0, connectors: [] },
  ];
  expect(connectorProblems(clusters).map(({ what, effect }) => `${what}. ${effect}`)).toEqual([
    "Connector bad has failed. Task 0: IOException: disk full",
    "Kafka Connect at http://b is unavailable. The state of its connectors is unknown.",
  ]);
});
