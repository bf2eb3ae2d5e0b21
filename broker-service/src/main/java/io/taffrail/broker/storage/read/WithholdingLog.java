package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.protocol.records.EndedTransactions.Aborted;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A log whose batches before an offset cannot be read until it has caught up with an erasure. */
public record WithholdingLog(LogView log, long withheldEndOffset) implements ReadableLog {

    @Override
    public long logStartOffset() {
        return log.logStartOffset();
    }

    @Override
    public long endOffset() {
        return log.endOffset();
    }

    @Override
    public ReadResult read(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        return checked(log.read(startOffset, maxBytes, upToOffset, minOneBatch));
    }

    @Override
    public ReadResult readRecords(
            long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        return checked(log.readRecords(startOffset, maxBytes, upToOffset, minOneBatch));
    }

    private ReadResult checked(ReadResult result) throws ErasurePendingException {
        if (result instanceof LogSlice slice
                && !slice.isEmpty()
                && slice.firstBatchBaseOffset() < withheldEndOffset) {
            throw new ErasurePendingException(withheldEndOffset);
        }
        return result;
    }

    @Override
    public List<AbortedTransaction> abortedIn(LogSlice slice, long upToOffset) throws IOException {
        return log.abortedIn(slice, upToOffset);
    }

    @Override
    public Aborted abortedFrom(long fromOffset, long toOffsetMax) throws IOException {
        return log.abortedFrom(fromOffset, toOffsetMax);
    }

    @Override
    public @Nullable TimestampOffset lookupByTimestamp(long timestamp) throws IOException {
        return log.lookupByTimestamp(timestamp);
    }

    @Override
    public @Nullable TimestampOffset maxTimestamp() throws IOException {
        return log.maxTimestamp();
    }
}
