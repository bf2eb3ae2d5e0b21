package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.StrayResources.StrayLog;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps stray logs to the partitions of a topic. Deterministic, without I/O.
 *
 * @param logs by partition; never empty
 */
record AdoptionPlan(String topic, NavigableMap<Integer, StrayLog> logs) {

    /** Brokers shorten a topic's name to this length when they move a stray log aside. */
    private static final int NAME_CHARS_MAX = 190;

    /** The partition count of a new topic comes from a directory's name or from the request. */
    private static final int PARTITIONS_MAX = 100_000;

    /** A plan for one log. The topic and the partition default to those in its name. */
    static AdoptionPlan ofLog(StrayLog log, @Nullable String topic, @Nullable Integer partition) {
        String name = topic == null ? log.topic() : topic;
        Integer number = partition == null ? log.partition() : partition;
        if (name == null || number == null) {
            throw Cluster.invalid(
                    "The name of " + log.path() + " has no topic and partition. Specify both.");
        }
        if (topic == null && name.length() >= NAME_CHARS_MAX) {
            throw Cluster.invalid(
                    "The topic name in %s may have been shortened to %d characters. Specify the topic."
                            .formatted(log.path(), NAME_CHARS_MAX));
        }
        return new AdoptionPlan(name, new TreeMap<>(Map.of(number, log)));
    }

    /**
     * A plan for all partitions of the topic, each of which must have at most one stray log.
     *
     * @param filled partitions that have records; they are skipped, so that a request can be
     *     repeated
     */
    static AdoptionPlan ofTopic(String topic, List<StrayLog> strays, Set<Integer> filled) {
        var logs = new TreeMap<Integer, StrayLog>();
        var candidates = candidates(topic, strays);
        candidates.keySet().removeAll(filled);
        candidates.forEach((partition, found) -> {
            if (found.size() > 1) {
                throw Cluster.invalid(
                        "%s-%d has %d stray logs: %s. Adopt one of them by broker and path, then repeat this request."
                                .formatted(topic, partition, found.size(), describe(found)));
            }
            logs.put(partition, found.getFirst());
        });
        if (logs.isEmpty()) {
            throw Cluster.notFound(
                    404,
                    "Topic "
                            + topic
                            + " has no stray log for a partition without records. See `taffrail stray list`.");
        }
        return new AdoptionPlan(topic, logs);
    }

    private static String describe(List<StrayLog> logs) {
        return logs.stream()
                .map(log ->
                        "%s on broker %d (%d bytes)"
                                .formatted(log.path(), log.brokerId(), log.sizeBytes()))
                .collect(Collectors.joining(", "));
    }

    private static NavigableMap<Integer, List<StrayLog>> candidates(
            String topic, List<StrayLog> strays) {
        String shortened = topic.substring(0, Math.min(topic.length(), NAME_CHARS_MAX));
        var candidates = new TreeMap<Integer, List<StrayLog>>();
        for (StrayLog log : strays) {
            Integer partition = log.partition();
            if (shortened.equals(log.topic()) && partition != null && log.firstOffset() != null) {
                candidates.computeIfAbsent(partition, _ -> new ArrayList<>()).add(log);
            }
        }
        return candidates;
    }

    /**
     * The replicas of a new topic. A partition outside this plan goes to the broker with its
     * largest stray log, so that this log can be adopted next.
     */
    Map<Integer, List<Integer>> assignments(List<StrayLog> strays) {
        if (topic.startsWith("__")) {
            throw Cluster.invalid(
                    "Topic "
                            + topic
                            + " does not exist, and names that start with __ are for internal topics. Specify a broker, a path and another topic.");
        }
        int fallback = logs.firstEntry().getValue().brokerId();
        Comparator<StrayLog> preference =
                Comparator.comparingLong(StrayLog::sizeBytes)
                        .thenComparing(log -> log.brokerId() == fallback);
        var placed = new TreeMap<Integer, StrayLog>();
        candidates(topic, strays)
                .forEach((partition, found) ->
                        placed.put(partition, found.stream().max(preference).orElseThrow()));
        placed.putAll(logs);
        if (placed.firstKey() < 0 || placed.lastKey() >= PARTITIONS_MAX) {
            throw Cluster.invalid(
                    "Partition %d is out of range. Use a partition from 0 to %d."
                            .formatted(
                                    placed.firstKey() < 0 ? placed.firstKey() : placed.lastKey(),
                                    PARTITIONS_MAX - 1));
        }
        var assignments = new TreeMap<Integer, List<Integer>>();
        for (int partition = 0; partition <= placed.lastKey(); partition++) {
            StrayLog log = placed.get(partition);
            assignments.put(partition, List.of(log == null ? fallback : log.brokerId()));
        }
        return assignments;
    }

    /** Rejects the whole plan unless every partition of the existing topic can take its log. */
    void check(TopicImage existing, Set<Integer> filled) {
        logs.forEach((number, log) -> {
            PartitionImage partition = number < 0 ? null : existing.partition(number);
            if (partition == null) {
                throw Cluster.invalid(
                        "Topic %s has no partition %d, only 0 to %d. Add partitions with `taffrail topic alter`, or adopt the log into a new topic."
                                .formatted(topic, number, existing.partitions().size() - 1));
            }
            if (filled.contains(number)) {
                throw Cluster.invalid(
                        "%s-%d has records. Adopt the log into a new topic."
                                .formatted(topic, number));
            }
            if (!partition.replicas().equals(List.of(log.brokerId()))) {
                throw Cluster.invalid(
                        "%s-%d has the replicas %s. Reassign it to broker %d alone, or adopt the log into a new topic."
                                .formatted(topic, number, partition.replicas(), log.brokerId()));
            }
        });
    }
}
