import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { deleteSchemas, type SchemaVersion } from "../../api/schemas";
import { Confirm } from "../../design/Confirm";
import { Field, Select } from "../../design/Controls";
import { taffrail } from "../../format/shell";

/** Deletes versions. Soft-deleted versions can be deleted permanently, which affects the records that use them. */
export function DeleteSchemas({
  name,
  versions: current,
  onClose,
}: {
  name: string;
  versions: SchemaVersion[];
  onClose: () => void;
}) {
  const navigate = useNavigate();
  // A refresh must not turn a soft deletion into a permanent one while the dialog is open.
  const [versions] = useState(current);
  const present = versions.filter((version) => version.deleted !== true);
  const isPermanent = present.length === 0;
  const offered = isPermanent ? versions : present;
  const [choice, setChoice] = useState("");
  const version = choice === "" ? null : Number(choice);
  const chosen = offered.filter((each) => version === null || each.version === version);
  const ids = chosen.map((each) => each.id);
  const isAll = version === null || offered.length === 1;
  const listOf = (all: { version?: unknown; id?: unknown }[]) =>
    all
      .map((each) => `${String(each.version)}:${String(each.id)}`)
      .toSorted()
      .join();
  return (
    <Confirm
      title={isPermanent ? `Delete ${name} permanently?` : `Delete ${name}?`}
      onClose={onClose}
      isDanger
      action={isPermanent ? "Delete permanently" : "Delete"}
      change={deleteSchemas(name, version, isPermanent)}
      mismatch={(plan) =>
        listOf(plan.targets) === listOf(chosen)
          ? null
          : `The versions of ${name} have changed. Reload the page to see them.`
      }
      command={taffrail("schema delete", [name], { "--version": version, "--permanent": isPermanent })}
      onDone={() => isAll && navigate({ to: "/schemas", ignoreBlocker: true })}
    >
      {offered.length > 1 && (
        <Field label="Delete">
          <Select
            label="Delete"
            value={choice}
            options={[
              { value: "", name: "all versions" },
              ...offered.map((each) => ({ value: String(each.version), name: `version ${each.version}` })),
            ]}
            onChange={setChoice}
          />
        </Field>
      )}
      <p>
        {isPermanent
          ? `Records with schema ID ${ids.join(", ")} can no longer be deserialized, unless another subject uses the same schema. This cannot be undone.`
          : `This is a soft delete: records with schema ID ${ids.join(", ")} can still be deserialized. Clients can no longer look up the schema by subject and version.`}
      </p>
    </Confirm>
  );
}
