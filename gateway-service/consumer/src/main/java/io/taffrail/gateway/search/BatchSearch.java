package io.taffrail.gateway.search;

import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.link.Read;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.format.LargeRecordTurn;
import java.nio.ByteBuffer;

/**
 * Finds the matching records of fetched batches. It looks at the bytes of a whole batch first, and
 * at single records only in a batch that may have a match. For one thread at a time.
 */
final class BatchSearch implements AutoCloseable {

    /** A batch that unpacks to more is read record by record. */
    private static final int WHOLE_BYTES_MAX = 1024 * 1024;

    /** Sees a record that matches; the reader stands on it. */
    @FunctionalInterface
    interface Match {

        /**
         * @return whether to go on
         */
        boolean found(BatchReader record) throws CorruptBatchException;
    }

    private RecordMatcher matcher;
    private final LargeRecordTurn turn = new LargeRecordTurn();
    private BatchReader reader = Read.newReader();

    /** Everything before it was searched. */
    private long next;

    BatchSearch(RecordMatcher matcher) {
        this.matcher = matcher;
    }

    /** A matcher decodes the records of one topic, so another topic needs another matcher. */
    void use(RecordMatcher other) {
        matcher = other;
    }

    /**
     * Searches the records from {@code from} up to but without {@code to}.
     *
     * @return the next offset to search: behind the last match when that ended the search, and at
     *     damage when there is some behind the first record
     * @throws CorruptBatchException when nothing was searched before the damage
     */
    long search(ByteBuffer batches, long from, long to, Match match) throws CorruptBatchException {
        var header = new BatchHeader();
        next = from;
        int at = batches.position();
        boolean goesOn = true;
        try (turn) {
            while (goesOn && next < to && header.wrapIfWhole(batches, at)) {
                goesOn = searchBatch(header, batches, at, from, to, match);
                at += header.sizeInBytes();
            }
        } catch (CorruptBatchException e) {
            // The matches before it were passed on, and must not be found again.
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
            while (hasMore && reader.next(turn::takeFor)) {
                if (!isWanted) {
                    isWanted = matcher.isEncoded(reader);
                    if (!isWanted && reader.valueLength() >= 0) {
                        break;
                    }
                }
                long offset = reader.offset();
                hasMore = offset < to;
                if (hasMore && offset >= from && matcher.matches(reader)) {
                    boolean goesOn = match.found(reader);
                    next = offset + 1;
                    if (!goesOn) {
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

    /** Gives back the memory of records that were unpacked. */
    void letGo() {
        reader.close();
        reader = Read.newReader();
    }

    /** Frees the codecs' buffers. */
    @Override
    public void close() {
        reader.close();
    }
}
