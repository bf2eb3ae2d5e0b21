package io.taffrail.broker.queue;

import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.DiskWork;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.tier.NotCachedException;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.protocol.wire.QueueCounts;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Counts the records of one queue. */
final class QueueGauge {

    private long oldestOffset = -1;
    private long oldestMs = -1;

    /** Reading a missing or corrupt object again would download it every second. */
    private long unreadableOffset = -1;

    /** Where the delayed records began at the last successful lookup. */
    private long dueEnd;

    /** See {@link Queue#counts}. */
@Nullable QueueCounts counts(Queue queue, long wallMs, @Nullable String problem, Runnable retry) {
LogView log = queue.view().log();
long startOffset = queue.state().startOffset();
long delayMs = queue.state().settings().delayMs();
DiskWork<Boolean> load = () -> {
if (delayMs > 0) { var _ = log.lookupByTimestamp(wallMs - delayMs); }
return new BatchCursor(log, log.endOffset()).moveTo(startOffset); };
try {
return log.coldReads().attempt(this, log.activityAt(startOffset), () -> read(queue, wallMs, problem), load, retry);
} catch (IOException cold) { return null; } }

private QueueCounts read(Queue queue, long wallMs, @Nullable String problem) throws ColdReadException {
        PartitionView view = queue.view();
        SharePartition state = queue.state();
        long endOffset = QueueScan.endOffset(view, state.settings());
        if ((oldestOffset != state.startOffset() || oldestMs < 0)
                && unreadableOffset != state.startOffset()) {
            findOldest(queue, endOffset);
        }
        long delayMs = state.settings().delayMs();
        try {
            TimestampOffset young = delayMs == 0 ? null : firstNotOlder(view, wallMs - delayMs);
            dueEnd = young == null ? endOffset : young.offset();
        } catch (ColdReadException e) { throw e; } catch (IOException e) {
            queue.partition.onUnreadable(e);
            dueEnd = Math.max(dueEnd, state.startOffset());
        }
        return state.counts(view.leaderEpoch(), dueEnd, endOffset, oldestMs, problem);
    }

    /** A count is not worth a download. */
    private static @Nullable TimestampOffset firstNotOlder(PartitionView view, long timestamp)
            throws IOException {
        return view.records() instanceof TieredLog tiered
                ? tiered.estimateByTimestamp(timestamp)
                : view.log().lookupByTimestamp(timestamp);
    }

    private void findOldest(Queue queue, long endOffset) throws ColdReadException {
        oldestMs = -1;
        try {
            oldestMs = readOldest(queue, endOffset);
            oldestOffset = queue.state().startOffset();
        } catch (ColdReadException e) { throw e; } catch (IOException e) {
            queue.partition.onUnreadable(e);
            if (e instanceof RemoteStorageException remote && remote.isPermanent()) {
                unreadableOffset = queue.state().startOffset();
            }
        }
    }

    private static long readOldest(Queue queue, long endOffset) throws IOException {
        ReadableLog log = queue.view().records();
        try {
            // Otherwise a transaction marker would count as the oldest record.
            queue.scan(TieredLog.cachedOnly(log)).skipEmptyBatches();
        } catch (NotCachedException e) {
            // The oldest record can be in another block.
        }
        long offset = queue.state().startOffset();
        try {
            var cursor = new BatchCursor(TieredLog.cachedOnly(log), endOffset);
            return cursor.moveTo(offset) && !cursor.header.isControl()
                    ? cursor.header.maxTimestamp()
                    : -1;
        } catch (NotCachedException e) {
            return ((TieredLog) log).estimateTimestamp(offset);
        }
    }
}
