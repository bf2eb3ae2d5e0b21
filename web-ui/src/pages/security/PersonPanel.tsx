import { useState } from "react";
import { deleteUser } from "../../api/access";
import { Button } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Selected } from "../../design/Selected";
import { mayOnCluster, useSession } from "../../session/session";
import { AclTable, type Editable } from "./Acls";
import { AddAcl } from "./AddAcl";
import { ApiKeys } from "./ApiKeys";
import type { Person } from "./byUser";
import { PasswordDialog } from "./PasswordDialog";
import { Quotas } from "./Quotas";
import { ConfirmRemoval } from "./Removal";
import { useIsSuperUser } from "./useIsSuperUser";

/** One user's ACLs, password, API keys and quotas. */
export function PersonPanel({
  person,
  hasAuthorizer,
  ...editable
}: Editable & { person: Person; hasAuthorizer: boolean }) {
  const { clusterId, mayChange } = editable;
  const [dialog, setDialog] = useState<"acl" | "password" | "delete" | null>(null);
  const session = useSession();
  const isEverybody = person.name === "*";
  const isSuperUser = useIsSuperUser(person.name, hasAuthorizer);
  const common = { onClose: () => setDialog(null) };
  const empty = isSuperUser ? (
    <Empty title="All operations are allowed">ACLs do not apply to the users in super.users.</Empty>
  ) : (
    <Empty title="No ACLs name this user">
      {person.groups.length > 0 && `The ACLs of these groups apply: ${person.groups.join(", ")}.`}
    </Empty>
  );
  return (
    <Selected label="Selected user">
      <Panel
        title={isEverybody ? "All users" : person.name}
        note={isSuperUser ? "Super user" : undefined}
        flush
        actions={
          mayChange && (
            <>
              {hasAuthorizer && <Button onClick={() => setDialog("acl")}>Add ACL</Button>}
              {!isEverybody && (
                <>
                  <Button onClick={() => setDialog("password")}>
                    {person.hasPassword ? "New password" : "Set password"}
                  </Button>
                  <Button look="danger" onClick={() => setDialog("delete")}>
                    Delete user
                  </Button>
                </>
              )}
            </>
          )
        }
      >
        <AclTable owner={person.name} acls={person.acls} empty={empty} {...editable} />
        {dialog === "acl" && <AddAcl clusterId={clusterId} principal={`User:${person.name}`} {...common} />}
        {dialog === "password" && (
          <PasswordDialog clusterId={clusterId} user={person.name} hasPassword={person.hasPassword} {...common} />
        )}
        {dialog === "delete" && (
          <ConfirmRemoval
            title={`Delete user ${person.name}?`}
            text="This deletes the user's password, API keys, group memberships and allowing ACLs, and revokes the user's tokens and sessions. ACLs that deny are kept; with allow.everyone.if.no.acl.found, all ACLs are kept. If the user has an account at an identity provider, disable it there too."
            action="Delete user"
            change={deleteUser(clusterId, person.name)}
            {...common}
          />
        )}
      </Panel>
      {!isEverybody && <ApiKeys user={person.name} keys={person.keys} {...editable} />}
      {!isEverybody && mayOnCluster(session, "DESCRIBE_CONFIGS") && (
        <Quotas clusterId={clusterId} owner={person.name} mayChange={mayOnCluster(session, "ALTER_CONFIGS")} />
      )}
    </Selected>
  );
}
