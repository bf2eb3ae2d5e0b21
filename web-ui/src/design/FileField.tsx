import type { SyntheticEvent } from "react";
import { useAction } from "../api/useAction";
import { Field } from "./Controls";
import styles from "./Controls.module.css";

/** Selects a file, and reports a copy of its bytes: a browser cannot read a file that was modified after it was chosen. */
export function FileField({
  hint,
  accept,
  onChange,
}: {
  hint: string;
  accept: string;
  onChange: (file: File | null) => void;
}) {
  const copying = useAction(async (file: File | undefined) =>
    onChange(file === undefined ? null : new File([await file.arrayBuffer()], file.name)),
  );
  /** A browser fires no event when the same file is chosen again. */
  const forget = (event: SyntheticEvent<HTMLInputElement>) => {
    event.currentTarget.value = "";
    onChange(null);
  };
  return (
    <Field label="File" hint={copying.problem === null ? hint : `The file cannot be read: ${copying.problem.detail}`}>
      <input
        type="file"
        accept={accept}
        className={styles.file}
        onClick={forget}
        onDrop={forget}
        onChange={(event) => copying.run(event.target.files?.[0])}
      />
    </Field>
  );
}
