import { type PendingPage, type PendingRecord } from "../../api/schedule";
import type { Datum } from "../../json/source";

const PREVIEW_CHARS = 120;
/** A search returns after this many pages, and the user can continue it. */
const SEARCHED_PAGES_MAX = 10;

/** The overdue records follow the failed ones, so the gateway's count identifies them without the browser's clock. */
export function pendingStates({ records, overdue }: PendingPage): ("pending" | "overdue" | "failed")[] {
  let left = overdue;
  return records.map(({ state }) => (state === "pending" && left-- > 0 ? "overdue" : state));
}

/** The state of a record that is not on the first page, where the count cannot identify it. */
export const stateByTime = ({ state, deliver_at }: PendingRecord, page: PendingPage, nowMs: number) =>
  state === "pending" && page.overdue > 0 && Date.parse(deliver_at) < nowMs ? "overdue" : state;

/** Reads pages until one has records with the text in their id, key, value or error, and keeps only those. */
export async function searchPending(
  read: (from: string | undefined) => Promise<PendingPage>,
  text: string,
  from: string | undefined,
): Promise<PendingPage> {
  const wanted = text.toLowerCase();
  const matches = ({ id, key, value, error }: PendingRecord) =>
    [id, key, value, error].some((part) =>
      (typeof part === "string" ? part : part?.json)?.toLowerCase().includes(wanted),
    );
  let start = from;
  for (let pages = 1; ; pages += 1) {
    const page = await read(start);
    const records = page.records.filter(matches);
    if (records.length > 0 || page.next === null || pages === SEARCHED_PAGES_MAX) return { ...page, records };
    start = page.next;
  }
}

export function preview(data: Datum | undefined): string {
  const text = typeof data === "string" ? data : (data?.json ?? "null");
  return text.length > PREVIEW_CHARS ? `${text.slice(0, PREVIEW_CHARS)}…` : text;
}
