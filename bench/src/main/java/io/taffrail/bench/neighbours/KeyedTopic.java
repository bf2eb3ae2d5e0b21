package io.taffrail.bench.neighbours;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A topic with one producer and one consumer. Each value begins with the time at which it was due.
 */
final class KeyedTopic implements AutoCloseable {
    static final int PARTITIONS = 12;
    static final int RECORDS_PER_MEGABYTE = 1_000;
    private static final int KEYS = 1_000_000;
    private static final long SILENCE_NS_MAX = 120_000_000_000L;

    final String name;
    private final KafkaProducer<String, byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private volatile @Nullable Exception failure;

    KeyedTopic(Admin admin, Properties settings, String prefix, int partitions, int replicas)
            throws ExecutionException, InterruptedException {
        name = prefix + System.nanoTime();
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) replicas))).all().get();
        producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
        consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(
                IntStream.range(0, partitions).mapToObj(i -> new TopicPartition(name, i)).toList());
        rewind();
    }

    void rewind() {
        consumer.assignment().forEach(each -> consumer.seek(each, 0));
    }

    /** Sends while the count passes the test, and returns it when all are acknowledged. */
    long produce(double megabytesPerSecond, LongPredicate wantsMore) {
        var random = new SplittableRandom(1);
        byte[] value = new byte[1_000_000 / RECORDS_PER_MEGABYTE];
        random.nextBytes(value);
        long sent = 0;
        for (long beganNs = System.nanoTime(); wantsMore.test(sent); sent++) {
            ByteBuffer.wrap(value).putLong(awaitDue(beganNs, sent, megabytesPerSecond));
            var _ =
                    producer.send(
                            new ProducerRecord<>(name, String.valueOf(random.nextInt(KEYS)), value),
                            (_, error) -> {
                                if (error != null) {
                                    failure = error;
                                }
                            });
        }
        producer.flush();
        if (failure != null) {
            throw new IllegalStateException("a record was rejected", failure);
        }
        return sent;
    }

    /** Reads while the count passes the test. */
    void consume(double megabytesPerSecond, LongPredicate wantsMore, LongConsumer dueNs) {
        long beganNs = System.nanoTime();
        long heardNs = beganNs;
        for (long received = 0; wantsMore.test(received); ) {
            awaitDue(beganNs, received, megabytesPerSecond);
            var records = consumer.poll(Duration.ofMillis(100));
            records.forEach(each -> dueNs.accept(ByteBuffer.wrap(each.value()).getLong()));
            received += records.count();
            heardNs = records.isEmpty() ? heardNs : System.nanoTime();
            if (System.nanoTime() - heardNs > SILENCE_NS_MAX) {
                throw new IllegalStateException("only " + received + " records have arrived");
            }
        }
    }

    private static long awaitDue(long beganNs, long records, double megabytesPerSecond) {
        long dueNs = beganNs + (long) (1e9 * records / RECORDS_PER_MEGABYTE / megabytesPerSecond);
        while (System.nanoTime() < dueNs) {
            LockSupport.parkNanos(1_000_000);
        }
        return dueNs;
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
