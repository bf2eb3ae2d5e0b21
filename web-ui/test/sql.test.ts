import { describe, expect, it } from "vitest";
import type { SqlAnswer } from "../src/api/sql";
import { answerWords, csvOf, planOf } from "../src/pages/sql/answer";
import { examplesFor, faultIn, tableName, withTopic } from "../src/pages/sql/statement";

const ANSWER: SqlAnswer = {
  columns: [
    { name: "name, long", type: "VARCHAR", numeric: false },
    { name: "total", type: "DOUBLE", numeric: true },
    { name: "tags", type: "VARCHAR[]", numeric: false },
  ],
  rows: [
    ["ada", 12.5, ["a", "b"]],
    ["", null, null],
  ],
  more: false,
  records: 3,
  notes: [],
};

describe("a statement", () => {
  it("has a topic's name in quotes where SQL needs them", () => {
    expect(["orders", "page-views.v1", "order", "7th", 'a"b'].map(tableName)).toEqual([
      "orders",
      '"page-views.v1"',
      '"order"',
      '"7th"',
      '"a""b"',
    ]);
  });

  it("takes the name of a topic at the cursor, with blanks around it", () => {
    expect(withTopic("", 0, 0, "orders").text).toBe("select * from orders limit 100");
    expect(withTopic("select * from", 13, 13, "orders")).toEqual({ text: "select * from orders", cursor: 20 });
    expect(withTopic("select * from x where a", 14, 15, "page-views").text).toBe('select * from "page-views" where a');
  });

  it("shows where the engine found a fault", () => {
    const sql = "select 1,\n  custmer from sales";
    const message = 'Binder Error: Referenced column "custmer" not found\n\nLINE 2:   custmer from sales\n          ^';
    const place = faultIn(sql, message);
    expect(sql.slice(place?.from, place?.to)).toBe("custmer");
    expect(faultIn(sql, "there is no topic sale")).toBeNull();
  });

  it("finds the fault in a long line, of which the message has a part", () => {
    const sql = `select ${"a, ".repeat(60)}custmer, b from sales`;
    const message = `LINE 1: ...a, a, custmer, b from s...\n${" ".repeat("LINE 1: ...a, a, ".length)}^`;
    const place = faultIn(sql, message);
    expect(sql.slice(place?.from, place?.to)).toBe("custmer");
  });

  it("has examples that name the topic", () => {
    for (const { sql } of examplesFor("page-views")) expect(sql).toContain('"page-views"');
  });
});

describe("an answer", () => {
  it("is saved with a head, an empty field for null and JSON for what is nested", () => {
    expect(csvOf(ANSWER)).toBe('"name, long",total,tags\r\nada,12.5,"[""a"",""b""]"\r\n"",,\r\n');
  });

  it("keeps a formula as text, unless it is saved raw", () => {
    const formulas = { ...ANSWER, rows: [["=1+1", "-Infinity", null]] };
    expect(csvOf(formulas)).toContain("\r\n'=1+1,-Infinity,\r\n");
    expect(csvOf(formulas, true)).toContain("\r\n=1+1,-Infinity,\r\n");
  });

  it("says how much there is", () => {
    expect(answerWords(ANSWER)).toBe("2 rows; 3 records read");
    expect(answerWords({ ...ANSWER, more: true })).toBe("the first 2 rows (truncated); 3 records read");
  });

  it("is a drawing when a plan was asked for", () => {
    expect(planOf(ANSWER)).toBeNull();
    expect(
      planOf({ ...ANSWER, columns: [{ name: "explain_value", type: "VARCHAR", numeric: false }], rows: [["a\nb"]] }),
    ).toBe("a\nb");
  });
});
