import type { CsvOptions } from "../../api/csv";
import { Field, Select } from "../../design/Controls";
import { ZONE } from "../../format/times";
import styles from "./Csv.module.css";
import { CHOICES, LABELS } from "./optionNames";

export function CsvOptionFields({
  options,
  onChange,
}: {
  options: CsvOptions;
  onChange: (change: Partial<CsvOptions>) => void;
}) {
  const choice = (option: keyof typeof CHOICES) => (
    <Field label={LABELS[option]}>
      <Select
        label={LABELS[option]}
        value={options[option]}
        options={Object.entries(CHOICES[option]).map(([value, name]) => ({ value, name }))}
        onChange={(value) => onChange({ [option]: value })}
      />
    </Field>
  );
  const text = (option: keyof typeof LABELS, placeholder: string, hint?: string) => (
    <Field label={LABELS[option]} hint={hint}>
      <input
        value={options[option]}
        placeholder={placeholder}
        onChange={(event) => onChange({ [option]: event.target.value.trim() })}
        spellCheck={false}
        autoComplete="off"
      />
    </Field>
  );
  return (
    <div className={styles.fields}>
      {choice("separator")}
      {text("header_line", "detect")}
      {choice("decimal")}
      {choice("date_order")}
      {text("time_zone", "not set", `Such as ${ZONE}`)}
      {choice("totals")}
      {choice("pad_rows")}
    </div>
  );
}
