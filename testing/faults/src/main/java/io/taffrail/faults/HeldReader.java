package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * A group that pauses for longer than its topic's retention. It must miss no record, and the
 * records that it has committed must be deleted.
 */
final class HeldReader {

    static final String NAME = "held";

    /** Longer than the retention, a segment's time and the interval of the checks together. */
    private static final long PAUSE_NS = 3_500_000_000L;

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final RecordedTopic topic;
    private final String group;
    private final Map<Integer, Long> committed = new ConcurrentHashMap<>();
    private volatile @Nullable String loss;

    HeldReader(RecordedTopic topic, String group) {
        this.topic = topic;
        this.group = group;
    }

    /** With the broker's time, a write that a fault has delayed is not expired when it arrives. */
    static Map<String, String> settings(String group) {
        return Map.of(
                "retention.ms",
                "500",
                "segment.ms",
                "500",
                "message.timestamp.type",
                "LogAppendTime",
                "retention.groups",
                group,
                "retention.max.ms",
                "-1");
    }

    void run(Clients clients) {
        try (var consumer =
                topic.endpoints()
                        .consumer(
                                Map.of(
                                        "group.id",
                                        group,
                                        "enable.auto.commit",
                                        false,
                                        "auto.offset.reset",
                                        "none",
                                        "max.poll.records",
                                        Integer.MAX_VALUE))) {
            consumer.assign(topic.partitions());
            topic.partitions().forEach(each -> consumer.seek(each, 0));
            while (clients.proceedAfter(PAUSE_NS)) {
                read(consumer);
            }
        } catch (OffsetOutOfRangeException e) {
            loss =
                    "group %s holds %s, which were deleted"
                            .formatted(group, e.offsetOutOfRangePartitions());
        }
    }

    private void read(KafkaConsumer<String, String> consumer) {
        try {
            catchUp(consumer);
            consumer.commitSync(WITHIN);
            for (TopicPartition each : topic.partitions()) {
                committed.put(each.partition(), consumer.position(each, WITHIN));
            }
        } catch (RetriableException e) {
            // The next commit includes these records.
        }
    }

    /** A fetch returns one segment, so a fixed number of polls would fall behind the writer. */
    private void catchUp(KafkaConsumer<String, String> consumer) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(topic.partitions(), WITHIN);
        long deadlineNs = System.nanoTime() + WITHIN.toNanos();
        while (isBehind(consumer, ends) && System.nanoTime() - deadlineNs < 0) {
            consumer.poll(KafkaReader.POLL);
        }
    }

    private static boolean isBehind(
            KafkaConsumer<String, String> consumer, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream()
                .anyMatch(end -> consumer.position(end.getKey(), WITHIN) < end.getValue());
    }

    /** Call after the writer has stopped. */
    void check(CheckResult result) {
        if (loss instanceof String what) {
            result.add(Violation.LOST, what, System.nanoTime());
        } else if (topic.history().operations().stream()
                .anyMatch(each -> each.offset() >= committed.getOrDefault(each.partition(), 0L))) {
            result.add(
                    Violation.UNSEEN,
                    "group %s has committed only %s".formatted(group, committed),
                    System.nanoTime());
        } else if (!topic.hasDeletedRecords()) {
            result.add(
                    Violation.NOT_DRAINED,
                    "%s keeps the records that group %s has finished"
                            .formatted(topic.name(), group),
                    System.nanoTime());
        }
    }
}
