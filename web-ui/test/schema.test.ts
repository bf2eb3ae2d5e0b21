import { describe, expect, it } from "vitest";
import { placeOf } from "../src/api/schemas";
import { differences, lineDifferences, readable } from "../src/schema/differences";
import { FIELDS_MAX, fieldsOf } from "../src/schema/fields";
import { draftIn } from "../src/schema/file";
import { readReferences, writeReferences } from "../src/schema/references";

const avro = (...fields: unknown[]) => JSON.stringify({ type: "record", name: "Order", fields });
const words = (language: "AVRO" | "JSON" | "PROTOBUF", text: string) =>
  fieldsOf(language, text)?.map(({ path, type, presence }) => `${path}: ${type}${presence && `, ${presence}`}`);

describe("the fields of a schema", () => {
  it("are said in words for Avro", () => {
    const address = { type: "record", name: "Address", fields: [{ name: "city", type: "string" }] };
    expect(
      words(
        "AVRO",
        avro(
          { name: "id", type: "long" },
          { name: "at", type: ["null", { type: "long", logicalType: "timestamp-millis" }], default: null },
          { name: "homes", type: { type: "array", items: address } },
          {
            name: "prices",
            type: { type: "map", values: ["null", { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 }] },
          },
          { name: "state", type: { type: "enum", name: "State", symbols: ["OPEN", "PAID"] }, default: "OPEN" },
        ),
      ),
    ).toEqual([
      ": record Order",
      "id: long, no default",
      "at: timestamp-millis or null, default null",
      "homes: array of record Address, no default",
      "homes[].city: string, no default",
      "prices: map of (decimal(9, 2) or null), no default",
      'state: State: OPEN, PAID, default "OPEN"',
    ]);
    expect(words("AVRO", '["null","long"]')).toEqual([": long or null"]);
  });

  it("are said in words for JSON Schema, also when it contains itself", () => {
    const schema = {
      type: "object",
      additionalProperties: false,
      required: ["id"],
      properties: {
        id: { type: "integer", minimum: 1 },
        size: { enum: ["S", "L"] },
        labels: { type: "object", additionalProperties: { type: "string" } },
        parent: { $ref: "#/definitions/Node" },
      },
      definitions: { Node: { type: ["object", "null"], properties: { parent: { $ref: "#/definitions/Node" } } } },
    };
    const found = words("JSON", JSON.stringify(schema));
    expect(found?.slice(0, 6)).toEqual([
      ": closed object",
      "id: integer, minimum 1, required",
      'size: "S" or "L", optional',
      "labels: map of string, optional",
      "parent: Node (object or null), optional",
      "parent.parent: Node (object or null), optional",
    ]);
    expect(found).toHaveLength(6);
  });

  it("are limited when references multiply", () => {
    const next = (level: number) => ({ $ref: `#/definitions/T${level}` });
    const definitions = Object.fromEntries(
      Array.from({ length: 40 }, (_, level) => [
        `T${level}`,
        { properties: { a: next(level + 1), b: next(level + 1) } },
      ]),
    );
    expect(words("JSON", JSON.stringify({ ...next(0), definitions }))).toHaveLength(FIELDS_MAX);
  });

  it("have exact 64-bit defaults and limits", () => {
    expect(
      words(
        "AVRO",
        '{"type":"record","name":"R","fields":[{"name":"n","type":"long","default":9223372036854775807}]}',
      )?.[1],
    ).toBe("n: long, default 9223372036854775807");
    expect(words("JSON", '{"type":"integer","maximum":9223372036854775807}')).toEqual([
      ": integer, maximum 9223372036854775807",
    ]);
  });

  it("have numbers in Protobuf", () => {
    const file =
      'syntax = "proto3"; // message No { int32 x = 1; }\nmessage Order {\n  int64 id = 1;\n  repeated Item items = 2 [deprecated = true];\n  oneof paid { string card = 3; }\n  message Item { map<string, int32> count = 1; }\n}\nenum State { OPEN = 0; }';
    expect(words("PROTOBUF", file)).toEqual([
      "Order: message",
      "Order.id: int64, number 1",
      "Order.items: repeated Item, number 2",
      "Order.card: string, number 3",
      "Order.Item: message",
      "Order.Item.count: map<string, int32>, number 1",
      "State: enum",
      "State.OPEN: value, number 0",
    ]);
  });

  it("are not there while the text is no JSON", () => {
    expect(fieldsOf("AVRO", '{"type":')).toBeNull();
  });
});

describe("the difference of two schemas", () => {
  const between = (before: string, after: string) => differences(fieldsOf("AVRO", before)!, fieldsOf("AVRO", after)!);

  it("names new, gone and changed fields", () => {
    expect(
      between(
        avro({ name: "id", type: "int" }, { name: "note", type: "string" }, { name: "same", type: "string" }),
        avro(
          { name: "id", type: "long", default: 0 },
          { name: "same", type: "string" },
          { name: "total", type: "double", default: 0 },
        ),
      ),
    ).toEqual([
      { kind: "added", path: "total", words: ["double, default 0"] },
      { kind: "removed", path: "note", words: ["string, no default"] },
      { kind: "changed", path: "id", words: ["int → long", "no default → default 0"] },
    ]);
  });

  it("names what is new as a whole once", () => {
    const home = { name: "home", type: { type: "record", name: "Home", fields: [{ name: "city", type: "string" }] } };
    expect(
      between(avro({ name: "homes", type: "int" }), avro({ name: "homes", type: "int" }, home)).map(({ path }) => path),
    ).toEqual(["home"]);
  });

  it("is shown with the lines around it", () => {
    const text = (changed: string) => [..."abcdefgh", changed, ..."ij"].join("\n");
    expect(lineDifferences(text("x"), text("y")).map(({ sign, text: line }) => sign + line)).toEqual([
      "…",
      " f",
      " g",
      " h",
      "−x",
      "+y",
      " i",
      " j",
    ]);
    expect(lineDifferences("a", "a\n")).toEqual([{ sign: "…", text: "" }]);
  });

  it("keeps numbers as they are written", () => {
    expect(readable("JSON", '{"multipleOf":0.10}')).toBe('{\n  "multipleOf": 0.10\n}');
    expect(readable("JSON", "{")).toBe("{");
  });
});

describe("a subject", () => {
  it("belongs to a topic by its name", () => {
    expect(placeOf("orders.v1-value")).toEqual({ topic: "orders.v1", part: "values" });
    expect(placeOf("orders-key")).toEqual({ topic: "orders", part: "keys" });
    expect(placeOf("io.example.Address")).toBeNull();
    expect(placeOf(":.east:orders-value")).toBeNull();
  });

  it("is referred to in the words of the command line", () => {
    const references = [{ name: "io.example.Address", subject: ":.east:address", version: 2 }];
    expect(writeReferences(references)).toBe("io.example.Address=:.east:address:2");
    expect(readReferences("\n io.example.Address=:.east:address:2 \n")).toEqual(references);
    expect(readReferences("Address")).toBeNull();
  });
});

describe("a file with a schema", () => {
  it("shows its language by its name or its content", () => {
    const language = (name: string, text: string) => draftIn(name, text).schemaType;
    expect(language("a.avsc", "{")).toBe("AVRO");
    expect(language("A.PROTO", "message A {}")).toBe("PROTOBUF");
    expect(language("a.json", '{"type":"object"}')).toBe("JSON");
    expect(language("a.json", '{"type":"record","name":"A","fields":[]}')).toBe("AVRO");
    expect(draftIn("a.proto", "message A {}\r\n\r\n").schema).toBe("message A {}");
  });

  it("may be a request as it is kept for curl", () => {
    const references = [{ name: "A", subject: "a", version: 1 }];
    expect(draftIn("a.json", JSON.stringify({ schema: '"int"', references }))).toEqual({
      schema: '"int"',
      schemaType: "AVRO",
      references,
    });
  });
});
