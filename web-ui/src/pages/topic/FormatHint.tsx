import { type Format, FORMAT_NAMES } from "../../decode/formats";
import type { Reading } from "../../decode/reading";
import { usePacked } from "../../decode/usePacked";
import { Button } from "../../design/Controls";
import { sharedGuesses } from "./guesses";
import styles from "./Records.module.css";

/** Suggests possible formats when a list shows keys or values as bytes. */
export function FormatHint({
  of,
  readings,
  onFormat,
}: {
  of: "keys" | "values";
  readings: Reading[];
  onFormat: (format: Format) => void;
}) {
  const hasBytes = readings.length > 0 && readings.every(({ kind }) => kind === "bytes");
  const packed = usePacked(hasBytes);
  const formats = hasBytes && packed !== undefined ? sharedGuesses(readings, packed) : [];
  if (formats.length === 0) return null;
  return (
    <span className={styles.group}>
      Read {of} as
      {formats.map((format) => (
        <Button key={format} aria-label={`Read ${of} as ${FORMAT_NAMES[format]}`} onClick={() => onFormat(format)}>
          {FORMAT_NAMES[format]}
        </Button>
      ))}
    </span>
  );
}
