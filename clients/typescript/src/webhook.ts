import { NotFoundError } from "./errors.js";
import { type Gateways, segment } from "./gateways.js";
import { known } from "./options.js";
import { type RecordPosition, type Replay, requester, type Since, type Support, support } from "./support.js";

export interface Target {
  key: string;
  url: string;
  filter: string[];
  /** The values of headers are never returned. */
  header_names: string[];
  rate_limit: number | null;
  secret_count: number;
  state: "active" | "failing" | "disabled";
  problem: string | null;
  failing_record: (RecordPosition & { since: string }) | null;
}

export interface Attempt {
  id: string;
  time: string;
  /** Null for a test. */
  partition: number | null;
  offset: number | bigint | null;
  outcome: string;
  status: number | null;
  duration_ms: number;
  error: string | null;
  response: string;
}

/** An omitted option keeps its value. `[]`, `{}` and 0 remove the filter, the headers and the limit. */
export interface TargetOptions {
  /** Required for a new target. */
  url?: string;
  secret?: string;
  filter?: string | string[];
  headers?: Record<string, string>;
  /** In records per second. */
  rateLimit?: number;
}

export interface TargetQuery {
  prefix?: string;
  state?: Target["state"];
  /** Starts after this key. */
  after?: string;
}

/** The target of one key, which need not exist yet. */
export interface TargetHandle {
  /** Creates or changes it. Only the response that has created it has the `secret`. */
  put(options: TargetOptions): Promise<Target & { secret?: string }>;
  get(): Promise<Target>;
  delete(): Promise<void>;
  /** Replaces the signing secret. The old one also signs for `overlapMs`. */
  rotate(options?: { secret?: string; overlapMs?: number }): Promise<{ secret: string }>;
  test(): Promise<Attempt>;
  /** The recent attempts, newest first. */
  attempts(): Promise<Attempt[]>;
  /** Retries a failing target now, or enables a disabled one. */
  resume(): Promise<Target>;
  /** Moves the failing record to the dead letters. */
  skip(record: RecordPosition): Promise<{ skipped: boolean }>;
  /** Sends the key's records from that time again. */
  replay(since: Since): Promise<Replay>;
}

export interface WebhookHandle extends Support {
  target(key: string): TargetHandle;
  /** Yields the targets in the order of their keys, and requests each page when the loop reaches it. */
  targets(query?: TargetQuery): AsyncGenerator<Target, void>;
}

/** @internal */
export function webhook(gateways: Gateways, path: string): WebhookHandle {
  return {
    ...support(gateways, path),
    target: (key) => target(gateways, `${path}/targets/${segment(key)}`),
    async *targets(query = {}) {
      let { prefix, state, after } = known(query, { prefix: 0, state: 0, after: 0 });
      do {
        const given = Object.entries({ prefix, state, after }).filter(([, value]) => value) as string[][];
        const page: { targets: Target[]; next: string | null } = await gateways.request(
          `${path}/targets?${new URLSearchParams(given)}`,
          {},
        );
        yield* page.targets;
        after = page.next ?? undefined;
      } while (after);
    },
  };
}

function target(gateways: Gateways, path: string): TargetHandle {
  const request = requester(gateways, path);
  return {
    async put(options) {
      const { rateLimit, ...body } = known(options, { url: 0, secret: 0, filter: 0, headers: 0, rateLimit: 0 });
      return request("PUT", "", { ...body, rate_limit: rateLimit });
    },
    get: () => request("GET", ""),
    async delete() {
      await request("DELETE", "").catch((error) => {
        // An earlier attempt may have deleted it.
        if (!(error instanceof NotFoundError && error.outcomeUnknown)) throw error;
      });
    },
    async rotate(options = {}) {
      const { secret, overlapMs } = known(options, { secret: 0, overlapMs: 0 });
      return request("POST", "/rotate", { secret, overlap_ms: overlapMs });
    },
    test: () => request("POST", "/test"),
    attempts: async () => (await request<{ attempts: Attempt[] }>("GET", "/attempts")).attempts,
    resume: () => request("POST", "/resume"),
    skip: ({ partition, offset }) => request("POST", `/skip?partition=${partition}&offset=${offset}`),
    replay: support(gateways, path).replay,
  };
}
