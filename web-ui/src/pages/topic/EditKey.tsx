import { useState } from "react";
import { headersOf, type StoredRecord, viewOf } from "../../api/records";
import { deleteKey, type TableTopic, writeKey } from "../../api/table";
import { preview } from "../../decode/layout";
import { bytesOf, PLAIN, read } from "../../decode/reading";
import { Confirm, UNCHANGED } from "../../design/Confirm";
import { Field } from "../../design/Controls";
import { plural } from "../../format/numbers";
import { KeyConflict } from "./KeyConflict";
import { addressOf, addressOfNew, editable, type NewKeyFormat } from "./tableKeys";

const VALUE_ROWS = 8;
const PRECONDITION_FAILED = 412;

interface EditKeyProps {
  topic: TableTopic;
  /** Null for a new key. */
  record: StoredRecord | null;
  onClose: () => void;
}

/** Writes or deletes a key. The gateway rejects the request if the key has a newer record than the one shown. */
export function EditKey({ topic, record: listed, onClose }: EditKeyProps) {
  // After a conflict, the write replaces the record that the user has then seen.
  const [record, setRecord] = useState(listed);
  const before = record === null ? "" : editable(record);
  const [name, setName] = useState("");
  const [value, setValue] = useState(before ?? "");
  const [isDeleted, setDeleted] = useState(false);
  const [format, setFormat] = useState<NewKeyFormat>("string");
  const key = listed === null ? addressOfNew(name, format) : addressOf(bytesOf(listed.key) ?? new Uint8Array());
  const headers = record === null ? 0 : headersOf(record).length;
  const isBinary = listed !== null && editable(listed) === null;
  const isChange = isDeleted || (!isBinary && (record === null || value !== before));
  const change = () => {
    if (key === null) return "Enter a valid key.";
    if (!isChange) return UNCHANGED;
    return isDeleted && record !== null ? deleteKey(topic, key, record) : writeKey(topic, key, value, record);
  };
  return (
    <Confirm
      title={listed === null ? `Add a key to ${topic.name}` : `Key ${preview(read(viewOf(listed, "key"), PLAIN.auto))}`}
      onClose={onClose}
      action={isDeleted ? "Delete" : "Write"}
      isDanger={isDeleted}
      change={change()}
      explain={(problem) =>
        problem.status === PRECONDITION_FAILED &&
        key !== null && (
          <KeyConflict
            topic={topic.name}
            address={key}
            wanted={isDeleted ? null : value}
            onClose={onClose}
            onResolve={(current, keepsMine) => {
              setRecord(current);
              if (keepsMine || current === null) return;
              setValue(editable(current) ?? "");
              setDeleted(false);
            }}
          />
        )
      }
      wide
    >
      {listed === null && (
        <Field label="Key">
          <input
            className="mono"
            readOnly={record !== null}
            value={name}
            onChange={(event) => setName(event.target.value)}
            spellCheck={false}
          />
        </Field>
      )}
      {listed === null && (
        <Field label="Key format">
          <select
            disabled={record !== null}
            value={format}
            onChange={(event) => setFormat(event.target.value as NewKeyFormat)}
          >
            <option value="string">Text</option>
            <option value="int">Int (4 bytes)</option>
            <option value="long">Long (8 bytes)</option>
          </select>
        </Field>
      )}
      {isBinary ? (
        <p>The value is binary and cannot be edited here. You can delete the key.</p>
      ) : (
        <Field
          label="Value"
          hint={
            record?.decodedValue == null
              ? undefined
              : `Encoded with the record's schema, ID ${record.decodedValue.schemaId}`
          }
        >
          <textarea
            className="mono"
            rows={VALUE_ROWS}
            value={value}
            disabled={isDeleted}
            onChange={(event) => setValue(event.target.value)}
            spellCheck={false}
          />
        </Field>
      )}
      {record !== null && key === null && (
        <p>An empty key cannot be changed here. Open the record, and use Produce again.</p>
      )}
      {headers > 0 && !isDeleted && (
        <p className="soft">The new record will not include this record's {plural(headers, "header")}.</p>
      )}
      {record !== null && (
        <label>
          <input type="checkbox" checked={isDeleted} onChange={(event) => setDeleted(event.target.checked)} /> Delete
          this key (writes a tombstone)
        </label>
      )}
    </Confirm>
  );
}
