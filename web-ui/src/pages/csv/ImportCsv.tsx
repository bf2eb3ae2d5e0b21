import { useQuery } from "@tanstack/react-query";
import { useId, useState } from "react";
import type { Change } from "../../api/change";
import { convertCsv, type CsvOptions, importCsv, previewCsv } from "../../api/csv";
import { batchesOf, checkBatches, linesOf } from "../../api/recordImport";
import type { Topic } from "../../api/types";
import { useSettled } from "../../app/useSettled";
import { Field } from "../../design/Controls";
import { FileField } from "../../design/FileField";
import { Notice } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { CSV_COLUMNS } from "../topic/recordExport";
import styles from "./Csv.module.css";
import { CsvOptionFields } from "./CsvOptionFields";
import { EncodingField, namingTheField } from "./EncodingField";
import { ImportDialog } from "./ImportDialog";
import { namingOptions } from "./optionNames";
import { Preview } from "./Preview";
import { retentionWarnings } from "./retentionWarnings";

const DEFAULTS: CsvOptions = {
  key_column: "",
  infer_types: "true",
  separator: "",
  header_line: "",
  decimal: "",
  date_order: "",
  time_zone: "",
  totals: "",
  pad_rows: "",
  encoding: "",
};

/** Imports a CSV file, after a dry run of the same request has validated all rows. */
export function ImportCsv({ topic, onClose }: { topic: Topic; onClose: () => void }) {
  const names = useId();
  const [file, setFile] = useState<File | null>(null);
  // Counts the changes that the options do not show: another file, or a new schema.
  const [revision, setRevision] = useState(0);
  const [options, setOptions] = useState(DEFAULTS);
  const change = file === null ? null : importCsv(topic.name, file, options);
  const request = JSON.stringify([revision, options]);
  const isSettled = useSettled(request) === request;
  const previewed = useQuery({
    queryKey: ["csv", names, request],
    queryFn: ({ signal }) => previewCsv(change!, signal),
    enabled: change !== null && isSettled,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const preview = previewed.data;
  const failure = failureOf(previewed);
  const prepare = async (checked: Change, signal: AbortSignal) => {
    const batches = batchesOf(linesOf(await convertCsv(checked, signal)));
    // The preview does not check the sizes of the records.
    await checkBatches(topic.name, batches, signal);
    return batches;
  };
  const isExport = preview?.columns.map(({ name }) => name).join() === CSV_COLUMNS.join();
  const set = (changed: Partial<CsvOptions>) => setOptions({ ...options, ...changed });
  return (
    <ImportDialog
      title={`Import CSV into ${topic.name}`}
      topic={topic.name}
      onClose={onClose}
      checked={
        change === null
          ? "Select a file."
          : failure !== null
            ? "Correct the file or its options."
            : preview === undefined
              ? "Checking …"
              : preview.rows === 0
                ? "The file has no rows."
                : { records: preview.rows, prepare: (signal) => prepare(change, signal) }
      }
    >
      <FileField
        hint="Each row becomes one record. The separator and the header are detected."
        accept=".csv,.tsv,.txt,text/csv"
        onChange={(chosen) => {
          // Another file would be garbled by the encoding of the previous one.
          if (file !== null) set({ encoding: DEFAULTS.encoding });
          setFile(chosen);
          setRevision((old) => old + 1);
        }}
      />
      <div className={styles.fields}>
        <Field label="Key column">
          <input
            list={names}
            value={options.key_column}
            placeholder="none"
            onChange={(event) => set({ key_column: event.target.value })}
            spellCheck={false}
            autoComplete="off"
          />
          <datalist id={names}>
            {preview?.columns.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </datalist>
        </Field>
        <EncodingField value={options.encoding} onChange={(encoding) => set({ encoding })} />
        {preview?.has_schema !== true && (
          <label className={styles.check}>
            <input
              type="checkbox"
              checked={options.infer_types !== ""}
              onChange={(event) => set({ infer_types: event.target.checked ? "true" : "" })}
            />
            Infer numbers, booleans and dates
          </label>
        )}
      </div>
      <details className={styles.more}>
        <summary>File format</summary>
        <CsvOptionFields options={options} onChange={set} />
      </details>
      <div className={styles.notices}>
        {isExport && (
          <Notice>
            This file is a CSV export, so each record would contain the partition, offset and other columns as fields.
            To restore records, use Save JSON and Import saved records.
          </Notice>
        )}
        {retentionWarnings(topic).map((warning) => (
          <Notice key={warning}>{warning}</Notice>
        ))}
      </div>
      {file !== null && preview === undefined && (
        <Pending of={{ problem: failure && namingOptions(namingTheField(failure)) }} rows={4} />
      )}
      {preview !== undefined && (
        <Preview
          topic={topic.name}
          preview={preview}
          infersTypes={options.infer_types !== ""}
          onRegistered={() => setRevision(revision + 1)}
        />
      )}
    </ImportDialog>
  );
}
