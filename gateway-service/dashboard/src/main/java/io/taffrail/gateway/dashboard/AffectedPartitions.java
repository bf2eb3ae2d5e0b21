package io.taffrail.gateway.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Summarizes the partitions with the same problem for a message: their count, the first few names,
 * and the brokers whose replicas they lack.
 */
final class AffectedPartitions {

    private static final int NAMES_MAX = 3;

    private final List<String> names = new ArrayList<>();
    private final Set<String> topics = new TreeSet<>();
    private final Set<Integer> brokers = new TreeSet<>();
    private int partitions;

    void add(String topic, int partition, List<Integer> lacking) {
        partitions++;
        if (names.size() < NAMES_MAX) {
            names.add(topic + "-" + partition);
        }
        if (topics.size() <= NAMES_MAX) {
            topics.add(topic);
        }
        brokers.addAll(lacking);
    }

    int partitions() {
        return partitions;
    }

    Set<Integer> brokers() {
        return brokers;
    }

    /** The alphabetically first topic; empty if there are no partitions. */
    String firstTopic() {
        return topics.isEmpty() ? "" : topics.iterator().next();
    }

    boolean hasSingleTopic() {
        return topics.size() == 1;
    }

    /** Such as {@code orders-0, orders-1, bills-4 and 9 more}. */
    String describe() {
        int more = partitions - names.size();
        return String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
    }
}
