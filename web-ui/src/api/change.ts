/** A request that has not been sent yet, so that it can be shown and copied first. */
export interface Change {
  method: "POST" | "PUT" | "PATCH" | "DELETE";
  path: string;
  /** A file is sent unchanged. */
  body?: unknown;
  /** Sent unchanged, instead of a JSON body. */
  text?: string;
  headers?: Record<string, string>;
  /** Whether the route is destructive, and so supports `dry_run` and `plan_id`. */
  isPlanned?: true;
}
