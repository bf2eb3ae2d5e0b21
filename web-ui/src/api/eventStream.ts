// Server-sent events over a request that can be aborted and, unlike EventSource, reports why it was rejected.
import { prefix } from "./gateway";
import { problemOf, Refused } from "./http";

export interface StreamEvent {
  event: string;
  data: string;
}

/** Splits a text stream into events. */
export class EventParser {
  private rest = "";

  take(part: string): StreamEvent[] {
    const blocks = (this.rest + part).split("\n\n");
    this.rest = blocks.pop() ?? "";
    return blocks.map(eventOf).filter((event) => event !== null);
  }
}

/** Null for a comment, and for a block that only sets the reconnection delay. */
function eventOf(block: string): StreamEvent | null {
  let event = "message";
  const data: string[] = [];
  for (const line of block.split("\n")) {
    if (line.startsWith("event:")) event = line.slice("event:".length).trim();
    else if (line.startsWith("data:")) data.push(line.slice("data:".length).replace(/^ /, ""));
  }
  return data.length === 0 ? null : { event, data: data.join("\n") };
}

export async function readEvents(
  path: string,
  onEvents: (events: StreamEvent[]) => void,
  signal: AbortSignal,
): Promise<void> {
  const response = await fetch(prefix + path, { headers: { Accept: "text/event-stream" }, signal });
  if (!response.ok || response.body === null) throw new Refused(await problemOf(response));
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  const parser = new EventParser();
  for (let part = await reader.read(); !part.done; part = await reader.read()) onEvents(parser.take(part.value));
}
