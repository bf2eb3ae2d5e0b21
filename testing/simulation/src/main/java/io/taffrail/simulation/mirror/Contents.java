package io.taffrail.simulation.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommandRequest;
import io.taffrail.protocol.wire.QueueCommandResponse;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.simulation.backup.Clients;
import io.taffrail.simulation.backup.Site;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * What a {@code read_committed} consumer finds in a partition, read with Kafka's classes.
 *
 * @param committed the offset of the group, or -1
 * @param queued the start offset of the queue, or -1
 */
record Contents(
        long startOffset,
        long endOffset,
        NavigableMap<Long, Entry> records,
        long committed,
        long queued) {

    /**
     * @param number that of its write
     */
    record Entry(int number, long timestamp, String key, boolean isTombstone) {}

    static Contents of(Site site, PartitionRef partition) {
        Connections sockets = site.connect();
        Run run = site.newRun(1_000);
        var router = new Router(sockets, run);
        router.metadata();
        // First, because retention moves the queue's start together with the log's.
        long queued = router.retry("read the queue", () -> queued(sockets, router, partition));
        var logs = new Logs(router);
        long endOffset = logs.highWatermark(partition);
        NavigableMap<Long, Entry> records = new TreeMap<>();
        long startOffset = logs.fetch(partition, endOffset, -1, 0).startOffset();
        for (long offset = startOffset; offset < endOffset; ) {
            Fetched fetched = logs.fetch(partition, offset, -1, 1 << 20);
            startOffset = Math.max(startOffset, fetched.startOffset());
            offset = Math.max(Math.max(offset, startOffset), read(fetched, records));
        }
        long committed =
                run.retry(
                        "read the group",
                        run.limits().timeoutMs(),
                        () -> committed(site, sockets, partition));
        return new Contents(
                startOffset, endOffset, records.tailMap(startOffset, true), committed, queued);
    }

    private static long queued(Connections sockets, Router router, PartitionRef partition)
            throws IOException {
        Leader leader = router.leaderOf(partition);
        if (leader == null) {
            throw new IOException(partition + " has no leader");
        }
        var command =
                QueueCommand.of(
                        Clients.QUEUE,
                        partition.topicId(),
                        QueueCommand.Action.DESCRIBE,
                        List.of(QueueCommand.Item.of(partition.number())));
        QueueResult result =
                ((QueueCommandResponse)
                                sockets.send(
                                        leader.address(),
                                        new QueueCommandRequest(command),
                                        (short) 0))
                        .results()
                        .getFirst();
        if (result.error() != null && !result.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND)) {
            throw new IOException("the queue is not loaded");
        }
        return result.counts() instanceof QueueCounts counts ? counts.startOffset() : -1;
    }

    /** Those of the offsets that the queue has not finished, or null without a queue. */
    @Nullable List<Long> unfinished(Set<Long> offsets) {
        return queued < 0 ? null : offsets.stream().filter(offset -> offset >= queued).toList();
    }

    private static long read(Fetched fetched, Map<Long, Entry> records) {
        List<Aborted> aborted = new ArrayList<>(fetched.aborted());
        long nextOffset = 0;
        for (var batch : MemoryRecords.readableRecords(fetched.batches()).batches()) {
            batch.ensureValid();
            nextOffset = batch.nextOffset();
            Predicate<Aborted> isOfBatch =
                    each ->
                            each.producerId() == batch.producerId()
                                    && each.firstOffset() <= batch.lastOffset();
            if (batch.isControlBatch()) {
                aborted.removeIf(isOfBatch);
            } else if (!batch.isTransactional() || aborted.stream().noneMatch(isOfBatch)) {
                batch.forEach(record ->
                        records.put(
                                record.offset(),
                                new Entry(
                                        Integer.parseInt(record.headers()[0].key()),
                                        record.timestamp(),
                                        StandardCharsets.UTF_8.decode(record.key()).toString(),
                                        !record.hasValue())));
            }
        }
        return nextOffset;
    }

    private static long committed(Site site, Connections sockets, PartitionRef partition)
            throws IOException {
        var request = new OffsetFetchRequestData().setGroupId(Clients.GROUP).setTopics(null);
        var response = (OffsetFetchResponseData) sockets.send(site.gateway(), request, (short) 7);
        if (response.errorCode() != Errors.NONE.code()) {
            throw new IOException("the coordinator is not ready");
        }
        return response.topics().stream()
                .filter(topic -> topic.name().equals(partition.topic()))
                .flatMap(topic -> topic.partitions().stream())
                .filter(each -> each.partitionIndex() == partition.number())
                .mapToLong(each -> each.committedOffset())
                .findFirst()
                .orElse(-1);
    }

    /** The records from that offset on, without those that compaction may remove. */
    Map<Long, Entry> lasting(long fromOffset, boolean isCompacted) {
        Map<Long, Entry> lasting = new TreeMap<>();
        Set<String> keys = new HashSet<>();
        records.tailMap(fromOffset, true)
                .descendingMap()
                .forEach((offset, entry) -> {
                    if (!isCompacted || (keys.add(entry.key()) && !entry.isTombstone())) {
                        lasting.put(offset, entry);
                    }
                });
        return lasting;
    }
}
