import { useCallback, useEffect, useRef, useState } from "react";
import { readEvents, type StreamEvent } from "../../api/eventStream";
import { problemFrom } from "../../api/http";
import { parseRecord, type ReadQuery, readPath } from "../../api/records";
import { evolve, NOTHING_YET, type Progress, type SearchEvent, type SearchRun } from "./searchRun";

const DRAW_MS = 150;
/**
 * The browser holds the results in memory. At this size a search pauses until the user continues it, as it does after
 * many records.
 */
const FOUND_CHARS_MAX = 50_000_000;

function eventsOf(events: StreamEvent[]): SearchEvent[] {
  const records = events.filter(({ event }) => event === "record").map(({ data }) => parseRecord(data));
  const rest = events.flatMap(({ event, data }): SearchEvent[] => {
    if (event === "progress") return [{ kind: "progress", progress: JSON.parse(data) as Progress }];
    if (event === "done") {
      const done = JSON.parse(data) as Progress & { reason: "end" | "limit" };
      return [{ kind: "done", progress: done, reason: done.reason }];
    }
    if (event === "error") {
      const { error, next } = JSON.parse(data) as { error: { message: string }; next?: string };
      return [{ kind: "failed", problem: { title: "Search interrupted", status: 0, detail: error.message }, next }];
    }
    return [];
  });
  return records.length === 0 ? rest : [{ kind: "found", records }, ...rest];
}

/**
 * Runs a search, and restarts it when the query changes. Results are rendered a few times a second, regardless of their
 * rate.
 */
export function useSearchRun(topic: string, query: ReadQuery): { run: SearchRun; stop: () => void; goOn: () => void } {
  const [run, setRun] = useState(NOTHING_YET);
  const latest = useRef<SearchRun>(NOTHING_YET);
  const request = useRef<AbortController | null>(null);
  const asked = JSON.stringify(query);

  const start = useCallback(
    (from: SearchRun) => {
      const abort = new AbortController();
      const read = JSON.parse(asked) as ReadQuery;
      let state = evolve(from, { kind: "began" });
      let timer: ReturnType<typeof setTimeout> | undefined;
      let chars = 0;
      const draw = () => {
        clearTimeout(timer);
        timer = undefined;
        latest.current = state;
        setRun(state);
      };
      const take = (events: SearchEvent[]) => {
        if (abort.signal.aborted) return;
        for (const event of events) state = evolve(state, event);
        if (state.phase !== "running") draw();
        else timer ??= setTimeout(draw, DRAW_MS);
      };
      abort.signal.addEventListener("abort", () => {
        if (abort.signal.reason !== "stopped") return clearTimeout(timer);
        state = evolve(state, { kind: "stopped" });
        return draw();
      });
      request.current = abort;
      draw();
      readEvents(
        readPath(topic, { ...read, from: state.next ?? read.from }, "records"),
        (events) => {
          take(eventsOf(events));
          chars += events.reduce((sum, { data }) => sum + data.length, 0);
          if (chars > FOUND_CHARS_MAX && state.phase === "running") abort.abort("stopped");
        },
        abort.signal,
      ).then(
        () =>
          state.phase === "running" &&
          take([
            {
              kind: "failed",
              problem: {
                title: "Search interrupted",
                status: 0,
                detail: "The gateway closed the response early. Select Continue to resume the search.",
              },
            },
          ]),
        (failure: unknown) => take([{ kind: "failed", problem: problemFrom(failure) }]),
      );
    },
    [topic, asked],
  );

  useEffect(() => {
    start(NOTHING_YET);
    return () => request.current?.abort();
  }, [start]);

  return { run, stop: () => request.current?.abort("stopped"), goOn: () => start(latest.current) };
}
