// CSV import and its preview (docs/guides/csv.md). The gateway decodes and parses the file.
import { elementsOf, membersOf } from "../json/source";
import type { Change } from "./change";
import { sendForText } from "./http";
import type { Language } from "./schemas";

/** The query parameters of an import, and the file's `encoding`. An empty option has its default. */
export type CsvOptions = Record<
  | "key_column"
  | "infer_types"
  | "separator"
  | "header_line"
  | "decimal"
  | "date_order"
  | "time_zone"
  | "totals"
  | "pad_rows"
  | "encoding",
  string
>;

export interface CsvColumn {
  name: string;
  type: string;
  nullable: boolean;
  /** Why it is a string although it resembles another type. */
  note: string | null;
}

export interface PreviewedRecord {
  line: number;
  key: string | null;
  /** JSON, as it would be written. */
  value: string;
}

export interface CsvPreview {
  rows: number;
  has_schema: boolean;
  columns: CsvColumn[];
  suggested_schema?: { schema_type: Language; schema: string; notes: string[] };
  records: PreviewedRecord[];
}

export function importCsv(topic: string, file: File, { encoding, ...options }: CsvOptions): Change {
  const query = new URLSearchParams([["mode", "csv"], ...Object.entries(options).filter(([, value]) => value !== "")]);
  return {
    method: "POST",
    path: `/topics/${encodeURIComponent(topic)}/records?${query}`,
    body: file,
    headers: { "Content-Type": encoding === "" ? "text/csv" : `text/csv; charset=${encoding}` },
  };
}

/** The rows as record objects, which can be written in batches. */
export async function convertCsv({ method, path, body, headers }: Change, signal: AbortSignal): Promise<string> {
  return sendForText(method, `${path}&dry_run=true`, body, signal, { ...headers, Accept: "application/x-ndjson" });
}

function parseRecord(source: string): PreviewedRecord {
  return Object.fromEntries(
    membersOf(source).map(([name, text]) => [name, name === "value" ? text : JSON.parse(text)]),
  ) as PreviewedRecord;
}

export async function previewCsv({ method, path, body, headers }: Change, signal: AbortSignal): Promise<CsvPreview> {
  const fields = membersOf(await sendForText(method, `${path}&dry_run=true`, body, signal, headers));
  return Object.fromEntries(
    fields.map(([name, source]) => [
      name,
      name === "records" ? elementsOf(source).map(parseRecord) : JSON.parse(source),
    ]),
  ) as CsvPreview;
}
