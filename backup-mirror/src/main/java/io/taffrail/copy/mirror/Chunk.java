package io.taffrail.copy.mirror;

import io.taffrail.copy.FetchedBatches;
import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.PartitionRef;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The committed contents of a log from one offset to another, as one fetch returned them.
 *
 * @param batches including the empty ones. The first can start before the offset of the fetch
 * @param isCompacted whether compaction has removed records from this range
 */
record Chunk(List<Batch> batches, long endOffset, boolean isCompacted, int sizeBytes) {

    /**
     * @param crc 0 if compaction has rewritten the batch
     * @param records null if it has no committed records
     */
    record Batch(
            long baseOffset, long endOffset, int epoch, int crc, @Nullable ByteBuffer records) {}

    static Chunk of(PartitionRef partition, Fetched fetched, long offset) {
        Fetched current =
                fetched.with(false, Rebatching.withoutOldFormats(partition, fetched.batches()));
        boolean isCompacted =
                FetchedBatches.checkAndFindCompaction(
                        partition, current.batches(), offset, Long.MAX_VALUE);
        List<Batch> batches = new ArrayList<>();
        int bytes =
                FetchedBatches.forEach(
                        current,
                        offset,
                        Long.MAX_VALUE,
                        (buffer, header, hasRecords) ->
                                batches.add(
                                        new Batch(
                                                header.baseOffset(),
                                                header.nextOffset(),
                                                header.partitionLeaderEpoch(),
                                                header.isCompacted() ? 0 : header.crc(),
                                                hasRecords
                                                        ? buffer.slice(
                                                                header.position(),
                                                                header.sizeInBytes())
                                                        : null)));
        long endOffset =
                batches.isEmpty() ? offset : Math.max(offset, batches.getLast().endOffset());
        return new Chunk(batches, endOffset, isCompacted, bytes);
    }

    /** Compaction has removed all records before that offset. */
    static Chunk emptyUpTo(long endOffset) {
        return new Chunk(List.of(), endOffset, true, 0);
    }

    /** The part that starts at the fetch's offset, and has the batches before the limit. */
    Chunk before(long offset, long limitOffset) {
        if (endOffset <= limitOffset) {
            return this;
        }
        List<Batch> kept =
                batches.stream().filter(each -> each.baseOffset() < limitOffset).toList();
        return new Chunk(
                kept,
                kept.isEmpty() ? offset : Math.max(offset, kept.getLast().endOffset()),
                isCompacted,
                sizeBytes);
    }

    /** The batches that have committed records. */
    Stream<ByteBuffer> records() {
        return batches.stream().flatMap(each -> Stream.ofNullable(each.records()));
    }

    @Nullable Batch containing(long offset) {
        for (Batch batch : batches.reversed()) {
            if (batch.baseOffset() <= offset) {
                return offset < batch.endOffset() ? batch : null;
            }
        }
        return null;
    }

    /** Whether a record that it lacks at that offset can have been removed. */
    boolean isRewrittenAt(long offset) {
        return isCompacted && !(containing(offset) instanceof Batch batch && batch.crc() != 0);
    }

    /** Continues the log with the part of this chunk that it lacks. */
    void addTo(RestoredBatches log) {
        for (Batch batch : batches) {
            ByteBuffer records = batch.records();
            if (records != null && batch.endOffset() > log.nextOffset()) {
                log.add(
                        batch.baseOffset() < log.nextOffset()
                                ? Rebatching.from(log.nextOffset(), records)
                                : records);
            }
        }
        log.fillTo(endOffset);
    }
}
