// A healthy and a failing webhook.
const webhook = (name, state, problem, ready) => ({
  topic: "orders",
  name,
  url: `https://${name}.example.com/orders`,
  group: `webhook:orders:${name}`,
  creator: "User:admin",
  concurrency: 32,
  gateway: 1000,
  state,
  problem,
  queue: { ready, in_flight: 1, delayed: 0, blocked: 0, accepted: 48_210, dead_lettered: 2 },
});

const attempt = (name, offset) => ({
  id: `msg_${offset}`,
  time: new Date().toISOString(),
  partition: offset === null ? null : 0,
  offset,
  duration_ms: 12,
  error: null,
  ...(name === "billing"
    ? { outcome: "delivered", status: 204, response: "" }
    : { outcome: "overloaded", status: 503, response: "no healthy upstream" }),
});

/** The response to a request under /topics/{topic}/webhooks. */
export function webhooks([name, operation]) {
  if (operation === "test") return attempt(name, null);
  if (operation === "attempts")
    return { attempts: Array.from({ length: 12 }, (_, age) => attempt(name, 48_210 - age)) };
  return {
    webhooks: [
      webhook("billing", "active", null, 0),
      webhook("shipping", "probing", "the endpoint returned status 503 (all requests are slowed down)", 1_204),
    ],
  };
}
