import { within } from "./admin";
import type { Change } from "./change";
import { readEvents } from "./eventStream";
import { Refused } from "./http";
import type { Plan } from "./plan";

export interface ErasurePlan extends Plan {
  /** Indexes in the request's keys. */
  keys_without_records: number[];
  scan_token: string;
}

export interface Erasure {
  erasure_id: string;
  state: "erasing" | "pending" | "complete";
  /** Those that are not done. */
  brokers: { broker_id: number; percent: number; reason: string | null }[];
  remaining_copies: string[] | null;
}

export interface ScanProgress {
  step: string;
  done: number;
  /** 0 if it is unknown. */
  total: number;
}

/** One key on each line, as pasted from a file or a spreadsheet's column. */
export const keysOf = (text: string): string[] => [
  ...new Set(
    text
      .split(/\r\n?|\n/)
      .map((line) => line.trim())
      .filter((key) => key !== ""),
  ),
];

export const erasurePath = (clusterId: string, id: string): string => within(clusterId, "erasures", id);

/**
 * @param scanToken that of the dry run, so that the topic is not scanned again
 */
export const eraseKeys = (
  clusterId: string,
  topic: string,
  keys: string[],
  format: string,
  scanToken?: string,
): Change => ({
  method: "POST",
  path: within(clusterId, "erasures"),
  body: {
    keys,
    ...(format === "auto" ? {} : { key_format: format }),
    topic_names: [topic],
    ...(scanToken === undefined ? {} : { scan_token: scanToken }),
  },
  isPlanned: true,
});

/** Sends a request that can scan for a long time, and returns its result. Aborting it stops the scan. */
export async function scanning(
  { path, body }: Change,
  onProgress: (progress: ScanProgress) => void,
  signal: AbortSignal,
): Promise<unknown> {
  let result: unknown;
  await readEvents(
    path,
    (events) => {
      for (const { event, data } of events) {
        const value: unknown = JSON.parse(data);
        if (event === "error")
          throw new Refused({ title: "Request failed", status: 0, detail: (value as { message: string }).message });
        if (event === "result") result = value;
        else onProgress(value as ScanProgress);
      }
    },
    signal,
    body,
  );
  if (result === undefined)
    throw new Refused({ title: "No result", status: 0, detail: "The connection ended before the result. Try again." });
  return result;
}
