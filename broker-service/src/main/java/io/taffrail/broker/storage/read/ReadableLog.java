package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.kernel.disk.ReadableFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of a partition at one moment, for readers on any thread. */
public interface ReadableLog {
    /**
     * @param toOffset the list is complete for the records before this offset
     */
    record Aborted(List<AbortedTransaction> transactions, long toOffset) {}

    /** The first offset that may be read. */
    long logStartOffset();

    /** The offset that the next record will get. */
    long endOffset();

    /**
     * Locates the batches from an offset on.
     *
     * @param upToOffset the high watermark or last stable offset; no batch that reaches it is
     *     returned
     * @param minOneBatch return the first batch even if it exceeds {@code maxBytes}
     * @throws DamagedLogException if the data is corrupt
     */
    ReadResult read(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException;

    /**
     * Like {@link #read}, but skips leading batches that compaction has emptied, unless there is
     * nothing else to read.
     */
    ReadResult readRecords(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException;

    /** Tells the log that a reader of {@link #read} has come to that position of its file. */
    default void onReached(ReadableFile file, long position) {}

    /**
     * The aborted transactions with records in a result of {@link #read}, and possibly some with
     * records shortly after it.
     *
     * @param upToOffset the limit of the read: the last stable offset
     */
    List<AbortedTransaction> abortedIn(LogSlice slice, long upToOffset) throws IOException;

    /** The aborted transactions with records from the offset on, as far as is convenient. */
    Aborted abortedFrom(long fromOffset, long toOffsetMax) throws IOException;

    /** The first record with at least that timestamp, or null if all are older. */
    @Nullable TimestampOffset lookupByTimestamp(long timestamp) throws IOException;

    /** The first record with the largest timestamp, or null if no record has a timestamp. */
    @Nullable TimestampOffset maxTimestamp() throws IOException;
}
