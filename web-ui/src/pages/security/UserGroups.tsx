import { useState } from "react";
import { addMember, removeMember } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { ListTable } from "../../design/ListTable";
import { Selected } from "../../design/Selected";
import type { Column } from "../../design/Table";
import { AclTable, type Editable } from "./Acls";
import { AddAcl } from "./AddAcl";
import type { Group } from "./byUser";
import { NameField } from "./NameField";
import { ConfirmRemoval, removalColumn } from "./Removal";

const COLUMNS: Column<Group>[] = [
  { key: "name", title: "Group", width: "minmax(150px, 1.4fr)", wraps: true, cell: (group) => <b>{group.name}</b> },
  { key: "members", title: "Members", width: "80px", numeric: true, cell: (group) => group.members.length },
  { key: "acls", title: "ACLs", width: "64px", numeric: true, cell: (group) => group.acls.length },
];
const MEMBER: Column<string> = { key: "member", title: "Member", cell: (member) => member };

function AddMember({
  clusterId,
  selected,
  onClose,
  onDone,
}: {
  clusterId: string;
  selected: string;
  onClose: () => void;
  onDone: (group: string) => void;
}) {
  const [group, setGroup] = useState(selected);
  const [user, setUser] = useState("");
  return (
    <Confirm
      title="Add a user to a group"
      onClose={onClose}
      action="Add member"
      change={group !== "" && user !== "" ? addMember(clusterId, group, user) : "Enter a group and a user."}
      onDone={() => onDone(group)}
    >
      <NameField label="Group" hint="A new name creates the group" value={group} onChange={setGroup} />
      <NameField label="User" value={user} onChange={setUser} />
    </Confirm>
  );
}

function GroupPanel({ group, hasAuthorizer, ...editable }: Editable & { group: Group; hasAuthorizer: boolean }) {
  const { clusterId, mayChange } = editable;
  const [isAdding, setAdding] = useState(false);
  const [removed, setRemoved] = useState<string | null>(null);
  const principal = `Group:${group.name}`;
  return (
    <Panel
      title={principal}
      flush
      actions={mayChange && hasAuthorizer && <Button onClick={() => setAdding(true)}>Add ACL</Button>}
    >
      <AclTable owner={principal} acls={group.acls} empty={<Empty title="No ACLs name this group" />} {...editable} />
      <ListTable
        label={`Members of ${group.name}`}
        columns={
          mayChange
            ? [MEMBER, removalColumn<string>("Remove", setRemoved, (member) => `Remove member ${member}`)]
            : [MEMBER]
        }
        rows={group.members}
        keyOf={(member) => member}
        textOf={(member) => member}
        empty={<Empty title="No members are managed here">Members that come from a token claim are not listed.</Empty>}
      />
      {isAdding && <AddAcl clusterId={clusterId} principal={principal} onClose={() => setAdding(false)} />}
      {removed !== null && (
        <ConfirmRemoval
          title={`Remove ${removed} from ${group.name}?`}
          text="The group's ACLs no longer apply to this user, unless the user's token names the group."
          action="Remove member"
          change={removeMember(clusterId, group.name, removed)}
          onClose={() => setRemoved(null)}
        />
      )}
    </Panel>
  );
}

/** The groups, and the ACLs and members of the selected one. */
export function UserGroups({
  groups,
  selected,
  onSelect,
  hasAuthorizer,
  ...editable
}: Editable & {
  groups: Group[];
  selected: string | undefined;
  onSelect: (group: string) => void;
  hasAuthorizer: boolean;
}) {
  const [isAdding, setAdding] = useState(false);
  const chosen = groups.find((group) => group.name === selected);
  return (
    <>
      <Panel
        title="User groups"
        flush
        actions={editable.mayChange && <Button onClick={() => setAdding(true)}>Add member</Button>}
      >
        <ListTable
          label="User groups"
          columns={COLUMNS}
          rows={groups}
          keyOf={(group) => group.name}
          textOf={({ name, members }) => [name, ...members].join(" ")}
          onRow={(group) => onSelect(group.name)}
          isMarked={(group) => group === chosen}
          empty={<Empty title="No user groups" />}
        />
        {isAdding && (
          <AddMember
            clusterId={editable.clusterId}
            selected={selected ?? ""}
            onClose={() => setAdding(false)}
            onDone={onSelect}
          />
        )}
      </Panel>
      {chosen !== undefined && (
        <Selected key={chosen.name} label="Selected group">
          <GroupPanel group={chosen} hasAuthorizer={hasAuthorizer} {...editable} />
        </Selected>
      )}
    </>
  );
}
