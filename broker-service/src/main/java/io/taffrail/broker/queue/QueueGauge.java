package io.taffrail.broker.queue;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.tier.NotCachedException;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.protocol.wire.QueueCounts;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Counts the records of one queue. */
final class QueueGauge {

    /** A count does not wait until a long aborted transaction has been read. */
    private static final int SKIP_LOADS_MAX = 4;

    private int skipLoads;

    /**
     * The time of a count that waits for the disk, so that its retry needs the same pages; or -1.
     */
    private long pendingMs = -1;

    private long oldestOffset = -1;
    private long oldestMs = -1;

    /** Reading a missing or corrupt object again would download it every second. */
    private long unreadableOffset = -1;

    /** Where the delayed records began at the last successful lookup. */
    private long dueEnd;

    private boolean isFinal;

    /** Whether time alone, or another attempt to read the log, cannot change the last counts. */
    boolean isFinal() {
        return isFinal;
    }

    QueueCounts counts(Queue queue, long wallMs, @Nullable String problem, Runnable retry)
            throws ColdReadException {
        PartitionView view = queue.view();
        SharePartition state = queue.state();
        long endOffset = QueueScan.endOffset(view, state.settings());
        isFinal = true;
        if ((oldestOffset != state.oldestOffset() || oldestMs < 0)
                && unreadableOffset != state.oldestOffset()) {
            findOldest(queue, endOffset, retry);
        }
        pendingMs = pendingMs < 0 ? wallMs : pendingMs;
        long delayMs = state.settings().delayMs();
        try {
            TimestampOffset young =
                    delayMs == 0
                            ? null
                            : nonBlocking(queue, view.records(), retry)
                                    .estimateByTimestamp(pendingMs - delayMs);
            dueEnd = young == null ? endOffset : young.offset();
            isFinal &= dueEnd >= endOffset;
        } catch (ColdReadException e) {
            throw e;
        } catch (IOException e) {
            queue.partition.onUnreadable(e);
            dueEnd = Math.max(dueEnd, state.startOffset());
            isFinal = false;
        }
        pendingMs = -1;
        skipLoads = 0;
        // The age is 0, and not unknown, if only keys with backlogs have unfinished records.
        boolean isUpToDate = state.oldestOffset() >= endOffset && state.startOffset() < endOffset;
        isFinal &= !isUpToDate;
        return state.counts(
                view.leaderEpoch(), dueEnd, endOffset, isUpToDate ? wallMs : oldestMs, problem);
    }

    private static NonBlockingLog nonBlocking(Queue queue, ReadableLog log, Runnable retry) {
        return new NonBlockingLog(queue.partition.id(), log, queue.view().log(), retry, true);
    }

    private void findOldest(Queue queue, long endOffset, Runnable retry) throws ColdReadException {
        oldestMs = -1;
        try {
            oldestMs = readOldest(queue, endOffset, retry);
            // After an incomplete skip, the next count continues it.
            oldestOffset = skipLoads > SKIP_LOADS_MAX ? -1 : queue.state().oldestOffset();
            isFinal = oldestOffset >= 0 && (oldestMs >= 0 || oldestOffset >= endOffset);
        } catch (ColdReadException e) {
            throw e;
        } catch (IOException e) {
            queue.partition.onUnreadable(e);
            isFinal = false;
            if (e instanceof RemoteStorageException remote && remote.isPermanent()) {
                unreadableOffset = queue.state().oldestOffset();
            }
        }
    }

    private long readOldest(Queue queue, long endOffset, Runnable retry) throws IOException {
        ReadableLog log = queue.view().records();
        ReadableLog cached = nonBlocking(queue, TieredLog.cachedOnly(log), retry);
        try {
            // Otherwise a transaction marker would count as the oldest record.
            queue.scan(cached).skipEmptyBatches();
        } catch (ColdReadException e) {
            if (skipLoads++ < SKIP_LOADS_MAX) {
                throw e;
            }
        } catch (NotCachedException e) {
            // The oldest record can be in another block.
        }
        long offset = queue.state().oldestOffset();
        try {
            var cursor = new BatchCursor(cached, endOffset);
            return cursor.moveTo(offset) && !cursor.header.isControl()
                    ? cursor.header.maxTimestamp()
                    : -1;
        } catch (NotCachedException e) {
            return ((TieredLog) log).estimateTimestamp(offset);
        }
    }
}
