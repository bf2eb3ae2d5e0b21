import { CLUSTER_NAME, RESOURCES, type ResourceType } from "../../api/access";
import { Field, Select } from "../../design/Controls";
import { type Operation, OPERATIONS } from "../../session/session";
import { NameField } from "./NameField";

export interface Wanted {
  operation: Operation;
  type: ResourceType;
  name: string;
}

const words = (value: string) => value.toLowerCase().replaceAll("_", " ");

/** Fields for an operation and its resource. */
export function ResourceFields({ value, onChange }: { value: Wanted; onChange: (value: Wanted) => void }) {
  return (
    <>
      <Field label="Operation">
        <Select
          label="Operation"
          value={value.operation}
          options={OPERATIONS.map((each) => ({ value: each, name: words(each) }))}
          onChange={(operation) => onChange({ ...value, operation })}
        />
      </Field>
      <Field label="Resource">
        <Select
          label="Resource"
          value={value.type}
          options={RESOURCES.map((each) => ({ value: each, name: words(each) }))}
          onChange={(type) =>
            onChange({
              ...value,
              type,
              name: type === "CLUSTER" ? CLUSTER_NAME : value.type === "CLUSTER" ? "" : value.name,
            })
          }
        />
      </Field>
      {value.type !== "CLUSTER" && (
        <NameField label="Name" value={value.name} onChange={(name) => onChange({ ...value, name })} />
      )}
    </>
  );
}
