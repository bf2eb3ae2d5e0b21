import { useState } from "react";
import type { StoredRecord } from "../../api/records";
import type { RecordReader } from "../../decode/useReader";
import { Button } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { fieldsOf } from "../../json/pointer";
import styles from "./Records.module.css";

const SAMPLED_RECORDS = 30;
const SAMPLED_CHARS_MAX = 100_000;

/** The fields of the JSON values in these records, most frequent first. */
export function knownFields(records: StoredRecord[], reader: RecordReader): string[] {
  const counts = new Map<string, number>();
  for (const record of records.slice(0, SAMPLED_RECORDS)) {
    const reading = reader.value(record);
    if (reading.kind !== "json" || reading.json.length > SAMPLED_CHARS_MAX) continue;
    for (const field of new Set(fieldsOf(reading.json))) counts.set(field, (counts.get(field) ?? 0) + 1);
  }
  return [...counts].toSorted(([, left], [, right]) => right - left).map(([field]) => field);
}

interface ColumnsDialogProps {
  /** The fields that occur in the values. */
  known: string[];
  chosen: string[];
  onChange: (fields: string[]) => void;
  onClose: () => void;
}

/** Chooses fields of the values as columns. */
export function ColumnsDialog({ known, chosen, onChange, onClose }: ColumnsDialogProps) {
  const [typed, setTyped] = useState("");
  const listed = [...known, ...chosen.filter((field) => !known.includes(field))];
  const pointer = typed.trim() === "" ? "" : `/${typed.trim().replace(/^\//, "")}`;
  return (
    <Dialog title="Columns" open holds="nothing" onClose={onClose} footer={<Button onClick={onClose}>Close</Button>}>
      {listed.length === 0 && <p className="soft">The records that are shown have no JSON fields.</p>}
      <ul className={styles.fields}>
        {listed.map((field) => (
          <li key={field}>
            <label>
              <input
                type="checkbox"
                checked={chosen.includes(field)}
                onChange={(event) =>
                  onChange(event.target.checked ? [...chosen, field] : chosen.filter((each) => each !== field))
                }
              />
              <code>{field}</code>
            </label>
          </li>
        ))}
      </ul>
      <form
        className={styles.group}
        onSubmit={(event) => {
          event.preventDefault();
          if (pointer !== "" && !chosen.includes(pointer)) onChange([...chosen, pointer]);
          setTyped("");
        }}
      >
        <input
          value={typed}
          placeholder="/customer/id"
          aria-label="Another field"
          spellCheck={false}
          onChange={(event) => setTyped(event.target.value)}
        />
        <Button type="submit" disabledBecause={pointer === "" && "Enter a field."}>
          Add
        </Button>
      </form>
    </Dialog>
  );
}
