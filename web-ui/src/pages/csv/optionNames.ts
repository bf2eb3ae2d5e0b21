// The options of a CSV import as the dialog names them, also in the gateway's messages.
import type { CsvOptions } from "../../api/csv";
import { withFieldNames } from "../../api/fieldNames";
import type { Problem } from "../../api/types";

export const LABELS = {
  key_column: "Key column",
  infer_types: "Infer numbers, booleans and dates",
  separator: "Separator",
  header_line: "Header line",
  decimal: "Decimal mark",
  date_order: "Date order",
  time_zone: "Time zone",
  totals: "Rows of totals",
  pad_rows: "Rows with missing cells",
} satisfies Partial<CsvOptions>;

export const CHOICES = {
  separator: { "": "Detect", comma: "Comma", semicolon: "Semicolon", tab: "Tab", pipe: "Pipe" },
  decimal: { "": "Detect", point: "Point: 1,234.5", comma: "Comma: 1.234,5" },
  date_order: { "": "Not set", dmy: "Day first: 31/01/2026", mdy: "Month first: 01/31/2026" },
  totals: { "": "Reject", skip: "Skip", keep: "Import as records" },
  pad_rows: { "": "Reject", true: "Treat the cells as empty" },
};

export function namingOptions(problem: Problem): Problem {
  // These three names are also ordinary words.
  const { separator, decimal, totals, ...unambiguous } = LABELS;
  const labels: Record<string, string> = { separator, decimal, totals };
  const detail = problem.detail.replace(
    /\b([Ss]et) (separator|decimal|totals)\b/g,
    (_, set, name) => `${set} “${labels[name]}”`,
  );
  return withFieldNames({ ...problem, detail }, { ...unambiguous, dmy: "Day first", mdy: "Month first" });
}
