import type { Connection } from "./connection.js";
import { requireRange } from "./errors.js";
import { ID, type ReadOptions } from "./records.js";

export interface StreamOptions extends ReadOptions {
  /** Conditions that records must match, such as `/total>100`. */
  filter?: string | string[];
  /** How many records the gateway may send ahead of the application. The default is 500. */
  buffer?: number;
}

/** @internal */
export const bufferSize = (options: StreamOptions): number =>
  requireRange("buffer", options.buffer ?? 500, 1, 1_000_000);

/** @internal Returns a function that counts consumed records, and grants credit for half a buffer at a time. */
export function creditFor(connection: Connection, buffer: number): (consumed: number) => void {
  let records = 0;
  return (consumed) => {
    if ((records += consumed) < buffer / 2) return;
    connection.send({ type: "credit", id: ID, records });
    records = 0;
  };
}
