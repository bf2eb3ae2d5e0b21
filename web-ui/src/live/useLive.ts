import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { createContext, useContext, useEffect, useState, useSyncExternalStore } from "react";
import { getJson } from "../api/http";
import type { Problem } from "../api/types";
import { failureOf } from "../design/Pending";
import type { LinkStatus } from "./connection";
import { type Channel, type Feeds, keyOf, type Params, pathOf } from "./feeds";

const POLL_MS = 2_000;

export const FeedsContext = createContext<Feeds | null>(null);

export function useFeeds(): Feeds {
  const feeds = useContext(FeedsContext);
  if (feeds === null) throw new Error("there are no feeds around this part: put it below FeedsContext");
  return feeds;
}

export function useLinkStatus(): LinkStatus {
  const { connection } = useFeeds();
  return useSyncExternalStore(connection.watch, connection.status);
}

/** Whether the gateway is unresponsive, so that the page may be out of date. */
export function useIsLost(): boolean {
  const { connection } = useFeeds();
  return useSyncExternalStore(connection.watch, () => connection.status().isLost);
}

export function useStaleReason(): string | null {
  const feeds = useFeeds();
  return useSyncExternalStore(feeds.watchStale, feeds.staleReason);
}

function useLinkState(): LinkStatus["state"] {
  const { connection } = useFeeds();
  return useSyncExternalStore(connection.watch, () => connection.status().state);
}

export interface Live<T> {
  data: T | undefined;
  problem: Problem | null;
  isPending: boolean;
  /** The displayed data is for earlier parameters, and the response for the current ones is pending. */
  isEarlier: boolean;
}

/** A list that is filtered or paged keeps its rows until the new ones arrive. A single resource does not. */
const KEEPS_EARLIER: readonly Channel[] = ["topics", "groups", "broker", "mirror", "series", "events"];

/**
 * Current cluster data, from the live connection if there is one, and otherwise by polling. The previous data stays
 * until the new response arrives.
 */
export function useLive<T>(channel: Channel, params: Params = {}, options: { enabled?: boolean } = {}): Live<T> {
  const feeds = useFeeds();
  const cache = useQueryClient();
  const state = useLinkState();
  const isEnabled = options.enabled ?? true;
  const name = JSON.stringify(params);
  const [refusal, setRefusal] = useState<{ name: string; problem: Problem } | null>(null);

  const query = useQuery({
    queryKey: keyOf(channel, params),
    queryFn: async ({ signal }) => {
      const answer = await getJson<T>(pathOf(channel, params), signal);
      feeds.connection.answered(POLL_MS);
      return answer;
    },
    enabled: isEnabled && state !== "live",
    refetchInterval: state === "polling" ? POLL_MS : false,
    placeholderData: keepPreviousData,
    staleTime: POLL_MS,
  });

  useEffect(() => {
    if (!isEnabled) return undefined;
    const asked = JSON.parse(name) as Params;
    const unfollow = feeds.follow(channel, asked, (problem) => {
      setRefusal(problem === null ? null : { name, problem });
      if (problem !== null) cache.removeQueries({ queryKey: keyOf(channel, asked), exact: true });
    });
    return () => {
      unfollow();
      setRefusal(null);
    };
  }, [feeds, cache, channel, name, isEnabled]);

  // While the page polls, its responses are newer than the socket's last error.
  const refused = refusal !== null && refusal.name === name && state !== "polling" ? refusal.problem : null;
  const isStale = query.isPlaceholderData && !KEEPS_EARLIER.includes(channel);
  const problem = refused ?? failureOf({ error: query.error, data: query.isPlaceholderData ? undefined : query.data });
  return {
    data: problem !== null || isStale ? undefined : query.data,
    problem,
    isPending: problem === null && (query.data === undefined || isStale),
    isEarlier: query.isPlaceholderData,
  };
}
