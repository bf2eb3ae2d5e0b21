import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { ClusterEvent } from "../../api/types";
import { useNow } from "../../app/useNow";
import { Empty } from "../../design/Panel";
import { ago, clock, dateTime } from "../../format/times";
import { linesOf, whoWords } from "./causes";
import styles from "./Events.module.css";
import { KindMark } from "./KindMark";
import { toneOf } from "./lanes";

const TICK_MS = 5_000;

/** The latest events, one per line. Expanding a line shows its related events. */
export function EventList({ events, linesMax }: { events: ClusterEvent[]; linesMax: number }) {
  const nowMs = useNow(TICK_MS);
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
  if (events.length === 0) return <Empty title="No events yet" />;
  const fold = (entry: string, isOpen: boolean) =>
    setOpen(new Set(isOpen ? [...open].filter((each) => each !== entry) : [...open, entry]));
  const lines = linesOf(events, open, undefined);
  const shown = new Set(
    lines
      .filter((line) => !line.isBelow)
      .slice(0, linesMax)
      .map((line) => line.entry),
  );
  return (
    <ol className={styles.list}>
      {lines
        .filter((line) => shown.has(line.entry))
        .map(({ event, text, entry, more, isOpen, isBelow }) => (
          <li key={event.index} data-below={isBelow}>
            <KindMark kind={event.kind} tone={toneOf(event)} />
            <Link to="/events" search={{ event: event.index }}>
              {text}
            </Link>
            {more > 0 && (
              <button type="button" className={styles.fold} aria-expanded={isOpen} onClick={() => fold(entry, isOpen)}>
                {isOpen ? "Hide details" : "Details"}
              </button>
            )}
            <small>{isBelow ? "" : whoWords(event.who)}</small>
            {!isBelow && (
              <time title={dateTime(event.timeMs)}>
                {clock(event.timeMs).slice(0, 5)}, {ago(event.timeMs, nowMs)}
              </time>
            )}
          </li>
        ))}
    </ol>
  );
}
