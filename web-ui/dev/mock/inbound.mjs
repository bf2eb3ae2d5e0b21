// An endpoint that receives events, and one that waits for its secret.
const endpoint = (name, problem) => ({
  topic: "orders",
  name,
  url: `https://hooks.example.com/inbound/${name.length.toString().repeat(32)}`,
  sender: name,
  id_from: "/id",
  rate_max: 1000,
  creator: "User:admin",
  state: problem === null ? "active" : "blocked",
  problem,
  warning: null,
});

const result = (age) => ({
  time: new Date(Date.now() - age * 1000).toISOString(),
  address: "192.0.2.1",
  ...(age === 3
    ? {
        outcome: "unauthorized",
        status: 401,
        event_type: null,
        delivery_id: null,
        reason: "the signature does not match",
      }
    : { outcome: "stored", status: 200, event_type: "invoice.paid", delivery_id: `evt_${age}`, reason: null }),
});

/** The response to a request under /topics/{topic}/inbound. */
export const inbound = ([, operation]) =>
  operation === "results"
    ? {
        results: Array.from({ length: 12 }, (_, age) => result(age)),
        counts: { stored: 1840, duplicate: 3, unauthorized: 1 },
        silent_gateways: [],
      }
    : { endpoints: [endpoint("stripe", null), endpoint("slack", "the endpoint has no secret yet")] };
