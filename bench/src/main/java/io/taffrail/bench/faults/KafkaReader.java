package io.taffrail.bench.faults;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A Kafka consumer with all partitions assigned, from their beginning, with Kafka's defaults. */
final class KafkaReader implements Runnable {

    static final String NAME = "consumer";

    private static final Duration POLL = Duration.ofMillis(100);

    /** Longer than the timeout of a transaction whose gateway was killed. */
    private static final Duration READ_ALL_WITHIN = Duration.ofMinutes(2);

    private final String bootstrap;
    private final List<TopicPartition> partitions;
    private final History history;
    private final Map<Integer, Long> next = new ConcurrentHashMap<>();
    private volatile boolean isStopped;

    KafkaReader(String bootstrap, String topic, int partitions, History history) {
        this.bootstrap = bootstrap;
        this.partitions =
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .toList();
        this.history = history;
    }

    @Override
    public void run() {
        try (var consumer = consumer("read_uncommitted")) {
            while (!isStopped) {
                poll(consumer, NAME);
            }
        }
    }

    /** Reads all committed records as {@link History#FINAL}, once open transactions have ended. */
    Map<Integer, Long> readAll() {
        long deadlineNs = System.nanoTime() + READ_ALL_WITHIN.toNanos();
        try (var uncommitted = consumer("read_uncommitted");
                var consumer = consumer("read_committed")) {
            Map<TopicPartition, Long> ends = uncommitted.endOffsets(partitions);
            for (TopicPartition each : partitions) {
                while (consumer.position(each) < requireNonNull(ends.get(each))) {
                    if (System.nanoTime() - deadlineNs > 0) {
                        throw new IllegalStateException(
                                each + " cannot be read beyond offset " + consumer.position(each));
                    }
                    poll(consumer, History.FINAL);
                }
            }
            return next;
        }
    }

    /** The offset after the last one that it saw, for each partition. */
    Map<Integer, Long> next() {
        return next;
    }

    private KafkaConsumer<String, String> consumer(String isolation) {
        Map<String, Object> settings =
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrap,
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        isolation,
                        // Otherwise a log that was cut below the read position would not be
                        // noticed.
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest");
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        return consumer;
    }

    private void poll(KafkaConsumer<String, String> consumer, String reader) {
        for (ConsumerRecord<String, String> each : consumer.poll(POLL)) {
            history.add(
                    new ReadRecord(
                            reader,
                            each.partition(),
                            each.offset(),
                            each.value().split(" ", 2)[0],
                            System.nanoTime()));
            next.put(each.partition(), each.offset() + 1);
        }
    }

    void stop() {
        isStopped = true;
    }
}
