import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { asCurl } from "../src/api/admin";
import type { BrokerSetting } from "../src/api/brokerSettings";
import { importTopics } from "../src/api/topicFiles";
import { grouped } from "../src/format/numbers";
import {
  commonValue,
  defaultOf,
  differingValues,
  isShown,
  overrideOf,
  settingRows,
  valueOfAll,
} from "../src/pages/settings/settingRows";
import { firstKept } from "../src/pages/topic/PurgeTopic";
import { inWords } from "../src/pages/topic/settingWords";
import { readSettings, writeSettings } from "../src/pages/topics/settingLines";

describe("settings in a text", () => {
  it("are read as they were written", () => {
    const settings = {
      "retention.ms": "1000",
      "cleanup.policy": "",
      "leader.replication.throttled.replicas": "0:1,1:2",
    };
    expect(readSettings(writeSettings(settings))).toEqual({ settings, problem: null });
    expect(readSettings(" retention.ms = 5 \r\n\r\n")).toEqual({ settings: { "retention.ms": "5" }, problem: null });
  });

  it.each([
    ["retention.ms", "Line 1: expected name=value"],
    ["a=1\n=2", "Line 2: expected name=value"],
    ["a=1\na=2", "Line 2: a is set twice"],
  ])("%j is refused with its line", (text, problem) => expect(readSettings(text).problem).toBe(problem));
});

describe("what stays on local disks", () => {
  it.each([
    ["local.retention.ms", "the value of retention.ms"],
    ["log.local.retention.bytes", "the value of log.retention.bytes"],
    ["retention.ms", "unlimited"],
  ])("%s=-2 is %s", (name, words) => expect(inWords(name, "-2")).toBe(words));
});

describe("the largest number", () => {
  it.each([
    ["flush.ms", "never"],
    ["flush.messages", "never"],
    ["leader.replication.throttled.rate", "unlimited"],
  ])("of %s is %s", (name, words) => expect(inWords(name, "9223372036854775807")).toBe(words));
});

describe("a deletion of records", () => {
  it.each([
    ["all", "", "latest"],
    ["offset", " 42 ", "42"],
    ["offset", "-1", null],
    ["offset", "", null],
    ["time", "10m", "10m"],
    ["time", "soon", null],
    ["time", "2026-11-21T09:00:00Z", "2026-11-21T09:00:00Z"],
  ] as const)("%s %j begins to keep at %s", (until, detail, word) => expect(firstKept(until, detail, 0)).toBe(word));

  it("accepts an offset as the dashboard displays it", () =>
    expect(firstKept("offset", grouped(1_234_567), 0)).toBe("1234567"));
});

describe("a file", () => {
  it("is sent by curl as it is", () => {
    const line = asCurl(importTopics("c1", new File(["{}"], "my topics.json")), "http://h");
    const heard = execFileSync("sh", ["-c", line.replace(/^curl/, "printf '%s\\n'")], { encoding: "utf8" })
      .trimEnd()
      .split("\n");
    expect(heard).toEqual(["-T", "my topics.json", "http://h/v3/clusters/c1/topic-definitions"]);
  });
});

describe("the settings of brokers", () => {
  const synonym = (name: string, value: string, source: string) => ({ name, value, source });
  const setting = (name: string, broker_id: number, ...values: [value: string, source: string][]): BrokerSetting => ({
    name,
    broker_id,
    value: values[0]![0],
    source: values[0]![1],
    synonyms: values.map(([value, source]) => synonym(name, value, source)),
    is_default: values[0]![1] === "DEFAULT_CONFIG",
    is_read_only: false,
    is_sensitive: false,
    type: "INT",
    documentation: `about ${name}`,
    has_effect: name !== "unneeded",
  });
  const standard: [string, string] = ["1", "DEFAULT_CONFIG"];
  const rows = settingRows([
    setting("a", 1, standard),
    setting("unneeded", 1, standard),
    setting("z", 1, ["5", "DYNAMIC_BROKER_CONFIG"], ["3", "DYNAMIC_DEFAULT_BROKER_CONFIG"], standard),
    setting("a", 2, standard),
    setting("unneeded", 2, standard),
    setting("z", 2, ["3", "DYNAMIC_DEFAULT_BROKER_CONFIG"], standard),
  ]);

  it("begin with what was changed, and have a row for each name", () =>
    expect(rows.map((row) => row.name)).toEqual(["z", "a", "unneeded"]));

  it("tell where brokers differ", () => {
    expect(commonValue(rows[1]!)).toBe("1");
    expect(commonValue(rows[0]!)).toBeUndefined();
    expect(differingValues(rows[0]!)).toBe("5 on broker 1, 3 on broker 2");
    expect([valueOfAll(rows[0]!), valueOfAll(rows[1]!)]).toEqual(["3", "1"]);
  });

  it("have a default and overrides", () => {
    const { about } = rows[0]!;
    expect(defaultOf(about)).toMatchObject({ name: "z", value: "1" });
    expect(
      [overrideOf(about, "1"), overrideOf(about, undefined), overrideOf(rows[1]!.about, "1")].map(
        (value) => value !== null,
      ),
    ).toEqual([true, true, false]);
  });

  it("are found by their name or by what is said of them", () => {
    const shown = (show: "used" | "set" | "all", q: string) =>
      rows.filter((row) => isShown(row, show, q)).map((row) => row.name);
    expect([shown("used", ""), shown("set", ""), shown("all", "about u")]).toEqual([["z", "a"], ["z"], ["unneeded"]]);
  });
});
