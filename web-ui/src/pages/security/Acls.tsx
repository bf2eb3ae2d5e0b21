import { type ReactNode, useState } from "react";
import { type Acl, removeAcl } from "../../api/access";
import { Button, Search } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { AddAcl } from "./AddAcl";
import { matching, resourceWords } from "./byUser";
import { ConfirmRemoval, removalColumn } from "./Removal";

export interface Editable {
  clusterId: string;
  mayChange: boolean;
}

const permissionOf = (acl: Acl) => (acl.permission === "DENY" ? "Deny" : "Allow");

const COLUMNS: Column<Acl>[] = [
  {
    key: "permission",
    title: "Permission",
    width: "92px",
    cell: (acl) => <Tag tone={acl.permission === "DENY" ? "bad" : "ok"}>{permissionOf(acl)}</Tag>,
  },
  { key: "operation", title: "Operation", width: "150px", cell: (acl) => acl.operation },
  { key: "resource", title: "Resource", width: "minmax(200px, 1.6fr)", cell: resourceWords },
  {
    key: "host",
    title: "Host",
    width: "120px",
    cell: (acl) => (acl.host === "*" ? <span className="soft">any</span> : acl.host),
  },
];
const WITH_PRINCIPAL: Column<Acl>[] = [
  { key: "principal", title: "Principal", width: "minmax(150px, 1fr)", cell: (acl) => <b>{acl.principal}</b> },
  ...COLUMNS,
];

/** A longer list scrolls within its panel. */
const ROWS_MAX = 12;
const HEIGHT_PX = 420;

/** The ACLs of one user or group. */
export function AclTable({
  owner,
  acls,
  empty,
  clusterId,
  mayChange,
}: Editable & { owner: string; acls: Acl[]; empty: ReactNode }) {
  const [removed, setRemoved] = useState<Acl | null>(null);
  const removal = removalColumn<Acl>("Remove", setRemoved, (acl) => `Remove: ${acl.operation} ${resourceWords(acl)}`);
  return (
    <>
      <Table
        label={`ACLs of ${owner}`}
        columns={mayChange ? [...COLUMNS, removal] : COLUMNS}
        count={acls.length}
        rowAt={(index) => acls[index]}
        empty={empty}
      />
      {removed !== null && (
        <ConfirmRemoval
          title="Remove this ACL?"
          text={`${permissionOf(removed)} ${removed.operation} on ${resourceWords(removed)} for ${removed.principal}.`}
          action="Remove ACL"
          change={removeAcl(clusterId, removed)}
          onClose={() => setRemoved(null)}
        />
      )}
    </>
  );
}

/** The ACLs of all principals. Selecting one opens its user or group. */
export function AclList({
  acls,
  query,
  onQuery,
  onSelect,
  clusterId,
  mayChange,
}: Editable & { acls: Acl[]; query: string; onQuery: (query: string) => void; onSelect: (acl: Acl) => void }) {
  const [isAdding, setAdding] = useState(false);
  const shown = matching(acls, query).toSorted((left, right) => left.principal.localeCompare(right.principal));
  return (
    <Panel
      title="ACLs"
      note={query === "" ? undefined : `${shown.length} of ${acls.length}`}
      flush
      actions={
        <>
          <Search value={query} onChange={onQuery} placeholder="Search ACLs" width={200} />
          {mayChange && <Button onClick={() => setAdding(true)}>New ACL</Button>}
        </>
      }
    >
      <Table
        label="All ACLs"
        columns={WITH_PRINCIPAL}
        count={shown.length}
        rowAt={(index) => shown[index]}
        onRow={onSelect}
        {...(shown.length > ROWS_MAX ? { height: HEIGHT_PX } : {})}
        empty={<Empty title={query === "" ? "No ACLs yet" : "No ACL matches the search"} />}
      />
      {isAdding && <AddAcl clusterId={clusterId} onClose={() => setAdding(false)} />}
    </Panel>
  );
}
