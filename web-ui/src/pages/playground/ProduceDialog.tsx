import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { StoredRecord } from "../../api/records";
import { SCHEMAS_KEY, subjectsOfTopic } from "../../api/schemas";
import { Button } from "../../design/Controls";
import { Dialog, useClosedByNavigation } from "../../design/Dialog";
import { Notice } from "../../design/Panel";
import { Failure } from "../../design/Pending";
import { indented } from "../../json/source";
import { type Draft, draftOf, NO_RECORD, text } from "./draft";
import { ProduceForm } from "./ProduceForm";
import { SchemaHint } from "./SchemaHint";

/**
 * Produces to a topic from its page.
 * @param again the record that prefills the form
 */
export function ProduceDialog({
  topic,
  again,
  onClose,
}: {
  topic: string;
  again?: StoredRecord | undefined;
  onClose: () => void;
}) {
  useClosedByNavigation(onClose);
  const subjects = useQuery({
    queryKey: [...SCHEMAS_KEY, "topic", topic],
    queryFn: ({ signal }) => subjectsOfTopic(topic, signal),
  });
  const unencoded = (["key", "value"] as const).filter(
    (part) =>
      again?.[part] != null &&
      (part === "key" ? again.decodedKey : again.decodedValue) === null &&
      subjects.data?.some(({ subject }) => subject === `${topic}-${part}`),
  );
  const [draft, setDraft] = useState(() => (again === undefined ? NO_RECORD : draftOf(again)));
  const [isSending, setSending] = useState(false);
  const [saved, setSaved] = useState(draft);
  // A different key belongs in its own partition, not in that of the original record.
  const change = (next: Draft) =>
    setDraft(next.key !== draft.key && next.partition === String(again?.partition) ? { ...next, partition: "" } : next);
  return (
    <Dialog
      title={
        again === undefined
          ? `Produce to ${topic}`
          : `Produce again: partition ${again.partition}, offset ${again.offset}`
      }
      open
      onClose={onClose}
      wide
      holds={draft === saved ? "nothing" : "text"}
      isBusy={isSending}
      footer={
        <Button disabledBecause={isSending && "The request cannot be cancelled."} onClick={onClose}>
          Close
        </Button>
      }
    >
      <div>
        {unencoded.length > 0 && (
          <Notice>
            This record's {unencoded.join(" and ")} was stored without a schema, but the topic now has one. The gateway
            will encode it with that schema or reject it, so the new record will have different bytes.
          </Notice>
        )}
        {again === undefined && <Failure of={subjects} title="The topic's schemas could not be loaded" />}
        {again === undefined &&
          (["key", "value"] as const).map((part) => {
            const row = subjects.data?.find(({ subject }) => subject === `${topic}-${part}`);
            return (
              row && (
                <SchemaHint
                  key={part}
                  row={row}
                  part={part}
                  onSample={(json) => setDraft({ ...draft, [part]: text(part === "key" ? json : indented(json)) })}
                />
              )
            );
          })}
        <ProduceForm
          topic={topic}
          draft={draft}
          onDraft={change}
          onSent={() => setSaved(draft)}
          onSending={setSending}
          language="curl"
          isOpen
          after={({ partition, offset }) => (
            <Link
              to="/topics/$topic/records/$partition/$offset"
              params={{ topic, partition: String(partition), offset: String(offset) }}
              onClick={onClose}
            >
              Open record
            </Link>
          )}
        />
      </div>
    </Dialog>
  );
}
