// One queue, with a filter and a rate limit.
import { support } from "./support.mjs";

const counts = {
  ready: 120,
  in_flight: 8,
  delayed: 2,
  blocked: 0,
  dead_lettering: 0,
  dead_lettered: 0,
  discarded: 0,
  lost_offsets: 0,
  oldest_age_ms: 4_200,
  problem: null,
};

const queue = {
  ...counts,
  topic: "orders",
  group: "packers",
  paused: false,
  has_dead_letter_topic: true,
  dead_letters_waiting: 0,
  filter: ["/status=paid"],
  rate_limit: 25,
};

/** The response to a request under /topics/{topic}/queues. */
export const queues = ([group, ...rest]) =>
  group === undefined
    ? { queues: [queue] }
    : (support(rest, false) ?? {
        ...queue,
        partitions: [{ ...counts, partition: 0 }],
        configs: { "errors.deadletterqueue.topic.name": "dlq.queues" },
      });
