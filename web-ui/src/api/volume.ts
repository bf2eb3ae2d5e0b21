import { getJson } from "./http";

/** The number of records that a topic received in each interval (docs/reference/dashboard-api.md). */
export interface Volume {
  fromMs: number;
  bucketMs: number;
  records: number[];
  unknown: number[];
  /** False if the counts are offsets, which include transaction markers and removed records. */
  exact?: boolean;
  /** True if some records are only in object storage, so that their times are estimated. */
  estimated?: boolean;
}

/** The minimum width of a touch target. */
const BAR_PX = 24;
/** The total horizontal margin between the page edges and the bars. */
const PAGE_EDGES_PX = 82;
const BARS_MIN = 8;
const BARS_MAX = 40;

/** The number of bars that fit the page's width. */
function barsInSight(): number {
  const widthPx = (document.querySelector("main")?.clientWidth ?? window.innerWidth) - PAGE_EDGES_PX;
  return Math.max(BARS_MIN, Math.min(BARS_MAX, Math.floor(widthPx / BAR_PX)));
}

export const readVolume = (topic: string, query: string, signal: AbortSignal): Promise<Volume> =>
  getJson<Volume>(`/ui/v1/topics/${encodeURIComponent(topic)}/volume?${query}&buckets=${barsInSight()}`, signal);

export interface RecordCount {
  records: number;
  /** The partitions that are not counted. */
  unknown: number[];
  /** False for an upper limit. */
  exact: boolean;
}

/** An upper limit of the count, for which the gateway reads no records. */
export const readOffsetCount = (topic: string, signal: AbortSignal): Promise<RecordCount> =>
  getJson(`/ui/v1/topics/${encodeURIComponent(topic)}/count?exact=false`, signal);

export const readRecordCount = (topic: string, signal: AbortSignal): Promise<RecordCount> =>
  getJson(`/ui/v1/topics/${encodeURIComponent(topic)}/count`, signal);
