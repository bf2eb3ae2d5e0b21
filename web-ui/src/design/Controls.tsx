import { type ButtonHTMLAttributes, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { numberIn } from "../format/numbers";
import styles from "./Controls.module.css";

interface ButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, "disabled"> {
  look?: "plain" | "primary" | "danger" | "quiet";
  /** Disables the button, and is displayed beside it. */
  disabledBecause?: string | false | null | undefined;
  /** Disables the button while its own request is running. */
  isBusy?: boolean;
  /** Whether each click of a double click counts, as for paging. */
  repeats?: boolean;
}

export function Button(props: ButtonProps) {
  const {
    look = "plain",
    className = "",
    type = "button",
    disabledBecause,
    isBusy = false,
    repeats = false,
    onClick,
    ...rest
  } = props;
  const reason = useId();
  const isDisabled = typeof disabledBecause === "string";
  return (
    <>
      <button
        type={type}
        className={`${styles.button} ${styles[look]} ${className}`}
        {...rest}
        disabled={isDisabled || isBusy}
        aria-busy={isBusy || undefined}
        aria-describedby={isDisabled ? reason : undefined}
        // The response to the first click can arrive before the second, and can even put another button in its place.
        onClick={(event) => (event.detail > 1 && !repeats ? event.preventDefault() : onClick?.(event))}
      />
      {isDisabled && (
        <small id={reason} className={styles.reason} data-reason>
          {disabledBecause}
        </small>
      )}
    </>
  );
}

/** A choice among a few options, all of them visible. */
export function Segmented<T extends string>(props: {
  label: string;
  value: T;
  options: readonly T[];
  onChange: (value: T) => void;
  names?: Partial<Record<T, ReactNode>>;
}) {
  const { label, value, options, onChange, names = {} } = props;
  return (
    <div className={styles.segmented} role="group" aria-label={label}>
      {options.map((option) => (
        <button key={option} type="button" aria-pressed={option === value} onClick={() => onChange(option)}>
          {(names as Partial<Record<T, ReactNode>>)[option] ?? option}
        </button>
      ))}
    </div>
  );
}

const SEARCH_WAIT_MS = 150;

/** A search box. `/` focuses the first one of a page. The text is reported when typing pauses. */
export function Search(props: {
  value: string;
  onChange: (value: string) => void;
  placeholder: string;
  width?: number;
}) {
  const { value, onChange, placeholder, width = 240 } = props;
  const [text, setText] = useState(value);
  const told = useRef(value);
  const tell = useRef(onChange);
  useEffect(() => {
    tell.current = onChange;
  });
  useEffect(() => {
    if (value !== told.current) {
      told.current = value;
      setText(value);
    }
  }, [value]);
  useEffect(() => {
    if (text === told.current) return undefined;
    const timer = setTimeout(() => {
      told.current = text;
      tell.current(text);
    }, SEARCH_WAIT_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <input
      type="search"
      data-search
      className={styles.search}
      style={{ width }}
      value={text}
      placeholder={placeholder}
      aria-label={placeholder}
      spellCheck={false}
      onChange={(event) => setText(event.target.value)}
      onKeyDown={(event) => {
        if (event.key === "Escape") setText("");
      }}
    />
  );
}

export function Select<T extends string>(props: {
  label: string;
  value: T;
  options: readonly { value: T; name: string }[];
  onChange: (value: T) => void;
}) {
  return (
    <select
      aria-label={props.label}
      className={styles.select}
      value={props.value}
      onChange={(event) => props.onChange(event.target.value as T)}
    >
      {props.options.map((option) => (
        <option key={option.value} value={option.value}>
          {option.name}
        </option>
      ))}
    </select>
  );
}

export function Field({ label, hint, children }: { label: string; hint?: ReactNode; children: ReactNode }) {
  return (
    <label className={styles.field}>
      <span>{label}</span>
      {children}
      {hint !== undefined && <small>{hint}</small>}
    </label>
  );
}

export function TextField(props: {
  label: string;
  hint?: string;
  placeholder?: string;
  value: string;
  onChange: (text: string) => void;
  isSecret?: boolean;
  isInvalid?: boolean;
}) {
  const { label, hint, placeholder, value, onChange, isSecret = false, isInvalid = false } = props;
  return (
    <Field label={label} hint={hint}>
      <input
        type={isSecret ? "password" : "text"}
        value={value}
        placeholder={placeholder}
        aria-invalid={isInvalid}
        onChange={(event) => onChange(event.target.value)}
        spellCheck={false}
        autoComplete={isSecret ? "new-password" : "off"}
      />
    </Field>
  );
}

/** A whole number. The caller keeps the text, so that the field can be empty, and parses it with `numberIn`. */
export function NumberField(props: {
  label: string;
  hint?: string;
  placeholder?: string;
  value: string;
  onChange: (text: string) => void;
  min?: number;
  max?: number;
}) {
  const { label, hint, placeholder, value, onChange, min = 0, max } = props;
  const isInvalid = value.trim() !== "" && numberIn(value, min, max) === null;
  const range = max === undefined ? `of at least ${min}` : `from ${min} to ${max}`;
  return (
    <Field label={label} hint={isInvalid ? `Enter a whole number ${range}.` : hint}>
      <input
        inputMode="numeric"
        value={value}
        placeholder={placeholder}
        aria-invalid={isInvalid}
        onChange={(event) => onChange(event.target.value)}
        autoComplete="off"
      />
    </Field>
  );
}

const COPIED_MS = 1_200;

/**
 * @param text a function if the text is expensive to build
 */
export function Copy({
  text,
  children = "Copy",
  look = "quiet",
}: {
  text: string | (() => string);
  children?: ReactNode;
  look?: ButtonProps["look"];
}) {
  const [outcome, setOutcome] = useState<"Copied" | "Copy failed" | null>(null);
  useEffect(() => {
    if (outcome === null) return undefined;
    const timer = setTimeout(() => setOutcome(null), COPIED_MS);
    return () => clearTimeout(timer);
  }, [outcome]);
  return (
    <Button
      look={look}
      onClick={(event) =>
        void copy(typeof text === "string" ? text : text(), event.currentTarget).then(
          () => setOutcome("Copied"),
          () => setOutcome("Copy failed"),
        )
      }
    >
      <span aria-live="polite">{outcome ?? children}</span>
    </Button>
  );
}

/** Over plain HTTP there is no clipboard API, but a page can replace what a copy command copies. Safari needs a selection for that. */
async function copy(text: string, button: HTMLElement): Promise<void> {
  if (window.isSecureContext) return navigator.clipboard.writeText(text);
  let isSet = false;
  const replace = (event: ClipboardEvent) => {
    event.preventDefault();
    event.clipboardData?.setData("text/plain", text);
    isSet = event.clipboardData !== null;
  };
  document.addEventListener("copy", replace);
  getSelection()?.selectAllChildren(button);
  const isDone = document.execCommand("copy");
  getSelection()?.removeAllRanges();
  document.removeEventListener("copy", replace);
  if (!isDone || !isSet) throw new Error("The browser denied access to the clipboard.");
}

/**
 * A command or a document, with a button that copies it.
 * @param copied the text to copy, if it differs from the displayed text
 */
export function Code({ text, copied = text, label }: { text: string; copied?: string; label?: string }) {
  return (
    <div className={styles.code}>
      <pre aria-label={label}>{text}</pre>
      <Copy text={copied} />
    </div>
  );
}
