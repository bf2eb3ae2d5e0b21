import { LockLostError } from "./errors.js";
import { sleep, within } from "./timing.js";

/** One renewal can fail before the lock expires. */
const RENEWALS_PER_LOCK = 3;
const CHECK_MS = 1_000;

/**
 * @internal Renews a job's lock until the job has finished. Resolves with an error if the lock is lost first.
 * @param disconnected signals the close of the connection that delivered the job
 */
export async function keepLock(
  renew: () => Promise<void>,
  lockMs: number,
  disconnected: AbortSignal,
  finished: AbortSignal,
): Promise<LockLostError | undefined> {
  const intervalMs = lockMs / RENEWALS_PER_LOCK;
  let renewedAtMs = performance.now();
  while (true) {
    await sleep(Math.min(intervalMs, CHECK_MS), finished);
    if (finished.aborted) return undefined;
    const nowMs = performance.now();
    // A gateway releases the jobs of a closed connection at any moment, and only a renewal reveals that.
    if (nowMs + CHECK_MS < renewedAtMs + intervalMs && !disconnected.aborted) continue;
    const renewal = renew().then(
      () => true,
      (error: Error) => error,
    );
    const outcome = await within(renewal, Math.max(0, renewedAtMs + lockMs - nowMs), finished);
    if (finished.aborted) return undefined;
    if (outcome instanceof LockLostError) return outcome;
    if (outcome === true) renewedAtMs = nowMs;
    else if (!outcome || nowMs >= renewedAtMs + lockMs)
      return new LockLostError(`the lock was not renewed within ${lockMs} ms`, { cause: outcome });
  }
}
