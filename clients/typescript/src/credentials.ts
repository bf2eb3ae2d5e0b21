import { AuthenticationError, ConnectionError, TaffrailError } from "./errors.js";
import { within } from "./timing.js";

/** A token or API key, or the response of `POST /tokens`. */
export type Token = string | { token: string };
export type TokenSource = Token | (() => Token | Promise<Token>);

const RENEWAL_MS_MIN = 500;
/** The fraction of its lifetime after which a token is renewed. */
const RENEWAL_SHARE = 0.75;

/** @internal Caches the token, so that all connections of a client share one renewal. */
export class Credentials {
  readonly #source: TokenSource | undefined;
  readonly #timeoutMs: number;
  #token: string | undefined;
  #renewAtMs = 0;
  /** The monotonic clock stops while a device sleeps, and the token still expires. */
  #renewAtWallMs = 0;
  #pending: Promise<string> | undefined;

  constructor(source: TokenSource | undefined, timeoutMs: number) {
    this.#source = source;
    this.#timeoutMs = timeoutMs;
  }

  get canRenew(): boolean {
    return typeof this.#source === "function";
  }

  get renewInMs(): number {
    return Math.max(RENEWAL_MS_MIN, this.#leftMs);
  }

  get #leftMs(): number {
    return Math.min(this.#renewAtMs - performance.now(), this.#renewAtWallMs - Date.now());
  }

  async token(): Promise<string | undefined> {
    if (this.#source === undefined || this.#leftMs > 0) return this.#token;
    return (this.#pending ??= this.#request().finally(() => (this.#pending = undefined)));
  }

  /** Discards a token that a gateway has rejected. */
  discard(token: string | undefined): void {
    if (token === this.#token) this.#renewAtMs = 0;
  }

  async #request(): Promise<string> {
    const source = this.#source;
    let result: { value: Token | undefined } | undefined;
    try {
      result = await within(
        Promise.resolve(typeof source === "function" ? source() : source).then((value) => ({ value })),
        this.#timeoutMs,
      );
    } catch (cause) {
      throw cause instanceof TaffrailError ? cause : new ConnectionError(`the token function failed: ${cause}`, cause);
    }
    if (!result) throw new ConnectionError(`the token function did not return within ${this.#timeoutMs} ms`);
    const token: unknown = typeof result.value === "object" ? result.value?.token : result.value;
    if (typeof token !== "string" || !/^\s*[\w.~+/=-]+\s*$/.test(token)) {
      // A function that has worked before is most likely returning the error response of a server.
      throw new (this.#token ? ConnectionError : AuthenticationError)(
        "the token is malformed: pass a token, an API key or the response of POST /tokens",
      );
    }
    const usedMs = Math.max(RENEWAL_MS_MIN, lifetimeMs(token) * RENEWAL_SHARE);
    this.#renewAtMs = performance.now() + usedMs;
    this.#renewAtWallMs = Date.now() + usedMs;
    return (this.#token = token.trim());
  }
}

/** How long a JWT remains valid. Other tokens are used until a gateway rejects them. */
function lifetimeMs(token: string): number {
  try {
    const { exp, iat = 0 } = JSON.parse(atob(token.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/"))) as {
      exp: number;
      iat?: number;
    };
    const totalMs = (exp - iat) * 1000;
    const leftMs = exp * 1000 - Date.now();
    // The local clock is used only if it is plausible.
    return (leftMs > 0 && leftMs < totalMs ? leftMs : totalMs) || Infinity;
  } catch {
    return Infinity;
  }
}
