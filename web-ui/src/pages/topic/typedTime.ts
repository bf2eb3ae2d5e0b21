// Parses and formats times in the browser's time zone. The URL stores them in ISO 8601.
import { clockMs, day, zone } from "../../format/times";

/**
 * The forms that the gateway parses itself: numbers, durations, `@TIME`, and times with an offset. It also rejects
 * implausible values.
 */
const FOR_THE_GATEWAY =
  /^(?:s?@.+|-?(?:\d+(?:ms|[smhdw]))+|-?P[\dT-][\w.-]*|\d{4}-\d\d-\d\d[T ]\d\d:[\d:.]+(?:Z|[+-][\d:]+))$/i;
const CLOCK = /^(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d{1,3}))?)?$/;
const LOCAL = /^(\d{4})-(\d{1,2})-(\d{1,2})(?:[T ]+(\S+))?$/;

export const TIME_EXAMPLES = "2026-12-23 21:04, 21:04 or 10m";

/**
 * Converts a typed time for the API. Local times are converted here, because the gateway would read them as UTC. Null
 * if it is not a time.
 * @param isEnd whether it ends a range, in which case a date without a time includes that whole day
 * @param start the start of that range, if it has one
 */
export function readTime(typed: string, nowMs: number, isEnd = false, start?: string): string | null {
  // The gateway accepts @ before a date, and would read the date as UTC.
  const text = typed.trim().replace(/^@(?=\d{4}-\d)/, "");
  if (FOR_THE_GATEWAY.test(text)) return text;
  // Without the @, a number is an offset.
  if (/^\d+$/.test(text)) return `@${text}`;
  const clock = clockOf(text);
  if (clock !== null) {
    const now = new Date(nowMs);
    const today = new Date(now.getFullYear(), now.getMonth(), now.getDate(), ...clock).getTime();
    const yesterday = new Date(now.getFullYear(), now.getMonth(), now.getDate() - 1, ...clock).getTime();
    // A time of day that is still in the future refers to yesterday, unless a range would then end before it starts.
    const mayBeYesterday = !isEnd || (/^\d{4}-/.test(start ?? "") && Date.parse(start!) < yesterday);
    return iso(today > nowMs && mayBeYesterday ? yesterday : today);
  }
  const local = LOCAL.exec(text);
  if (local === null) return null;
  const [year, month, date] = [Number(local[1]), Number(local[2]), Number(local[3])];
  if (month < 1 || month > 12 || date < 1 || date > new Date(year, month, 0).getDate()) return null;
  if (local[4] === undefined) return iso(new Date(year, month - 1, date + (isEnd ? 1 : 0)).getTime());
  const time = clockOf(local[4]);
  return time === null ? null : iso(new Date(year, month - 1, date, ...time).getTime());
}

/** The API's parameter for a typed time of delivery; null if it is none. A time of day alone would not name its day. */
export function deliveryOf(typed: string): { deliver_after?: string; deliver_at?: string } | null {
  const text = typed.trim();
  if (/^(?:\d+(?:ms|[smhdw]))+$/.test(text)) return { deliver_after: text };
  const time = /^\d{4}-/.test(text) ? readTime(text, 0) : null;
  return time === null ? null : { deliver_at: time };
}

type Clock = [hours: number, minutes: number, seconds: number, milliseconds: number];

function clockOf(text: string): Clock | null {
  const parts = CLOCK.exec(text);
  if (parts === null) return null;
  const clock: Clock = [
    Number(parts[1]),
    Number(parts[2]),
    Number(parts[3] ?? 0),
    Number((parts[4] ?? "0").padEnd(3, "0")),
  ];
  return clock[0] < 24 && clock[1] < 60 && clock[2] < 60 ? clock : null;
}

const iso = (ms: number): string | null =>
  Number.isFinite(ms) && Math.abs(ms) <= 8.64e15 ? new Date(ms).toISOString() : null;

/** Shows how a time for the API was interpreted, with its zone; null for a duration or a number. */
export function interpreted(word: string | null): string | null {
  const ms = word !== null && /^\d{4}-/.test(word) ? Date.parse(word) : Number.NaN;
  return word === null || Number.isNaN(ms) ? null : `${shownTime(word)} (${zone(ms)})`;
}

/** Formats a time from the URL for display, without trailing zeros. Anything else is unchanged. */
export function shownTime(word: string): string {
  const ms = /^\d{4}-/.test(word) ? Date.parse(word) : Number.NaN;
  if (Number.isNaN(ms)) return word;
  return `${day(ms)} ${clockMs(ms)
    .replace(/\.000$/, "")
    .replace(/^(\d\d:\d\d):00$/, "$1")}`;
}

/**
 * Formats a time for the browser's picker, in whole seconds. It must be in the browser's normalized form, or React
 * would treat the difference as an edit and undo the time that was just picked.
 */
export function pickerValue(word: string | undefined): string {
  const shown = word === undefined ? "" : shownTime(word);
  return /^\d{4}-\d\d-\d\d \d\d:\d\d/.test(shown)
    ? shown
        .replace(" ", "T")
        .replace(/\.\d+$/, "")
        .replace(/(T\d\d:\d\d):00$/, "$1")
    : "";
}
