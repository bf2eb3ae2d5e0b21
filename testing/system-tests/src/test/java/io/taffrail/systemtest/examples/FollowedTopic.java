package io.taffrail.systemtest.examples;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The committed records of a single-partition topic, from the beginning. */
final class FollowedTopic implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);

    private final KafkaConsumer<String, String> consumer;

    FollowedTopic(String bootstrapServers, String topic) {
        this.consumer =
                new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                bootstrapServers,
                                "isolation.level",
                                "read_committed"),
                        new StringDeserializer(),
                        new StringDeserializer());
        var partitions = List.of(new TopicPartition(topic, 0));
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** Passes on the records that have arrived since the last call. */
    void read(Consumer<ConsumerRecord<String, String>> reader) {
        var records = consumer.poll(POLL);
        while (!records.isEmpty()) {
            records.forEach(reader);
            records = consumer.poll(POLL);
        }
    }

    static JsonNode json(String value) {
        return JsonMapper.shared().readTree(value);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
