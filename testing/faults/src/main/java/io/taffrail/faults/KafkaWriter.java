package io.taffrail.faults;

import io.taffrail.faults.WriteOperation.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka producer with a constant rate, acks=all and otherwise default settings. Without
 * idempotence it has one request in flight at a time, because its retries would otherwise reorder
 * records.
 */
final class KafkaWriter {

    static final int KEYS = 31;
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(60);

    private final String name;
    private final String topic;
    private final IntSupplier partitions;
    private final boolean isIdempotent;
    private final ClientHistory history;
    private final KafkaProducer<String, String> producer;
    private final Semaphore acknowledgements = new Semaphore(0);

    /**
     * @param partitions the number of partitions that it writes to round-robin, starting at
     *     partition 0
     */
    KafkaWriter(String name, RecordedTopic topic, IntSupplier partitions, boolean isIdempotent) {
        this.name = name;
        this.topic = topic.name();
        this.partitions = partitions;
        this.isIdempotent = isIdempotent;
        this.history = topic.history();
        Map<String, Object> settings = new HashMap<>();
        if (!isIdempotent) {
            settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
            settings.put(ProducerConfig.ACKS_CONFIG, "all");
            settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        }
        this.producer = topic.endpoints().producer(settings);
    }

    void run(Clients clients, long periodNs) {
        for (long number = 0; clients.proceedAfter(periodNs); number++) {
            send(number, "");
        }
        producer.close(CLOSE_WITHIN);
    }

    /**
     * Sends the given number of records without pausing, each padded by the given size, and waits
     * for the responses.
     */
    void fill(int count, int bytes) {
        String padding = " " + ".".repeat(bytes);
        for (int number = 0; number < count; number++) {
            send(number, padding);
        }
        producer.close(CLOSE_WITHIN);
    }

    /** Sends one record at a time, until one is not acknowledged within that time. */
    void fillUntilRejected(int countMax, int bytes, Duration within) throws InterruptedException {
        String padding = " " + ".".repeat(bytes);
        try {
            for (int number = 0; number < countMax; number++) {
                send(number, padding);
                if (!acknowledgements.tryAcquire(within.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            throw new IllegalStateException(
                    "%s accepted %d records of %d bytes, which is more than its disks hold"
                            .formatted(topic, countMax, bytes));
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void send(long number, String padding) {
        int partition = (int) (number % partitions.getAsInt());
        long startNs = System.nanoTime();
        history.begin(name, number);
        var record =
                new ProducerRecord<>(
                        topic,
                        partition,
                        "key-" + partition + "-" + number % KEYS,
                        name + ":" + number + padding);
        try {
            producer.send(
                    record,
                    (metadata, failure) ->
                            onResponse(number, partition, startNs, metadata, failure));
        } catch (RuntimeException e) {
            onResponse(number, partition, startNs, null, e);
        }
    }

    private void onResponse(
            long number,
            int partition,
            long startNs,
            @Nullable RecordMetadata metadata,
            @Nullable Exception failure) {
        Outcome outcome = Outcome.OK;
        if (failure != null || metadata == null) {
            // After a timeout the outcome of the attempts is unknown.
            outcome = failure instanceof RetriableException ? Outcome.UNKNOWN : Outcome.FAILED;
        }
        history.add(
                new WriteOperation(
                        name,
                        number,
                        partition,
                        startNs,
                        System.nanoTime(),
                        outcome,
                        outcome == Outcome.OK && metadata != null ? metadata.offset() : -1,
                        !isIdempotent));
        if (outcome == Outcome.OK) {
            acknowledgements.release();
        }
    }
}
