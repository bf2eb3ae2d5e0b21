package io.taffrail.simulation.backup;

import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCommandRequest;
import io.taffrail.protocol.wire.QueueCommandResponse;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.simulation.backup.Ledger.Mark;
import io.taffrail.simulation.backup.Ledger.Write;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * The applications and the operator of a cluster. Batches are built and read by Kafka's classes.
 */
public final class Clients {

    public static final String EVENTS = "events";
    static final String TABLE = "table";

    /** The positions of a source, as in Kafka Connect. */
    static final String OFFSETS = "offsets";

    /** Its consumer purges it, as in Kafka Streams. */
    public static final String REPARTITION = "repartition";

    public static final List<String> TOPICS = List.of(EVENTS, TABLE, OFFSETS, REPARTITION);

    public static final String GROUP = "group";
    public static final String QUEUE = "queue";
    private static final String TRANSACTIONAL_ID = "transactions";
    private static final int KEYS = 12;

    private final Site site;
    private final Ledger ledger;
    private final Random random;
    private final Connections connections;
    private final Router router;
    private final List<Write> backlog = new ArrayList<>();
    private @Nullable Write lastAcknowledged;

    public Clients(Site site, Ledger ledger, Random random) {
        this.site = site;
        this.ledger = ledger;
        this.random = random;
        this.connections = site.connect();
        this.router = new Router(connections, site.newRun(1_000));
    }

    public static boolean isCompacted(String topic) {
        return topic.equals(TABLE) || topic.equals(OFFSETS);
    }

    public void createTopic(String name) {
        Map<String, String> settings =
                new TreeMap<>(Map.of("min.insync.replicas", "2", "segment.ms", "300"));
        settings.putAll(
                isCompacted(name)
                        ? Map.of(
                                "cleanup.policy",
                                "compact",
                                "min.cleanable.dirty.ratio",
                                "0.01",
                                "delete.retention.ms",
                                Integer.toString(300 + random.nextInt(2_000)))
                        : Map.of(
                                "retention.ms",
                                name.equals(REPARTITION) || random.nextBoolean() ? "-1" : "3000"));
        while (site.image().topic(name) == null) {
            attempt(() -> {
                router.metadata();
                new Administration(router)
                        .createTopic(name, 1 + random.nextInt(2), 3, settings, false);
            });
        }
    }

    public void recreateTopic() {
        String name = random.nextBoolean() ? EVENTS : TABLE;
        while (site.image().topic(name) instanceof TopicImage topic) {
            site.world.controllers().propose(new DeleteTopic(topic.id()), _ -> {});
            site.sleeper.sleep(100);
        }
        createTopic(name);
    }

    public void erase() {
        attempt(() -> {
            if (router.metadata().image().topic(random.nextBoolean() ? EVENTS : TABLE)
                    instanceof TopicImage topic) {
                var erasure =
                        KeyErasure.of(
                                router,
                                topic,
                                "key-" + random.nextInt(KEYS),
                                new UUID(0, random.nextLong()));
                ledger.onErasing(erasure);
                erasure.start(router);
            }
        });
    }

    private interface Step {
        void run() throws IOException;
    }

    private boolean attempt(Step step) {
        try {
            step.run();
            return true;
        } catch (IOException | CopyException | Router.TopicDeleted e) {
            site.sleeper.sleep(50);
            return false;
        }
    }

    /** Writes a record, and sometimes moves a position past an earlier one. */
    public void write() {
        attempt(() -> lastAcknowledged = send(next()));
        Write read = lastAcknowledged;
        if (read != null && random.nextInt(6) == 0) {
            Mark mark =
                    random.nextInt(12) == 0 && read.partition.topic().equals(EVENTS)
                            ? Mark.LOG_START
                            : random.nextBoolean() ? Mark.GROUP : Mark.QUEUE;
            movePast(mark, read);
        }
    }

    /** Writes a row, and then the position after it. */
    public void importRow() {
        attempt(() -> {
            Write row = send(next());
            Write position = next(OFFSETS, false);
            position.covered.add(row);
            send(position);
        });
    }

    /** Adds to a backlog, and sometimes commits and purges its older part. */
    public void process() {
        attempt(() -> backlog.add(send(next(REPARTITION, false))));
        if (backlog.size() > 2 && random.nextInt(4) == 0) {
            List<Write> processed = backlog.subList(0, 1 + random.nextInt(backlog.size()));
            Write last = processed.getLast();
            processed.clear();
            if (movePast(Mark.GROUP, last)) {
                movePast(Mark.LOG_START, last);
            }
        }
    }

    private Write send(Write write) throws IOException {
        write.onCommitting();
        produce(write, MemoryRecords.withRecords(Compression.NONE, recordOf(write)), null);
        write.onAcknowledged(site.clock.nanoTime());
        return write;
    }

    private boolean movePast(Mark mark, Write read) {
        long offset = read.offset() + 1;
        boolean isMoved = attempt(() -> move(mark, read.partition, offset));
        ledger.onMoved(
                mark, read.partition, offset, isMoved ? site.clock.nanoTime() : Ledger.NEVER);
        return isMoved;
    }

    private void move(Mark mark, PartitionRef partition, long offset) throws IOException {
        if (router.metadata().image().topic(partition.topicId()) == null) {
            throw new IOException("the topic is gone");
        }
        switch (mark) {
            case LOG_START -> new Logs(router).deleteBefore(partition, offset);
            case GROUP -> require(router.retry("commit", () -> commit(partition, offset)));
            case QUEUE -> require(queue(partition, Action.RESET, offset).error() == null);
        }
    }

    /**
     * Names the topic by its ID, so that a late commit does not apply to a recreated topic.
     *
     * @return false if the topic is gone
     */
    private boolean commit(PartitionRef partition, long offset) throws IOException {
        var position =
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition.number())
                        .setCommittedOffset(offset);
        var topic =
                new OffsetCommitRequestTopic()
                        .setTopicId(WireIds.wire(partition.topicId()))
                        .setPartitions(List.of(position));
        var request = new OffsetCommitRequestData().setGroupId(GROUP).setTopics(List.of(topic));
        short error =
                ((OffsetCommitResponseData) connections.send(site.gateway(), request, (short) 10))
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode();
        require(error == 0 || site.image().topic(partition.topicId()) == null);
        return error == 0;
    }

    private QueueResult queue(PartitionRef partition, Action action, long offset)
            throws IOException {
        var command =
                QueueCommand.of(
                        QUEUE,
                        partition.topicId(),
                        action,
                        List.of(new Item(partition.number(), offset, 0)));
        return ((QueueCommandResponse)
                        connections.send(
                                leaderOf(partition), new QueueCommandRequest(command), (short) 0))
                .results()
                .getFirst();
    }

    /** One transaction of a new producer, which aborts that of its predecessor. */
    public void transact() {
        attempt(() -> {
            var init =
                    new InitProducerIdRequestData()
                            .setTransactionalId(TRANSACTIONAL_ID)
                            .setTransactionTimeoutMs(3_000);
            var producer =
                    (InitProducerIdResponseData) connections.send(site.gateway(), init, (short) 5);
            require(producer.errorCode() == 0);
            List<Write> writes = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                // A position can be appended before the rows of its transaction.
                Write write =
                        writes.isEmpty() && random.nextBoolean() ? next(OFFSETS, false) : next();
                if (!writes.isEmpty() && writes.getFirst().partition.topic().equals(OFFSETS)) {
                    writes.getFirst().covered.add(write);
                }
                int sequence =
                        (int)
                                writes.stream()
                                        .filter(each -> each.partition.equals(write.partition))
                                        .count();
                produce(
                        write,
                        MemoryRecords.withTransactionalRecords(
                                Compression.NONE,
                                producer.producerId(),
                                producer.producerEpoch(),
                                sequence,
                                recordOf(write)),
                        TRANSACTIONAL_ID);
                writes.add(write);
                site.sleeper.sleep(random.nextInt(300));
            }
            if (random.nextInt(3) > 0) {
                writes.forEach(Write::onCommitting);
                var end =
                        new EndTxnRequestData()
                                .setTransactionalId(TRANSACTIONAL_ID)
                                .setProducerId(producer.producerId())
                                .setProducerEpoch(producer.producerEpoch())
                                .setCommitted(true);
                require(
                        ((EndTxnResponseData) connections.send(site.gateway(), end, (short) 5))
                                        .errorCode()
                                == 0);
                writes.forEach(each -> each.onAcknowledged(site.clock.nanoTime()));
            }
        });
    }

    private Write next() throws IOException {
        return next(random.nextBoolean() ? EVENTS : TABLE, random.nextInt(4) == 0);
    }

    private Write next(String name, boolean isTombstone) throws IOException {
        TopicImage topic = site.image().topic(name);
        require(topic != null);
        List<PartitionRef> partitions = PartitionRef.allOf(Objects.requireNonNull(topic));
        // Some keys are rarely written, so that an old value stays the latest.
        return ledger.begin(
                partitions.get(random.nextInt(partitions.size())),
                "key-" + random.nextInt(random.nextInt(4) == 0 ? 4 * KEYS : KEYS),
                isTombstone);
    }

    private SimpleRecord recordOf(Write write) {
        Header[] headers = {new RecordHeader(Integer.toString(write.number), null)};
        return new SimpleRecord(
                site.clock.nowMs(),
                write.key.getBytes(StandardCharsets.UTF_8),
                write.isTombstone ? null : new byte[10],
                headers);
    }

    private void produce(Write write, MemoryRecords records, @Nullable String transactionalId)
            throws IOException {
        var request =
                new ProduceRequestData()
                        .setAcks((short) -1)
                        .setTimeoutMs(1_500)
                        .setTransactionalId(transactionalId);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setTopicId(WireIds.wire(write.partition.topicId()))
                                .setPartitionData(
                                        List.of(
                                                new PartitionProduceData()
                                                        .setIndex(write.partition.number())
                                                        .setRecords(records))));
        var result =
                ((ProduceResponseData)
                                connections.send(leaderOf(write.partition), request, (short) 13))
                        .responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst();
        require(result.errorCode() == 0);
        write.onAppended(result.baseOffset());
    }

    private NodeAddress leaderOf(PartitionRef partition) throws IOException {
        PartitionImage image = site.image().partition(partition.topicId(), partition.number());
        require(image != null && image.hasLeader());
        return site.world.broker(Objects.requireNonNull(image).leader()).address();
    }

    private static void require(boolean isSuccessful) throws IOException {
        if (!isSuccessful) {
            throw new IOException("the request failed");
        }
    }

    /** Reads a partition as a consumer without isolation does, and its positions. */
    Ledger.Restored read(PartitionRef partition) {
        router.metadata();
        var logs = new Logs(router);
        long endOffset =
                Objects.requireNonNull(
                        logs.offsets(List.of(partition), Logs.LATEST).get(partition));
        long startOffset =
                Objects.requireNonNull(
                        logs.offsets(List.of(partition), Logs.EARLIEST).get(partition));
        SortedMap<Long, Integer> records = new TreeMap<>();
        for (long offset = startOffset; offset < endOffset; ) {
            for (var batch :
                    MemoryRecords.readableRecords(
                                    logs.fetch(partition, offset, -1, 1 << 16).batches())
                            .batches()) {
                batch.ensureValid();
                batch.forEach(record ->
                        records.put(record.offset(), Integer.parseInt(record.headers()[0].key())));
                offset = batch.nextOffset();
            }
        }
        Map<Mark, Long> marks = new EnumMap<>(Map.of(Mark.LOG_START, startOffset));
        while (!attempt(() -> readPositions(partition, marks))) {
            marks.remove(Mark.GROUP);
        }
        return new Ledger.Restored(new TreeMap<>(records.tailMap(startOffset)), endOffset, marks);
    }

    private void readPositions(PartitionRef partition, Map<Mark, Long> marks) throws IOException {
        var request =
                new OffsetFetchRequestData()
                        .setGroups(
                                List.of(
                                        new OffsetFetchRequestGroup()
                                                .setGroupId(GROUP)
                                                .setTopics(null)));
        var group =
                ((OffsetFetchResponseData) connections.send(site.gateway(), request, (short) 8))
                        .groups()
                        .getFirst();
        require(group.errorCode() == 0);
        group.topics().stream()
                .filter(topic -> topic.name().equals(partition.topic()))
                .flatMap(topic -> topic.partitions().stream())
                .filter(each -> each.partitionIndex() == partition.number())
                .forEach(each -> marks.put(Mark.GROUP, each.committedOffset()));
        QueueResult queue = queue(partition, Action.DESCRIBE, -1);
        QueueCounts counts = queue.counts();
        require(counts != null || queue.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND));
        if (counts != null) {
            marks.put(Mark.QUEUE, counts.startOffset());
        }
    }
}
