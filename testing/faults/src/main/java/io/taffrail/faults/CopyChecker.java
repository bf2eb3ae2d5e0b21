package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Compares what a mirror has copied with the original. Pure. */
final class CopyChecker {

    private CopyChecker() {}

    /**
     * @param isCompacted whether only the last record of each key counts, because each cluster
     *     compacts by itself
     */
    static void checkRecords(
            String topic,
            boolean isCompacted,
            List<ReadRecord> committed,
            List<ReadRecord> copied,
            long atNs,
            CheckResult result) {
        Map<String, String> original = byPosition(topic, isCompacted, committed);
        Map<String, String> copy = byPosition(topic, isCompacted, copied);
        var positions = new TreeSet<>(original.keySet());
        positions.addAll(copy.keySet());
        positions.forEach(each -> check(each, original.get(each), copy.get(each), atNs, result));
    }

    /** The records that are at or after the start of their partition. */
    static List<ReadRecord> from(
            Map<TopicPartition, Long> starts, String topic, List<ReadRecord> records) {
        return records.stream()
                .filter(each ->
                        each.offset()
                                >= starts.getOrDefault(
                                        new TopicPartition(topic, each.partition()), 0L))
                .toList();
    }

    /** The standby may have more, because a mirror keeps the offsets that expire in the source. */
    static void checkOffsets(
            Map<String, Long> original, Map<String, Long> copy, long atNs, CheckResult result) {
        new TreeMap<>(original)
                .forEach((name, offset) -> check(name, offset, copy.get(name), atNs, result));
    }

    private static void check(
            String what,
            @Nullable Object original,
            @Nullable Object copy,
            long atNs,
            CheckResult result) {
        if (!Objects.equals(original, copy)) {
            result.add(
                    Violation.MISCOPIED,
                    "%s is %s, but %s in the standby"
                            .formatted(
                                    what,
                                    Objects.toString(original, "absent"),
                                    Objects.toString(copy, "absent")),
                    atNs);
        }
    }

    private static Map<String, String> byPosition(
            String topic, boolean isCompacted, List<ReadRecord> records) {
        Map<String, String> found = new HashMap<>();
        for (ReadRecord each : records) {
            String position = isCompacted ? "key " + each.key() : "offset " + each.offset();
            found.put(
                    "%s of %s-%d".formatted(position, topic, each.partition()),
                    each.key() + "=" + each.describe());
        }
        return found;
    }
}
