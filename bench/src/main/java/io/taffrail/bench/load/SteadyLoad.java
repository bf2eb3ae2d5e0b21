package io.taffrail.bench.load;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * A producer with Kafka's defaults (idempotent, acks=all) that sends consecutive numbers to
 * partition 0 at a fixed rate. It records the offset of each acknowledgement, and afterwards
 * compares them with the log.
 */
public final class SteadyLoad implements AutoCloseable {

    private final Map<String, Object> settings;
    private final TopicPartition partition;
    private final KafkaProducer<Long, Long> producer;
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final Map<Long, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicLong lastAckNs = new AtomicLong(System.nanoTime());
    private final AtomicLong longestGapNs = new AtomicLong();

    /**
     * Numbers of records.
     *
     * @param failed failed after the client's retries
     * @param lost acknowledged, but not in the log
     * @param moved in the log at another offset than acknowledged
     * @param reordered in the log after a record that was sent later
     */
    public record Result(
            long sent,
            int acknowledged,
            int failed,
            int lost,
            int duplicated,
            int moved,
            int reordered) {
        public boolean isClean() {
            return failed + lost + duplicated + moved + reordered == 0;
        }
    }

    /** Starts sending. */
    public SteadyLoad(String bootstrapServers, String topic, int periodMs) {
        this.settings = Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        this.partition = new TopicPartition(topic, 0);
        this.producer = new KafkaProducer<>(settings, new LongSerializer(), new LongSerializer());
        var _ = sender.scheduleAtFixedRate(this::send, 0, periodMs, TimeUnit.MILLISECONDS);
    }

    private void send() {
        long number = sent.getAndIncrement();
        var _ =
                producer.send(
                        new ProducerRecord<>(
                                partition.topic(), partition.partition(), null, number),
                        (metadata, failure) -> {
                            if (failure == null) {
                                onAcknowledged(number, metadata.offset());
                            } else {
                                failed.incrementAndGet();
                            }
                        });
    }

    private void onAcknowledged(long number, long offset) {
        acknowledged.put(number, offset);
        long nowNs = System.nanoTime();
        longestGapNs.accumulateAndGet(nowNs - lastAckNs.getAndSet(nowNs), Math::max);
    }

    public int acknowledgedCount() {
        return acknowledged.size();
    }

    public void forgetGaps() {
        longestGapNs.set(0);
    }

    /** The longest time between two acknowledgements. */
    public long longestGapMs() {
        return Math.round(longestGapNs.get() / 1e6);
    }

    /** A consumer at the start of the partition. */
    KafkaConsumer<Long, Long> newConsumer() {
        var consumer =
                new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer());
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        return consumer;
    }

    /** Stops sending, waits for the outstanding responses, and reads the log. */
    public Result stop() {
        sender.close();
        producer.close();
        Map<Long, Long> offsets = new HashMap<>();
        int duplicated = 0;
        int reordered = 0;
        long previous = -1;
        for (ConsumerRecord<Long, Long> record : readAll()) {
            duplicated += offsets.put(record.value(), record.offset()) == null ? 0 : 1;
            reordered += record.value() < previous ? 1 : 0;
            previous = record.value();
        }
        int lost = 0;
        int moved = 0;
        for (Map.Entry<Long, Long> each : acknowledged.entrySet()) {
            Long offset = offsets.get(each.getKey());
            lost += offset == null ? 1 : 0;
            moved += offset == null || offset.equals(each.getValue()) ? 0 : 1;
        }
        return new Result(
                sent.get(), acknowledged.size(), failed.get(), lost, duplicated, moved, reordered);
    }

    private List<ConsumerRecord<Long, Long>> readAll() {
        List<ConsumerRecord<Long, Long>> all = new ArrayList<>();
        try (var consumer = newConsumer()) {
            long end = requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(500)).forEach(all::add);
            }
        }
        return all;
    }

    @Override
    public void close() {
        sender.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
