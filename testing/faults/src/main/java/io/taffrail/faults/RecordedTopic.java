package io.taffrail.faults;

import static java.util.Objects.requireNonNull;

import io.taffrail.faults.ClientHistory.Purge;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** A topic and the history of its clients. Only the runner's thread changes the topic. */
final class RecordedTopic {

    /** Longer than the timeout of a transaction whose gateway was killed. */
    private static final Duration READ_WITHIN = Duration.ofMinutes(2);

    private final FaultCluster cluster;
    private final String name;
    private final ClientHistory history = new ClientHistory();
    private volatile int partitions;

    private RecordedTopic(FaultCluster cluster, String name, int partitions) {
        this.cluster = cluster;
        this.name = name;
        this.partitions = partitions;
    }

    static RecordedTopic create(
            FaultCluster cluster, String name, int partitions, Map<String, String> settings)
            throws IOException, InterruptedException {
        cluster.topics().withLongTimeouts().create(name, partitions, settings);
        cluster.topics().awaitInSync(name);
        return new RecordedTopic(cluster, name, partitions);
    }

    String name() {
        return name;
    }

    ClientHistory history() {
        return history;
    }

    Endpoints endpoints() {
        return cluster.endpoints();
    }

    int partitionCount() {
        return partitions;
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, partitions)
                .mapToObj(each -> new TopicPartition(name, each))
                .toList();
    }

    void addPartition() throws IOException, InterruptedException {
        int count = partitions + 1;
        cluster.topics().withLongTimeouts().grow(name, count);
        partitions = count;
    }

    /** Deletes the records before these offsets, which {@link #readLog} must have returned. */
    void purge(Map<TopicPartition, Long> offsets) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        cluster.topics().withLongTimeouts().purge(offsets);
        offsets.forEach((partition, offset) ->
                history.add(new Purge(partition.partition(), offset, Interval.since(startNs))));
    }

    /**
     * Reads the log into the history, once its open transactions have ended.
     *
     * @return the end offsets
     */
    Map<TopicPartition, Long> readLog() {
        Endpoints at = endpoints();
        Map<TopicPartition, Long> ends = endOffsets(at);
        history.replaceLog(
                ClientHistory.FINAL, read(at, ClientHistory.FINAL, "read_committed", ends));
        history.replaceLog(
                ClientHistory.STORED, read(at, ClientHistory.STORED, "read_uncommitted", ends));
        return ends;
    }

    /**
     * Checks that every record acknowledged so far can be read, even behind an open transaction.
     */
    void checkReadable(CheckResult result) {
        long startNs = System.nanoTime();
        Checker.checkReadable(history, startNs, readStored(), result);
    }

    /** All records, including those of open and aborted transactions. */
    List<ReadRecord> readStored() {
        return readStored(endpoints());
    }

    /** As above, in any cluster that has the topic. */
    List<ReadRecord> readStored(Endpoints at) {
        return read(at, ClientHistory.STORED, "read_uncommitted", endOffsets(at));
    }

    boolean hasDeletedRecords() {
        return startOffsets().values().stream().allMatch(offset -> offset > 0);
    }

    Map<TopicPartition, Long> startOffsets() {
        try (var consumer = endpoints().consumer(Map.of())) {
            return consumer.beginningOffsets(partitions());
        }
    }

    private Map<TopicPartition, Long> endOffsets(Endpoints at) {
        try (var consumer = at.consumer(Map.of())) {
            return consumer.endOffsets(partitions());
        }
    }

    private List<ReadRecord> read(
            Endpoints at, String reader, String isolation, Map<TopicPartition, Long> ends) {
        long deadlineNs = System.nanoTime() + READ_WITHIN.toNanos();
        List<ReadRecord> records = new ArrayList<>();
        try (var consumer =
                at.consumer(
                        Map.of(
                                "isolation.level",
                                isolation,
                                "auto.offset.reset",
                                "earliest",
                                "fetch.max.wait.ms",
                                50))) {
            consumer.assign(ends.keySet());
            ends.forEach((partition, end) -> {
                while (consumer.position(partition) < end) {
                    if (System.nanoTime() - deadlineNs > 0) {
                        throw new IllegalStateException(
                                partition
                                        + " cannot be read beyond offset "
                                        + consumer.position(partition));
                    }
                    consumer.poll(KafkaReader.POLL)
                            .forEach(each -> records.add(ReadRecord.of(reader, each)));
                }
            });
        }
        records.removeIf(each ->
                each.offset()
                        >= requireNonNull(ends.get(new TopicPartition(name, each.partition()))));
        return records;
    }

    void delete() throws IOException, InterruptedException {
        cluster.topics().withLongTimeouts().delete(name);
    }
}
