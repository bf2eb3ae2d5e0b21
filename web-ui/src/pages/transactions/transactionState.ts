import type { OpenTransaction } from "../../api/types";
import type { Signal } from "../../design/Status";
import { type ShellCommand, taffrail } from "../../format/shell";

// Kafka's names for the states of an open transaction, and a state for those that no coordinator knows.
const STATES: Record<string, { signal: Signal; words: string }> = {
  Ongoing: { signal: "ok", words: "open" },
  PrepareCommit: { signal: "ok", words: "committing" },
  PrepareAbort: { signal: "warn", words: "aborting" },
  Hanging: { signal: "bad", words: "hanging" },
};

export const stateOf = (state: string): { signal: Signal; words: string } =>
  STATES[state] ?? { signal: "off", words: state };

/** The number of records that it holds back in its partitions, as an exact integer of any size. */
export const heldRecords = ({ partitions }: Pick<OpenTransaction, "partitions">): bigint =>
  partitions.reduce((sum, { records }) => sum + BigInt(records ?? 0), 0n);

export const nameOf = ({ id, producerId }: Pick<OpenTransaction, "id" | "producerId">): string =>
  id ?? `of producer ${producerId}`;

/** Whether the target of an abort plan is this transaction, and not a later one of its producer. */
export function isSameTransaction(
  { id, producerId, producerEpoch, startMs, partitions: [held] }: OpenTransaction,
  target: Record<string, unknown> | undefined,
): boolean {
  if (target?.producer_id !== Number(producerId) || target.producer_epoch !== producerEpoch) return false;
  return id == null
    ? target.start_offset === Number(held?.startOffset)
    : Date.parse(String(target.started_at)) === startMs;
}

export function abortCommand({ id, producerId, partitions: [held] }: OpenTransaction): ShellCommand {
  return id == null && held !== undefined
    ? taffrail("transaction abort", [], {
        "--topic": held.topic,
        "--partition": held.partition,
        "--producer": producerId,
      })
    : taffrail("transaction abort", [id ?? ""]);
}
