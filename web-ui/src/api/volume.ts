import { getJson } from "./http";

/** How many records a topic got in each stretch of time (docs/reference/dashboard-api.md). */
export interface Volume {
  fromMs: number;
  bucketMs: number;
  records: number[];
  unknown: number[];
  /** False if the counts are offsets, which include transaction markers and removed records. */
  exact?: boolean;
}

/** What a finger or an unsteady hand can hit. */
const BAR_PX = 24;
/** Between the edges of the page and the bars, on both sides. */
const PAGE_EDGES_PX = 82;
const BARS_MIN = 8;
const BARS_MAX = 40;

/** As many bars as fit the page's width, so that all of them are in sight. */
function barsInSight(): number {
  const widthPx = (document.querySelector("main")?.clientWidth ?? window.innerWidth) - PAGE_EDGES_PX;
  return Math.max(BARS_MIN, Math.min(BARS_MAX, Math.floor(widthPx / BAR_PX)));
}

export const readVolume = (topic: string, query: string, signal: AbortSignal): Promise<Volume> => getJson<Volume>(`/ui/v1/topics/${encodeURIComponent(topic)}/volume?${query}&buckets=${barsInSight()}`, signal);
