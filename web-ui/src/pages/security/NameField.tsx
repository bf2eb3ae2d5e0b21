import { useState } from "react";
import { Field } from "../../design/Controls";

/** A field for an identifier. It keeps what was typed, and reports it without surrounding whitespace. */
export function NameField({
  label,
  hint,
  value,
  onChange,
}: {
  label: string;
  hint?: string | undefined;
  value: string;
  onChange: (value: string) => void;
}) {
  const [typed, setTyped] = useState(value);
  const change = (text: string) => {
    setTyped(text);
    onChange(text.trim());
  };
  return (
    <Field label={label} hint={hint}>
      <input
        value={typed.trim() === value ? typed : value}
        onChange={(event) => change(event.target.value)}
        spellCheck={false}
        autoComplete="off"
      />
    </Field>
  );
}
