import { expect, test } from "vitest";
import { withoutUnit } from "../src/pages/settings/units";
import { readSettings } from "../src/pages/topics/settingLines";

test.each([
  ["retention.ms", "2d", "172800000"],
  ["retention.ms", " 1h30m ", "5400000"],
  ["retention.ms", "7 d", "604800000"],
  ["retention.ms", "1 h 5 min", "3900000"],
  ["retention.ms", "1.5d", "129600000"],
  ["retention.ms", "500ms", "500"],
  ["retention.bytes", "10GB", "10000000000"],
  ["retention.bytes", "1.5 GiB", "1610612736"],
  ["max.message.bytes", "2m", "2000000"],
  ["retention.bytes", "9000000TB", "9000000000000000000"],
])("%s=%s is %s", (name, typed, value) => expect(withoutUnit(name, typed)).toBe(value));

test.each([
  ["retention.ms", "-1"],
  ["retention.ms", "9223372036854775807"],
  ["retention.ms", "10GB"],
  ["retention.ms", "1M"],
  ["retention.ms", "-2d"],
  ["retention.ms", "1,5h"],
  ["retention.bytes", "2d"],
  ["retention.bytes", "1.5"],
  ["cleanup.policy", "2d"],
])("%s=%s is left for the gateway to judge", (name, typed) => expect(withoutUnit(name, typed)).toBe(typed));

test("the settings of a new topic accept units", () =>
  expect(readSettings("retention.ms = 2d").settings).toEqual({ "retention.ms": "172800000" }));
