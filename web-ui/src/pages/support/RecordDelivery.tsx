import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { type Reader, readStatus, type RecordPlace, type RecordStatus, resend } from "../../api/support";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Fact, Facts, Notice } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { dateTime } from "../../format/times";
import { describeEvent, describeStatus, isFinished } from "./recordStatus";
import styles from "./Support.module.css";

const REFRESH_MS = 3_000;

/** What a queue or webhook has done with one record. Mount it with a `key` for each record. */
export function RecordDelivery({ reader, place }: { reader: Reader; place: RecordPlace }) {
  const found = useQuery({
    queryKey: ["delivery", reader.path, place.partition, place.offset],
    queryFn: ({ signal }) => readStatus(reader, place, signal),
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  const [isResending, setResending] = useState(false);
  const [wasResent, setResent] = useState<boolean | null>(null);
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={3} />;

  const status = found.data;
  const { signal, words } = describeStatus(status, reader.kind);
  return (
    <div className={styles.delivery}>
      <p role="status">
        <Status signal={signal}>{words}</Status>
      </p>
      <Facts>
        <Fact name="Key">{status.key ?? <span className="soft">none, or not text</span>}</Fact>
        {/* The count omits the failures that spend no attempt, which a history has. */}
        {status.history === null && status.delivery_count !== null && (
          <Fact name="Attempts">{status.delivery_count}</Fact>
        )}
        {status.reason !== null && <Fact name="Last failure">{status.reason}</Fact>}
      </Facts>
      <History status={status} />
      {wasResent === true && <output>The record was queued again.</output>}
      {wasResent === false && <Notice>Nothing was queued, because the record was still unfinished.</Notice>}
      <p>
        <Button
          disabledBecause={!isFinished(status) && "Only a finished record can be sent again."}
          onClick={() => setResending(true)}
        >
          Send again
        </Button>
      </p>
      {isResending && (
        <Confirm
          title={`Send offset ${place.offset} of partition ${place.partition} again?`}
          action="Send again"
          change={resend(reader, place)}
          onClose={() => setResending(false)}
          onDone={(response) => setResent((response as { resent: boolean }).resent)}
        >
          <p>
            Only the {reader.kind} {reader.name} delivers it again, if it matches the filter.
            {reader.kind === "webhook" && " It keeps its webhook-id, so a receiver that deduplicates can ignore it."}
          </p>
        </Confirm>
      )}
    </div>
  );
}

function History({ status: { history, history_complete } }: { status: RecordStatus }) {
  if (history === null) return null;
  return (
    <>
      {!history_complete && <Notice>The history is incomplete, so there may have been other attempts.</Notice>}
      {history_complete && history.length === 0 && <p className="soft">No attempt is recorded.</p>}
      <ol className={styles.history} aria-label="History">
        {history.map((event, index) => (
          <li key={index}>
            <time className="soft">{dateTime(Date.parse(event.time))}</time>
            <Status signal={describeEvent(event).signal}>{describeEvent(event).words}</Status>
          </li>
        ))}
      </ol>
    </>
  );
}
