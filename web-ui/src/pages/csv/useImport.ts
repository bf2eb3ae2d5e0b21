import { useEffect, useRef, useState } from "react";
import { type Batch, writeBatch } from "../../api/recordImport";
import { useAction } from "../../api/useAction";

export interface ImportProgress {
  /** The records that the gateway has confirmed. */
  stored: number;
  /** The records of the next batch, if it was sent and not confirmed. */
  unconfirmed: number;
}

/**
 * Writes batches in order. Running it again continues with the first batch that is not confirmed.
 * @param onComplete called when all of them are stored
 */
export function useImport(
  topic: string,
  prepare: (signal: AbortSignal) => Promise<Batch[]>,
  onComplete: () => unknown,
) {
  /** Null until the first batch is sent. */
  const [progress, setProgress] = useState<ImportProgress | null>(null);
  const [isStopping, setStopping] = useState(false);
  const left = useRef<Batch[] | null>(null);
  const stopper = useRef<AbortController | null>(null);
  useEffect(() => () => stopper.current?.abort(), []);
  const action = useAction(async () => {
    const { signal } = (stopper.current = new AbortController());
    setStopping(false);
    let batches = left.current;
    try {
      batches ??= await prepare(signal);
    } catch (failure) {
      if (!signal.aborted) throw failure;
      return;
    }
    // The signal does not abort a batch: only its response shows whether it is stored.
    while (batches.length > 0 && !signal.aborted) {
      const batch = batches[0]!;
      left.current = batches;
      setProgress({ stored: batch.first, unconfirmed: batch.lines.length });
      await writeBatch(topic, batch);
      batches.shift();
      setProgress({ stored: batch.first + batch.lines.length, unconfirmed: 0 });
    }
    if (batches.length === 0 && !signal.aborted) await onComplete();
  });
  const stop = () => {
    setStopping(true);
    stopper.current?.abort();
  };
  return { ...action, progress, stop, isStopping: isStopping && action.isRunning };
}
