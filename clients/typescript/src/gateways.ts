import type { Problem } from "./api.js";
import { Credentials, type TokenSource } from "./credentials.js";
import { ConnectionError, errorOf, requireRange, TaffrailError } from "./errors.js";
import { parseJson } from "./json.js";
import { backoffMs, sleep } from "./timing.js";

export interface ClientOptions {
  /** A function is called again before its token expires, and when a gateway rejects it. */
  token?: TokenSource;
  /** How long a request or a first connection is retried. The default is 30,000. */
  timeoutMs?: number;
  /** The time without a response after which the client tries another gateway. The default is 15,000. */
  silenceMs?: number;
  /** Called with each failure that the client retries. */
  onRetry?: (error: TaffrailError) => void;
}

type Request = { method?: string; body?: string; headers?: Record<string, string> };

const DAY_MS = 86_400_000;
const NO_CONTENT = 204;

/** @internal The gateways of a cluster, and HTTP requests with failover between them. */
export class Gateways {
  readonly credentials: Credentials;
  readonly timeoutMs: number;
  readonly silenceMs: number;
  readonly onRetry: ClientOptions["onRetry"];
  readonly #urls: string[];
  #index = 0;

  constructor(urls: readonly string[], options: ClientOptions) {
    if (urls.length === 0) throw new TypeError("the list of gateways is empty: pass at least one URL");
    this.#urls = urls.map(baseUrl);
    this.timeoutMs = requireRange("timeoutMs", options.timeoutMs ?? 30_000, 0, DAY_MS);
    this.silenceMs = requireRange("silenceMs", options.silenceMs ?? 15_000, 100, DAY_MS);
    this.onRetry = options.onRetry;
    this.credentials = new Credentials(options.token, this.silenceMs);
  }

  get url(): string {
    return this.#urls[this.#index]!;
  }

  /** Prepares the next attempt. Several callers may report the same failure. */
  failed(url: string, token: string | undefined, error: TaffrailError): void {
    if (error.status === 401) this.credentials.discard(token);
    else if (error.retryable && error.status !== 429 && url === this.url)
      this.#index = (this.#index + 1) % this.#urls.length;
  }

  /**
   * Retries until the deadline, so the request must be idempotent.
   *
   * @param waitsForQuota false if the caller would rather split a request that exceeds a rate limit
   */
  async request<T>(
    path: string,
    request: Request,
    deadlineMs = performance.now() + this.timeoutMs,
    waitsForQuota = true,
  ): Promise<T> {
    let outcomeUnknown = false;
    let wasRejected = false;
    for (let failures = 0; ; failures++) {
      const url = this.url;
      let token: string | undefined;
      let delayMs = backoffMs(failures);
      try {
        token = await this.credentials.token();
        const [response, text] = await this.fetch(url + path, token, request);
        if (response.ok) return (response.status === NO_CONTENT ? undefined : parseJson(text)) as T;
        delayMs = Math.max(delayMs, 1000 * Number(response.headers.get("Retry-After")) || 0);
        throw responseError(response, text);
      } catch (error) {
        if (!(error instanceof TaffrailError)) throw error;
        error.outcomeUnknown = outcomeUnknown ||= error.retryable && error.status !== 429;
        this.failed(url, token, error);
        const canRetry =
          error.status === 401
            ? this.credentials.canRenew && !wasRejected
            : error.retryable && (outcomeUnknown || waitsForQuota);
        wasRejected = error.status === 401;
        if (!canRetry || performance.now() >= deadlineMs) throw error;
        this.onRetry?.(error);
        await sleep(Math.min(delayMs, deadlineMs - performance.now()));
      }
    }
  }

  post<T>(
    path: string,
    body: string,
    headers: Record<string, string> = {},
    deadlineMs?: number,
    waitsForQuota?: boolean,
  ): Promise<T> {
    return this.request(path, { method: "POST", body, headers }, deadlineMs, waitsForQuota);
  }

  async fetch(url: string, token: string | undefined, request: Request = {}): Promise<[Response, string]> {
    const headers = new Headers(request.headers);
    if (token) headers.set("Authorization", `Bearer ${token}`);
    try {
      const response = await fetch(url, { ...request, headers, signal: AbortSignal.timeout(this.silenceMs) });
      return [response, await response.text()];
    } catch (cause) {
      // A browser reports a rejected origin as a network failure.
      const origin = globalThis.location ? `, and that taffrail.gateway.allowed-origins lists ${location.origin}` : "";
      throw new ConnectionError(`no response from ${url}: check that the gateway is reachable${origin}`, cause);
    }
  }
}

/** @internal A name as part of a path. A URL would resolve "." and ".." to another resource, even if they are encoded. */
export function segment(name: string): string {
  if (typeof name !== "string" || /^\.{0,2}$/.test(name))
    throw new TypeError(`invalid name "${name}": use a string other than "", "." and ".."`);
  return encodeURIComponent(name);
}

/** @internal */
export function responseError(response: Response, text: string): TaffrailError {
  let problem: Partial<Problem> | null = null;
  try {
    problem = JSON.parse(text) as Partial<Problem> | null;
  } catch {
    // A proxy has responded instead of a gateway.
  }
  return errorOf(
    response.status,
    problem?.message ?? `${response.url} returned ${response.status}`,
    problem?.error_code,
    problem?.retryable,
  );
}

function baseUrl(text: string): string {
  const page = globalThis.location?.href;
  const url = URL.canParse?.(text, page) === false ? undefined : new URL(text, page);
  if (!url || !/^https?:$/.test(url.protocol) || url.username) {
    throw new TypeError(
      `invalid gateway URL ${String(text).replace(/\/\/.*@/, "//")}: use http:// or https:// without a password, such as http://localhost:8080`,
    );
  }
  return url.origin + url.pathname.replace(/\/?$/, "/");
}
