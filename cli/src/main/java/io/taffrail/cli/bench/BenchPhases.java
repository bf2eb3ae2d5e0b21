package io.taffrail.cli.bench;

import java.time.Duration;
import java.util.HashSet;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** The phases of the measurement: first at full speed, then one record at a time. */
final class BenchPhases {

    /** Kafka's default, for full batches. */
    private static final int LINGER_MS = 5;

    private static final Duration POLL = Duration.ofMillis(200);
    private static final long DRAIN_NS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final Properties connection;
    private final String topic;
    private final int partitions;
    private final byte[] value;

    /**
     * @param sizeBytes the size of each value, which is random and therefore incompressible
     */
    BenchPhases(Properties connection, String topic, int partitions, int sizeBytes) {
        this.connection = connection;
        this.topic = topic;
        this.partitions = partitions;
        this.value = new byte[sizeBytes];
        new Random(1).nextBytes(value);
    }

    /**
     * The record count and duration of a phase.
     *
     * @param ns from the first record to the last acknowledgement, or to the last record read
     */
    record Rate(long records, long bytes, long ns) {

        double recordsPerS() {
            return ns == 0 ? 0 : records * 1e9 / ns;
        }

        double megabytesPerS() {
            return ns == 0 ? 0 : bytes * 1e3 / ns;
        }
    }

    /**
     * Sends at full speed until the time is up or the number is reached, and counts the
     * acknowledged records.
     */
    Rate produce(String acks, long recordsMax, long nsMax)
            throws ExecutionException, InterruptedException {
        var acknowledged = new AtomicLong();
        var failure = new AtomicReference<@Nullable Exception>();
        try (var producer = producer(acks, LINGER_MS)) {
            producer.partitionsFor(topic);
            long beganNs = System.nanoTime();
            long sent = 0;
            while (sent < recordsMax
                    && System.nanoTime() - beganNs < nsMax
                    && failure.get() == null) {
                producer.send(
                        new ProducerRecord<>(topic, value),
                        (_, failed) -> {
                            if (failed == null) {
                                acknowledged.incrementAndGet();
                            } else {
                                failure.compareAndSet(null, failed);
                            }
                        });
                sent++;
            }
            producer.flush();
            long ns = System.nanoTime() - beganNs;
            Exception failed = failure.get();
            if (failed != null) {
                throw new ExecutionException(failed);
            }
            return new Rate(acknowledged.get(), acknowledged.get() * value.length, ns);
        }
    }

    /** Reads the topic from the first record to the last. */
    Rate consume(long records) {
        try (var consumer = consumer()) {
            Set<TopicPartition> all = new HashSet<>();
            for (int i = 0; i < partitions; i++) {
                all.add(new TopicPartition(topic, i));
            }
            consumer.assign(all);
            consumer.seekToBeginning(all);
            long beganNs = System.nanoTime();
            long read = 0;
            long bytes = 0;
            while (read < records && System.nanoTime() - beganNs < DRAIN_NS_MAX) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL)) {
                    read++;
                    bytes += each.serializedValueSize();
                }
            }
            return new Rate(read, bytes, System.nanoTime() - beganNs);
        }
    }

    /**
     * Sends one record at a time to partition 0, and consumes each before sending the next.
     *
     * @return the latencies to the acknowledgement and to the waiting consumer
     */
    Latencies oneByOne(String acks, long nsMax) throws ExecutionException, InterruptedException {
        var acknowledged = new Quantiles();
        var received = new Quantiles();
        var partition = new TopicPartition(topic, 0);
        // No linger, because it would be included in the measurement.
        try (var producer = producer(acks, 0);
                var consumer = consumer()) {
            consumer.assign(Set.of(partition));
            consumer.seekToEnd(Set.of(partition));
            consumer.position(partition);
            producer.partitionsFor(topic);
            long beganNs = System.nanoTime();
            while (System.nanoTime() - beganNs < nsMax && !acknowledged.isFull()) {
                long sentNs = System.nanoTime();
                var sending = producer.send(new ProducerRecord<>(topic, 0, null, value));
                sending.get();
                acknowledged.add(System.nanoTime() - sentNs);
                // Only one record is in flight, so the next record to arrive is that one.
                while (consumer.poll(POLL).isEmpty() && System.nanoTime() - sentNs < DRAIN_NS_MAX) {
                    Thread.onSpinWait();
                }
                received.add(System.nanoTime() - sentNs);
            }
        }
        return new Latencies(acknowledged, received);
    }

    record Latencies(Quantiles acknowledged, Quantiles received) {}

    private KafkaProducer<byte[], byte[]> producer(String acks, int lingerMs) {
        var properties = new Properties();
        properties.putAll(connection);
        properties.put("acks", acks);
        properties.put("enable.idempotence", acks.equals("all") || acks.equals("-1"));
        properties.put("linger.ms", lingerMs);
        properties.put("batch.size", 128 * 1024);
        properties.put("buffer.memory", 32 << 20);
        properties.put("max.block.ms", 15_000);
        var bytes = new ByteArraySerializer();
        return new KafkaProducer<>(properties, bytes, bytes);
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        var properties = new Properties();
        properties.putAll(connection);
        properties.put("enable.auto.commit", false);
        properties.put("default.api.timeout.ms", 15_000);
        var bytes = new ByteArrayDeserializer();
        return new KafkaConsumer<>(properties, bytes, bytes);
    }
}
