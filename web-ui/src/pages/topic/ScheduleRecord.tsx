import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { type PendingRecord, readPendingBytes } from "../../api/schedule";
import { Button, TextField } from "../../design/Controls";
import { Dialog, useClosedByNavigation } from "../../design/Dialog";
import { Pending } from "../../design/Pending";
import { type Draft, draftOf, NO_RECORD } from "../playground/draft";
import { ProduceForm } from "../playground/ProduceForm";
import { deliveryOf, interpreted, shownTime } from "./typedTime";

interface ScheduleRecordProps {
  topic: string;
  /** Null for a new record. */
  replaced: PendingRecord | null;
  onClose: () => void;
}

/** Schedules a record, or replaces a pending one by scheduling another with its id. */
export function ScheduleRecord({ topic, replaced, onClose }: ScheduleRecordProps) {
  useClosedByNavigation(onClose);
  const original = useQuery({
    queryKey: ["scheduled record", topic, replaced?.id],
    queryFn: ({ signal }) => readPendingBytes(topic, replaced!.id, signal),
    select: (record) => ({ ...draftOf(record), ...(record.partition < 0 && { partition: "" }) }),
    enabled: replaced !== null,
    staleTime: "static",
    gcTime: 0,
  });
  const [edited, setEdited] = useState<Draft | null>(null);
  const [time, setTime] = useState(replaced === null ? "" : shownTime(replaced.deliver_at));
  const [id, setId] = useState(replaced?.id ?? "");
  const [isSending, setSending] = useState(false);
  const draft = edited ?? (replaced === null ? NO_RECORD : original.data);
  const when = deliveryOf(time);
  return (
    <Dialog
      title={replaced === null ? `Schedule a record for ${topic}` : `Change record ${replaced.id}`}
      open
      wide
      onClose={onClose}
      isBusy={isSending}
      footer={
        <Button disabledBecause={isSending && "The request cannot be cancelled."} onClick={onClose}>
          Cancel
        </Button>
      }
    >
      {draft === undefined ? (
        <Pending of={original} rows={4} />
      ) : (
        <div>
          <ProduceForm
            topic={topic}
            draft={draft}
            onDraft={setEdited}
            onSent={onClose}
            onSending={setSending}
            language="curl"
            schedule={
              when === null
                ? "Enter a date and time, or a duration."
                : { ...when, ...(id !== "" && { deliver_id: id }) }
            }
          >
            <TextField
              label="Deliver"
              hint={
                interpreted(when?.deliver_at ?? null) ??
                "After a duration such as 10m, or at a time such as 2030-12-23 21:04"
              }
              isInvalid={time !== "" && when === null}
              value={time}
              onChange={setTime}
            />
            {replaced === null && (
              <TextField
                label="Id, if any"
                hint="It replaces a pending record with this id."
                value={id}
                onChange={setId}
              />
            )}
          </ProduceForm>
        </div>
      )}
      {replaced !== null && (
        <p className="soft">If the record is delivered before you save, the new one is delivered too.</p>
      )}
    </Dialog>
  );
}
