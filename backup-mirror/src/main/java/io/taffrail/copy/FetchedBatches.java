package io.taffrail.copy;

import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CommittedBatches;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Verifies the batches of a fetch and finds the committed ones, for a backup or a mirror. */
public final class FetchedBatches {

    private FetchedBatches() {}

    /** Receives each complete batch in order. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * @param header wraps the batch in the buffer, and is valid only during the call
         * @param hasRecords false for an empty or aborted batch and for a transaction marker
         */
        void visit(ByteBuffer buffer, BatchHeader header, boolean hasRecords);
    }

    /** Verifies the batches before the end offset, and returns whether any were compacted. */
    public static boolean checkAndFindCompaction(
            PartitionRef partition, ByteBuffer batches, long offset, long endOffset) {
        var header = new BatchHeader();
        boolean isFound = false;
        long expected = offset;
        for (int at = batches.position();
                (isFound || expected < endOffset) && header.wrapIfComplete(batches, at);
                at += header.sizeInBytes()) {
            if (!header.isCrcValid()) {
                throw new CopyException(
                        "The batch at offset %d of %s is corrupt. Restart its leader, which then verifies and repairs the log.",
                        expected, partition);
            }
            isFound |= header.baseOffset() > expected || header.isCompacted();
            expected = header.nextOffset();
        }
        return isFound;
    }

    /** Visits the batches until one has reached the end offset. Returns their size in bytes. */
    public static int forEach(Logs.Fetched fetched, long offset, long endOffset, Visitor visitor) {
        ByteBuffer batches = CommittedBatches.of(fetched.batches(), fetched.aborted());
        var header = new BatchHeader();
        long next = offset;
        int at = batches.position();
        for (; next < endOffset && header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            visitor.visit(batches, header, header.recordCount() > 0 && !header.isControl());
            next = header.nextOffset();
        }
        return at - batches.position();
    }

    /** Visits the records of one batch of an internal topic. */
    public static void forEachRecord(
            ByteBuffer buffer, BatchHeader header, Consumer<BatchReader> action) {
        try (var reader = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            reader.open(buffer, header.position());
            while (reader.next()) {
                action.accept(reader);
            }
        } catch (CorruptBatchException e) {
            throw new CopyException(
                    "Cannot read the batch at offset %d of an internal topic: %s",
                    header.baseOffset(), String.valueOf(e.getMessage()));
        }
    }
}
