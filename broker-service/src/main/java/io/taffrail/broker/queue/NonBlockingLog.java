package io.taffrail.broker.queue;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReader;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.metadata.StateTopics;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log whose reads throw a {@link ColdReadException} instead of waiting for the disk.
 *
 * @param local the part of the log that is on this broker
 * @param wake runs on any thread when such a read can be repeated
 * @param isForCounts its reads are small and take no turns, because settlements wait behind them
 */
record NonBlockingLog(
        PartitionId id, ReadableLog log, LogView local, Runnable wake, boolean isForCounts)
        implements ReadableLog {
    private static final int COUNTED_BYTES_MAX = 16 << 10;

    NonBlockingLog(PartitionId id, ReadableLog log, LogView local, Runnable wake) {
        this(id, log, local, wake, false);
    }

    private enum Kind {
        BATCHES,
        RECORDS,
        ABORTED,
        TIME
    }

    private record Load(PartitionId id, Kind kind, long from, boolean isForCounts) {}

    private <T extends @Nullable Object> T attempt(Kind kind, long from, DiskWork<T> read)
            throws IOException {
        DiskActivity activity =
                isForCounts || StateTopics.contains(id.topic())
                        ? DiskActivity.TAIL_READ
                        : kind == Kind.TIME ? DiskActivity.READ : local.activityAt(from);
        return local.coldReads()
                .attempt(
                        new ColdReader.OfTopic(id.topic()),
                        new Load(id, kind, from, isForCounts),
                        activity,
                        read,
                        read,
                        wake);
    }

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
        return attempt(
                Kind.BATCHES,
                startOffset,
                () ->
                        log.read(
                                startOffset,
                                isForCounts ? Math.min(maxBytes, COUNTED_BYTES_MAX) : maxBytes,
                                upToOffset,
                                minOneBatch));
    }

    @Override
    public ReadResult readRecords(
            long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        return attempt(
                Kind.RECORDS,
                startOffset,
                () -> log.readRecords(startOffset, maxBytes, upToOffset, minOneBatch));
    }

    @Override
    public void onReached(ReadableFile file, long position) {
        log.onReached(file, position);
    }

    @Override
    public List<AbortedTransaction> abortedIn(ReadResult.LogSlice slice, long upToOffset)
            throws IOException {
        return attempt(
                Kind.ABORTED, slice.firstBatchBaseOffset(), () -> log.abortedIn(slice, upToOffset));
    }

    @Override
    public Aborted abortedFrom(long fromOffset, long toOffsetMax) throws IOException {
        return attempt(Kind.ABORTED, fromOffset, () -> log.abortedFrom(fromOffset, toOffsetMax));
    }

    @Override
    public @Nullable TimestampOffset lookupByTimestamp(long timestamp) throws IOException {
        return this.<@Nullable TimestampOffset>attempt(
                Kind.TIME, timestamp, () -> log.lookupByTimestamp(timestamp));
    }

    @Override
    public @Nullable TimestampOffset maxTimestamp() throws IOException {
        return this.<@Nullable TimestampOffset>attempt(Kind.TIME, -1, log::maxTimestamp);
    }

    /** Like {@link #lookupByTimestamp}, but it downloads no records. */
    @Nullable TimestampOffset estimateByTimestamp(long timestamp) throws IOException {
        return this.<@Nullable TimestampOffset>attempt(
                Kind.TIME,
                timestamp,
                () ->
                        log instanceof TieredLog tiered
                                ? tiered.estimateByTimestamp(timestamp)
                                : local.lookupByTimestamp(timestamp));
    }
}
