package io.taffrail.faults;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** An optional part of the workload. */
enum Feature {
    TRANSACTIONS,
    KEYED,
    /** A sender delivers to an inbound endpoint, and repeats some events. */
    INBOUND,
    UPLOAD,
    TABLE,
    GROUP,
    WEBSOCKET,
    SLOW_READER,
    QUEUE,
    WEBHOOK,
    /** Records for delayed delivery, of which some are cancelled at about their time. */
    SCHEDULE,
    /** A group reads a topic whose records have expired, and are kept only for it. */
    HELD,
    ALERT,
    /** The last write is a transaction, and Kafka consumers commit only the records they read. */
    TRAILING_MARKER,
    /** Java programs copy a topic in transactions, one with each group protocol. */
    TRANSFORM,
    /**
     * librdkafka programs copy a topic in transactions. They need Python, so {@code all} does not
     * include it.
     */
    LIBRDKAFKA,
    /** An idempotent librdkafka producer, which {@code all} does not include either. */
    LIBRDKAFKA_PRODUCER,
    /** A producer for a topic that defers its syncs. It may lose records, but must continue. */
    DEFERRED_SYNC,
    /**
     * The shared topic keeps only its last few kilobytes on disk, unless a fault needs its files.
     */
    TIERED,
    /** A mirror copies the shared topic and the table to a standby node. */
    MIRROR;

    /** Parses the value of {@code --workload}. {@code log} names the clients that always run. */
    static Set<Feature> parse(String names) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (String name : names.split(",")) {
            if (name.equals("all")) {
                features.addAll(EnumSet.complementOf(EnumSet.of(LIBRDKAFKA, LIBRDKAFKA_PRODUCER)));
            } else if (!name.equals("log")) {
                features.add(named(name));
            }
        }
        if (features.contains(LIBRDKAFKA)) {
            features.add(TRANSFORM);
        }
        return features;
    }

    private static Feature named(String name) {
        List<String> names =
                Stream.of(values())
                        .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown workload %s: use all, log or some of %s".formatted(name, names));
        }
        return values()[names.indexOf(name)];
    }
}
