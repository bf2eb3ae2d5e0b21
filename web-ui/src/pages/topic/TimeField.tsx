import { useId, useRef, useState } from "react";
import styles from "./Records.module.css";
import { pickerValue, readTime, shownTime, TIME_EXAMPLES } from "./typedTime";
import { ZONE } from "../../format/times";

interface TimeFieldProps {
  label: "from" | "to";
  /** The value as written in the URL. */
  value: string | undefined;
  /** The start of the range that this field ends. */
  start?: string | undefined;
  onChange: (value: string | undefined) => void;
}

/** A time that is typed in the page's display format, or chosen with a picker. */
export function TimeField({ label, value, start, onChange }: TimeFieldProps) {
  const [refused, setRefused] = useState<string | null>(null);
  const picker = useRef<HTMLInputElement>(null);
  const message = useId();
  const isEnd = label === "to";
  const shown = value === undefined ? "" : shownTime(value);
  const take = (typed: string) => {
    const text = typed.trim();
    if (text === shown) return setRefused(null);
    const time = text === "" ? undefined : readTime(text, Date.now(), isEnd, start);
    setRefused(time === null ? text : null);
    if (time !== null) onChange(time);
  };
  return (
    <span className={styles.time}>
      <input
        key={shown}
        defaultValue={shown}
        aria-label={isEnd ? "To time" : "From time"}
        placeholder={isEnd ? "now" : "21:04 or 10m"}
        title={`${ZONE}. For example ${TIME_EXAMPLES}`}
        aria-invalid={refused !== null}
        aria-describedby={refused === null ? undefined : message}
        spellCheck={false}
        autoComplete="off"
        onKeyDown={(event) => event.key === "Enter" && take(event.currentTarget.value)}
        onBlur={(event) => take(event.currentTarget.value)}
      />
      <button
        type="button"
        aria-label={`Pick the ${isEnd ? "end" : "start"}`}
        title="Pick a date and time"
        onClick={() => picker.current?.showPicker()}
      >
        <svg
          width="14"
          height="14"
          viewBox="0 0 24 24"
          fill="none"
          stroke="currentColor"
          strokeWidth="2"
          aria-hidden="true"
        >
          <path d="M4 6h16v14H4zM4 10h16M8 3v4M16 3v4" />
        </svg>
      </button>
      <input
        ref={picker}
        type="datetime-local"
        step={1}
        className={styles.picker}
        tabIndex={-1}
        aria-hidden="true"
        value={pickerValue(value)}
        onChange={(event) => event.target.value !== "" && take(event.target.value)}
      />
      {refused !== null && (
        <small id={message} role="alert">
          “{refused}” is not a valid time. Try {TIME_EXAMPLES}
        </small>
      )}
    </span>
  );
}
