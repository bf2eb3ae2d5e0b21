import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { ACCESS_REFRESH_MS, aclsOf, keysOf, userGroupsOf, usersOf } from "../../api/access";
import { useClusterId } from "../../api/useClusterId";
import { Button } from "../../design/Controls";
import { Empty, PageHead, Panel } from "../../design/Panel";
import { Failure, failureOf, Pending } from "../../design/Pending";
import { Tag } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { plural } from "../../format/numbers";
import { mayOnCluster, type Session, useSession } from "../../session/session";
import { AclList } from "./Acls";
import { byGroup, byUser, namedBy, type Person } from "./byUser";
import { PasswordDialog } from "./PasswordDialog";
import { PersonPanel } from "./PersonPanel";
import { Question } from "./Question";
import { Quotas } from "./Quotas";
import styles from "./Security.module.css";
import { useIsSuperUser } from "./useIsSuperUser";
import { UserGroups } from "./UserGroups";

const route = getRouteApi("/security");

/** The error code for ACL requests in a cluster without an authorizer. */
const NO_AUTHORIZER = 40_002;

const COLUMNS: Column<Person>[] = [
  {
    key: "name",
    title: "User",
    width: "minmax(150px, 1.4fr)",
    wraps: true,
    cell: (person) => <b>{person.name === "*" ? "all users (*)" : person.name}</b>,
  },
  {
    key: "password",
    title: "Password",
    width: "96px",
    cell: (person) => (person.hasPassword ? <Tag>set</Tag> : <span className="soft">none</span>),
  },
  { key: "groups", title: "Groups", width: "minmax(120px, 1fr)", cell: (person) => person.groups.join(", ") },
  { key: "acls", title: "ACLs", width: "96px", numeric: true, cell: (person) => <AclCount person={person} /> },
];

/** A super user has no ACLs, and would otherwise look like a user without permissions. */
function AclCount({ person: { name, acls, groups } }: { person: Person }) {
  return useIsSuperUser(name, acls.length + groups.length === 0) ? <Tag tone="accent">super user</Tag> : acls.length;
}

/** The gateway lists only the keys that the user may see. */
const keysColumn = ({ isRestricted, user }: Session): Column<Person> => ({
  key: "keys",
  title: "API keys",
  width: "80px",
  numeric: true,
  cell: ({ name, keys }) =>
    keys.length === 0 && isRestricted === true && name !== user ? (
      <span className="soft" title="You may not be permitted to list them">
        ?
      </span>
    ) : (
      keys.length
    ),
});

export function Security() {
  const { user, group, q = "" } = route.useSearch();
  const navigate = route.useNavigate();
  const clusterId = useClusterId();
  const session = useSession();
  const [isAdding, setAdding] = useState(false);
  const polled = { enabled: clusterId !== undefined, refetchInterval: ACCESS_REFRESH_MS };
  const users = useQuery({ queryKey: ["access", "users"], queryFn: () => usersOf(clusterId!), ...polled });
  const acls = useQuery({ queryKey: ["access", "acls"], queryFn: () => aclsOf(clusterId!), ...polled });
  const keys = useQuery({ queryKey: ["access", "keys"], queryFn: () => keysOf(clusterId!), ...polled });
  const groups = useQuery({ queryKey: ["access", "groups"], queryFn: () => userGroupsOf(clusterId!), ...polled });
  const isOpen = failureOf(acls)?.error_code === NO_AUTHORIZER;

  if (
    users.data === undefined ||
    failureOf(users) !== null ||
    clusterId === undefined ||
    acls.isPending ||
    keys.isPending ||
    groups.isPending
  )
    return <Pending of={users} rows={8} />;
  const people = byUser(users.data, acls.data ?? [], keys.data ?? [], groups.data ?? []);
  const chosen = people.find((person) => person.name === user);
  const mayChange = mayOnCluster(session, "ALTER");
  const show = (search: { user?: string; group?: string }, query = q, replace = false) =>
    void navigate({ search: { ...search, ...(query === "" ? {} : { q: query }) }, replace, resetScroll: false });
  const selection = { ...(user === undefined ? {} : { user }), ...(group === undefined ? {} : { group }) };

  return (
    <>
      <PageHead
        title="Security"
        actions={
          mayChange && (
            <Button look="primary" onClick={() => setAdding(true)}>
              Add user
            </Button>
          )
        }
      >
        {plural(people.length, "user")}
      </PageHead>
      <div className={styles.page}>
        {isOpen && (
          <Panel>
            <Empty title="Authorization is disabled">
              Every client can perform all operations. To enable TLS, authentication and authorization, run{" "}
              <code>taffrail secure</code> and restart the node. For a cluster, see “Enable security” in the manual.
            </Empty>
          </Panel>
        )}
        {!isOpen && <Failure of={acls} title="The ACLs could not be loaded" />}
        <Failure of={keys} title="The API keys could not be loaded" />
        <Failure of={groups} title="The user groups could not be loaded" />
        <Panel title="Users" flush>
          <ListTable
            label="Users"
            columns={[...COLUMNS, keysColumn(session)].filter(
              ({ key }) =>
                !(
                  (key === "acls" && acls.isError && !isOpen) ||
                  (key === "keys" && keys.isError) ||
                  (key === "groups" && groups.isError)
                ),
            )}
            rows={people}
            keyOf={(person) => person.name}
            textOf={({ name, groups }) => [name, ...groups].join(" ")}
            onRow={(person) => show({ user: person.name })}
            isMarked={(person) => person.name === user}
            empty={<Empty title="No users yet" />}
          />
        </Panel>
        {chosen !== undefined && (
          <PersonPanel
            key={chosen.name}
            person={chosen}
            clusterId={clusterId}
            hasAuthorizer={!isOpen}
            mayChange={mayChange}
          />
        )}
        {groups.data !== undefined && (
          <UserGroups
            groups={byGroup(groups.data, acls.data ?? [])}
            selected={group}
            onSelect={(name) => show({ group: name })}
            clusterId={clusterId}
            hasAuthorizer={!isOpen}
            mayChange={mayChange}
          />
        )}
        {acls.data !== undefined && (
          <AclList
            acls={acls.data}
            query={q}
            onQuery={(query) => show(selection, query, true)}
            onSelect={(acl) => show(namedBy(acl.principal))}
            clusterId={clusterId}
            mayChange={mayChange}
          />
        )}
        <Question key={`question ${user}`} user={user ?? ""} />
        {mayOnCluster(session, "DESCRIBE_CONFIGS") && (
          <Quotas clusterId={clusterId} mayChange={mayOnCluster(session, "ALTER_CONFIGS")} />
        )}
      </div>
      {isAdding && <PasswordDialog clusterId={clusterId} onClose={() => setAdding(false)} />}
    </>
  );
}
