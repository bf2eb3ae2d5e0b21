import { useState } from "react";
import { changeCompatibility, type Level, LEVELS, type Subject } from "../../api/schemas";
import { Confirm, UNCHANGED } from "../../design/Confirm";
import { Field, Select } from "../../design/Controls";
import { taffrail } from "../../format/shell";
import { levelWords } from "./levels";

type Choice = Level | "default";

/** Changes the compatibility level of a subject. */
export function ChangeCompatibility({ subject, onClose }: { subject: Subject; onClose: () => void }) {
  const [choice, setChoice] = useState<Choice>(subject.compatibility);
  const options: { value: Choice; name: string }[] = LEVELS.map((level) => ({ value: level, name: level }));
  if (subject.hasOwnCompatibility) options.push({ value: "default", name: "registry default" });
  const isChange = choice === "default" || choice !== subject.compatibility || !subject.hasOwnCompatibility;
  return (
    <Confirm
      title={`Compatibility of ${subject.name}`}
      onClose={onClose}
      action="Change"
      change={isChange ? changeCompatibility(subject.name, choice === "default" ? null : choice) : UNCHANGED}
      command={taffrail("schema config", [subject.name, choice])}
    >
      <Field
        label="Compatibility"
        hint={
          choice === "default"
            ? "The subject uses the registry's default compatibility level."
            : `With ${choice}, ${levelWords(choice)}. Existing versions are not affected.`
        }
      >
        <Select label="Compatibility" value={choice} options={options} onChange={setChoice} />
      </Field>
    </Confirm>
  );
}
