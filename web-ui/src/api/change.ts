/** A change that has not been made yet: what would be sent, so that it can be shown, copied, and then sent. */
export interface Change {
  method: "POST" | "PUT" | "PATCH" | "DELETE";
  path: string;
  /** A file is sent as it is. */
  body?: unknown;
  /** Sent as it is, in place of a body in JSON. */
  text?: string;
  headers?: Record<string, string>;
  /** Whether the route is destructive, and so supports `dry_run` and `plan_id`. */
  isPlanned?: true;
}
