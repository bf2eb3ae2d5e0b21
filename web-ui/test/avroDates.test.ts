import { expect, test } from "vitest";
import { datesOf, temporalText } from "../src/decode/avroDates";

const DATE = { type: "int", logicalType: "date" };
const INSTANT = { type: "long", logicalType: "timestamp-millis" };
const record = (name: string, fields: Record<string, unknown>) => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});
const show = (schema: unknown, json: string) => datesOf(JSON.stringify(schema))?.(json);

test.each([
  ["date", 20812n, "2026-12-25"],
  ["date", -1n, "1969-12-31"],
  ["date", 2147483647n, null],
  ["time-millis", 34_200_500n, "09:30:00.500"],
  ["time-micros", 86_400_000_000n, null],
  ["timestamp-millis", 1_798_156_800_000n, "2026-12-25T00:00:00Z"],
  ["timestamp-millis", 1_798_156_800_000_000n, null],
  ["timestamp-micros", -1n, "1969-12-31T23:59:59.999999Z"],
  ["timestamp-nanos", 1_798_156_800_000_000_001n, "2026-12-25T00:00:00.000000001Z"],
  ["local-timestamp-micros", 1_000_010n, "1970-01-01T00:00:01.000010"],
  ["uuid", 1n, null],
])("%s %s is %s", (type, value, text) => expect(temporalText(type, value)).toBe(text));

test("dates are found in collections and named types, and other numbers keep their digits", () => {
  const stop = record("Stop", { on: DATE, next: ["null", "Stop"] });
  const trip = record("travel.Trip", {
    id: "long",
    price: "double",
    stops: { type: "array", items: stop },
    byName: { type: "map", values: "travel.Stop" },
  });

  expect(
    show(
      trip,
      '{"id":9007199254740993,"price":1.10,"stops":[{"on":0,"next":{"on":1,"next":null}}],"byName":{"a":{"on":2,"next":null}}}',
    ),
  ).toBe(
    '{"id":9007199254740993,"price":1.10,"stops":[{"on":"1970-01-01","next":{"on":"1970-01-02","next":null}}],"byName":{"a":{"on":"1970-01-03","next":null}}}',
  );
});

test("a value of a union is converted only if its branch is certain", () => {
  expect(show(["null", "string", DATE], "1")).toBe('"1970-01-02"');
  expect(show(["null", "string", DATE], '"1"')).toBe('"1"');
  expect(show(["int", INSTANT], "1")).toBe("1");
  expect(show(["int", INSTANT], '{"long":1}')).toBe('{"long":"1970-01-01T00:00:00.001Z"}');
  expect(show([record("A", { on: "int" }), record("B", { on: DATE })], '{"on":1}')).toBe('{"on":1}');
  expect(show([record("A", { on: "int" }), record("B", { on: DATE })], '{"B":{"on":1}}')).toBe(
    '{"B":{"on":"1970-01-02"}}',
  );
});

test("a logical type on the wrong type is ignored", () =>
  expect(show({ type: "long", logicalType: "date" }, "1")).toBe("1"));
