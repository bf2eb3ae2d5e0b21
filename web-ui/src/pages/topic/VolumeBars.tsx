import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useEffect, useRef, useState } from "react";
import { readVolume, type Volume } from "../../api/volume";
import { Segmented } from "../../design/Controls";
import { Loading, Panel } from "../../design/Panel";
import { Failure, failureOf } from "../../design/Pending";
import { plural } from "../../format/numbers";
import { clock, dateTime, day } from "../../format/times";
import styles from "./Records.module.css";
import { selectedRange, namedSpan, SPAN_DEFAULT, SPAN_NAMES, volumeQuery } from "./volumeSpan";

const route = getRouteApi("/topics/$topic/records");

/** The number of records over time. A click reads from that time; dragging also zooms in. */
export function VolumeBars({ topic }: { topic: string }) {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const volume = useQuery({
    queryKey: ["volume", topic, search.span],
    queryFn: ({ signal }) => readVolume(topic, volumeQuery(search.span), signal),
    gcTime: 0,
    retry: false,
  });
  const span = namedSpan(search.span);
  const total = volume.data?.records.reduce((sum, each) => sum + each, 0);
  if (failureOf(volume) !== null) return <Failure of={volume} />;
  return (
    <Panel
      title={
        total === undefined
          ? "Records over time"
          : `${volume.data?.estimated === true ? "About " : volume.data?.exact === false ? "Up to " : ""}${plural(total, "record")} in this period`
      }
      note={volume.data === undefined ? undefined : notes(volume.data)}
      actions={
        <Segmented
          label="Time span"
          value={span ?? ""}
          options={SPAN_NAMES as string[]}
          onChange={(name) =>
            void navigate({
              search: (old) => ({ ...old, span: name === SPAN_DEFAULT ? undefined : name }),
              replace: true,
            })
          }
        />
      }
      flush
    >
      {volume.data === undefined ? (
        <Loading rows={1} />
      ) : (
        <Bars
          volume={volume.data}
          onChoose={(one, other) => {
            const chosen = selectedRange(volume.data, one, other);
            void navigate({
              search: (old) => ({
                ...old,
                from: chosen.from,
                to: chosen.to,
                live: undefined,
                span: chosen.span ?? old.span,
              }),
            });
          }}
        />
      )}
    </Panel>
  );
}

function notes({ fromMs, bucketMs, records, unknown, exact, estimated }: Volume): string {
  const missing = unknown.length === 0 ? "" : `; ${plural(unknown.length, "partition")} did not respond`;
  const toMs = fromMs + bucketMs * records.length;
  const end = day(fromMs) === day(toMs) ? clock(toMs) : `${day(toMs)} ${clock(toMs)}`;
  const offsets = exact === false ? "; counted by offsets, which include transaction markers" : "";
  const blocks = estimated === true ? "; the times of records in object storage are estimated" : "";
  return `${day(fromMs)} ${clock(fromMs)} to ${end}${missing}${offsets}${blocks}`;
}

function Bars({ volume, onChoose }: { volume: Volume; onChoose: (one: number, other: number) => void }) {
  const [drag, setDrag] = useState<{ from: number; to: number } | null>(null);
  const [reached, setReached] = useState<number | null>(null);
  const choose = useRef<() => void>(() => undefined);
  useEffect(() => {
    choose.current = () => drag !== null && onChoose(drag.from, drag.to);
  });
  const strip = useRef<HTMLDivElement>(null);
  // A phone in portrait orientation has no room for all bars, so keep the newest visible.
  useEffect(() => {
    const bars = strip.current;
    if (bars === null) return undefined;
    const observer = new ResizeObserver(() => bars.scrollTo({ left: bars.scrollWidth }));
    observer.observe(bars);
    return () => observer.disconnect();
  }, []);
  const isDragging = drag !== null;
  // The strip is short and a drag can leave it, so the button may be released anywhere.
  useEffect(() => {
    if (!isDragging) return undefined;
    const end = (event: Event) => {
      if (event.type === "keydown" && (event as KeyboardEvent).key !== "Escape") return;
      if (event.type === "pointerup") choose.current();
      setDrag(null);
    };
    const ends = ["pointerup", "pointercancel", "keydown"];
    for (const each of ends) window.addEventListener(each, end);
    return () => ends.forEach((each) => window.removeEventListener(each, end));
  }, [isDragging]);
  const most = Math.max(1, ...volume.records);
  const isDragged = (bar: number) =>
    drag !== null && bar >= Math.min(drag.from, drag.to) && bar <= Math.max(drag.from, drag.to);
  // One tab stop for all bars. The arrow keys move between them.
  const stop = Math.min(
    reached ??
      Math.max(
        0,
        volume.records.findLastIndex((records) => records > 0),
      ),
    volume.records.length - 1,
  );
  const move = (event: React.KeyboardEvent<HTMLDivElement>) => {
    const last = volume.records.length - 1;
    const next = { ArrowRight: stop + 1, ArrowLeft: stop - 1, Home: 0, End: last }[event.key];
    if (next === undefined || next < 0 || next > last) return;
    event.preventDefault();
    setReached(next);
    event.currentTarget.querySelectorAll("button")[next]?.focus();
  };
  return (
    <div
      ref={strip}
      className={styles.bars}
      role="toolbar"
      tabIndex={-1}
      aria-label="Records over time"
      onKeyDown={move}
    >
      {volume.records.map((records, bar) => {
        const words = `${dateTime(volume.fromMs + bar * volume.bucketMs)}: ${plural(records, "record")}`;
        return (
          <button
            key={bar}
            type="button"
            title={words}
            aria-label={`read from ${words}`}
            aria-pressed={isDragged(bar)}
            tabIndex={bar === stop ? 0 : -1}
            onFocus={() => setReached(bar)}
            onPointerDown={() => setDrag({ from: bar, to: bar })}
            onPointerEnter={() => drag !== null && setDrag({ ...drag, to: bar })}
            onKeyDown={(event) => event.key === "Enter" && onChoose(bar, bar)}
          >
            <span style={{ height: records === 0 ? 0 : `max(2px, ${(100 * records) / most}%)` }} />
          </button>
        );
      })}
    </div>
  );
}
