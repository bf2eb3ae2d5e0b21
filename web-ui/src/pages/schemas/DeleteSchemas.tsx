import { useQueryClient } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { quoted } from "../../api/admin";
import { deleteSchemas, SCHEMAS_KEY, type SchemaVersion } from "../../api/schemas";
import { Field, Select } from "../../design/Controls";
import { Confirm } from "../../design/Dialog";

/** Deletes versions. Those that are deleted already can go for good, which their records notice. */
export function DeleteSchemas({ name, versions, onClose }: { name: string; versions: SchemaVersion[]; onClose: () => void }) {
  const cache = useQueryClient();
  const navigate = useNavigate();
  const present = versions.filter((version) => version.deleted !== true);
  const isPermanent = present.length === 0;
  const offered = isPermanent ? versions : present;
  const [choice, setChoice] = useState("");
  const version = choice === "" ? null : Number(choice);
  const ids = offered.filter((each) => version === null || each.version === version).map((each) => each.id);
  const isAll = version === null || offered.length === 1;
  const words = ["./taffrail schema delete", quoted(name), ...(version === null ? [] : [`--version ${version}`]), ...(isPermanent ? ["--permanent"] : [])];
  return (
    <Confirm
      title={isPermanent ? `Delete ${name} permanently?` : `Delete ${name}?`}
      open
      onClose={onClose}
      isDanger
      action={isPermanent ? "Delete permanently" : "Delete"}
      change={deleteSchemas(name, version, isPermanent)}
      command={words.join(" ")}
      onDone={() => {
        const refresh = () => cache.invalidateQueries({ queryKey: SCHEMAS_KEY });
        // This page would ask for what is gone.
        if (isAll) void navigate({ to: "/schemas" }).then(refresh);
        else void refresh();
      }}
    >
      {offered.length > 1 && (
        <Field label="Delete">
          <Select label="Delete" value={choice} options={[{ value: "", name: "all versions" }, ...offered.map((each) => ({ value: String(each.version), name: `version ${each.version}` }))]} onChange={setChoice} />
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
