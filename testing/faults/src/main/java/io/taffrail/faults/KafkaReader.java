package io.taffrail.faults;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Kafka consumers that read a topic from its beginning. */
record KafkaReader(RecordedTopic topic, Clients clients) {

    static final String NAME = "consumer";
    static final Duration POLL = Duration.ofMillis(100);

    private static final long COMMIT_PERIOD_NS = 300_000_000;
    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(5);

    /** Reads all partitions without a group, with Kafka's defaults. */
    void follow() {
        // With "latest", a log that was truncated below the position would not be noticed.
        try (var consumer = topic.endpoints().consumer(Map.of("auto.offset.reset", "earliest"))) {
            while (clients.proceedAfter(0)) {
                if (consumer.assignment().size() < topic.partitionCount()) {
                    consumer.assign(topic.partitions());
                }
                consumer.poll(POLL).forEach(each -> topic.history().add(ReadRecord.of(NAME, each)));
            }
        }
    }

    /**
     * Reads as a group member, and commits what it has recorded.
     *
     * @param protocol {@code classic} or {@code consumer}
     * @param commitsRecords whether it commits the offset after its last record instead of its
     *     position, which also passes transaction markers
     * @param isStalled while true, the member stays in the group but stops reading
     */
    void consume(String group, String protocol, boolean commitsRecords, BooleanSupplier isStalled) {
        var consumer =
                topic.endpoints()
                        .consumer(
                                Map.of(
                                        "group.id",
                                        group,
                                        "group.protocol",
                                        protocol,
                                        "isolation.level",
                                        "read_committed",
                                        "auto.offset.reset",
                                        "earliest",
                                        "enable.auto.commit",
                                        false,
                                        "max.poll.records",
                                        5_000,
                                        "metadata.max.age.ms",
                                        3_000));
        Map<TopicPartition, OffsetAndMetadata> processed = new HashMap<>();
        try {
            consumer.subscribe(List.of(topic.name()));
            while (clients.proceedAfter(COMMIT_PERIOD_NS)) {
                if (!processed.isEmpty() && isStalled.getAsBoolean()) {
                    consumer.pause(consumer.assignment());
                } else {
                    consumer.resume(consumer.paused());
                }
                try {
                    for (var each : consumer.poll(POLL)) {
                        topic.history().add(ReadRecord.of(group, each));
                        processed.put(
                                new TopicPartition(each.topic(), each.partition()),
                                new OffsetAndMetadata(each.offset() + 1));
                    }
                    processed.keySet().retainAll(consumer.assignment());
                    if (commitsRecords) {
                        consumer.commitSync(processed, RESPONSE_WITHIN);
                    } else {
                        consumer.commitSync(RESPONSE_WITHIN);
                    }
                } catch (KafkaException e) {
                    topic.history().note(group, e);
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(RESPONSE_WITHIN));
        }
    }
}
