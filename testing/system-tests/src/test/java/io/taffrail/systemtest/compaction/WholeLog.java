package io.taffrail.systemtest.compaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** All records of a partition, as read by a consumer from start to end. */
final class WholeLog {

    private WholeLog() {}

    /**
     * @param endOffset the offset after the last record that was written
     */
    record Log(List<ConsumerRecord<byte[], byte[]>> records, long endOffset) {

        boolean isCompacted() {
            return records.size() < endOffset;
        }
    }

    static Log read(String bootstrapServers, TopicPartition partition) {
        var toBytes = new ByteArrayDeserializer();
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers);
        try (var consumer = new KafkaConsumer<>(settings, toBytes, toBytes)) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
            return new Log(records, end);
        }
    }
}
