// The start position of a topic view, as stored in the URL. `from` uses the values of the public API.

/** A token is a position in each of several partitions, which one page returns for the next. */
export type Start = "latest" | "start" | "offset" | "time" | "token";

export interface StartAt {
  start: Start;
  /** The number or time of the start position; empty if it has none. */
  detail: string;
  /** An offset applies to one partition. */
  partition: number | undefined;
}

export const LATEST_DEFAULT = 50;

/**
 * @param isSearch without a start position, a search covers all records, and a list starts with the newest
 */
export function parseFrom(from: string | undefined, partition: number | undefined, isSearch = false): StartAt {
  if (from === undefined && isSearch) return { start: "start", detail: "", partition };
  if (from === undefined || /^-\d+$/.test(from))
    return { start: "latest", detail: from?.slice(1) ?? String(LATEST_DEFAULT), partition };
  if (from === "earliest") return { start: "start", detail: "", partition };
  const place = /^(.+):(\d+)=(\d+)$/.exec(from);
  if (place !== null) return { start: "offset", detail: place[3]!, partition: Number(place[2]) };
  if (/^.+:\d+=\d+,/.test(from)) return { start: "token", detail: from, partition };
  return { start: "time", detail: from, partition };
}

export function writeFrom(topic: string, at: StartAt, isSearch = false): string | undefined {
  if (at.start === "latest")
    return at.detail === String(LATEST_DEFAULT) && !isSearch
      ? undefined
      : `-${Math.max(1, Number.parseInt(at.detail, 10) || LATEST_DEFAULT)}`;
  if (at.start === "start") return isSearch ? undefined : "earliest";
  if (at.start === "offset") return `${topic}:${at.partition ?? 0}=${/^\d+$/.test(at.detail) ? at.detail : "0"}`;
  return at.detail === "" ? undefined : at.detail;
}
