import { useState } from "react";
import { type Acl, type ApiKey, createKey, deleteKey, deleteUser, removeAcl } from "../../api/access";
import type { Change } from "../../api/admin";
import { Confirm } from "../../design/Confirm";
import { Button, Code } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Empty, Panel } from "../../design/Panel";
import { Tag } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { AddAcl } from "./AddAcl";
import { type Person, resourceWords } from "./byUser";
import { PasswordDialog } from "./PasswordDialog";
import styles from "./Security.module.css";

interface Asked {
  title: string;
  text: string;
  action: string;
  change: Change;
}

const SHOWN: Column<Acl>[] = [
  { key: "permission", title: "Permission", width: "92px", cell: (acl) => <Tag tone={acl.permission === "DENY" ? "bad" : "ok"}>{acl.permission === "DENY" ? "Deny" : "Allow"}</Tag> },
  { key: "operation", title: "Operation", width: "150px", cell: (acl) => acl.operation },
  { key: "resource", title: "Resource", width: "minmax(200px, 1.6fr)", cell: resourceWords },
  { key: "host", title: "Host", width: "120px", cell: (acl) => (acl.host === "*" ? <span className="soft">any</span> : acl.host) },
];

/** What one user may do, with the user's password and API keys. */
export function PersonPanel(props: { person: Person; clusterId: string; hasAuthorizer: boolean; mayChange: boolean; onChanged: () => void }) {
  const { person, clusterId, hasAuthorizer, mayChange, onChanged } = props;
  const [dialog, setDialog] = useState<"acl" | "password" | null>(null);
  const [asked, setAsked] = useState<Asked | null>(null);
  const [made, setMade] = useState<ApiKey | null>(null);
  const isEverybody = person.name === "*";
  const removing: Column<Acl> = {
    key: "remove",
    title: <span className="visually-hidden">Remove</span>,
    width: "84px",
    numeric: true,
    cell: (acl) => (
      <Button
        look="quiet"
        onClick={() => setAsked({ title: "Remove this ACL?", text: `${acl.permission === "DENY" ? "Deny" : "Allow"} ${acl.operation} on ${resourceWords(acl)} for ${acl.principal}.`, action: "Remove ACL", change: removeAcl(clusterId, acl) })}
        aria-label={`Remove: ${acl.operation} ${resourceWords(acl)}`}
      >
        Remove
      </Button>
    ),
  };
  return (
    <Panel
      title={isEverybody ? "All users" : person.name}
      flush
      actions={
        mayChange && (
          <>
            {hasAuthorizer && <Button onClick={() => setDialog("acl")}>Add ACL</Button>}
            {!isEverybody && (
              <>
                <Button onClick={() => setDialog("password")}>{person.hasPassword ? "New password" : "Set password"}</Button>
                <Button
                  onClick={() =>
                    setAsked({ title: `Create an API key for ${person.name}?`, text: "HTTP clients use the key to authenticate as this user. It is shown only once.", action: "Create key", change: createKey(clusterId, person.name) })
                  }
                >
                  New API key
                </Button>
              </>
            )}
            {person.hasPassword && (
              <Button
                look="danger"
                onClick={() =>
                  setAsked({ title: `Delete the password of ${person.name}?`, text: "The user can no longer authenticate with a password. ACLs and API keys are not affected.", action: "Delete password", change: deleteUser(clusterId, person.name) })
                }
              >
                Delete password
              </Button>
            )}
          </>
        )
      }
    >
      <Table label={`ACLs of ${person.name}`} columns={mayChange ? [...SHOWN, removing] : SHOWN} count={person.acls.length} rowAt={(index) => person.acls[index]} empty={<Empty title="No ACLs" />} />
      {person.keys.length > 0 && (
        <ul className={styles.keys}>
          {person.keys.map((key) => (
            <li key={key.id}>
              API key <code>{key.id}</code> {key.expires_at === null ? "does not expire" : `expires ${key.expires_at}`}
              {mayChange && (
                <Button look="quiet" onClick={() => setAsked({ title: `Revoke API key ${key.id}?`, text: "Requests that use this key are rejected immediately.", action: "Revoke key", change: deleteKey(clusterId, key.id) })}>
                  Revoke
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
      {dialog === "acl" && <AddAcl clusterId={clusterId} user={person.name} onClose={() => setDialog(null)} onDone={onChanged} />}
      {dialog === "password" && <PasswordDialog clusterId={clusterId} user={person.name} hasPassword={person.hasPassword} onClose={() => setDialog(null)} onDone={onChanged} />}
      {asked !== null && (
        <Confirm
          title={asked.title}
          onClose={() => setAsked(null)}
          action={asked.action}
          change={asked.change}
          mismatch={(plan) => (plan.targets.length > 0 ? null : "It has already been removed. Reload the page.")}
          onDone={(answer) => {
            const key = answer as ApiKey | undefined;
            if (key?.key != null) setMade(key);
            onChanged();
          }}
        >
          <p>{asked.text}</p>
        </Confirm>
      )}
      {made?.key != null && (
        <Dialog title={`API key for ${made.user_name}`} open onClose={() => setMade(null)} footer={<Button onClick={() => setMade(null)}>Close</Button>}>
          <p>Copy the key now. It cannot be shown again. Clients send it in the X-API-Key header.</p>
          <Code text={made.key} label="API key" />
        </Dialog>
      )}
    </Panel>
  );
}
