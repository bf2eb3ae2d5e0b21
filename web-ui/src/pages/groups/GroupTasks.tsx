import type { GroupDetail } from "../../api/types";
import { Empty, Panel } from "../../design/Panel";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { type TaskHolder, type TaskRow, taskRows } from "./tasks";

const VIRTUAL_FROM = 40;

function Instances({ holders }: { holders: TaskHolder[] }) {
  if (holders.length === 0) return <span className="soft">none</span>;
  return (
    <span title={holders.map((each) => each.clientId).join(", ")}>
      {holders.map((each) => each.instance).join(", ")}
    </span>
  );
}

const COLUMNS: Column<TaskRow>[] = [
  { key: "task", title: "Task", hint: "subtopology_partition", width: "96px", cell: (row) => row.task },
  { key: "active", title: "Active on", width: "minmax(180px, 1fr)", cell: (row) => <Instances holders={row.active} /> },
  {
    key: "standby",
    title: "Standby on",
    width: "minmax(180px, 2fr)",
    cell: (row) => <Instances holders={row.standby} />,
  },
];

/** Which instance of a Kafka Streams application has each task. */
export function GroupTasks({ group }: { group: GroupDetail }) {
  const members = Object.values(group.members);
  const rows = taskRows(members);
  const instances = new Set(members.map((each) => each.tasks?.processId)).size;
  return (
    <Panel title="Tasks" note={`${plural(rows.length, "task")} on ${plural(instances, "instance")}`} flush>
      <Table
        label={`Tasks of group ${group.group}`}
        columns={COLUMNS}
        count={rows.length}
        rowAt={(index) => rows[index]}
        {...(rows.length > VIRTUAL_FROM ? { height: 520 } : {})}
        empty={<Empty title="No tasks are assigned yet" />}
      />
    </Panel>
  );
}
