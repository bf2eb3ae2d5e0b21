import { useState } from "react";
import { type Acl, addAcls } from "../../api/access";
import { Confirm } from "../../design/Confirm";
import { Field, Segmented, Select } from "../../design/Controls";
import { resourceWords } from "./byUser";
import { NameField } from "./NameField";
import { type Grant, grantsOf, type Names, type Preset, PRESETS } from "./presets";
import { ResourceFields, type Wanted } from "./ResourceFields";
import styles from "./Security.module.css";

const PERMISSIONS = ["ALLOW", "DENY"] as const;
const PATTERNS = ["LITERAL", "PREFIXED"] as const;
const CHOICES: { value: Preset | "none"; name: string }[] = [
  { value: "none", name: "None (one ACL)" },
  ...Object.entries(PRESETS).map(([value, { name }]) => ({ value: value as Preset, name })),
];

/**
 * @param principal the principal of the ACLs; if omitted, the dialog has a field for it
 */
export function AddAcl({
  clusterId,
  principal: given,
  onClose,
}: {
  clusterId: string;
  principal?: string;
  onClose: () => void;
}) {
  const [principal, setPrincipal] = useState(given ?? "User:");
  const [preset, setPreset] = useState<Preset | "none">("none");
  const [names, setNames] = useState<Names>({});
  const [wanted, setWanted] = useState<Wanted>({ operation: "READ", type: "TOPIC", name: "" });
  const [permission, setPermission] = useState<Acl["permission"]>("ALLOW");
  const [pattern, setPattern] = useState<Acl["pattern_type"]>("LITERAL");
  const [host, setHost] = useState("*");
  const isSingle = preset === "none";
  const hasPattern = isSingle ? wanted.type !== "CLUSTER" : preset !== "operator";
  const single: Grant[] =
    wanted.name === ""
      ? []
      : [
          {
            resource_type: wanted.type,
            resource_name: wanted.name,
            pattern_type: hasPattern ? pattern : "LITERAL",
            operation: wanted.operation,
          },
        ];
  const acls = (isSingle ? single : grantsOf(preset, names, pattern)).map((grant): Acl => ({
    ...grant,
    principal,
    host,
    permission: isSingle ? permission : "ALLOW",
  }));
  const isComplete = acls.length > 0 && host !== "" && /^.+:.+/.test(principal);
  return (
    <Confirm
      title={given === undefined ? "Add an ACL" : `Add an ACL for ${given === "User:*" ? "all users" : given}`}
      onClose={onClose}
      action={acls.length > 1 ? `Add ${acls.length} ACLs` : "Add ACL"}
      change={isComplete ? addAcls(clusterId, acls) : "Enter a principal, a host and a resource."}
    >
      <div className={styles.form}>
        {given === undefined && (
          <NameField
            label="Principal"
            hint="User:NAME, Group:NAME, or User:* for all users"
            value={principal}
            onChange={setPrincipal}
          />
        )}
        <Field label="Preset">
          <Select label="Preset" value={preset} options={CHOICES} onChange={setPreset} />
        </Field>
        {isSingle ? (
          <>
            <Segmented
              label="Permission"
              value={permission}
              options={PERMISSIONS}
              names={{ ALLOW: "Allow", DENY: "Deny" }}
              onChange={setPermission}
            />
            <ResourceFields value={wanted} onChange={setWanted} />
          </>
        ) : (
          PRESETS[preset].fields.map(({ key, label, isOptional }) => (
            <NameField
              key={key}
              label={label}
              hint={isOptional && "Optional"}
              value={names[key] ?? ""}
              onChange={(name) => setNames({ ...names, [key]: name })}
            />
          ))
        )}
        {hasPattern && (
          <Segmented
            label="Pattern type"
            value={pattern}
            options={PATTERNS}
            names={{ LITERAL: "Literal (* matches all)", PREFIXED: "Prefixed" }}
            onChange={setPattern}
          />
        )}
        <NameField
          label="Host"
          hint="An IP address, a CIDR range such as 10.0.0.0/8, or * for any host"
          value={host}
          onChange={setHost}
        />
        {!isSingle && (
          <ul className={styles.grants}>
            {acls.map((acl, index) => (
              <li key={index}>
                Allow {acl.operation} on {resourceWords(acl)}
              </li>
            ))}
          </ul>
        )}
      </div>
    </Confirm>
  );
}
