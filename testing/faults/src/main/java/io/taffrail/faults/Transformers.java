package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/**
 * Programs that copy a topic in transactions, and abort every third. Each is the only member of a
 * group that is named after its output. They are never restarted, so a fatal error fails the run.
 */
final class Transformers implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final long PERIOD_NS = 250_000_000;
    private static final int ABORT_EVERY = 3;
    private static final int LOOKUP_MS = 5_000;
    private static final List<String> PROTOCOLS = List.of("classic", "consumer");

    /** Longer than any fault, because a timeout may be fatal. */
    private static final int TRANSACTION_TIMEOUT_MS = 300_000;

    private final Endpoints endpoints;
    private final FaultTopicAdmin topics;
    private final String input;
    private final List<String> outputs = new ArrayList<>();
    private final Clients source = new Clients();
    private final Clients copiers = new Clients();
    private final Map<Path, Process> processesByLog = new HashMap<>();
    private final Path logDirectory;

    Transformers(Endpoints endpoints, String prefix, Path logDirectory) {
        this.logDirectory = logDirectory;
        this.endpoints = endpoints;
        this.topics = new FaultTopicAdmin(endpoints).withLongTimeouts();
        this.input = prefix + "-input";
    }

    void start(boolean withLibrdkafka) throws IOException, InterruptedException {
        topics.create(input, 1);
        source.start(input, this::feed);
        for (String protocol : PROTOCOLS) {
            String output = createOutput("java-" + protocol);
            copiers.start(output, () -> copy(output, protocol));
        }
        if (withLibrdkafka) {
            start(Librdkafka.installed(), "librdkafka", "classic");
            Optional<Librdkafka> current = Librdkafka.current();
            if (current.isEmpty()) {
                System.err.println("the current librdkafka is skipped: set LIBRDKAFKA_PYTHON");
                return;
            }
            for (String protocol : PROTOCOLS) {
                start(current.get(), "librdkafka-current", protocol);
            }
        }
    }

    private String createOutput(String client) throws IOException, InterruptedException {
        String name = input + "-" + client;
        topics.create(name, 1);
        outputs.add(name);
        return name;
    }

    private void start(Librdkafka library, String name, String protocol)
            throws IOException, InterruptedException {
        String output = createOutput(name + "-" + protocol);
        Path log = logDirectory.resolve(output + ".log");
        processesByLog.put(
                log, library.start("/transform.py", endpoints, log, input, output, protocol));
    }

    private void feed() {
        try (var producer = endpoints.producer(Map.of())) {
            for (long number = 0; source.proceedAfter(PERIOD_NS); number++) {
                var unused = producer.send(new ProducerRecord<>(input, Long.toString(number)));
            }
        }
    }

    private void copy(String output, String protocol) {
        try (var consumer =
                        endpoints.consumer(
                                Map.of(
                                        "group.id",
                                        output,
                                        "group.protocol",
                                        protocol,
                                        "enable.auto.commit",
                                        false,
                                        "auto.offset.reset",
                                        "earliest",
                                        "isolation.level",
                                        "read_committed"));
                var producer =
                        endpoints.producer(
                                Map.of(
                                        "transactional.id",
                                        output + "-writer",
                                        "transaction.timeout.ms",
                                        TRANSACTION_TIMEOUT_MS))) {
            retry(producer::initTransactions);
            consumer.subscribe(List.of(input));
            for (int number = 1; copiers.proceedAfter(0); ) {
                ConsumerRecords<String, String> records = consumer.poll(POLL);
                if (!records.isEmpty()
                        && !transact(
                                consumer, producer, records, output, number++ % ABORT_EVERY != 0)) {
                    retry(producer::abortTransaction);
                    retry(() -> rewind(consumer));
                }
            }
        }
    }

    /** Returns false if the transaction must be aborted, which throws after a fatal error. */
    private boolean transact(
            KafkaConsumer<String, String> consumer,
            KafkaProducer<String, String> producer,
            ConsumerRecords<String, String> records,
            String output,
            boolean commits) {
        producer.beginTransaction();
        try {
            for (var record : records) {
                var unused = producer.send(new ProducerRecord<>(output, record.value()));
            }
            retry(() ->
                    producer.sendOffsetsToTransaction(
                            records.nextOffsets(), consumer.groupMetadata()));
            if (commits) {
                retry(producer::commitTransaction);
            }
            return commits;
        } catch (KafkaException e) {
            return false;
        }
    }

    private static void rewind(KafkaConsumer<String, String> consumer) {
        Set<TopicPartition> assigned = consumer.assignment();
        var committed = consumer.committed(assigned);
        for (TopicPartition partition : assigned) {
            var position = committed.get(partition);
            // A partition that was lost meanwhile resumes at its committed offset.
            if (consumer.assignment().contains(partition)) {
                consumer.seek(partition, position == null ? 0 : position.offset());
            }
        }
    }

    /** A member whose session has expired cannot fetch offsets until its heartbeat notices that. */
    private void retry(Runnable operation) {
        while (true) {
            try {
                operation.run();
                return;
            } catch (TimeoutException | UnknownMemberIdException e) {
                if (!copiers.isActive()) {
                    throw e;
                }
            }
        }
    }

    void endInput() throws InterruptedException {
        source.stopAndJoin();
    }

    /**
     * The offset that each program's group has committed; a group is missing while it is unknown.
     */
    Map<String, Long> committed(Admin admin) {
        requireRunning();
        var options = new ListConsumerGroupOffsetsOptions().timeoutMs(LOOKUP_MS);
        Map<String, Long> offsets = new HashMap<>();
        for (String group : outputs) {
            admin.listConsumerGroupOffsets(group, options)
                    .partitionsToOffsetAndMetadata()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .exceptionally(_ -> Map.of())
                    .join()
                    .values()
                    .forEach(each -> offsets.put(group, each.offset()));
        }
        return offsets;
    }

    List<String> groups() {
        return List.copyOf(outputs);
    }

    private void requireRunning() {
        copiers.requireNoFailure();
        processesByLog.forEach((log, process) -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(
                        "a librdkafka program has exited with status %d: see %s"
                                .formatted(process.exitValue(), log));
            }
        });
    }

    /** Each input must have exactly one committed output. */
    void check(CheckResult result) {
        requireRunning();
        for (String output : outputs) {
            Set<String> missing = new HashSet<>(read(input));
            for (String value : read(output)) {
                if (!missing.remove(value)) {
                    result.add(
                            Violation.DUPLICATED,
                            output + " repeats input " + value,
                            System.nanoTime());
                }
            }
            missing.forEach(value ->
                    result.add(
                            Violation.UNSEEN, output + " lacks input " + value, System.nanoTime()));
        }
    }

    /** After a restore, a program may repeat inputs, but its group must not have skipped any. */
    void checkRestored(CheckResult result) {
        var partition = new TopicPartition(input, 0);
        for (String output : outputs) {
            try (var consumer =
                    endpoints.consumer(Map.of("group.id", output, "enable.auto.commit", false))) {
                var committed = consumer.committed(Set.of(partition)).get(partition);
                List<String> inputs = read(input);
                if (committed == null
                        || committed.offset() > inputs.size()
                        || !new HashSet<>(read(output))
                                .containsAll(inputs.subList(0, (int) committed.offset()))) {
                    result.add(
                            Violation.UNSEEN,
                            "the restored " + output + " lacks inputs before " + committed,
                            System.nanoTime());
                }
            }
        }
    }

    private List<String> read(String topic) {
        var partition = new TopicPartition(topic, 0);
        try (var consumer =
                endpoints.consumer(
                        Map.of(
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest"))) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            List<String> values = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(POLL).forEach(each -> values.add(each.value()));
            }
            return values;
        }
    }

    void stopAndJoin() throws InterruptedException {
        close();
        copiers.stopAndJoin();
    }

    void deleteTopics() throws IOException, InterruptedException {
        stopAndJoin();
        for (String output : outputs) {
            topics.delete(output);
        }
        if (!outputs.isEmpty()) {
            topics.delete(input);
        }
    }

    @Override
    public void close() {
        source.stop();
        copiers.stop();
        processesByLog.values().forEach(Process::destroyForcibly);
    }
}
