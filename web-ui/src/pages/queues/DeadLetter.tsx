import { Link } from "@tanstack/react-router";
import { useQuery } from "@tanstack/react-query";
import { problemFrom } from "../../api/http";
import type { DeadLetters } from "../../api/queues";
import { identity, readRecord, viewOf } from "../../api/records";
import { preview } from "../../decode/layout";
import { readForCell } from "../../decode/reading";
import { useReader } from "../../decode/useReader";
import { Button } from "../../design/Controls";
import { plural } from "../../format/numbers";
import { recordTime } from "../../format/times";

interface DeadLetterProps {
  topic: string;
  letter: DeadLetters["waiting_records"][number];
  isBusy: boolean;
  onResend: () => void;
}

/** A dead letter with its source record. Most dead letters contain no copy, so the record is read from the topic. */
export function DeadLetter({ topic, letter, isBusy, onResend }: DeadLetterProps) {
  const { partition, offset, delivery_count, message } = letter;
  const reader = useReader(topic, undefined, undefined);
  const { data: record, error } = useQuery({
    queryKey: ["letter", topic, identity(letter)],
    queryFn: ({ signal }) => readRecord(topic, partition, offset, signal),
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const text = (part: "key" | "value") => {
    if (record === undefined || reader === null) return "…";
    const reading = readForCell(viewOf(record, part), () => reader[part](record));
    return reading.kind === "none" ? "–" : preview(reading);
  };
  return (
    <li>
      <header>
        <Link
          to="/topics/$topic/records/$partition/$offset"
          params={{ topic, partition: String(partition), offset: String(offset) }}
          target="_blank"
          title="partition@offset"
        >
          {identity(letter)}
        </Link>
        {record !== undefined && <time className="soft">{recordTime(record.timestamp)}</time>}
        <span className="soft">{plural(delivery_count, "attempt")}</span>
        <Button look="quiet" isBusy={isBusy} onClick={onResend} aria-label={`Resend ${identity(letter)}`}>
          Resend
        </Button>
      </header>
      <dl>
        <dt>Reason</dt>
        <dd>{message}</dd>
        {error === null ? (
          <>
            <dt>Key</dt>
            <dd className="mono">{text("key")}</dd>
            <dt>Value</dt>
            <dd className="mono">{text("value")}</dd>
          </>
        ) : (
          <>
            <dt>Record</dt>
            <dd className="soft">{problemFrom(error).detail}</dd>
          </>
        )}
      </dl>
    </li>
  );
}
