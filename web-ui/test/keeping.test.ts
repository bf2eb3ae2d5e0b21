import { expect, test } from "vitest";
import { keepingOf } from "../src/pages/overview/keeping";

const warning = (command: string) => ({
  type: "unread_at_risk",
  name: "a b",
  advice: `Start or add consumers, or keep the records: taffrail topic alter ${command}`,
});

test.each([
  ["orders --keep-for 'a b'", { topic: "orders", group: "a b", setting: null }],
  ["orders --keep-for 'a b' -c retention.max.ms=-1", { topic: "orders", group: "a b", setting: "retention.max.ms" }],
  ["dlq.queues -c retention.bytes=-1", { topic: "dlq.queues", group: null, setting: "retention.bytes" }],
])("the button makes the change of the command %s", (command, keeping) => {
  expect(keepingOf(warning(command))).toEqual(keeping);
});

test("other problems have no such button", () => {
  expect(keepingOf({ ...warning("orders -c retention.ms=-1"), type: "late_write" })).toBeNull();
});
