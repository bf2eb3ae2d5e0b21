// Imports record objects (`mode=record`) in batches. Each batch is atomic and has an idempotency key, so an import can stop
// with an exact count, and resume without duplicates.
import { problemFrom, Refused, sendForText } from "./http";
import { newIdempotencyKey } from "./idempotency";

/** Well below the limits of a request with an idempotency key, so that a stop takes effect soon. */
const BATCH_RECORDS_MAX = 5_000;
const BATCH_CHARS_MAX = 1_000_000;

export interface Batch {
  /** The index of its first record in the file. */
  first: number;
  lines: string[];
  idempotencyKey: string;
}

export function batchesOf(lines: string[]): Batch[] {
  const batches: Batch[] = [];
  let chars = 0;
  for (const [index, line] of lines.entries()) {
    const last = batches.at(-1);
    if (last === undefined || last.lines.length === BATCH_RECORDS_MAX || chars + line.length > BATCH_CHARS_MAX) {
      batches.push({ first: index, lines: [line], idempotencyKey: newIdempotencyKey() });
      chars = line.length;
    } else {
      last.lines.push(line);
      chars += line.length;
    }
  }
  return batches;
}

export const linesOf = (text: string): string[] => text.split(/\r?\n/).filter((line) => line.trim() !== "");

/** The gateway counts the lines of a batch from 1 and its records from 0. The user needs the number in the file. */
export const inFile = (detail: string, first: number): string =>
  detail
    .replace(/^record (\d+) failed, so no records were written/, (_, index) => `Record ${first + Number(index) + 1}`)
    .replace(/^line (\d+)/, (_, line) => `Record ${first + Number(line)}`);

async function post(topic: string, batch: Batch, query: string, headers: Record<string, string>, signal?: AbortSignal) {
  const path = `/topics/${encodeURIComponent(topic)}/records?mode=record${query}`;
  const body = new File([batch.lines.join("\n")], "records");
  try {
    await sendForText("POST", path, body, signal, { "Content-Type": "application/x-ndjson", ...headers });
  } catch (failure) {
    const problem = problemFrom(failure);
    throw new Refused({ ...problem, detail: inFile(problem.detail, batch.first) });
  }
}

/** Throws for the first record that the topic would reject. */
export async function checkBatches(topic: string, batches: Batch[], signal: AbortSignal): Promise<void> {
  for (const batch of batches) await post(topic, batch, "&dry_run=true", {}, signal);
}

export const writeBatch = (topic: string, batch: Batch): Promise<void> =>
  post(topic, batch, "", { "Idempotency-Key": batch.idempotencyKey });
