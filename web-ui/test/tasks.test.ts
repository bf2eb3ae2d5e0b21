import { createElement } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, test } from "vitest";
import type { GroupDetail, GroupMember } from "../src/api/types";
import { GroupTasks } from "../src/pages/groups/GroupTasks";
import { taskRows } from "../src/pages/groups/tasks";

function thread(endpoint: string | null, active: string[], standby: string[]): GroupMember {
  const tasks = { processId: "5f0c9a1e-77aa", endpoint, active, standby };
  return { clientId: "app", host: "/10.0.0.7", instanceId: null, assigned: {}, tasks };
}

test("each task lists its active and standby instances, in numeric order", () => {
  const rows = taskRows([thread("a:80", ["0_10"], ["0_2", "1_0"]), thread(null, ["0_2"], [])]);

  expect(rows.map((row) => [row.task, row.active[0]?.instance, row.standby[0]?.instance])).toEqual([
    ["0_2", "10.0.0.7 (5f0c9a1e)", "a:80"],
    ["0_10", "a:80", undefined],
    ["1_0", undefined, "a:80"],
  ]);
});

test("the panel counts the threads of a process as one instance", () => {
  const members: GroupDetail["members"] = { one: thread("a:80", ["0_0"], []), two: thread("a:80", ["0_1"], []) };
  const page = document.createElement("div");
  const root = createRoot(page);
  flushSync(() => root.render(createElement(GroupTasks, { group: { group: "app", members } as GroupDetail })));
  const text = page.textContent;
  root.unmount();

  expect(text).toMatch(/2 tasks on 1 instance.*0_0.*a:80.*0_1.*a:80/);
});
