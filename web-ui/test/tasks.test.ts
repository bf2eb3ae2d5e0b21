import { expect, test } from "vitest";
import type { GroupMember } from "../src/api/types";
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
