package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.gateway.dashboard.ClusterViews.Rates;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerCounters.Directory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A broker's counters, with the rates since the previous sample. Immutable.
 *
 * @param rates null until the second sample after a broker start
 * @param topics counters and rates of each topic; idle topics may be missing
 * @param atMs when this gateway received them, by its monotonic clock
 */
record BrokerSample(
        BrokerCounters counters,
        @Nullable Rates rates,
        Map<String, TopicSample> topics,
        long atMs) {

    /**
     * The counters of a topic, on one broker or summed over several.
     *
     * @param sizeBytes the size of the leaders' logs
     */
    record TopicSample(
            long recordsIn,
            long bytesIn,
            double recordsInPerS,
            double bytesInPerS,
            long sizeBytes) {

        static final TopicSample NONE = new TopicSample(0, 0, 0, 0, 0);

        TopicSample plus(TopicSample other) {
            return new TopicSample(
                    recordsIn + other.recordsIn,
                    bytesIn + other.bytesIn,
                    recordsInPerS + other.recordsInPerS,
                    bytesInPerS + other.bytesInPerS,
                    sizeBytes + other.sizeBytes);
        }

        boolean isActive() {
            return recordsInPerS > 0 || bytesInPerS > 0;
        }

        private TopicSample idle() {
            return isActive() ? new TopicSample(recordsIn, bytesIn, 0, 0, sizeBytes) : this;
        }
    }

    /**
     * @param before the previous sample of the same broker; null for the first
     */
    static BrokerSample of(@Nullable BrokerSample before, BrokerCounters now, long nowMs) {
        BrokerCounters then = before == null ? null : before.counters;
        long tookMs = then == null ? 0 : now.stopwatchMs() - then.stopwatchMs();
        // Counters that have decreased mean a broker restart, so there is no rate until the next
        // sample.
        boolean isComparable = then != null && tookMs > 0 && now.recordsIn() >= then.recordsIn();
        Rates rates =
                then == null || !isComparable
                        ? null
                        : new Rates(
                                perSecond(then.recordsIn(), now.recordsIn(), tookMs),
                                perSecond(then.bytesIn(), now.bytesIn(), tookMs),
                                perSecond(then.bytesOut(), now.bytesOut(), tookMs));
        Map<String, TopicSample> known = before == null ? Map.of() : before.topics;
        return new BrokerSample(now, rates, topics(known, now, isComparable ? tookMs : 0), nowMs);
    }

    private static Map<String, TopicSample> topics(
            Map<String, TopicSample> before, BrokerCounters now, long tookMs) {
        List<BrokerCounters.Topic> counted = now.topics();
        if (counted == null && before.values().stream().noneMatch(TopicSample::isActive)) {
            return before;
        }
        Map<String, TopicSample> topics = new HashMap<>();
        if (counted == null) {
            before.forEach((name, sample) -> topics.put(name, sample.idle()));
            return topics;
        }
        for (BrokerCounters.Topic topic : counted) {
            TopicSample then = before.getOrDefault(topic.name(), TopicSample.NONE);
            topics.put(
                    topic.name(),
                    new TopicSample(
                            topic.recordsIn(),
                            topic.bytesIn(),
                            perSecond(then.recordsIn, topic.recordsIn(), tookMs),
                            perSecond(then.bytesIn, topic.bytesIn(), tookMs),
                            topic.sizeBytes()));
        }
        return topics;
    }

    private static double perSecond(long then, long now, long tookMs) {
        return tookMs <= 0 ? 0 : Math.max(0, now - then) * 1000.0 / tookMs;
    }

    Map<String, Disk> disks() {
        Map<String, Disk> disks = new TreeMap<>();
        for (Directory directory : counters.directories()) {
            disks.put(
                    directory.path(),
                    new Disk(
                            directory.totalBytes(),
                            Rounding.bytes(directory.usableBytes()),
                            directory.logBytes(),
                            directory.isOffline()));
        }
        return disks;
    }
}
