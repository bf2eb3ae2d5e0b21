import { getRouteApi, Link } from "@tanstack/react-router";
import type { GroupRow } from "../../api/types";
import { Search } from "../../design/Controls";
import { PageHead, Panel, ProblemNote } from "../../design/Panel";
import { Status, Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { grouped, plural } from "../../format/numbers";
import { seconds } from "../../format/times";
import { usePagedRows } from "../../live/usePagedRows";
import styles from "./Groups.module.css";
import { GroupsNotMeasured, MEASURED_GROUPS_MAX } from "./GroupsNotMeasured";
import { groupSignal, groupStateWords } from "./groupState";
import { NoneVisible } from "../../design/NoneVisible";

const route = getRouteApi("/groups");

const COLUMNS: Column<GroupRow>[] = [
  {
    key: "name",
    title: "Group",
    width: "minmax(140px, 1.6fr)",
    narrowWidth: "112px",
    sortable: true,
    cell: (group) => (
      <Link to="/groups/$group" params={{ group: group.group }} className={styles.name}>
        {group.group}
      </Link>
    ),
  },
  {
    key: "state",
    title: "State",
    width: "112px",
    cell: (group) =>
      group.mirrored === true ? (
        <Tag>mirrored</Tag>
      ) : (
        <Status signal={groupSignal(group.state)}>{groupStateWords(group.state)}</Status>
      ),
  },
  {
    key: "members",
    title: "Members",
    width: "82px",
    numeric: true,
    sortable: true,
    cell: (group) => group.members ?? "–",
  },
  {
    key: "lag",
    title: "Lag (records)",
    width: "124px",
    narrowWidth: "96px",
    numeric: true,
    sortable: true,
    cell: (group) => grouped(group.lagRecords),
  },
  {
    key: "seconds",
    title: "Lag (time)",
    hint: "age of the oldest unread record",
    width: "112px",
    narrowWidth: "84px",
    numeric: true,
    sortable: true,
    cell: (group) => seconds(group.lagSeconds),
  },
  {
    key: "topics",
    title: "Topics",
    width: "minmax(110px, 1.4fr)",
    cell: (group) => (
      <span title={group.topics.join(", ")}>
        {group.topics.length === 0 ? (
          <span className="soft">{group.lagRecords == null ? "not measured" : "none visible"}</span>
        ) : (
          group.topics.join(", ")
        )}
      </span>
    ),
  },
  {
    key: "protocol",
    title: "Protocol",
    hint: "consumer: KIP-848; classic: the older protocol",
    width: "84px",
    cell: (group) => <Tag>{group.protocol.toLowerCase()}</Tag>,
  },
  {
    key: "coordinator",
    title: "Coordinator",
    hint: "gateway that coordinates the group",
    width: "92px",
    numeric: true,
    cell: (group) => <span className="soft">{group.coordinator ?? "–"}</span>,
  },
];

export function Groups() {
  const chosen = route.useSearch();
  const { q = "", sort = "name", order = "asc" } = chosen;
  const navigate = route.useNavigate();
  const rows = usePagedRows<GroupRow>("groups", { q, sort, order });
  const go = (change: Partial<typeof chosen>) =>
    void navigate({ search: (old) => ({ ...old, ...change }), replace: true });
  return (
    <>
      <PageHead
        title="Groups"
        actions={<Search value={q} placeholder="Search groups" onChange={(text) => go({ q: text || undefined })} />}
      >
        {rows.total !== undefined &&
          (q === "" ? plural(rows.total, "consumer group") : `${plural(rows.total, "consumer group")} matching “${q}”`)}
      </PageHead>
      {rows.problem !== null ? (
        <ProblemNote problem={rows.problem} />
      ) : (
        <Panel flush>
          {(rows.total ?? 0) > MEASURED_GROUPS_MAX && <GroupsNotMeasured />}
          <Table
            label="Consumer groups"
            columns={COLUMNS}
            count={rows.total ?? 24}
            rowAt={rows.rowAt}
            height="calc(100vh - 168px)"
            sort={{ key: sort, order }}
            onSort={(next) => go({ sort: next.key as typeof sort, order: next.order })}
            onRange={rows.onRange}
            empty={
              <NoneVisible
                things="consumer groups"
                title={q === "" ? "No consumer groups yet" : `No consumer group matches “${q}”`}
              >
                Start a consumer to create a group: <code>./taffrail consume TOPIC -g NAME</code>
              </NoneVisible>
            }
          />
        </Panel>
      )}
    </>
  );
}
