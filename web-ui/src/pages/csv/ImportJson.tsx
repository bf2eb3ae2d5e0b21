import { useQuery } from "@tanstack/react-query";
import { useId, useState } from "react";
import { batchesOf, checkBatches } from "../../api/recordImport";
import type { Topic } from "../../api/types";
import { textOf } from "../../decode/bytes";
import { Field, Select } from "../../design/Controls";
import { FileField } from "../../design/FileField";
import { failureOf, Pending } from "../../design/Pending";
import { plural } from "../../format/numbers";
import styles from "./Csv.module.css";
import { recordLines } from "./exportedRecords";
import { ImportDialog } from "./ImportDialog";

const PARTITIONS = [
  { value: "key", name: "Partition by key" },
  { value: "file", name: "As in the file" },
] as const;
const TIMESTAMPS = [
  { value: "file", name: "As in the file" },
  { value: "now", name: "The time of the import" },
] as const;

function remedy(detail: string): string {
  if (/has no partition/.test(detail)) return "\nTo import it into this topic, select Partition by key.";
  return /: (?:the )?timestamp /i.test(detail) ? "\nTo import it now, set Timestamps to the time of the import." : "";
}

/** Imports the file of Save JSON, after the gateway has checked every record. */
export function ImportJson({ topic, onClose }: { topic: Topic; onClose: () => void }) {
  const [chosen, setChosen] = useState<{ file: File | null; revision: number }>({ file: null, revision: 0 });
  const [partitions, setPartitions] = useState<"key" | "file">("key");
  const [timestamps, setTimestamps] = useState<"file" | "now">("file");
  const { file, revision } = chosen;
  const check = useQuery({
    queryKey: ["import", useId(), revision, partitions, timestamps],
    queryFn: async ({ signal }) => {
      const text = textOf(new Uint8Array(await file!.arrayBuffer()));
      if (text === null) throw new Error("The file is not valid UTF-8. Select a file from Save JSON.");
      const lines = recordLines(text, {
        keepsPartitions: partitions === "file",
        keepsTimestamps: timestamps === "file",
      });
      const batches = batchesOf(lines);
      await checkBatches(topic.name, batches, signal);
      return { records: lines.length, prepare: () => Promise.resolve([...batches]) };
    },
    enabled: file !== null,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const failure = failureOf(check);
  return (
    <ImportDialog
      title={`Import saved records into ${topic.name}`}
      topic={topic.name}
      onClose={onClose}
      checked={
        file === null
          ? "Select a file."
          : failure !== null
            ? "Correct the file or its options."
            : check.data === undefined
              ? "Checking …"
              : check.data.records === 0
                ? "The file has no records."
                : check.data
      }
    >
      <FileField
        hint="A file from Save JSON, or other record objects, one on each line."
        accept=".jsonl,.ndjson,.json"
        onChange={(next) => setChosen((old) => ({ file: next, revision: old.revision + 1 }))}
      />
      <div className={styles.fields}>
        <Field
          label="Partitions"
          hint={
            partitions === "key"
              ? "The records of a key keep their order. Records without a key do not."
              : `The topic has ${plural(topic.partitions, "partition")}.`
          }
        >
          <Select label="Partitions" value={partitions} options={PARTITIONS} onChange={setPartitions} />
        </Field>
        <Field label="Timestamps" hint="Retention counts from the timestamp.">
          <Select label="Timestamps" value={timestamps} options={TIMESTAMPS} onChange={setTimestamps} />
        </Field>
      </div>
      {file !== null && check.data === undefined && (
        <Pending
          of={{
            problem: failure && {
              ...failure,
              title: "Nothing was imported",
              detail: failure.detail + remedy(failure.detail),
            },
          }}
          rows={2}
        />
      )}
      {check.data !== undefined && (
        <p role="status">Checked {plural(check.data.records, "record")}. The topic accepts all of them.</p>
      )}
    </ImportDialog>
  );
}
