import { Connection } from "./connection.js";
import { ConnectionError, LockLostError, TaffrailError } from "./errors.js";
import { type Gateways, responseError } from "./gateways.js";
import { backoffMs, sleep, within } from "./timing.js";

/** A subscription that fails sooner does not reset the backoff. */
const STABLE_MS = 1_000;
const DIAGNOSIS_MS = 2_000;
const UPGRADE_REQUIRED = 426;

/**
 * @internal Yields an open connection, and another one each time the caller returns after a failure.
 * It ends when the signal is aborted, and throws when a retry cannot help.
 */
export async function* connections(
  gateways: Gateways,
  signal: AbortSignal | undefined,
): AsyncGenerator<Connection, void> {
  let hasSubscribed = false;
  let wasRejected = false;
  let deadlineMs = performance.now() + gateways.timeoutMs;
  for (let failures = 0; !signal?.aborted; failures++) {
    const url = gateways.url;
    let connection: Connection | undefined;
    let error: TaffrailError | undefined;
    try {
      const token = await within(gateways.credentials.token(), 2 * gateways.silenceMs, signal);
      if (signal?.aborted) return;
      connection = new Connection(gateways, url, token, signal);
      await connection.ready;
      if (signal?.aborted) return;
      if (connection.wasOpen) yield connection;
      else error = await within(diagnose(gateways, url, token), DIAGNOSIS_MS, signal);
    } catch (failure) {
      if (!(failure instanceof TaffrailError)) throw failure;
      error = failure;
    } finally {
      connection?.close();
    }
    if (signal?.aborted) return;
    error ??= connection?.error ?? new ConnectionError(`the connection to ${url} was closed`);

    const subscribedAtMs = connection?.subscribedAtMs;
    const wasStable =
      subscribedAtMs !== undefined && (!hasSubscribed || performance.now() - subscribedAtMs > STABLE_MS);
    if (wasStable) failures = 0;
    if (subscribedAtMs) {
      hasSubscribed = true;
      wasRejected = false;
    }
    // From the first subscription on, the deadline only limits how long the topic may be missing.
    if (wasStable || (hasSubscribed && error.status !== 404)) deadlineMs = performance.now() + gateways.timeoutMs;
    gateways.failed(url, connection?.token, error);
    const isInTime = performance.now() < deadlineMs;
    let canRetry = error.retryable && (hasSubscribed || isInTime);
    // A deleted topic may be recreated, and a rejected token may have expired.
    if (error.status === 404) canRetry = hasSubscribed && isInTime;
    if (error.status === 401) canRetry = gateways.credentials.canRenew && !wasRejected;
    // A gateway ends the subscription of a worker that was stalled until its locks expired.
    canRetry ||= error instanceof LockLostError;
    wasRejected = error.status === 401;
    if (!canRetry) throw error;
    gateways.onRetry?.(error);
    await sleep(backoffMs(failures), signal);
  }
}

/** WebSocket does not report why a handshake failed, but a plain request to the same URL does. */
async function diagnose(
  gateways: Gateways,
  url: string,
  token: string | undefined,
): Promise<TaffrailError | undefined> {
  const [response, text] = await gateways.fetch(`${url}ws`, token);
  // A 404 comes from a proxy or another server, and is not about the topic.
  return response.ok || response.status === UPGRADE_REQUIRED || response.status === 404
    ? new ConnectionError(
        `cannot open a WebSocket to ${url}: check the URL, and that proxies forward the Upgrade header`,
      )
    : responseError(response, text);
}
