package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.ClientHistory.Reader;
import io.taffrail.faults.WriteOperation.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The workload: the writers and readers of one shared topic and one table, and the violations found
 * in their histories. The runner's thread controls it.
 */
final class RecordedLoad implements AutoCloseable {

    /** Fewer than there are brokers, so that one broker is only a follower. */
    static final int PARTITIONS = 2;

    /** One for each broker, so that a fault of any broker affects a leader. */
    private static final int TABLE_PARTITIONS = 3;

    /** Longer than a Kafka client's request timeout. */
    private static final Duration WRITE_WITHIN = Duration.ofSeconds(45);

    /** Longer than librdkafka's request timeout and a classic group's session timeout together. */
    private static final Duration RESUME_WITHIN = Duration.ofSeconds(120);

    /** Longer than a lock, a group's session timeout and a retry's backoff together. */
    private static final Duration DRAIN_WITHIN = Duration.ofSeconds(90);

    private static final long SLOW_PERIOD_NS_MAX = 1_250_000_000;
    private static final long POLL_NS = 500_000_000;

    /** The checkers need every record, also after the clocks have advanced by months. */
    private static final Map<String, String> KEEP_ALL =
            Map.of("retention.ms", "-1", "segment.ms", Long.toString(Long.MAX_VALUE / 2));

    private final FaultCluster cluster;
    private final Options options;
    private final RecordedTopic topic;
    private final RecordedTopic table;
    private final Clients writers = new Clients();
    private final Clients holders = new Clients();
    private final Readers readers;
    private final HttpLoad http;
    private final Transformers transformers;
    private final CheckResult result = new CheckResult();
    private @Nullable RecordedTopic deferred;
    private @Nullable RecordedTopic scheduled;
    private @Nullable RecordedTopic held;
    private @Nullable HeldReader heldReader;
    private int names;

    /**
     * @param rate records per second of each Kafka producer; the other writers derive their rates
     *     from it
     */
    record Options(Set<Feature> features, int rate) {}

    /** Creates the topics. */
    RecordedLoad(FaultCluster cluster, String name, Options options)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.options = options;
        this.topic = RecordedTopic.create(cluster, name, PARTITIONS, KEEP_ALL);
        // The checker needs every version of a key.
        this.table =
                RecordedTopic.create(
                        cluster,
                        name + "-table",
                        TABLE_PARTITIONS,
                        Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "86400000"));
        this.readers = new Readers(topic, options.features());
        this.transformers = new Transformers(topic.endpoints(), name, cluster.directory());
        this.http = new HttpLoad(topic, table, writers, slowPeriodNs());
    }

    RecordedTopic topic() {
        return topic;
    }

    RecordedTopic table() {
        return table;
    }

    Clients writers() {
        return writers;
    }

    Readers readers() {
        return readers;
    }

    CheckResult result() {
        return result;
    }

    boolean has(Feature feature) {
        return options.features().contains(feature);
    }

    /** Capped, so that a low rate still allows the writes that {@link #checkWritable} requires. */
    private long slowPeriodNs() {
        return Math.min(5 * periodNs(), SLOW_PERIOD_NS_MAX);
    }

    private long periodNs() {
        return 1_000_000_000L / options.rate();
    }

    /**
     * @param ballastKb written to each partition before the writers start
     */
    void start(int ballastKb) throws IOException, InterruptedException {
        if (has(Feature.TRANSFORM)) {
            transformers.start(has(Feature.LIBRDKAFKA));
        }
        readers.start(cluster.webhookUrl());
        if (ballastKb > 0) {
            fill(ballastKb, 1_000);
        } else if (has(Feature.TIERED)) {
            FaultTopicAdmin admin = cluster.topics().withLongTimeouts();
            admin.configure(topic.name(), "local.retention.bytes", "2048");
            admin.configure(topic.name(), "remote.storage.enable", "true");
        }
        produce("idempotent", topic, () -> 1, true, periodNs());
        produce("keyed", topic, topic::partitionCount, true, periodNs());
        produce("plain", topic, () -> 1, false, periodNs());
        writers.start(RestWriter.NAME, () -> new RestWriter(topic).run(writers, 2 * periodNs()));
        if (has(Feature.LIBRDKAFKA_PRODUCER)) {
            var writer = new LibrdkafkaWriter(topic, cluster.directory());
            writers.start(LibrdkafkaWriter.NAME, () -> writer.run(writers, 2 * periodNs()));
        }
        if (has(Feature.DEFERRED_SYNC)) {
            var settings = new HashMap<>(KEEP_ALL);
            settings.put("flush.messages", "50");
            deferred = createTopic("deferred", TABLE_PARTITIONS, settings);
            produce("deferred", deferred, () -> TABLE_PARTITIONS, true, periodNs());
        }
        if (has(Feature.SCHEDULE)) {
            scheduled = createTopic("scheduled", PARTITIONS, KEEP_ALL);
            var writer = new ScheduledWrites(scheduled);
            writers.start(ScheduledWrites.NAME, () -> writer.run(writers, slowPeriodNs()));
        }
        if (has(Feature.HELD)) {
            startHeld();
        }
        if (has(Feature.KEYED)) {
            http.startKeyedWrites();
        }
        if (has(Feature.INBOUND)) {
            http.startDeliveries();
        }
        if (has(Feature.UPLOAD)) {
            writers.start(
                    UploadWriter.NAME, () -> new UploadWriter(topic).run(writers, slowPeriodNs()));
        }
        if (has(Feature.TRANSACTIONS)) {
            http.startTransactions();
            TransactionWriter writer = transactionWriter("kafka");
            writers.start(writer.name(), () -> writer.run(writers, slowPeriodNs()));
        }
        if (has(Feature.TABLE)) {
            http.startUpdates();
            produce("table-producer", table, table::partitionCount, true, slowPeriodNs());
            readers.follow(table, "table-sse", 1, "earliest");
        }
    }

    private void startHeld() throws IOException, InterruptedException {
        String group = topic.name() + "-" + HeldReader.NAME;
        held = createTopic(HeldReader.NAME, PARTITIONS, HeldReader.settings(group));
        var reader = new HeldReader(held, group);
        heldReader = reader;
        produce(HeldReader.NAME, held, () -> PARTITIONS, true, slowPeriodNs());
        holders.start(HeldReader.NAME, () -> reader.run(holders));
    }

    private void produce(
            String name,
            RecordedTopic target,
            IntSupplier partitions,
            boolean isIdempotent,
            long periodNs) {
        writers.start(
                name,
                () ->
                        new KafkaWriter(name, target, partitions, isIdempotent)
                                .run(writers, periodNs));
    }

    private TransactionWriter transactionWriter(String suffix) {
        String name = HttpLoad.TRANSACTION + "-" + suffix;
        topic.history().addAtomicClient(name);
        return new TransactionWriter(name, topic);
    }

    /** Writes that many records to each partition, and waits for the responses. */
    void fill(int records, int paddingBytes) {
        new KafkaWriter("ballast-" + ++names, topic, topic::partitionCount, true)
                .fill(records * topic.partitionCount(), paddingBytes);
    }

    /** Creates a topic for one fault, which must delete it. */
    RecordedTopic createTopic(String purpose, int partitions, Map<String, String> settings)
            throws IOException, InterruptedException {
        return RecordedTopic.create(
                cluster, topic.name() + "-" + purpose + "-" + ++names, partitions, settings);
    }

    /**
     * Waits until every writer has made progress, unless they are paused, and reports those that
     * make none.
     */
    void checkWritable() {
        if (!writers.isActive()) {
            return;
        }
        long startNs = System.nanoTime();
        result.addAll(
                awaitClean(
                        WRITE_WITHIN,
                        found ->
                                RecoveryChecker.checkWritable(
                                        writers.names(),
                                        operations(),
                                        Interval.since(startNs),
                                        found)));
    }

    /**
     * Waits until each program with a group and transactions commits again, and reports those that
     * do not.
     */
    void checkResumed() {
        if (!has(Feature.TRANSFORM)) {
            return;
        }
        long startNs = System.nanoTime();
        List<Map<String, Long>> samples = new ArrayList<>();
        try (var admin = Admin.create(topic.endpoints().kafka(Map.of()))) {
            result.addAll(
                    awaitClean(
                            RESUME_WITHIN,
                            found -> {
                                samples.add(transformers.committed(admin));
                                RecoveryChecker.checkResumed(
                                        transformers.groups(),
                                        samples,
                                        Interval.since(startNs),
                                        found);
                            }));
        }
        System.err.printf(
                "waited %d ms for the commits of %d groups%n",
                (System.nanoTime() - startNs) / 1_000_000, transformers.groups().size());
    }

    void checkKeyedRate(Interval before, Interval during) {
        if (has(Feature.KEYED)) {
            System.err.println(
                    RecoveryChecker.checkRate(HttpLoad.ONCE, operations(), before, during, result));
        }
    }

    void checkReadable() {
        topic.checkReadable(result);
        table.checkReadable(result);
    }

    /**
     * Waits until the selected readers have received the existing records.
     *
     * @return the end offsets of those records
     */
    Map<TopicPartition, Long> awaitReaders(Predicate<Reader> selected) {
        Map<TopicPartition, Long> ends = topic.readLog();
        CheckResult behind =
                awaitClean(DRAIN_WITHIN, found -> checkCaughtUp(topic, selected, found));
        if (!behind.isClean()) {
            throw new IllegalStateException(
                    "a reader did not catch up in %d s (%s): if the machine is saturated, lower --rate"
                            .formatted(
                                    DRAIN_WITHIN.toSeconds(), behind.findings().getFirst().what()));
        }
        return ends;
    }

    private static void checkCaughtUp(
            RecordedTopic topic, Predicate<Reader> selected, CheckResult result) {
        var all = new CheckResult();
        ReaderChecker.check(topic.history(), selected, all);
        all.findings().stream()
                .filter(each -> each.violation() == Violation.UNSEEN)
                .forEach(each -> result.add(each.violation(), each.what(), each.atNs()));
    }

    /** Repeats a check until it passes or the time is up, and returns its last result. */
    private CheckResult awaitClean(Duration within, Consumer<CheckResult> check) {
        long deadlineNs = System.nanoTime() + within.toNanos();
        while (true) {
            writers.requireNoFailure();
            var found = new CheckResult();
            check.accept(found);
            if (found.isClean() || System.nanoTime() - deadlineNs > 0) {
                return found;
            }
            Clients.sleep(POLL_NS);
        }
    }

    /**
     * Stops the writers, lets the readers drain the topics, and checks everything.
     *
     * @param outages the periods in which a gateway may have failed or been unreachable
     * @param lastingAlerts the types of alerts that need not resolve
     */
    void stopAndCheck(List<Interval> outages, Set<String> lastingAlerts)
            throws InterruptedException {
        transformers.endInput();
        readers.drain();
        writers.stopAndJoin();
        result.addAll(awaitClean(DRAIN_WITHIN, transformers::check));
        if (heldReader != null) {
            result.addAll(awaitClean(DRAIN_WITHIN, heldReader::check));
        }
        if (scheduled != null) {
            result.addAll(awaitClean(DRAIN_WITHIN, new ScheduledWrites(scheduled)::checkDrained));
            scheduled.readLog();
            ScheduledWrites.check(
                    scheduled.history().operations(), scheduled.history().log(), result);
        }
        // Waits for open transactions, so that the next write is the last entry of each partition.
        topic.readLog();
        if (has(Feature.TRAILING_MARKER)) {
            transactionWriter("last").commitOne();
        } else {
            fill(1, 0);
        }
        List<RecordedTopic> topics = List.of(topic, table);
        topics.forEach(RecordedTopic::readLog);
        CheckResult pending =
                awaitClean(
                        DRAIN_WITHIN,
                        found -> {
                            topics.forEach(each -> checkCaughtUp(each, _ -> true, found));
                            readers.checkIdle(lastingAlerts, found);
                        });
        if (!pending.isClean()) {
            readers.checkIdle(lastingAlerts, result);
        }
        // Before the readers stop, because a disconnect would excuse missing records.
        for (RecordedTopic each : topics) {
            result.addAll(Checker.check(each.history()));
            RecoveryChecker.checkConnections(each.history().disconnects(), outages, result);
        }
        TableChecker.check(table.history(), http.lookups(), result);
        readers.stop();
        holders.stopAndJoin();
    }

    private List<WriteOperation> operations() {
        return Stream.of(
                        Stream.of(topic, table),
                        Stream.ofNullable(deferred),
                        Stream.ofNullable(held),
                        Stream.ofNullable(scheduled))
                .flatMap(each -> each)
                .flatMap(each -> each.history().operations().stream())
                .toList();
    }

    /** The number of records of each writer by outcome, and of each reader. */
    String summary() {
        Map<String, Map<Outcome, Long>> written =
                operations().stream()
                        .collect(
                                Collectors.groupingBy(
                                        WriteOperation::client,
                                        TreeMap::new,
                                        Collectors.groupingBy(
                                                WriteOperation::outcome, Collectors.counting())));
        Map<String, Integer> read = new TreeMap<>();
        topic.history().byReader().forEach((reader, records) -> read.put(reader, records.size()));
        return "written %s, read %s".formatted(written, read);
    }

    void writeHistories() throws IOException {
        for (RecordedTopic each : List.of(topic, table)) {
            each.history().write(cluster.directory().resolve(each.name() + ".history"));
        }
    }

    void deleteTopics() throws IOException, InterruptedException {
        topic.delete();
        table.delete();
        if (deferred != null) {
            deferred.delete();
        }
        if (scheduled != null) {
            scheduled.delete();
        }
        if (held != null) {
            held.delete();
        }
        transformers.deleteTopics();
    }

    /** Clients that still ran would create their topics in the empty cluster. */
    void restoreAndCheck(Backups backups) throws IOException, InterruptedException {
        transformers.stopAndJoin();
        backups.restoreAndCheck(topic, result);
        transformers.checkRestored(result);
    }

    /** Returns without waiting for the clients, since the cluster may not recover. */
    @Override
    public void close() {
        writers.stop();
        holders.stop();
        readers.close();
        transformers.close();
    }
}
