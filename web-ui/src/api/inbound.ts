// Inbound endpoints and their results (docs/guides/receive-webhooks.md).
import type { Change } from "./change";
import { getJson } from "./http";

export interface InboundEndpoint {
  topic: string;
  name: string;
  /** Only the response with a new secret has the secret of a sender that does not sign. */
  url: string;
  sender: string;
  secret?: string;
  id_from?: string;
  key_from?: string;
  rate_max: number;
  paused: boolean;
  creator: string;
  state: "active" | "blocked";
  problem: string | null;
  warning: string | null;
}

export interface InboundResult {
  time: string;
  outcome: string;
  status: number;
  event_type: string | null;
  delivery_id: string | null;
  reason: string | null;
  address: string;
}

export interface InboundResults {
  results: InboundResult[];
  /** By outcome, since each gateway started. */
  counts: Record<string, number>;
  silent_gateways: number[];
}

export const INBOUND_KEY = ["inbound"];

type Named = Pick<InboundEndpoint, "topic" | "name">;

const pathOf = ({ topic, name }: Named) => `/topics/${encodeURIComponent(topic)}/inbound/${encodeURIComponent(name)}`;

export const readEndpoints = async (signal: AbortSignal): Promise<InboundEndpoint[]> =>
  (await getJson<{ endpoints: InboundEndpoint[] }>("/topics/*/inbound", signal)).endpoints;

export const readResults = (endpoint: Named, signal: AbortSignal): Promise<InboundResults> =>
  getJson<InboundResults>(`${pathOf(endpoint)}/results`, signal);

/** The same request changes an existing endpoint. Its plan tells the two apart. */
export const createEndpoint = (endpoint: Named, settings: Record<string, string>): Change => ({
  method: "PUT",
  path: pathOf(endpoint),
  body: settings,
  isPlanned: true,
});

/** An empty secret is generated. */
export const rotateSecret = (endpoint: Named, secret: string, overlapMs: number): Change => ({
  method: "POST",
  path: `${pathOf(endpoint)}/rotate`,
  body: { ...(secret === "" ? {} : { secret }), overlap_ms: overlapMs },
  isPlanned: true,
});

export const deleteEndpoint = (endpoint: Named): Change => ({
  method: "DELETE",
  path: pathOf(endpoint),
  isPlanned: true,
});

/** An omitted setting keeps its value, and null restores its default. */
export const changeEndpoint = (endpoint: Named, settings: Record<string, string | null>): Change => ({
  method: "PUT",
  path: pathOf(endpoint),
  body: settings,
  isPlanned: true,
});
