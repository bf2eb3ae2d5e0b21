import { useState } from "react";
import type { CsvColumn, CsvPreview, PreviewedRecord } from "../../api/csv";
import { LANGUAGE_NAMES, register } from "../../api/schemas";
import { Confirm } from "../../design/Confirm";
import { Button, Code } from "../../design/Controls";
import { type Column, Table } from "../../design/Table";
import { indented } from "../../json/source";
import styles from "./Csv.module.css";

const ROW_PX = 28;
const HEIGHT_PX = 34 + 5 * ROW_PX;

const COLUMNS: Column<CsvColumn>[] = [
  { key: "name", title: "Column", width: "minmax(120px, 1fr)", cell: ({ name }) => <b title={name}>{name}</b> },
  {
    key: "type",
    title: "Inferred type",
    width: "160px",
    cell: ({ type, nullable }) => `${type.replace("_", " ")}${nullable ? " or null" : ""}`,
  },
  {
    key: "note",
    title: "Note",
    width: "minmax(160px, 2fr)",
    cell: ({ note }) => (
      <span className="soft" title={note ?? undefined}>
        {note}
      </span>
    ),
  },
];

const RECORDS: Column<PreviewedRecord>[] = [
  {
    key: "line",
    title: "Line",
    width: "36px",
    numeric: true,
    cell: ({ line }) => <span className="soft">{line}</span>,
  },
  { key: "key", title: "Key", width: "80px", cell: ({ key }) => <code>{key ?? "–"}</code> },
  {
    key: "value",
    title: "Value",
    width: "minmax(320px, 1fr)",
    cell: ({ value }) => <code title={value}>{value}</code>,
  },
];

/** What an import would write: the types of its columns, its first records, and a schema for them. */
export function Preview({
  topic,
  preview,
  infersTypes,
  onRegistered,
}: {
  topic: string;
  preview: CsvPreview;
  infersTypes: boolean;
  onRegistered: () => void;
}) {
  const [isRegistering, setRegistering] = useState(false);
  const { columns, records, has_schema: hasSchema, suggested_schema: suggested } = preview;
  const subject = `${topic}-value`;
  return (
    <>
      {hasSchema ? (
        <p>The schema {subject} determines the types. All rows match it.</p>
      ) : infersTypes ? (
        <div className={styles.table}>
          <Table
            label="Columns"
            columns={COLUMNS}
            count={columns.length}
            rowAt={(index) => columns[index]}
            height={HEIGHT_PX}
            rowHeight={ROW_PX}
          />
        </div>
      ) : (
        <p>Every cell is stored as a string, so SQL compares numbers as text.</p>
      )}
      <div className={styles.table}>
        <Table
          label="First records"
          columns={RECORDS}
          count={records.length}
          rowAt={(index) => records[index]}
          height={HEIGHT_PX}
          rowHeight={ROW_PX}
        />
      </div>
      {!hasSchema && suggested !== undefined && (
        <details className={styles.more}>
          <summary>Suggested schema ({LANGUAGE_NAMES[suggested.schema_type]})</summary>
          <Code text={indented(suggested.schema)} label="Suggested schema" />
          {suggested.notes.map((note) => (
            <p key={note} className="soft">
              {note}
            </p>
          ))}
          <Button onClick={() => setRegistering(true)}>Register schema</Button>
          {isRegistering && (
            <Confirm
              title={`Register ${subject}?`}
              onClose={() => setRegistering(false)}
              action="Register"
              change={register(subject, {
                schema: suggested.schema,
                schemaType: suggested.schema_type,
                references: [],
              })}
              onDone={onRegistered}
            >
              <p>
                This import and all later writes to {topic} over HTTP must match the schema. It stays registered if you
                cancel the import.
              </p>
            </Confirm>
          )}
        </details>
      )}
    </>
  );
}
