import { UNAUTHORIZED } from "../api/http";
import type { Problem } from "../api/types";

/** Receives the frames of one subscription. */
export interface Listener {
  snapshot(data: unknown): void;
  delta(patch: unknown): void;
  append(data: unknown): void;
  failed(problem: Problem): void;
  /** The gateway cannot refresh the view. A snapshot follows when it can. */
  stale?(reason: string): void;
}

export type LinkState = "connecting" | "live" | "polling";

export interface LinkStatus {
  state: LinkState;
  /** When the server last sent anything, by this page's clock; null if it never has. */
  heardMs: number | null;
  /** The server has been silent for longer than expected, so the page may be out of date. */
  isLost: boolean;
}

/** The subset of the browser's WebSocket that is used, so that tests can replace it. */
export interface SocketLike {
  send(text: string): void;
  close(): void;
  onopen: ((event: never) => void) | null;
  onmessage: ((event: { data: unknown }) => void) | null;
  onclose: ((event: never) => void) | null;
}

export interface Surroundings {
  open(): SocketLike;
  /** A monotonic time. */
  nowMs(): number;
  wallMs(): number;
  later(ms: number, run: () => void): () => void;
}

interface Subscription {
  channel: string;
  params: Record<string, unknown>;
  listener: Listener;
  /** The expected next sequence number; null while waiting for the snapshot. */
  nextSeq: number | null;
  isOver: boolean;
}

interface Frame {
  id?: string;
  seq?: number;
  type?: string;
  data?: unknown;
  problem?: Problem;
  /** In a heartbeat, the time until the next one. */
  everyMs?: number;
}

const RETRY_MS_MIN = 500;
const RETRY_MS_MAX = 10_000;
/** After this long without a frame, the socket is closed and a new one is opened. */
const SILENCE_MS_MAX = 12_000;
/** The connection counts as lost when a second heartbeat is missed. */
const BEATS_MISSING = 2.5;
/** If no new socket is open this long after one has closed, the connection counts as lost. */
const REOPENED_MS_MAX = 2_500;
/** The first socket may take longer, because the page is still loading. */
const OPENED_MS_MAX = 6_000;
/** The retry delay after a transient error, such as a cluster without a leader or a topic that is being created. */
const ASK_AGAIN_MS = 2_000;
const NOT_FOUND = 404;
/** After this many consecutive failures the page polls, while it keeps retrying the socket. */
const FAILURES_UNTIL_POLLING = 2;

/**
 * The single WebSocket of a tab, shared by any number of subscriptions. Each receives a snapshot and then numbered
 * changes. A missing number means that a frame was lost, so the subscription restarts under a new id, and frames in
 * flight for the old id are ignored.
 */
export class LiveConnection {
  private readonly subscriptions = new Map<string, Subscription>();
  private readonly watchers = new Set<() => void>();
  private socket: SocketLike | null = null;
  private isOpen = false;
  private nextId = 1;
  private failures = 0;
  private cancelRetry: (() => void) | null = null;
  private cancelWatch: (() => void) | null = null;
  private cancelDue: (() => void) | null = null;
  private current: LinkStatus = { state: "connecting", heardMs: null, isLost: false };
  private silenceMsMax = SILENCE_MS_MAX;
  /** The deadline for the next message from the server. */
  private dueMs = 0;
  /** When the deadline is next checked. */
  private lookMs = 0;
  private lastFrameMs = 0;

  constructor(private readonly surroundings: Surroundings) {}

  start(): void {
    if (this.socket !== null) return;
    this.expectWithin(OPENED_MS_MAX);
    this.watchDue();
    this.connect();
  }

  /** The gateway has responded to a polling request. The next request follows after the given time. */
  answered(untilNextMs: number): void {
    if (this.isOpen) return;
    const wasLost = this.current.isLost;
    this.expectWithin(untilNextMs + REOPENED_MS_MAX);
    this.become(this.current.state, this.surroundings.wallMs());
    if (wasLost) this.retryNow();
  }

  status = (): LinkStatus => this.current;

  watch = (watcher: () => void): (() => void) => {
    this.watchers.add(watcher);
    return () => this.watchers.delete(watcher);
  };

  /** Subscribes now, or as soon as there is a connection. Returns a function that unsubscribes. */
  subscribe(channel: string, params: Record<string, unknown>, listener: Listener): () => void {
    const subscription: Subscription = { channel, params, listener, nextSeq: null, isOver: false };
    let id = this.begin(subscription);
    // The id changes after a gap, so look up the current one.
    return () => {
      subscription.isOver = true;
      for (const [known, each] of this.subscriptions) if (each === subscription) id = known;
      if (this.subscriptions.delete(id)) this.say({ op: "unsubscribe", id });
    };
  }

  /** Reconnects without waiting for the backoff, for example when the browser is back online. */
  retryNow(): void {
    if (this.socket !== null) return;
    this.cancelRetry?.();
    this.connect();
  }

  private begin(subscription: Subscription): string {
    const id = `s${this.nextId++}`;
    subscription.nextSeq = null;
    this.subscriptions.set(id, subscription);
    this.say({ op: "subscribe", id, channel: subscription.channel, params: subscription.params });
    return id;
  }

  private connect(): void {
    const socket = this.surroundings.open();
    this.socket = socket;
    socket.onopen = () => {
      if (socket !== this.socket) return;
      this.isOpen = true;
      this.failures = 0;
      this.heard("live");
      const known = [...this.subscriptions.values()];
      this.subscriptions.clear();
      for (const subscription of known) this.begin(subscription);
    };
    socket.onmessage = (event) => {
      if (socket === this.socket) this.receive(String(event.data));
    };
    socket.onclose = () => this.lost(socket);
    this.watchSilence(socket);
  }

  private abandon(socket: SocketLike): void {
    socket.close();
    this.lost(socket);
  }

  private lost(socket: SocketLike): void {
    if (socket !== this.socket) return;
    this.socket = null;
    this.isOpen = false;
    this.cancelWatch?.();
    this.failures += 1;
    this.expectWithin(Math.min(this.dueMs - this.surroundings.nowMs(), REOPENED_MS_MAX));
    this.become(this.failures >= FAILURES_UNTIL_POLLING ? "polling" : "connecting", this.current.heardMs);
    const waitMs = Math.min(RETRY_MS_MAX, RETRY_MS_MIN * 2 ** Math.min(10, this.failures - 1));
    this.cancelRetry = this.surroundings.later(waitMs, () => this.connect());
  }

  private expectWithin(ms: number): void {
    this.dueMs = this.surroundings.nowMs() + ms;
    if (this.dueMs < this.lookMs && !this.current.isLost) this.watchDue();
  }

  /** Checks again at the deadline. After the connection is lost, checking resumes with the next message. */
  private watchDue(): void {
    this.cancelDue?.();
    this.lookMs = this.dueMs;
    this.cancelDue = this.surroundings.later(Math.max(1, this.dueMs - this.surroundings.nowMs()), () => {
      if (this.surroundings.nowMs() < this.dueMs) this.watchDue();
      else this.tell({ ...this.current, isLost: true });
    });
  }

  private watchSilence(socket: SocketLike): void {
    const beganMs = this.surroundings.nowMs();
    this.cancelWatch?.();
    this.cancelWatch = this.surroundings.later(SILENCE_MS_MAX, () => {
      if (socket !== this.socket) return;
      const lastMs = Math.max(beganMs, this.lastFrameMs);
      const isSilent = this.surroundings.nowMs() - lastMs >= SILENCE_MS_MAX;
      if (isSilent) this.abandon(socket);
      else this.watchSilence(socket);
    });
  }

  private receive(text: string): void {
    const frame = JSON.parse(text) as Frame;
    if (frame.everyMs !== undefined) this.silenceMsMax = frame.everyMs * BEATS_MISSING;
    this.heard("live");
    const subscription = frame.id === undefined ? undefined : this.subscriptions.get(frame.id);
    if (frame.id === undefined || subscription === undefined) return;
    if (frame.problem?.status === UNAUTHORIZED && this.socket !== null) {
      // A socket keeps the credentials with which it was opened.
      this.abandon(this.socket);
      return;
    }
    if (frame.type === "error") {
      this.refused(
        frame.id,
        subscription,
        frame.problem ?? { title: "Request failed", status: 500, detail: "The gateway did not report a reason." },
      );
      return;
    }
    if (frame.type === "snapshot") {
      subscription.nextSeq = (frame.seq ?? 0) + 1;
      subscription.listener.snapshot(frame.data);
      return;
    }
    // A change before the snapshot, or out of sequence, means that frames are missing.
    if (subscription.nextSeq === null || frame.seq !== subscription.nextSeq) {
      this.subscriptions.delete(frame.id);
      this.say({ op: "unsubscribe", id: frame.id });
      this.begin(subscription);
      return;
    }
    subscription.nextSeq += 1;
    if (frame.type === "delta") subscription.listener.delta(frame.data);
    else if (frame.type === "stale") subscription.listener.stale?.((frame.data as { detail: string }).detail);
    else if (frame.type === "append") subscription.listener.append(frame.data);
  }

  private refused(id: string, subscription: Subscription, problem: Problem): void {
    this.subscriptions.delete(id);
    subscription.listener.failed(problem);
    const mayPass = problem.retryable === true || problem.status === NOT_FOUND;
    if (!mayPass) return;
    this.surroundings.later(ASK_AGAIN_MS, () => {
      if (!subscription.isOver) this.begin(subscription);
    });
  }

  private say(message: object): void {
    if (this.isOpen) this.socket?.send(JSON.stringify(message));
  }

  private heard(state: LinkState): void {
    this.lastFrameMs = this.surroundings.nowMs();
    this.expectWithin(this.silenceMsMax);
    this.become(state, this.surroundings.wallMs());
  }

  private become(state: LinkState, heardMs: number | null): void {
    const isSign = heardMs !== this.current.heardMs;
    const isBack = isSign && this.current.isLost;
    const isNews = isSign || state !== this.current.state;
    if (isNews) this.tell({ state, heardMs, isLost: this.current.isLost && !isSign });
    if (isBack) this.watchDue();
  }

  private tell(status: LinkStatus): void {
    this.current = status;
    for (const watcher of this.watchers) watcher();
  }
}
