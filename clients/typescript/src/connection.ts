import type { ClientFrame, ServerFrame, TopicRecord } from "./api.js";
import { AuthenticationError, ConnectionError, errorOf, TaffrailError } from "./errors.js";
import type { Gateways } from "./gateways.js";
import { parseJson, stringifyJson } from "./json.js";
import { noteBytes } from "./received-bytes.js";
import { backoffMs, sleep } from "./timing.js";

/** Silence is counted in timer ticks, so that a blocked or suspended program does not mistake its own pause for it. */
const SILENT_TICKS_MAX = 4;
const AUTH_ID = "auth";
const DAY_MS = 86_400_000;
/** The close codes that another connection would get too, as HTTP statuses. */
const STATUSES: Record<number, number> = { 1009: 413, 4401: 401, 4403: 403 };

/** @internal One WebSocket with one subscription. It detects silence and renews its token. */
export class Connection {
  /** Received frames that `next` has not returned yet. Credit limits their number. */
  frames: ServerFrame[] = [];
  /** Sees each frame on arrival, ahead of the buffered ones. Returns true to consume it. */
  intercept: ((frame: ServerFrame) => boolean) | undefined;
  token: string | undefined;
  error: TaffrailError | undefined;
  wasOpen = false;
  subscribedAtMs: number | undefined;
  /** Resolves when the socket opens or fails. */
  readonly ready: Promise<void>;
  readonly #closing = new AbortController();
  readonly closed = this.#closing.signal;
  readonly #socket: WebSocket;
  readonly #signal: AbortSignal | undefined;
  #silentTicks = 0;
  #resolve: (() => void) | undefined;

  constructor(gateways: Gateways, url: string, token: string | undefined, signal: AbortSignal | undefined) {
    this.token = token;
    this.#signal = signal;
    const protocols = ["json.v1.taffrail.io"];
    if (token)
      protocols.push(
        `base64url.bearer.authorization.taffrail.io.${btoa(token).replaceAll("=", "").replaceAll("+", "-").replaceAll("/", "_")}`,
      );
    const socket = (this.#socket = new WebSocket(`${url.replace("http", "ws")}ws`, protocols));
    this.ready = new Promise((resolve) => (this.#resolve = resolve));
    socket.onopen = () => {
      this.wasOpen = true;
      this.#wake();
      if (gateways.credentials.canRenew) void this.#renewTokens(gateways);
    };
    socket.onmessage = ({ data }) => this.#receive(data);
    const lost = (code: number, reason: string) =>
      new ConnectionError(`the connection to ${url} closed with code ${code}${reason && `: ${reason}`}`);
    socket.onclose = ({ code, reason }) =>
      this.close(code in STATUSES ? errorOf(STATUSES[code]!, reason) : lost(code, reason));
    // Some versions of Node.js report a failed handshake without a close event.
    socket.onerror = () => this.wasOpen || this.close(lost(1006, ""));
    signal?.addEventListener("abort", this.#wake);
    void this.#detectSilence(url, gateways.silenceMs);
  }

  /** @param frame a frame, or its JSON text */
  send(frame: ClientFrame | string): void {
    if (this.wasOpen && !this.closed.aborted)
      this.#socket.send(typeof frame === "string" ? frame : stringifyJson(frame));
  }

  /** The next frame. Returns undefined after the last frame of a closed connection, or when the signal is aborted. */
  async next(): Promise<ServerFrame | undefined> {
    while (!this.#signal?.aborted) {
      if (this.frames.length > 0 || this.closed.aborted) return this.frames.shift();
      await new Promise<void>((resolve) => (this.#resolve = resolve));
    }
    return undefined;
  }

  close(error?: TaffrailError): void {
    if (this.closed.aborted) return;
    this.error = error;
    this.#closing.abort();
    this.#signal?.removeEventListener("abort", this.#wake);
    this.#socket.close();
    this.#wake();
  }

  readonly #wake = () => this.#resolve?.();

  #receive(data: string): void {
    if (this.closed.aborted) return;
    this.#silentTicks = 0;
    let frame: ServerFrame;
    try {
      frame = parseJson(data) as ServerFrame;
    } catch (cause) {
      return this.close(new TaffrailError(`cannot parse a frame: ${cause}`, { cause }));
    }
    if (frame.type === "pong" || frame.type === "authenticated") return;
    if (frame.type === "error" && frame.id === AUTH_ID) {
      // A token with another user or scope needs a new connection.
      return this.close(
        frame.status === 401 ? errorOf(401, frame.detail, frame.error_code) : new ConnectionError(frame.detail),
      );
    }
    if (frame.type === "subscribed") this.subscribedAtMs = performance.now();
    if (frame.type === "records") (frame.records as TopicRecord[]).forEach(noteBytes);
    if (this.intercept?.(frame)) return;
    if (frame.type === "error")
      return this.close(errorOf(frame.status, frame.detail, frame.error_code, frame.retryable));
    this.frames.push(frame);
    this.#wake();
  }

  /** Browsers hide the gateway's pings from a page, so the client sends its own. */
  async #detectSilence(url: string, silenceMs: number): Promise<void> {
    while (!this.closed.aborted) {
      await sleep(silenceMs / SILENT_TICKS_MAX, this.closed);
      if (++this.#silentTicks > SILENT_TICKS_MAX)
        this.close(new ConnectionError(`${url} has been silent for ${silenceMs} ms`));
      else if (this.#silentTicks > 1) this.send({ type: "ping" });
    }
  }

  async #renewTokens({ credentials }: Gateways): Promise<void> {
    for (let failures = 0; ;) {
      await sleep(Math.min(credentials.renewInMs + (failures && backoffMs(failures)), DAY_MS), this.closed);
      if (this.closed.aborted) return;
      try {
        const token = (await credentials.token())!;
        failures = 0;
        if (token !== this.token && !this.closed.aborted)
          this.send({ type: "auth", id: AUTH_ID, token: (this.token = token) });
      } catch (error) {
        if (error instanceof AuthenticationError) this.close(error);
        // After any other failure, the current token stays in use until the gateway rejects it.
        failures++;
      }
    }
  }
}
