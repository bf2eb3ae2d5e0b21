package io.taffrail.faults;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Topics that are created during a fault. Those whose creation was acknowledged must exist after
 * the cluster has recovered. Thread-safe.
 */
final class AcknowledgedTopics {

    private final FaultTopicAdmin topics;
    private final String prefix;

    /** The expected partition count of each topic. */
    private final Map<String, Integer> acknowledged = new LinkedHashMap<>();

    private int requested;

    /**
     * @param prefix the prefix of the topic names
     */
    AcknowledgedTopics(FaultTopicAdmin topics, String prefix) {
        this.topics = topics;
        this.prefix = prefix;
    }

    /** Tries to create one more topic. A failure is logged. */
    synchronized void create() throws InterruptedException {
        String name = prefix + "-" + ++requested;
        try {
            topics.create(name, 1);
            acknowledged.put(name, 1);
        } catch (IOException e) {
            System.err.println(name + " was not acknowledged: " + e.getCause());
        }
    }

    /** Tries to create one more topic, and then adds partitions to it. */
    synchronized void createAndGrow(int partitions) throws IOException, InterruptedException {
        create();
        String name = prefix + "-" + requested;
        if (acknowledged.containsKey(name)) {
            topics.grow(name, 1 + partitions);
            acknowledged.put(name, 1 + partitions);
        }
    }

    /** Tries to create topics one after another for the given time, regardless of errors. */
    void createFor(int seconds) throws InterruptedException {
        long untilNs = System.nanoTime() + seconds * 1_000_000_000L;
        while (System.nanoTime() < untilNs) {
            create();
        }
    }

    /**
     * @throws IllegalStateException if an acknowledged topic is missing or has too few partitions
     */
    synchronized void requireKept() throws IOException, InterruptedException {
        if (acknowledged.isEmpty()) {
            return;
        }
        Map<String, Integer> there = topics.partitionCounts(acknowledged.keySet());
        Map<String, Integer> missing = new LinkedHashMap<>(acknowledged);
        missing.entrySet()
                .removeIf(each -> there.getOrDefault(each.getKey(), 0) >= each.getValue());
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "LOST: topics (partitions) that were acknowledged: " + missing);
        }
    }

    /** Deletes the topics, including those whose creation has an unknown outcome. */
    synchronized void deleteAll() throws IOException, InterruptedException {
        if (requested == 0) {
            return;
        }
        for (String each : topics.names()) {
            if (each.startsWith(prefix + "-")) {
                topics.delete(each);
            }
        }
    }
}
