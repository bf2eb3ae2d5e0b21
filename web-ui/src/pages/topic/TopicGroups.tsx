import { Link } from "@tanstack/react-router";
import type { TopicDetail } from "../../api/types";
import { ListTable } from "../../design/ListTable";
import { Notice, Panel } from "../../design/Panel";
import { Status } from "../../design/Status";
import type { Column } from "../../design/Table";
import { compareLong, grouped } from "../../format/numbers";
import { seconds } from "../../format/times";
import { GroupsNotMeasured } from "../groups/GroupsNotMeasured";
import { groupSignal, groupStateWords } from "../groups/groupState";
import { HeldRecords } from "./HeldRecords";
import styles from "./Topic.module.css";
import { useTopic } from "./TopicPage";
import { NoneVisible } from "../../design/NoneVisible";

type Row = TopicDetail["groups"][string] & { name: string };

const COLUMNS: Column<Row>[] = [
  {
    key: "name",
    title: "Group",
    width: "minmax(200px, 2fr)",
    cell: (row) => (
      <Link to="/groups/$group" params={{ group: row.name }}>
        {row.name}
      </Link>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "minmax(130px, 1fr)",
    cell: (row) => <Status signal={groupSignal(row.state)}>{groupStateWords(row.state)}</Status>,
  },
  {
    key: "records",
    title: "Lag (records)",
    width: "minmax(120px, 1fr)",
    numeric: true,
    cell: (row) => grouped(row.lagRecords),
  },
  {
    key: "seconds",
    title: "Lag (time)",
    hint: "age of the oldest unread record",
    width: "minmax(110px, 1fr)",
    numeric: true,
    cell: (row) => seconds(row.lagSeconds),
  },
];

/** The consumer groups of the topic, highest lag first. */
export function TopicGroups() {
  const topic = useTopic();
  const rows = Object.entries(topic.groups)
    .map(([name, group]) => ({ name, ...group }))
    .toSorted((left, right) => compareLong(right.lagRecords, left.lagRecords));
  return (
    <div className={styles.stack}>
      {topic.hold != null && <HeldRecords {...topic.hold} />}
      <Panel flush>
        {topic.offline > 0 ? (
          <Notice>Groups that read only offline partitions are not listed.</Notice>
        ) : (
          topic.groupsComplete === false && <GroupsNotMeasured />
        )}
        <ListTable
          label={`Groups that read ${topic.name}`}
          columns={COLUMNS}
          rows={rows}
          keyOf={(row) => row.name}
          textOf={(row) => `${row.name} ${groupStateWords(row.state)}`}
          empty={
            <NoneVisible
              things="consumer groups"
              title={topic.groupsComplete === false ? "No consumer groups found" : "No consumer groups"}
            >
              Groups are listed here once they commit an offset for this topic.
            </NoneVisible>
          }
        />
      </Panel>
    </div>
  );
}
