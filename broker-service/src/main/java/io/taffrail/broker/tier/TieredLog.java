package io.taffrail.broker.tier;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.protocol.records.EndedTransactions.Aborted;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Both tiers of a partition as one log. Records that are in both are read from the local one. */
public record TieredLog(LogView local, RemoteLog remote) implements ReadableLog {

    /**
     * The same records for a reader that decides itself when to download. Its reads throw {@link
     * NotCachedException} instead.
     */
    public static ReadableLog cachedOnly(ReadableLog log) {
        return log instanceof TieredLog(LogView local, RemoteLog remote)
                ? new TieredLog(local, remote.downloading(false))
                : log;
    }

    @Override
    public long logStartOffset() {
        TierImage tier = remote.tier();
        long start =
                tier.isEmpty()
                        ? Math.max(tier.startOffset(), local.logStartOffset())
                        : tier.startOffset();
        // A follower can be further behind.
        return Math.min(start, endOffset());
    }

    @Override
    public long endOffset() {
        return local.endOffset();
    }

    boolean isLocal(long offset) {
        return Math.max(offset, logStartOffset()) >= local.logStartOffset();
    }

    @Override
    public ReadResult read(long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        return read(startOffset, maxBytes, upToOffset, minOneBatch, false);
    }

    @Override
    public ReadResult readRecords(
            long startOffset, int maxBytes, long upToOffset, boolean minOneBatch)
            throws IOException {
        return read(startOffset, maxBytes, upToOffset, minOneBatch, true);
    }

    private ReadResult read(
            long startOffset,
            int maxBytes,
            long upToOffset,
            boolean minOneBatch,
            boolean skipsEmpty)
            throws IOException {
        if (startOffset < logStartOffset() || startOffset > endOffset()) {
            return new ReadResult.OutOfRange(startOffset, logStartOffset(), endOffset());
        }
        if (isLocal(startOffset)) {
            return skipsEmpty
                    ? local.readRecords(startOffset, maxBytes, upToOffset, minOneBatch)
                    : local.read(startOffset, maxBytes, upToOffset, minOneBatch);
        }
        if (startOffset >= upToOffset) {
            return LogSlice.empty(startOffset, 0);
        }
        if (maxBytes == 0 && !minOneBatch) {
            return LogSlice.empty(startOffset, LogSlice.MORE_SEGMENTS);
        }
        Block block = blockAt(startOffset);
        LogSlice slice = block.slice(startOffset, maxBytes, upToOffset, minOneBatch, skipsEmpty);
        // A queue looks at a whole block before it delivers it, and one byte only asks for it.
        if (skipsEmpty && maxBytes > 1 && slice.position() + slice.sizeInBytes() == block.size()) {
            remote.partition().onFinished(block.extent());
        }
        return slice;
    }

    @Override
    public void onReached(ReadableFile file, long position) {
        if (file instanceof Block block && position == block.size()) {
            remote.partition().onFinished(block.extent());
            var plan = new DownloadPlan();
            plan.add(this, block.extent().startOffset());
            plan.readAhead();
        }
    }

    /** The largest timestamp in the block of an uploaded offset, or -1. It downloads no records. */
    public long estimateTimestamp(long offset) throws IOException {
        List<Extent> blocks = remote.locate(offset);
        return blocks.isEmpty() ? -1 : blocks.getFirst().maxTimestamp();
    }

    private Block blockAt(long offset) throws IOException {
        return remote.blockAt(Math.max(offset, logStartOffset()), local.logStartOffset());
    }

    @Override
    public List<AbortedTransaction> abortedIn(LogSlice slice, long upToOffset) throws IOException {
        return slice.file() instanceof Block block
                ? block.abortedFrom(slice.firstBatchBaseOffset())
                : local.abortedIn(slice, upToOffset);
    }

    @Override
    public Aborted abortedFrom(long fromOffset, long toOffsetMax) throws IOException {
        if (isLocal(fromOffset)) {
            return local.abortedFrom(fromOffset, toOffsetMax);
        }
        Block block = blockAt(fromOffset);
        return new Aborted(block.abortedFrom(fromOffset), block.extent().endOffset());
    }

    @Override
    public @Nullable TimestampOffset lookupByTimestamp(long timestamp) throws IOException {
        TimestampOffset found =
                isLocal(logStartOffset())
                        ? null
                        : remote.firstNotOlder(timestamp, local.logStartOffset());
        return found != null ? found : local.lookupByTimestamp(timestamp);
    }

    /** Downloads no records: for one that is not local, it returns the start of its block. */
    public @Nullable TimestampOffset estimateByTimestamp(long timestamp) throws IOException {
        TimestampOffset found =
                isLocal(logStartOffset())
                        ? null
                        : remote.estimateNotOlder(timestamp, local.logStartOffset());
        return found != null ? found : local.lookupByTimestamp(timestamp);
    }

    @Override
    public @Nullable TimestampOffset maxTimestamp() throws IOException {
        TimestampOffset newest = local.maxTimestamp();
        if (isLocal(logStartOffset())) {
            return newest;
        }
        // Of two records with the same timestamp, the earlier one counts.
        long below = newest == null ? -1 : newest.timestamp() - 1;
        // Unless the newest uploaded record is deleted, one lookup by time is enough.
        long uploaded = remote.tier().maxTimestamp();
        if (uploaded > below && lookupByTimestamp(uploaded) instanceof TimestampOffset found) {
            return found;
        }
        long largest = remote.maxTimestampAbove(below);
        return largest == below ? newest : lookupByTimestamp(largest);
    }
}
