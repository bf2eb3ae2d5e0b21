// Server-sent events over a request that can be aborted and, unlike EventSource, reports why it was rejected.
import { createParser } from "eventsource-parser";
import { prefix } from "./gateway";
import { problemOf, Refused } from "./http";

export interface StreamEvent {
  event: string;
  data: string;
}

export async function readEvents(
  path: string,
  onEvents: (events: StreamEvent[]) => void,
  signal: AbortSignal,
  body?: unknown,
): Promise<void> {
  const headers = { Accept: "text/event-stream" };
  const response = await fetch(
    prefix + path,
    body === undefined
      ? { headers, signal }
      : {
          method: "POST",
          headers: { ...headers, "Content-Type": "application/json" },
          body: JSON.stringify(body),
          signal,
        },
  );
  if (!response.ok || response.body === null) throw new Refused(await problemOf(response));
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  const events: StreamEvent[] = [];
  const parser = createParser({ onEvent: ({ event = "message", data }) => events.push({ event, data }) });
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    parser.feed(part.value);
    onEvents(events.splice(0));
  }
}
