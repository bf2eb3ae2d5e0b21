import { useState } from "react";
import { type Acl, addAcl } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Field, Segmented } from "../../design/Controls";
import { ResourceFields, type Wanted } from "./ResourceFields";
import styles from "./Security.module.css";

const PERMISSIONS = ["ALLOW", "DENY"] as const;
const PATTERNS = ["LITERAL", "PREFIXED"] as const;

export function AddAcl({ clusterId, user, onClose, onDone }: { clusterId: string; user: string; onClose: () => void; onDone: () => void }) {
  const [wanted, setWanted] = useState<Wanted>({ operation: "READ", type: "TOPIC", name: "" });
  const [permission, setPermission] = useState<Acl["permission"]>("ALLOW");
  const [pattern, setPattern] = useState<Acl["pattern_type"]>("LITERAL");
  const [host, setHost] = useState("*");
  const isWhole = wanted.name !== "" && host !== "";
  const acl: Acl = {
    resource_type: wanted.type,
    resource_name: wanted.name,
    pattern_type: wanted.type === "CLUSTER" ? "LITERAL" : pattern,
    principal: `User:${user}`,
    host,
    operation: wanted.operation,
    permission,
  };
  return (
    <Confirm title={user === "*" ? "Add an ACL for all users" : `Add an ACL for ${user}`} onClose={onClose} action="Add ACL" change={isWhole ? addAcl(clusterId, acl) : null} onDone={onDone}>
      <div className={styles.form}>
        <Segmented label="Permission" value={permission} options={PERMISSIONS} names={{ ALLOW: "Allow", DENY: "Deny" }} onChange={setPermission} />
        <ResourceFields value={wanted} onChange={setWanted} />
        {wanted.type !== "CLUSTER" && (
          <Segmented label="Pattern type" value={pattern} options={PATTERNS} names={{ LITERAL: "Literal (* matches all)", PREFIXED: "Prefixed" }} onChange={setPattern} />
        )}
        <Field label="Host" hint="An IP address, a CIDR range such as 10.0.0.0/8, or * for any host">
          <input value={host} onChange={(event) => setHost(event.target.value.trim())} spellCheck={false} autoComplete="off" />
        </Field>
      </div>
    </Confirm>
  );
}
