import { type ReactNode, useState } from "react";
import { Field } from "../../design/Controls";
import { changedSettings, readSettings, writeSettings } from "./settingLines";

/**
 * A field with the current settings as lines.
 * @returns `changes` is null while a line is invalid
 */
export function useEditedSettings(current: Record<string, string>): {
  changes: Record<string, string | null> | null;
  field: ReactNode;
} {
  const [before] = useState(writeSettings(current));
  const [lines, setLines] = useState(before);
  const { settings, problem } = readSettings(lines);
  return {
    changes: problem === null ? changedSettings(readSettings(before).settings, settings) : null,
    field: (
      <Field label="Settings" hint={problem ?? "One name=value per line. Remove a line to restore its default"}>
        <textarea
          rows={6}
          value={lines}
          aria-invalid={problem !== null}
          onChange={(event) => setLines(event.target.value)}
          spellCheck={false}
        />
      </Field>
    ),
  };
}
