// The state of a running search: its results, its progress, and where the next request continues. Pure, so that each
// state can be tested; useSearchRun sends the requests.
import { identity, type StoredRecord } from "../../api/records";
import type { Problem } from "../../api/types";

/** The progress of one request, as reported by the server. */
export interface Progress {
  records: number;
  total: number;
  bytes: number;
  found: number;
  next: string;
  partitions: number[];
}

export type SearchEvent =
  | { kind: "began" }
  | { kind: "found"; records: StoredRecord[] }
  | { kind: "progress"; progress: Progress }
  | { kind: "done"; progress: Progress; reason: "end" | "limit" }
  | { kind: "stopped" }
  | { kind: "failed"; problem: Problem; next?: string | undefined };

export interface SearchRun {
  /** `end` means that the whole range was read, and `limit` that the request reached its result limit. */
  phase: "running" | "stopped" | "end" | "limit" | "failed";
  /** Sorted by time. */
  found: StoredRecord[];
  /** Read by earlier requests of the same search. */
  readBefore: number;
  progress: Progress | null;
  /** Where the next request starts; null for the beginning of the range. */
  next: string | null;
  problem: Problem | null;
}

export const NOTHING_YET: SearchRun = {
  phase: "running",
  found: [],
  readBefore: 0,
  progress: null,
  next: null,
  problem: null,
};

export function evolve(run: SearchRun, event: SearchEvent): SearchRun {
  switch (event.kind) {
    case "began":
      return { ...run, phase: "running", readBefore: readOf(run), progress: null, problem: null };
    case "found":
      return event.records.length === 0 ? run : { ...run, found: merged(run.found, event.records) };
    case "progress":
      return { ...run, progress: event.progress, next: event.progress.next };
    case "done":
      return { ...run, phase: event.reason, progress: event.progress, next: event.progress.next };
    case "stopped":
      return run.phase === "running" ? { ...run, phase: "stopped" } : run;
    case "failed":
      return { ...run, phase: "failed", problem: event.problem, next: event.next ?? run.next };
  }
}

/** Resuming after a stop may find the records after the last progress report again. */
function merged(held: StoredRecord[], fresh: StoredRecord[]): StoredRecord[] {
  const known = new Set(held.map(identity));
  return byTime([...held, ...fresh.filter((record) => !known.has(identity(record)))]);
}

/** Oldest first. Records with the same timestamp keep their partition order. */
export function byTime(records: StoredRecord[]): StoredRecord[] {
  const timed = records.map((record) => ({ record, ms: Date.parse(record.timestamp) }));
  return timed
    .toSorted(
      (left, right) =>
        left.ms - right.ms ||
        left.record.partition - right.record.partition ||
        left.record.offset - right.record.offset,
    )
    .map(({ record }) => record);
}

export const readOf = (run: SearchRun): number => run.readBefore + (run.progress?.records ?? 0);

/** The total number of records to read; null until the server reports it. */
export const totalOf = (run: SearchRun): number | null =>
  run.progress === null ? null : run.readBefore + run.progress.total;

const MILLION = 1_000_000;
const grouped = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, "\u202f");

/** "searched 3.2 of 8.0 million records" */
export function searchedWords(run: SearchRun): string {
  const [records, total] = [readOf(run), totalOf(run)];
  if (total === null) return "searching …";
  if (run.phase === "end") return `searched ${amount(records)} record${records === 1 ? "" : "s"}`;
  if (total < MILLION) return `searched ${grouped(records)} of ${grouped(total)} records`;
  return `searched ${(records / MILLION).toFixed(1)} of ${(total / MILLION).toFixed(1)} million records`;
}

const amount = (count: number) => (count < MILLION ? grouped(count) : `${(count / MILLION).toFixed(1)} million`);
