// A healthy and a failing webhook, and one with 20,000 targets.
import { support } from "./support.mjs";

const SECRET = `whsec_${btoa("not a real secret, only a mock")}`;

const webhook = (name, state, problem, ready) => ({
  topic: "orders",
  name,
  url: `https://${name}.example.com/orders`,
  targets: false,
  target_counts: null,
  filter: ["/status=paid"],
  rate_limit: null,
  header_names: ["Authorization"],
  body: "record",
  group: `webhook:orders:${name}`,
  creator: "User:admin",
  concurrency: 32,
  gateway: 1000,
  state,
  problem,
  queue: {
    ready,
    in_flight: 1,
    delayed: 0,
    blocked: 0,
    accepted: 48_210,
    dead_lettered: 2,
    dead_letters_waiting: 0,
    paused: false,
  },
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

const TARGETS = Array.from({ length: 20_000 }, (_, number) => {
  const state = number % 400 === 7 ? "disabled" : number % 100 === 3 ? "failing" : "active";
  return {
    key: `customer-${String(number).padStart(5, "0")}`,
    url: `https://shop-${number}.example.com/hooks/orders`,
    filter: [],
    header_names: [],
    rate_limit: null,
    secret_count: 1,
    state,
    problem: state === "active" ? null : `the endpoint returned status ${state === "failing" ? 503 : 410}`,
    failing_record: state === "active" ? null : { partition: 0, offset: number, since: new Date().toISOString() },
  };
});

const countOf = (state) => TARGETS.filter((each) => each.state === state).length;

function targets([key, ...rest], query) {
  if (key === undefined) {
    const { prefix = "", after = "", state, limit = 100 } = Object.fromEntries(query);
    const found = TARGETS.filter(
      (each) => each.key.startsWith(prefix) && each.key > after && each.state === (state ?? each.state),
    );
    return { targets: found.slice(0, Number(limit)), next: found.length > limit ? found[limit - 1].key : null };
  }
  const target = TARGETS.find((each) => each.key === key) ?? { ...TARGETS[0], key };
  if (rest.length === 0 || rest[0] === "resume") return { ...target, secret: SECRET };
  return webhooks([target.state === "active" ? "billing" : "shipping", ...rest], query);
}

/** The response to a request under /topics/{topic}/webhooks. */
export function webhooks([name, operation, ...rest], query) {
  if (operation === "targets") return targets(rest, query);
  if (operation === "records" || operation === "replay") return support([operation, ...rest], true);
  if (operation === "rotate") return { secret: SECRET };
  if (operation === "skip") return { skipped: true };
  if (operation === "test") return attempt(name, null);
  if (operation === "attempts")
    return { attempts: Array.from({ length: 12 }, (_, age) => attempt(name, 48_210 - age)) };
  const all = [
    webhook("billing", "active", null, 0),
    webhook("shipping", "probing", "the endpoint returned status 503 (all requests are slowed down)", 1_204),
    {
      ...webhook("customers", "active", null, 0),
      url: null,
      targets: true,
      header_names: [],
      target_counts: { total: TARGETS.length, failing: countOf("failing"), disabled: countOf("disabled") },
    },
  ];
  return name === undefined
    ? { webhooks: all }
    : { ...(all.find((each) => each.name === name) ?? all[0]), secret: SECRET };
}
