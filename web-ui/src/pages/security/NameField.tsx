import { Field } from "../../design/Controls";

/** A field for an identifier, without surrounding whitespace. */
export function NameField({ label, hint, value, onChange }: { label: string; hint?: string | undefined; value: string; onChange: (value: string) => void }) {
  return (
    <Field label={label} hint={hint}>
      <input value={value} onChange={(event) => onChange(event.target.value.trim())} spellCheck={false} autoComplete="off" />
    </Field>
  );
}
