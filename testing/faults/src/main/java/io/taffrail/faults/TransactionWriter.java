package io.taffrail.faults;

import io.taffrail.faults.WriteOperation.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** A transactional Kafka producer that aborts every third transaction after storing its records. */
record TransactionWriter(String name, RecordedTopic topic) {

    private static final int ABORT_EVERY = 3;
    private static final int TIMEOUT_MS = 15_000;

    /** After an error, a new producer fences the old one and ends its transaction. */
    void run(Clients clients, long periodNs) {
        long number = 0;
        while (clients.proceedAfter(periodNs)) {
            var producer = producer();
            try {
                producer.initTransactions();
                while (clients.proceedAfter(periodNs)) {
                    write(producer, number++);
                }
            } catch (KafkaException | IllegalStateException e) {
                topic.history().note(name, e);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    void commitOne() {
        try (var producer = producer()) {
            producer.initTransactions();
            write(producer, 0);
        }
    }

    private KafkaProducer<String, String> producer() {
        return topic.endpoints()
                .producer(
                        Map.of(
                                "transactional.id",
                                topic.name() + "-" + name,
                                "transaction.timeout.ms",
                                TIMEOUT_MS));
    }

    private void write(KafkaProducer<String, String> producer, long number) {
        long startNs = System.nanoTime();
        topic.history().begin(name, number);
        Map<Integer, Long> offsets = new ConcurrentHashMap<>();
        Outcome outcome = Outcome.ABORTED;
        try {
            producer.beginTransaction();
            for (int partition = 0; partition < AtomicChecker.PARTITIONS; partition++) {
                producer.send(
                        new ProducerRecord<>(topic.name(), partition, null, name + ":" + number),
                        (stored, _) -> offsets.put(stored.partition(), stored.offset()));
            }
            producer.flush();
            if (number % ABORT_EVERY == ABORT_EVERY - 1) {
                producer.abortTransaction();
            } else {
                outcome = Outcome.UNKNOWN;
                producer.commitTransaction();
                outcome = Outcome.OK;
            }
        } finally {
            for (int partition = 0; partition < AtomicChecker.PARTITIONS; partition++) {
                topic.history()
                        .add(
                                new WriteOperation(
                                        name,
                                        number,
                                        partition,
                                        startNs,
                                        System.nanoTime(),
                                        outcome,
                                        offsets.getOrDefault(partition, -1L),
                                        false));
            }
        }
    }
}
