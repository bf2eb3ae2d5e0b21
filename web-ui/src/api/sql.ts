import { Refused, send } from "./http";
import type { Problem } from "./types";

/** JSON and numbers beyond 53 bits are text, so that no parser rounds them; lists and structures are nested. */
export type Cell = null | boolean | number | string | Cell[] | { [name: string]: Cell };

export interface SqlColumn {
  name: string;
  type: string;
  numeric: boolean;
}

/** The answer to a statement (docs/reference/dashboard-api.md). */
export interface SqlAnswer {
  columns: SqlColumn[];
  rows: Cell[][];
  /** Whether there are more rows than these. */
  more: boolean;
  /** How many were read. */
  records: number;
  /** What was not read, and what did not fit into its column. */
  notes: string[];
}

/** @param recordsMax how many of its newest records are read of each topic; 0 for all */
export async function askSql(sql: string, recordsMax: number, signal: AbortSignal): Promise<SqlAnswer> {
  const answer = await send<SqlAnswer | Problem>("POST", "/ui/v1/sql", { sql, max_records: recordsMax }, signal);
  // What fails after some seconds has no status of its own any more.
  if (!("rows" in answer)) throw new Refused(answer);
  return answer;
}
