import { useState } from "react";
import { type ApiKey, createKey, deleteKey } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Button, Code, Field, Select } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Empty, Panel } from "../../design/Panel";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { clock, day } from "../../format/times";
import type { Editable } from "./Acls";
import { ConfirmRemoval, removalColumn } from "./Removal";
import { useSession } from "../../session/session";

const DAY_MS = 86_400_000;
const LIFETIMES = [
  { value: "never", name: "Never" },
  ...[1, 7, 30, 90, 365].map((days) => ({ value: String(days), name: days === 1 ? "In 1 day" : `In ${days} days` })),
];

const expiryAfter = (days: string) =>
  days === "never" ? null : new Date(Date.now() + Number(days) * DAY_MS).toISOString();
const timeOrNever = (time: string | null | undefined) =>
  time == null ? <span className="soft">never</span> : `${day(Date.parse(time))} ${clock(Date.parse(time))}`;

const COLUMNS: Column<ApiKey>[] = [
  {
    key: "label",
    title: "Label",
    width: "minmax(120px, 1fr)",
    cell: (key) => key.label || <span className="soft">none</span>,
  },
  { key: "id", title: "Id", width: "minmax(160px, 1fr)", cell: (key) => <code>{key.id}</code> },
  { key: "expires", title: "Expires", width: "160px", cell: (key) => timeOrNever(key.expires_at) },
  {
    key: "used",
    title: "Last used",
    hint: "Updated once an hour",
    width: "160px",
    cell: (key) => timeOrNever(key.last_used_at),
  },
];

function CreateKey({
  clusterId,
  user,
  onClose,
  onDone,
}: {
  clusterId: string;
  user: string;
  onClose: () => void;
  onDone: (key: ApiKey) => void;
}) {
  const [label, setLabel] = useState("");
  const [expiry, setExpiry] = useState<{ days: string; at: string | null }>({ days: "never", at: null });
  return (
    <Confirm
      title={`Create an API key for ${user}`}
      onClose={onClose}
      action="Create key"
      change={createKey(clusterId, user, label.trim(), expiry.at)}
      onDone={(key) => onDone(key as ApiKey)}
    >
      <p>HTTP clients use the key to authenticate as this user. It is shown only once.</p>
      <Field label="Label" hint="Optional. What the key is used for">
        <input value={label} onChange={(event) => setLabel(event.target.value)} autoComplete="off" />
      </Field>
      <Field
        label="Expires"
        hint="A key that you create for yourself is also revoked with the password or login that you used"
      >
        <Select
          label="Expires"
          value={expiry.days}
          options={LIFETIMES}
          onChange={(days) => setExpiry({ days, at: expiryAfter(days) })}
        />
      </Field>
    </Confirm>
  );
}

/** The API keys of one user. */
export function ApiKeys({ user, keys, clusterId, mayChange }: Editable & { user: string; keys: ApiKey[] }) {
  const session = useSession();
  const [isCreating, setCreating] = useState(false);
  const [created, setCreated] = useState<ApiKey | null>(null);
  const [revoked, setRevoked] = useState<ApiKey | null>(null);
  return (
    <Panel
      title={`API keys of ${user}`}
      flush
      actions={mayChange && <Button onClick={() => setCreating(true)}>New API key</Button>}
    >
      <ListTable
        label={`API keys of ${user}`}
        columns={mayChange ? [...COLUMNS, removalColumn<ApiKey>("Revoke", setRevoked)] : COLUMNS}
        rows={keys}
        keyOf={(key) => key.id}
        textOf={({ id, label = "" }) => `${label} ${id}`}
        empty={
          session.isRestricted === true && session.user !== user ? (
            <Empty title="No API keys that you may list">
              Listing the keys of another user requires CREATE_TOKENS on that user.
            </Empty>
          ) : (
            <Empty title="No API keys" />
          )
        }
      />
      {isCreating && (
        <CreateKey clusterId={clusterId} user={user} onClose={() => setCreating(false)} onDone={setCreated} />
      )}
      {created?.key != null && (
        <Dialog
          title={`API key for ${user}`}
          open
          holds="secret"
          onClose={() => setCreated(null)}
          footer={<Button onClick={() => setCreated(null)}>Close</Button>}
        >
          <p>Copy the key now. It cannot be shown again. Clients send it in the X-API-Key header.</p>
          <Code text={created.key} label="API key" />
        </Dialog>
      )}
      {revoked !== null && (
        <ConfirmRemoval
          title={`Revoke API key ${revoked.label || revoked.id}?`}
          text="Requests that use this key, or a key or token derived from it, are rejected within 2 seconds."
          action="Revoke key"
          change={deleteKey(clusterId, revoked.id)}
          onClose={() => setRevoked(null)}
        />
      )}
    </Panel>
  );
}
