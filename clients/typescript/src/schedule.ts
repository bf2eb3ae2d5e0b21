import type { PendingPage, PendingRecord } from "./api.js";
import { NotFoundError } from "./errors.js";
import { type Gateways, segment } from "./gateways.js";
import type { NewRecord } from "./new-record.js";

/** `after` is a duration such as "10m", or milliseconds. A pending record with the same `id` is replaced. */
export type Delivery = ({ after: string | number; at?: never } | { at: Date | string; after?: never }) & {
  id?: string;
};

/** @internal */
export function delayed(record: NewRecord, { after, at, id }: Delivery): NewRecord {
  if ((after == null) === (at == null) || (at instanceof Date && Number.isNaN(at.getTime())))
    throw new TypeError("the delivery has no valid time, or two: pass { after } or { at }");
  const fields = {
    deliver_after: typeof after === "number" ? `PT${Math.ceil(after) / 1000}S` : after,
    deliver_at: at instanceof Date ? at.toISOString() : at,
    deliver_id: id,
  };
  return { ...record, ...fields };
}

const NOT_PENDING = 40410;

const pathOf = (topic: string) => `topics/${segment(topic)}/scheduled`;

/** @internal */
export async function* pendingRecords(gateways: Gateways, topic: string): AsyncGenerator<PendingRecord, void> {
  for (let query: string | null = ""; query !== null;) {
    const page: PendingPage = await gateways.request(pathOf(topic) + query, {});
    yield* page.records;
    query = page.next && `?from=${page.next}`;
  }
}

/** @internal */
export async function cancel(gateways: Gateways, topic: string, id: string): Promise<boolean> {
  try {
    await gateways.request(`${pathOf(topic)}/${segment(id)}`, { method: "DELETE" });
    return true;
  } catch (error) {
    if (error instanceof NotFoundError && error.code === NOT_PENDING) return false;
    throw error;
  }
}
