const BACKOFF_MS_MIN = 100;
const BACKOFF_MS_MAX = 5_000;

/** Resolves after the delay, or as soon as the signal is aborted. */
export function sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, delayMs);
    signal?.addEventListener("abort", end);
  });
}

/** Random, so that the clients of a failed gateway do not all return at once. */
export const backoffMs = (failures: number): number =>
  Math.min(BACKOFF_MS_MAX, BACKOFF_MS_MIN * 2 ** failures) * (0.5 + Math.random() / 2);

/** The promise's value, or undefined after the timeout or when the signal is aborted. */
export async function within<T>(promise: Promise<T>, timeoutMs: number, signal?: AbortSignal): Promise<T | undefined> {
  const timer = new AbortController();
  const end = () => timer.abort();
  if (signal?.aborted) end();
  signal?.addEventListener("abort", end);
  try {
    return await Promise.race([promise, sleep(timeoutMs, timer.signal) as Promise<undefined>]);
  } finally {
    signal?.removeEventListener("abort", end);
    end();
  }
}
