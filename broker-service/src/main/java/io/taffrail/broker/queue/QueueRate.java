package io.taffrail.broker.queue;

import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.RecordRate;
import org.jspecify.annotations.Nullable;

/**
 * This broker's part of a queue's rate limit, which its partitions share. Thread-safe.
 *
 * @param limit that of the whole queue, in records per second
 */
record QueueRate(TopicImage topic, double limit, double perSecond, RecordRate bucket) {

    /** A worker that polls once a second can use the whole limit. */
    private static final long BURST_MS = 1_000;

    /** Brokers divide the limit by the partitions that they lead. */
    static QueueRate of(TopicImage topic, double limit, int broker, @Nullable QueueRate before) {
        long led = topic.partitions().stream().filter(each -> each.leader() == broker).count();
        return new QueueRate(
                topic,
                limit,
                limit * (double) Math.max(1, led) / topic.partitions().size(),
                before != null && before.limit == limit ? before.bucket : new RecordRate(BURST_MS));
    }

    int available(long nowMs) {
        return bucket.available(perSecond, nowMs);
    }

    void spend(int records, long nowMs) {
        bucket.spend(records, perSecond, nowMs);
    }

    long nextMs() {
        return bucket.nextMs();
    }
}
