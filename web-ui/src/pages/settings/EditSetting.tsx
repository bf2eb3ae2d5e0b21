import { type ReactNode, useState } from "react";
import type { Change } from "../../api/change";
import { Confirm, LOADING, UNCHANGED } from "../../design/Confirm";
import { Field } from "../../design/Controls";
import styles from "./Settings.module.css";
import { unitExamples, withoutUnit } from "./units";

interface EditSettingProps {
  name: string;
  /** The resource that the setting belongs to. */
  owner: string;
  value: string;
  /** The value set on this resource, which can be reset; null if there is none. */
  override: string | null;
  /** Formats a value whose raw number is hard to read. */
  inWords: (value: string) => string;
  /** Null while the cluster id is unknown. */
  changeTo: (value: string | null) => Change | null;
  onClose: () => void;

  children?: ReactNode;
}

/** Sets or resets one setting. */
export function EditSetting(props: EditSettingProps) {
  const { name, owner, value, override, inWords, changeTo, onClose, children } = props;
  const isOwn = override !== null;
  const [text, setText] = useState(value);
  const [isReset, setReset] = useState(false);
  const wanted = withoutUnit(name, text);
  const examples = unitExamples(name);
  const isChange = isReset ? isOwn : wanted !== "" && wanted !== value;
  return (
    <Confirm
      title={`${name} of ${owner}`}
      onClose={onClose}
      action={isReset ? "Reset" : "Set"}
      change={
        isChange
          ? (changeTo(isReset ? null : wanted) ?? LOADING)
          : !isReset && wanted === ""
            ? "Enter a value."
            : UNCHANGED
      }
      mismatch={({ targets: [now] }) =>
        now === undefined || (now.before ?? null) === override
          ? null
          : `${name} was changed to ${String(now.before ?? "its default")} after this page was loaded. Reload the page.`
      }
    >
      {children}
      <Field
        label="Value"
        hint={
          isReset
            ? undefined
            : [inWords(wanted), examples && `accepts units, such as ${examples}`].filter(Boolean).join(" · ")
        }
      >
        <input
          className="mono"
          value={isReset ? "" : text}
          disabled={isReset}
          onChange={(event) => setText(event.target.value)}
          spellCheck={false}
        />
      </Field>
      {isOwn && (
        <label className={styles.reset}>
          <input type="checkbox" checked={isReset} onChange={(event) => setReset(event.target.checked)} /> Reset to
          default
        </label>
      )}
    </Confirm>
  );
}
