import { type Format, FORMAT_NAMES, FORMATS } from "../../decode/formats";
import styles from "./Records.module.css";

/** Selects the format of keys or values. Only the user can know whether eight bytes are text or a number. */
export function FormatChoice({
  of,
  label = of,
  value,
  onChange,
}: {
  of: "Key" | "Value";
  label?: string;
  value: Format | undefined;
  onChange: (format: Format | undefined) => void;
}) {
  return (
    <label className={styles.group}>
      {label}
      <select
        aria-label={`${of} format`}
        value={value ?? "auto"}
        onChange={(event) => onChange(event.target.value === "auto" ? undefined : (event.target.value as Format))}
      >
        {FORMATS.map((format) => (
          <option key={format} value={format}>
            {FORMAT_NAMES[format]}
          </option>
        ))}
      </select>
    </label>
  );
}
