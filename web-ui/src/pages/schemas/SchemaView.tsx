import { useState } from "react";
import { type Language, languageOf, type SchemaVersion } from "../../api/schemas";
import { Copy, Segmented } from "../../design/Controls";
import { Notice, Panel } from "../../design/Panel";
import { type Column, Table } from "../../design/Table";
import { grouped } from "../../format/numbers";
import { readable } from "../../schema/differences";
import type { Field } from "../../schema/field";
import { FIELDS_MAX, fieldsOf } from "../../schema/fields";
import styles from "./Schemas.module.css";

type View = "Fields" | "Text";
const VIEWS: readonly View[] = ["Fields", "Text"];

/** The column next to the type has a different meaning in each schema language. */
const PRESENCE: Record<Language, { title: string; hint: string }> = {
  AVRO: { title: "Default", hint: "the value that readers use when a record lacks the field" },
  JSON: { title: "Required", hint: "whether every record must contain the field" },
  PROTOBUF: { title: "Number", hint: "the field number that identifies the field in serialized records" },
};

const columnsOf = (language: Language): Column<Field>[] => [
  {
    key: "path",
    title: "Field",
    width: "minmax(180px, 1.4fr)",
    cell: (field) => (field.path === "" ? <span className="soft">(root)</span> : <b className="mono">{field.path}</b>),
  },
  {
    key: "type",
    title: "Type",
    width: "minmax(170px, 1.6fr)",
    cell: (field) => <span title={field.type}>{field.type}</span>,
  },
  {
    key: "presence",
    ...PRESENCE[language],
    width: "minmax(120px, 1fr)",
    cell: (field) => <span className="soft">{field.presence}</span>,
  },
  {
    key: "doc",
    title: "Documentation",
    width: "minmax(140px, 1.6fr)",
    cell: (field) => <span title={field.doc}>{field.doc}</span>,
  },
];

/** One version: its fields as a table, or its text. */
export function SchemaView({ version, title }: { version: SchemaVersion; title: string }) {
  const [view, setView] = useState<View>("Fields");
  const language = languageOf(version);
  const text = readable(language, version.schema);
  const fields = fieldsOf(language, version.schema);
  return (
    <Panel
      title={title}
      note={`ID ${version.id}`}
      flush
      actions={
        <>
          <Copy text={text} />
          <Segmented label="View" value={view} options={VIEWS} onChange={setView} />
        </>
      }
    >
      {view === "Fields" && (fields?.length ?? 0) >= FIELDS_MAX && (
        <Notice>Only the first {grouped(FIELDS_MAX)} fields are listed. Select Text for the whole schema.</Notice>
      )}
      {view === "Fields" && fields !== null ? (
        <Table
          label={`Fields of version ${version.version}`}
          columns={columnsOf(language)}
          count={fields.length}
          rowAt={(index) => fields[index]}
        />
      ) : (
        <pre className={styles.text} aria-label={`Text of version ${version.version}`} tabIndex={0}>
          {text}
        </pre>
      )}
    </Panel>
  );
}
