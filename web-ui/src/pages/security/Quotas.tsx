import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { ACCESS_REFRESH_MS, ownQuotas, type QuotaEntity, quotasOf, setQuota } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Button, Field, Select } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { useSession } from "../../session/session";
import { NameField } from "./NameField";
import { ConfirmRemoval, removalColumn } from "./Removal";

interface Row {
  entity: QuotaEntity;
  name: string;
  value: number;
}

const PER_ADDRESS = "connection_creation_rate";
const UNITS: Record<string, string> = {
  producer_byte_rate: "bytes per second",
  consumer_byte_rate: "bytes per second",
  request_percentage: "percent of one thread",
  controller_mutation_rate: "partitions per second",
  [PER_ADDRESS]: "connections per second",
};
const NAMES = Object.keys(UNITS).map((name) => ({ value: name, name }));
const DEFAULT_HINT = "<default> applies to all that have no quota of their own";

const entityWords = ({ user, client_id: client, ip }: QuotaEntity) =>
  [user != null && `user ${user}`, client != null && `client id ${client}`, ip != null && `address ${ip}`]
    .filter(Boolean)
    .join(", ");

const COLUMNS: Column<Row>[] = [
  {
    key: "entity",
    title: "Applies to",
    width: "minmax(160px, 1.4fr)",
    cell: (row) => <b>{entityWords(row.entity)}</b>,
  },
  { key: "name", title: "Quota", width: "200px", cell: (row) => row.name },
  { key: "value", title: "Limit", width: "minmax(220px, 1fr)", cell: (row) => `${row.value} ${UNITS[row.name] ?? ""}` },
];

function SetQuota({ clusterId, owner, onClose }: { clusterId: string; owner: string; onClose: () => void }) {
  const [name, setName] = useState("producer_byte_rate");
  const [user, setUser] = useState(owner);
  const [client, setClient] = useState("");
  const [ip, setIp] = useState("");
  const [limit, setLimit] = useState("");
  const entity: QuotaEntity =
    name === PER_ADDRESS ? { ip: ip || null } : { user: user || null, client_id: client || null };
  const isComplete = entityWords(entity) !== "" && limit !== "" && Number.isFinite(Number(limit));
  return (
    <Confirm
      title="Set a quota"
      onClose={onClose}
      action="Set quota"
      change={
        isComplete
          ? setQuota(clusterId, entity, name, Number(limit))
          : entityWords(entity) === ""
            ? "Enter a user or a client."
            : "Enter the limit as a number without a unit."
      }
    >
      {(plan) => (
        <>
          <Field label="Quota">
            <Select label="Quota" value={name} options={NAMES} onChange={setName} />
          </Field>
          {name === PER_ADDRESS ? (
            <NameField label="IP address" hint={DEFAULT_HINT} value={ip} onChange={setIp} />
          ) : (
            <>
              <NameField label="User" hint={DEFAULT_HINT} value={user} onChange={setUser} />
              <NameField
                label="Client id"
                hint="Enter a user, a client id or both"
                value={client}
                onChange={setClient}
              />
            </>
          )}
          <NameField label="Limit" hint={`A number, in ${UNITS[name]}`} value={limit} onChange={setLimit} />
          {plan?.targets[0]?.before != null && (
            <p>This replaces the current limit of {String(plan.targets[0].before)}.</p>
          )}
        </>
      )}
    </Confirm>
  );
}

interface QuotasProps {
  clusterId: string;
  mayChange: boolean;
  /** Shows only the quotas that name this user. */
  owner?: string;
}

export function Quotas({ clusterId, mayChange, owner }: QuotasProps) {
  const isOwn = useSession().user === owner && owner !== undefined;
  const title = owner === undefined ? "Quotas" : `Quotas of ${owner}`;
  const [isSetting, setSetting] = useState(false);
  const [removed, setRemoved] = useState<Row | null>(null);
  const list = useQuery({
    queryKey: ["access", "quotas", isOwn],
    queryFn: () => (isOwn ? ownQuotas : quotasOf)(clusterId),
    refetchInterval: ACCESS_REFRESH_MS,
  });
  const rows = list.data
    ?.filter(({ user }) => owner === undefined || user === owner)
    .flatMap(({ user = null, client_id = null, ip = null, quotas }) =>
      Object.entries(quotas).map(([name, value]): Row => ({ entity: { user, client_id, ip }, name, value })),
    );
  const removal = removalColumn<Row>("Remove", setRemoved, (row) => `Remove ${row.name} of ${entityWords(row.entity)}`);
  return (
    <Panel title={title} flush actions={mayChange && <Button onClick={() => setSetting(true)}>Set quota</Button>}>
      {rows === undefined || failureOf(list) !== null ? (
        <Pending of={list} rows={2} />
      ) : (
        <ListTable
          label={title}
          columns={mayChange ? [...COLUMNS, removal] : COLUMNS}
          rows={rows}
          keyOf={(row) => `${entityWords(row.entity)} ${row.name}`}
          textOf={(row) => `${entityWords(row.entity)} ${row.name} ${row.value}`}
          empty={<Empty title="No quotas" />}
        />
      )}
      {isSetting && <SetQuota clusterId={clusterId} owner={owner ?? ""} onClose={() => setSetting(false)} />}
      {removed !== null && (
        <ConfirmRemoval
          title="Remove this quota?"
          text={`${removed.name} of ${entityWords(removed.entity)}. A default quota applies instead, if one is set.`}
          action="Remove quota"
          change={setQuota(clusterId, removed.entity, removed.name, null)}
          onClose={() => setRemoved(null)}
        />
      )}
    </Panel>
  );
}
