import { notifyManager, type QueryClient, type QueryKey } from "@tanstack/react-query";
import { openSocket } from "../api/gateway";
import { isGone, problemFrom } from "../api/http";
import type { ClusterEvent, EventPage, Problem, Series } from "../api/types";
import { LiveConnection, type Surroundings } from "./connection";
import { appendSeries, mergePatch, prependNew } from "./merge";

export type Params = Record<string, string | number | boolean>;
export type Channel =
  | "overview"
  | "nodes"
  | "broker"
  | "topics"
  | "topic"
  | "groups"
  | "group"
  | "mirror"
  | "transactions"
  | "events"
  | "series";

const EVENTS_MAX = 2_000;

/** The GET path of a channel's data. A topic or group name is part of the path. */
export function pathOf(channel: Channel, params: Params): string {
  const { name, ...query } = params;
  const base =
    channel === "topic"
      ? `/ui/v1/topics/${encodeURIComponent(String(name))}`
      : channel === "group"
        ? `/ui/v1/groups/${encodeURIComponent(String(name))}`
        : channel === "broker"
          ? `/ui/v1/brokers/${encodeURIComponent(String(name))}`
          : `/ui/v1/${channel}`;
  const text = new URLSearchParams(Object.entries(query).map(([key, value]) => [key, String(value)])).toString();
  return text === "" ? base : `${base}?${text}`;
}

/** Joins names for the series channel. Commas in group names are escaped. */
export function seriesNames(names: string[]): string {
  return names.map((name) => name.replaceAll(",", "\\,")).join(",");
}

export function keyOf(channel: Channel, params: Params): QueryKey {
  return ["live", channel, params];
}

interface Feed {
  readonly users: Set<(problem: Problem | null) => void>;
  problem: Problem | null;
  end: () => void;
}

/**
 * Lets components that show the same data share one subscription. Updates go to the query cache, so a page reads them
 * the same way whether they were pushed or polled.
 */
export class Feeds {
  private readonly feeds = new Map<string, Feed>();
  private readonly staleReasons = new Map<Feed, string>();
  private readonly watchers = new Set<() => void>();

  constructor(
    readonly connection: LiveConnection,
    private readonly cache: QueryClient,
  ) {}

  follow(channel: Channel, params: Params, onProblem: (problem: Problem | null) => void): () => void {
    const name = JSON.stringify([channel, params]);
    const feed = this.feeds.get(name) ?? this.begin(channel, params);
    this.feeds.set(name, feed);
    // The same function may be passed twice, so each subscriber gets its own wrapper.
    const user = (problem: Problem | null) => onProblem(problem);
    feed.users.add(user);
    if (feed.problem !== null) user(feed.problem);
    return () => {
      const wasLast = feed.users.delete(user) && feed.users.size === 0;
      if (wasLast) {
        this.feeds.delete(name);
        this.setStale(feed, null);
        feed.end();
      }
    };
  }

  /** Why some data in use could not be refreshed, whether it is live or queried; null if all of it is current. */
  staleReason = (): string | null => {
    const failed = this.cache
      .getQueryCache()
      .findAll({ type: "active" })
      .filter(({ state }) => state.error !== null && state.data !== undefined);
    return (
      [
        ...this.staleReasons.values(),
        ...failed
          .map(({ state }) => problemFrom(state.error))
          .filter((problem) => !isGone(problem))
          .map(({ detail }) => detail),
      ][0] ?? null
    );
  };

  watchStale = (watcher: () => void): (() => void) => {
    this.watchers.add(watcher);
    const unsubscribe = this.cache.getQueryCache().subscribe(notifyManager.batchCalls(watcher));
    return () => {
      this.watchers.delete(watcher);
      unsubscribe();
    };
  };

  private setStale(feed: Feed, reason: string | null): void {
    if (reason !== null) this.staleReasons.set(feed, reason);
    else if (!this.staleReasons.delete(feed)) return;
    for (const watcher of this.watchers) watcher();
  }

  private begin(channel: Channel, params: Params): Feed {
    const key = keyOf(channel, params);
    const feed: Feed = { users: new Set(), problem: null, end: () => undefined };
    const tell = (problem: Problem | null) => {
      feed.problem = problem;
      this.setStale(feed, null);
      for (const user of feed.users) user(problem);
    };
    const update = (change: (held: unknown) => unknown) =>
      this.cache.setQueryData(key, (held: unknown) => (held === undefined ? undefined : change(held)));
    feed.end = this.connection.subscribe(channel, params, {
      snapshot: (data) => {
        this.cache.setQueryData(key, data);
        this.setStale(feed, null);
        if (feed.problem !== null) tell(null);
      },
      delta: (patch) => update((held) => mergePatch(held, patch)),
      append: (data) => update((held) => appended(channel, held, data)),
      failed: (problem) => tell(problem),
      stale: (reason) => this.setStale(feed, reason),
    });
    return feed;
  }
}

function appended(channel: Channel, held: unknown, data: unknown): unknown {
  if (channel === "series") {
    return appendSeries(held as Series, data as { endMs: number; values: Record<string, number | null> });
  }
  const page = held as EventPage;
  return { ...page, items: prependNew(page.items, data as ClusterEvent[], EVENTS_MAX) };
}

/** The connection's environment in a real browser. */
export function browser(): Surroundings {
  return {
    open: () => openSocket("/ui/v1/live") as never,
    nowMs: () => performance.now(),
    wallMs: () => Date.now(),
    later: (ms, run) => {
      const timer = setTimeout(run, ms);
      return () => clearTimeout(timer);
    },
  };
}
