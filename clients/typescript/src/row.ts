import { errorOf, NotFoundError } from "./errors.js";
import { type Gateways, segment } from "./gateways.js";
import { sleep } from "./timing.js";

const POLL_MS = 20;
const TOPIC_NOT_FOUND = 40401;

/**
 * @internal A gateway's table lacks the records behind an open transaction, even committed ones. A count that was
 * based on it would lose updates, so this first waits until all that is in the log now has become readable.
 */
export async function readRow<V>(gateways: Gateways, topic: string, key: string): Promise<V | undefined> {
  const path = `topics/${segment(topic)}/`;
  const row = `${path}table/${segment(key)}?key_format=string`;
  const deadlineMs = performance.now() + gateways.timeoutMs;
  const ends = async (isolation: string) => {
    const query = `${path}records?from=latest&isolation=${isolation}`;
    const { next } = await gateways.request<{ next: string }>(query, {}, deadlineMs);
    return next.match(/(?<==)\d+/g)!.map(BigInt);
  };
  const written = await ends("uncommitted");
  while ((await ends("committed")).some((end, partition) => end < written[partition]!)) {
    if (performance.now() > deadlineMs) throw errorOf(504, `a transaction on ${topic} is still open: retry later`);
    await sleep(POLL_MS);
  }
  try {
    return (await gateways.request<{ value: V }>(row, {}, deadlineMs)).value;
  } catch (error) {
    if (error instanceof NotFoundError && error.code !== TOPIC_NOT_FOUND) return undefined;
    throw error;
  }
}
