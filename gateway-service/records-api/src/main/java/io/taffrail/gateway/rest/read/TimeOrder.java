package io.taffrail.gateway.rest.read;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.rest.read.TimeMerge.Upcoming;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.ChunkReader;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the records of a page from all partitions by their timestamps, without keeping them. */
final class TimeOrder {

    private static final int FETCH_BYTES_MAX = 64 * 1024;
    private static final int FETCH_BYTES_MIN = 4 * 1024;
    private static final int FETCH_BYTES_TOTAL = 4 * 1024 * 1024;

    /** A page ends after this many bytes without a match. */
    private static final long UNMATCHED_BYTES_MAX = 64L * 1024 * 1024;

    /**
     * The number of records to scan ahead: the total for all partitions, and the minimum per
     * partition.
     */
    private static final int LOOKAHEAD_TOTAL = 500_000;

    private static final int LOOKAHEAD_MIN = 16;

    private final PartitionReader reader;
    private final KnownSchemas schemas;

    private final RequestMemory memory;

    TimeOrder(PartitionReader reader, KnownSchemas schemas, RequestMemory memory) {
        this.schemas = schemas;
        this.reader = reader;

        this.memory = memory;
    }

    /**
     * The records of a page.
     *
     * @param order for each record, its index when the records are read partition by partition
     * @param bytes their stored size
     */
    record Selection(int[] order, long bytes, ResumeToken next) {}

    Selection select(RecordPages.Query query) throws InterruptedException {
        List<TopicPartition> partitions = List.copyOf(query.from().nextOffsets().keySet());
        List<Upcoming> upcoming = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            long position = query.positions().getOrDefault(partition, 0L);
            upcoming.add(new Upcoming(upcoming.size(), position));
        }
        var merge = new TimeMerge(upcoming);
        int fetchBytes =
                Math.clamp(
                        FETCH_BYTES_TOTAL / Math.max(1, partitions.size()),
                        FETCH_BYTES_MIN,
                        FETCH_BYTES_MAX);
        int lookaheadMax =
                Math.min(
                        query.limit(),
                        Math.max(LOOKAHEAD_MIN, LOOKAHEAD_TOTAL / Math.max(1, partitions.size())));
        long unmatchedBytes = 0;
        boolean hasMore = true;
        while (hasMore
                && merge.chosen().size() < query.limit()
                && merge.chosenBytes() < query.bytesMax()) {
            Upcoming wanted = merge.nextToScan();
            if (wanted == null) {
                hasMore = merge.choose();
            } else {
                TopicPartition partition = partitions.get(wanted.partition());
                long bytes = scan(query, partition, wanted, fetchBytes, lookaheadMax);
                unmatchedBytes += wanted.count() == 0 ? bytes : 0;
                hasMore = unmatchedBytes < UNMATCHED_BYTES_MAX;
                merge.requeue(wanted);
            }
        }
        Map<TopicPartition, Long> next = new HashMap<>();
        upcoming.forEach(each -> next.put(partitions.get(each.partition()), each.position()));
        return new Selection(
                order(merge.chosen(), partitions.size()),
                merge.chosenBytes(),
                query.from().at(next));
    }

    private static int[] order(List<Upcoming> chosen, int partitionCount) {
        int[] numbers = new int[partitionCount + 1];
        chosen.forEach(each -> numbers[each.partition() + 1]++);
        for (int i = 1; i < numbers.length; i++) {
            numbers[i] += numbers[i - 1];
        }
        return chosen.stream().mapToInt(each -> numbers[each.partition()]++).toArray();
    }

    /**
     * Scans the offsets and timestamps of the next records.
     *
     * @return the number of bytes fetched
     */
    private long scan(
            RecordPages.Query query,
            TopicPartition partition,
            Upcoming upcoming,
            int fetchBytes,
            int lookaheadMax)
            throws InterruptedException {
        long from = upcoming.nextOffset();
        long end = query.ends().getOrDefault(partition, Long.MAX_VALUE);
        if (from >= end) {
            upcoming.scannedUpTo(from, true);
            return 0;
        }
        try (ReservedMemory heap =
                        memory.reading()
                                .takeInProgress(
                                        RecordPages.HEAP_PER_FETCHED_BYTE * (long) fetchBytes);
                var chunks =
                        new ChunkReader(reader.of(query.isolation()), schemas)
                                .releasing(heap::close)) {
            FetchedChunk chunk =
                    orProblem(chunks.read(partition, from, cursor -> cursor.next(fetchBytes)))
                            .orElse(null);
            if (chunk == null) {
                upcoming.scannedUpTo(from, true);
                return 0;
            }

            heap.adjust(Math.max(heap.bytes(), chunk.heapBytes()));
            BitSet passing =
                    query.filter() == null
                            ? FetchedChunk.run(0, chunk.recordCount())
                            : chunk.matching(query.filter());
            chunk.walk(
                    passing,
                    (_, record) -> {
                        if (record.offset() < end && upcoming.count() < lookaheadMax) {
                            int size =
                                    Math.max(0, record.keyLength())
                                            + Math.max(0, record.valueLength());
                            // Headers may be most of a record.
                            size = record.headerCount() == 0 ? size : record.recordBytes();
                            upcoming.add(record.offset(), record.timestamp(), size);
                            upcoming.scannedUpTo(record.offset() + 1, false);
                        }
                    });
            if (upcoming.count() < lookaheadMax) {
                boolean isLast = chunk.nextOffset() >= end;
                upcoming.scannedUpTo(Math.min(chunk.nextOffset(), end), isLast);
            }
            return chunk.weightBytes();
        } catch (CorruptBatchException e) {
            throw ProxyRecords.corrupt(e);
        }
    }
}
