// Formats a result for display and export.
import type { Cell, SqlAnswer, SqlColumn } from "../../api/sql";
import { csvField, rawCsvField } from "../../format/csv";
import { plural } from "../../format/numbers";

/** Nested values are JSON. */
export function cellText(cell: Exclude<Cell, null>): string {
  return typeof cell === "object" ? JSON.stringify(cell) : String(cell);
}

/** With a header; null is an empty field. `raw` leaves formulas as they are. */
export function csvOf({ columns, rows }: SqlAnswer, raw = false): string {
  const text = raw ? rawCsvField : csvField;
  const field = (cell: Cell, index: number) =>
    cell === null ? "" : (columns[index]?.numeric === true ? rawCsvField : text)(cellText(cell));
  const lines = [columns.map(({ name }) => text(name)), ...rows.map((row) => row.map(field))];
  return lines.map((fields) => `${fields.join(",")}\r\n`).join("");
}

export function answerWords({ rows, more, records }: SqlAnswer): string {
  return `${more ? "the first " : ""}${plural(rows.length, "row")}${more ? " (truncated)" : ""}; ${plural(records, "record")} read`;
}

/** Times have a fixed width, and text columns take the remaining space. */
export function widthOf({ type, numeric }: SqlColumn): string {
  if (numeric) return "minmax(90px, 1fr)";
  if (type.startsWith("TIMESTAMP")) return "minmax(190px, 1fr)";
  return type === "VARCHAR" || type === "JSON" ? "minmax(150px, 2fr)" : "minmax(100px, 1fr)";
}

/** The result of EXPLAIN is a multi-line diagram; null for any other result. */
export function planOf({ columns, rows }: SqlAnswer): string | null {
  return columns.at(-1)?.name === "explain_value" ? rows.map((row) => String(row.at(-1) ?? "")).join("\n") : null;
}
