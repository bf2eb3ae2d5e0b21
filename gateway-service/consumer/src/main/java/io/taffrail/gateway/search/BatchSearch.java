package io.taffrail.gateway.search;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.format.LargeRecordLock;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/**
 * Finds the matching records in fetched batches. It scans the bytes of a whole batch first, and
 * tests individual records only if those may have a match, or if a record has a schema. Not
 * thread-safe.
 */
final class BatchSearch implements AutoCloseable {

    /** A batch that decompresses to more than this is read record by record. */
    private static final int WHOLE_BYTES_MAX = 1024 * 1024;

    /** Receives a reader that is positioned on a matching record. */
    @FunctionalInterface
    interface Match {

        /**
         * @return whether to continue
         */
        boolean found(BatchReader record) throws CorruptBatchException;
    }

    private RecordMatcher matcher;
    private LongConsumer onRecord = _ -> {};
    private final LargeRecordLock turn = new LargeRecordLock();
    private BatchReader reader = Read.newReader();

    /** Everything before this offset has been searched. */
    private long next;

    BatchSearch(RecordMatcher matcher) {
        this.matcher = matcher;
    }

    /** A matcher decodes the records of one topic, so another topic needs another matcher. */
    void use(RecordMatcher other) {
        matcher = other;
    }

    /** The listener gets the offset of every record, whether or not it matches. */
    void observe(LongConsumer listener) {
        onRecord = listener;
    }

    /**
     * Searches the records from {@code from} to {@code to}, exclusive.
     *
     * @return the next offset to search: after the last match if that ended the search, or at a
     *     corrupt batch that follows the first record
     * @throws CorruptBatchException if nothing was searched before the corrupt batch
     */
    long search(ByteBuffer batches, long from, long to, Match match) throws CorruptBatchException {
        var header = new BatchHeader();
        next = from;
        int at = batches.position();
        boolean continues = true;
        try (turn) {
            while (continues && next < to && header.wrapIfComplete(batches, at)) {
                continues = searchBatch(header, batches, at, from, to, match);
                at += header.sizeInBytes();
            }
        } catch (CorruptBatchException e) {
            // The earlier matches were already reported, and must not be found again.
            if (next == from) {
                throw e;
            }
        }
        return Math.min(next, to);
    }

    /**
     * @return false when a match ended the search
     */
    private boolean searchBatch(
            BatchHeader header, ByteBuffer batches, int at, long from, long to, Match match)
            throws CorruptBatchException {
        if (!header.isCrcValid()) {
            throw new CorruptBatchException(header + " does not match its checksum");
        }
        if (!header.isControl() && header.lastOffset() >= from) {
            reader.open(batches, at);
            boolean isWanted = mayMatch();
            boolean hasMore = true;
            while (hasMore && reader.next(turn::acquireFor)) {
                // The bytes of a record with a schema do not show whether it matches.
                isWanted = isWanted || matcher.isEncoded(reader);
                long offset = reader.offset();
                onRecord.accept(offset);
                hasMore = offset < to;
                if (isWanted && hasMore && offset >= from && matcher.matches(reader)) {
                    boolean continues = match.found(reader);
                    next = offset + 1;
                    if (!continues) {
                        return false;
                    }
                }
            }
        }
        next = Math.max(next, header.nextOffset());
        return true;
    }

    private boolean mayMatch() throws CorruptBatchException {
        ByteBuffer records = reader.rest(WHOLE_BYTES_MAX);
        if (records == null || !records.hasArray()) {
            return true;
        }
        int start = records.arrayOffset() + records.position();
        return matcher.mayMatch(records.array(), start, start + records.remaining());
    }

    /** Releases the memory of decompressed records. */
    void releaseMemory() {
        reader.close();
        reader = Read.newReader();
    }

    /** Frees the codecs' buffers. */
    @Override
    public void close() {
        reader.close();
    }
}
