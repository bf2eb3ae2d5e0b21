import { describe, expect, it } from "vitest";
import { pickerValue, readTime, shownTime } from "../src/pages/topic/typedTime";

const local = (...parts: [number, number, number, number?, number?, number?, number?]) => {
  const [year, month, ...rest] = parts;
  return new Date(year, month - 1, ...(rest as [number])).toISOString();
};
const NOW_MS = Date.parse(local(2026, 12, 23, 18, 30));

describe("a time that is typed", () => {
  it.each([
    ["2026-12-23 21:04", local(2026, 12, 23, 21, 4)],
    ["2026-12-23 21:04:05.6", local(2026, 12, 23, 21, 4, 5, 600)],
    ["2026-12-23T21:04", local(2026, 12, 23, 21, 4)],
    ["@2026-12-23T21:04", local(2026, 12, 23, 21, 4)],
    ["2026-12-23", local(2026, 12, 23)],
    ["2026-12-23T21:04:00Z", "2026-12-23T21:04:00Z"],
    ["2026-12-23 21:04:00+01:00", "2026-12-23 21:04:00+01:00"],
    ["1795000000000", "@1795000000000"],
    // The gateway rejects this one, and suggests seconds as the likely unit.
    ["1795000000", "@1795000000"],
    ["1h30m", "1h30m"],
    ["-2w", "-2w"],
    ["PT10M", "PT10M"],
    [" 9:05 ", local(2026, 12, 23, 9, 5)],
    ["10m", "10m"],
    ["2d", "2d"],
  ])("%s is a time", (typed, word) => expect(readTime(typed, NOW_MS)).toBe(word));

  it("is yesterday's where today's is still to come", () =>
    expect(readTime("21:04", NOW_MS)).toBe(local(2026, 12, 22, 21, 4)));

  it.each(["", "soon", "25:00", "2026-13-01", "2026-02-30", "2026-12-23 9", "-42", "10 minutes"])(
    "%s is none",
    (typed) => expect(readTime(typed, NOW_MS)).toBeNull(),
  );

  it("does not end a range before its start", () => {
    expect(readTime("19:00", NOW_MS, true, local(2026, 12, 23, 9))).toBe(local(2026, 12, 23, 19));
    expect(readTime("19:00", NOW_MS, true)).toBe(local(2026, 12, 23, 19));
    expect(readTime("21:04", NOW_MS, true, local(2026, 12, 22, 20))).toBe(local(2026, 12, 22, 21, 4));
  });

  it("includes a day that a range ends with", () => {
    expect(readTime("2026-12-23", NOW_MS, true)).toBe(local(2026, 12, 24));
    expect(readTime("10m", NOW_MS, true)).toBe("10m");
  });
});

describe("a time of an address", () => {
  it.each(["2026-12-23 21:04", "2026-12-23 21:04:05", "2026-12-23 21:04:05.600", "2026-12-23 00:00"])(
    "is shown as it is typed: %s",
    (typed) => {
      expect(shownTime(readTime(typed, NOW_MS)!)).toBe(typed);
    },
  );

  it("stays as it is where it is a duration", () =>
    expect([shownTime("10m"), pickerValue("10m"), pickerValue(undefined)]).toEqual(["10m", "", ""]));

  it("is what a picker takes", () => expect(pickerValue(local(2026, 12, 23, 21, 4))).toBe("2026-12-23T21:04"));
});
