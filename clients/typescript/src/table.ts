import type { TopicRecord } from "./api.js";
import { creditFor, type StreamOptions } from "./credit.js";
import { ConnectionError } from "./errors.js";
import type { Gateways } from "./gateways.js";
import { stringifyJson } from "./json.js";
import { connections } from "./reconnect.js";
import { formats, ID } from "./records.js";

/** A filter would hide the change with which a row stops matching, so a table has none. */
export type TableOptions = Omit<StreamOptions, "filter">;

/**
 * @internal Each connection loads the table again. Resuming would miss the deletions
 * whose tombstones were compacted away in the meantime.
 */
export async function* tableVersions<V>(
  gateways: Gateways,
  topic: string,
  options: TableOptions,
  buffer: number,
): AsyncGenerator<ReadonlyMap<string, V>, void> {
  const format = formats({ ...options, keyFormat: options.keyFormat ?? "string" });
  for await (const connection of connections(gateways, options.signal)) {
    const rows = new Map<string, V>();
    const consumed = creditFor(connection, buffer);
    let isLoaded = false;
    let hasChanged = true;
    connection.send({ type: "subscribe", id: ID, topics: [topic], from: "table", format, credit: buffer });
    options.signal?.addEventListener("abort", () => connection.close(), { signal: connection.closed });
    for (let frame; (frame = await connection.next());) {
      if (frame.type === "reset") {
        connection.close(new ConnectionError(`records of ${topic} were deleted before they were read`));
        break;
      }
      isLoaded ||= frame.type === "caught_up";
      if (frame.type === "records") {
        for (const { key, value } of frame.records as TopicRecord[]) {
          const name = typeof key === "string" ? key : stringifyJson(key);
          if (value === null) rows.delete(name);
          else rows.set(name, value as V);
          hasChanged = true;
        }
        consumed(frame.records.length);
      }
      // A slow loop skips intermediate versions.
      if (isLoaded && hasChanged && connection.frames.length === 0) {
        hasChanged = false;
        yield rows;
      }
    }
  }
}
