package io.taffrail.bench.producer;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Properties;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A consumer of all partitions of a topic. Used by one thread at a time. */
final class TopicReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final long SILENCE_NS_MAX = 60_000_000_000L;

    private final KafkaConsumer<byte[], byte[]> consumer;
    private volatile long wantedRecords = Long.MAX_VALUE;

    TopicReader(Properties client, String topic) {
        var settings = (Properties) client.clone();
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(
                consumer.partitionsFor(topic).stream()
                        .map(each -> new TopicPartition(topic, each.partition()))
                        .toList());
    }

    /** Lets {@link #read} return after that many records. Thread-safe. */
    void stopAfter(long records) {
        wantedRecords = records;
    }

    /** Returns the microseconds since the time at the start of each value, if it has one. */
    Histogram read() {
        var latencies = new Histogram(3);
        long heardNs = System.nanoTime();
        while (latencies.getTotalCount() < wantedRecords) {
            var records = consumer.poll(POLL);
            long nowNs = System.nanoTime();
            for (ConsumerRecord<byte[], byte[]> record : records) {
                long sentNs = ByteBuffer.wrap(record.value()).getLong();
                latencies.recordValue(sentNs == 0 ? 0 : (nowNs - sentNs) / 1000);
                heardNs = nowNs;
            }
            if (nowNs - heardNs > SILENCE_NS_MAX) {
                throw new IllegalStateException(
                        "only " + latencies.getTotalCount() + " records have arrived");
            }
        }
        if (latencies.getTotalCount() > wantedRecords) {
            throw new IllegalStateException(
                    latencies.getTotalCount() + " records arrived instead of " + wantedRecords);
        }
        wantedRecords = Long.MAX_VALUE;
        return latencies;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
