const ago = (seconds) => new Date(Date.now() - seconds * 1000).toISOString();

/** The response to a request for a record or a replay of a queue, webhook or target; undefined for other requests. */
export function support([operation, partition, offset, action], hasHistory) {
  if (operation === "replay") return { since: ago(3600), partitions: [{ partition: 0, offset: 48_000 }] };
  if (operation !== "records") return undefined;
  if (action === "resend") return { resent: true };
  const history = [
    { time: ago(65), type: "failed", status: 503, error: null },
    { time: ago(60), type: "delivered", status: 204, error: null },
  ];
  return {
    partition: Number(partition),
    offset: Number(offset),
    key: "customer-00017",
    state: hasHistory ? "delivered" : "finished",
    delivery_count: null,
    next_attempt: null,
    reason: null,
    matches_filter: true,
    history: hasHistory ? history : null,
    history_complete: true,
  };
}
