import { useId } from "react";
import type { Paged, Topic } from "../../api/types";
import { Field } from "../../design/Controls";
import { useLive } from "../../live/useLive";

const OFFERED = 20;

/** A field for the name of an existing topic, which offers the matching names. */
export function TopicField({
  label = "Topic",
  hint,
  value,
  onChange,
}: {
  label?: string;
  hint: string;
  value: string;
  onChange: (topic: string) => void;
}) {
  const list = useId();
  const topics = useLive<Paged<Topic>>("topics", { q: value, limit: OFFERED, offset: 0 });
  return (
    <Field label={label} hint={hint}>
      <input
        list={list}
        value={value}
        onChange={(event) => onChange(event.target.value.trim())}
        spellCheck={false}
        autoComplete="off"
      />
      <datalist id={list}>
        {(topics.data?.items ?? []).map((topic) => (
          <option key={topic.name}>{topic.name}</option>
        ))}
      </datalist>
    </Field>
  );
}
