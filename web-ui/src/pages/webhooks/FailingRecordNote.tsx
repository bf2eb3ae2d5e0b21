import { useState } from "react";
import { type FailingRecord, skipRecord } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import type { ShellCommand } from "../../format/shell";
import { clock, dateTime } from "../../format/times";

interface FailingRecordProps {
  /** That of a webhook or a target. */
  path: string;
  record: FailingRecord | null | undefined;
  commandFor?: (record: FailingRecord) => ShellCommand;
  onDone: (summary: string) => void;
}

/** The record that keeps failing, with a button that skips it. */
export function FailingRecordNote({ path, record, commandFor, onDone }: FailingRecordProps) {
  // The dialog keeps its record when another one starts to fail.
  const [skipped, setSkipped] = useState<FailingRecord | null>(null);
  return (
    <>
      {record != null && (
        <p>
          Offset {record.offset} of partition {record.partition} has failed since {dateTime(Date.parse(record.since))}.{" "}
          {record.next_attempt !== undefined && `The next retry is at ${clock(Date.parse(record.next_attempt))}. `}
          <Button onClick={() => setSkipped(record)}>Skip record</Button>
        </p>
      )}
      {skipped !== null && (
        <Confirm
          title={`Skip offset ${skipped.offset} of partition ${skipped.partition}`}
          action="Move to dead letters"
          change={skipRecord(path, skipped)}
          command={commandFor?.(skipped)}
          onClose={() => setSkipped(null)}
          onDone={(response) =>
            onDone(
              (response as { skipped: boolean }).skipped
                ? `Offset ${skipped.offset} was moved to the dead letters.`
                : `Offset ${skipped.offset} was no longer failing, so nothing was skipped.`,
            )
          }
        >
          <p>Later records with its key are then delivered. You can resend it from the dead letters.</p>
        </Confirm>
      )}
    </>
  );
}
