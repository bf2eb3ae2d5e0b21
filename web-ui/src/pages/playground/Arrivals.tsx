import { useEffect, useRef, useState } from "react";
import { type StoredRecord, viewOf } from "../../api/records";
import { tail, type TailState } from "../../api/tail";
import type { Paged, Topic } from "../../api/types";
import { preview } from "../../decode/layout";
import { PLAIN, read } from "../../decode/reading";
import { useDates } from "../../decode/useDates";
import { Status } from "../../design/Status";
import { clockMs, recordTime } from "../../format/times";
import { useLive } from "../../live/useLive";
import { withNewest } from "./arrivalOrder";
import styles from "./Playground.module.css";

const SHOWN_MAX = 12;
const EARLIER = "-5";

const words = (record: StoredRecord, part: "key" | "value") => preview(read(viewOf(record, part), PLAIN.auto));

/** The newest records of a topic, as they arrive on its socket. */
export function Arrivals({
  topic,
  isMade,
  onSeen,
}: {
  topic: string;
  isMade: boolean;
  onSeen: (record: StoredRecord) => void;
}) {
  const [records, setRecords] = useState<StoredRecord[]>([]);
  const [state, setState] = useState<TailState>("connecting");
  const withDates = useDates(records);
  const tell = useRef(onSeen);
  useEffect(() => {
    tell.current = onSeen;
  });
  const topics = useLive<Paged<Topic>>("topics", { q: topic });
  // A socket for a missing topic is rejected.
  const isThere = isMade || topics.data?.items.some(({ name }) => name === topic) === true;
  useEffect(() => {
    if (!isThere) return undefined;
    return tail(
      topic,
      { from: EARLIER, limit: 0 },
      {
        records: (fresh) => {
          setRecords((held) => withNewest(held, fresh, SHOWN_MAX));
          const newest = fresh.at(-1);
          if (newest !== undefined) tell.current(newest);
        },
        skipped: () => undefined,
        state: setState,
      },
    );
  }, [topic, isThere]);
  return (
    <div className={styles.arrivals}>
      <Status signal={state === "live" ? "ok" : "off"}>
        {!isThere ? "waiting for the topic" : state === "live" ? "connected" : "connecting"}
      </Status>
      <ol aria-label={`records of ${topic}`}>
        {records.map(withDates).map((record) => (
          <li key={`${record.partition}@${record.offset}`}>
            <time>{recordTime(record.timestamp, clockMs)}</time>
            <span>
              {record.partition}@{record.offset}
            </span>
            <code title={words(record, "value")}>
              {record.key === null ? "" : `${words(record, "key")} `}
              {words(record, "value")}
            </code>
          </li>
        ))}
      </ol>
      {records.length === 0 && <p className="soft">Records appear here once they are committed.</p>}
    </div>
  );
}
