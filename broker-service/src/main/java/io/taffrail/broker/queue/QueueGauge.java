package io.taffrail.broker.queue;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.protocol.wire.QueueCounts;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Counts the records of one queue. */
final class QueueGauge {

    private long oldestOffset = -1;
    private long oldestMs = -1;

    QueueCounts counts(Queue queue, long wallMs, @Nullable String problem) {
        PartitionView view = queue.view();
        SharePartition state = queue.state();
        long endOffset = QueueScan.endOffset(view, state.settings());
        long dueEnd = endOffset;
        try {
            if (oldestOffset != state.startOffset() || oldestMs < 0) {
                // Otherwise a transaction marker would count as the oldest record.
                queue.scan().skipEmptyBatches();
                var cursor = new BatchCursor(view.records(), endOffset);
                oldestOffset = state.startOffset();
                oldestMs =
                        cursor.moveTo(oldestOffset) && !cursor.header.isControl()
                                ? cursor.header.maxTimestamp()
                                : -1;
            }
            long delayMs = state.settings().delayMs();
            TimestampOffset young =
                    delayMs == 0 ? null : view.records().lookupByTimestamp(wallMs - delayMs);
            dueEnd = young == null ? endOffset : young.offset();
        } catch (IOException e) {
            queue.partition.onUnreadable(e);
            oldestMs = -1;
        }
        return state.counts(view.leaderEpoch(), dueEnd, endOffset, oldestMs, problem);
    }
}
