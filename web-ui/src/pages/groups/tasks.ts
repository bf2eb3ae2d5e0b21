import type { GroupMember } from "../../api/types";

export interface TaskHolder {
  /** The instance's query endpoint, or else its host and the start of its process id. */
  instance: string;
  clientId: string;
}

export interface TaskRow {
  task: string;
  active: TaskHolder[];
  standby: TaskHolder[];
}

/** One row for each assigned task, ordered by subtopology and partition. */
export function taskRows(members: GroupMember[]): TaskRow[] {
  const rows = new Map<string, TaskRow>();
  for (const { tasks, host, clientId } of members) {
    if (tasks == null) continue;
    const instance = tasks.endpoint ?? `${(host ?? "").replace(/^\//, "")} (${tasks.processId.slice(0, 8)})`;
    for (const role of ["active", "standby"] as const) {
      for (const task of tasks[role]) {
        const row = rows.get(task) ?? { task, active: [], standby: [] };
        row[role].push({ instance, clientId });
        rows.set(task, row);
      }
    }
  }
  const order = new Intl.Collator("en", { numeric: true });
  return [...rows.values()].toSorted((left, right) => order.compare(left.task, right.task));
}
