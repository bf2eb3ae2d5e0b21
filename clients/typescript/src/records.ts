import type { DataFormat, DataFormats, TopicRecord } from "./api.js";

/** A received record. `V` declares the type of its value, which the client does not check. */
export type ConsumedRecord<V = unknown> = Omit<TopicRecord, "value"> & { value: V };

export interface ReadOptions {
  /** Stops reading. The loop or promise then ends without an error. */
  signal?: AbortSignal;
  keyFormat?: DataFormat;
  valueFormat?: DataFormat;
}

/** @internal */
export const formats = (options: ReadOptions): DataFormats => ({ key: options.keyFormat, value: options.valueFormat });

/** @internal The id of a connection's only subscription. */
export const ID = "s";
