import { useNavigate } from "@tanstack/react-router";
import { useId, useState } from "react";
import type { Paged, Topic } from "../../api/types";
import { Button, Field } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { useLive } from "../../live/useLive";

const OFFERED = 20;

/** Prompts for the subject name. The schema is entered on the next page. */
export function NameSubject({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const navigate = useNavigate();
  const list = useId();
  const subject = name.trim();
  const topics = useLive<Paged<Topic>>("topics", {
    q: subject.replace(/-(value|key)$/, ""),
    limit: OFFERED,
    offset: 0,
  });
  const goOn = () => void navigate({ to: "/schemas/$subject", params: { subject }, search: { edit: true } });
  return (
    <Dialog
      title="Register a schema"
      open
      holds="nothing"
      onSubmit={() => subject !== "" && goOn()}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" disabledBecause={subject === "" && "Enter a subject."} onClick={goOn}>
            Continue
          </Button>
        </>
      }
    >
      <Field
        label="Subject"
        hint="TOPIC-value for the values of a topic, TOPIC-key for its keys, or the name of a type that other schemas reference"
      >
        <input
          list={list}
          value={name}
          placeholder="orders-value"
          onChange={(event) => setName(event.target.value)}

          spellCheck={false}
          autoComplete="off"
        />
        <datalist id={list}>
          {(topics.data?.items ?? []).map((topic) => (
            <option key={topic.name}>{`${topic.name}-value`}</option>
          ))}
        </datalist>
      </Field>
    </Dialog>
  );
}
