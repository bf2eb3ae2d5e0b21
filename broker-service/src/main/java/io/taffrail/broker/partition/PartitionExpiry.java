package io.taffrail.broker.partition;

import io.taffrail.broker.expiry.ExpiryLedger;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.TierSettings;
import io.taffrail.broker.storage.read.LastRecord;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.kernel.config.LateWrites;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.ExpiredRange;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Adds a partition's expired offsets to the ledger. Confined to its loop, unless noted. */
public final class PartitionExpiry {
    private final PartitionId id;
    private final ExpiryLedger ledger;
    private final Clock clock;

    /**
     * Not lost until a leader's log starts after it: this may be a follower, or the tier's change
     * may fail.
     */
    private Loss.@Nullable Range expiring;

    PartitionExpiry(PartitionId id, PartitionPorts ports) {
        this.id = id;
        this.ledger = ports.expired();
        this.clock = ports.clock();
    }

    /** Retention moves the log start of that view to the offset. */
    void onExpiring(PartitionView before, long newStartOffset) {
        long start = before.startOffset();
        if (newStartOffset <= start) {
            return;
        }
        long end;
        try {
            end = LastRecord.endOffset(before.log(), start, newStartOffset);
        } catch (IOException e) {
            // A damaged segment is deleted too, and may have had records.
            end = newStartOffset;
        }
        if (end > start) {
            expiring = Loss.Range.whole(id.partition(), start, end);
        }
    }

    void onPublished(PartitionView view) {
        Loss.Range range = expiring;
        if (range != null && view.isLeader() && view.startOffset() >= range.endOffset()) {
            expiring = null;
            ledger.add(ExpiredRange.of(loss(Loss.Kind.UNCOMMITTED, range)));
        }
    }

    /** The largest timestamp of a producer's batch, or -1. Call before the append consumes it. */
    static long timestampOf(AppendRequest request) {
        var header = new BatchHeader();
        return request.origin().isClient()
                        && header.wrapIfComplete(request.batches(), request.batches().position())
                ? header.maxTimestamp()
                : -1;
    }

    void onAppended(LogConfig config, long timestampMs, Appended appended, long nowMs) {
        long limitMs =
                config.tier() instanceof TierSettings tier
                        ? tier.retentionMs()
                        : config.retentionMs();
        if (LateWrites.isLate(timestampMs, limitMs, nowMs)
                && config.appliesRetention(nowMs)
                && !config.isLogAppendTime()
                && !appended.isDuplicate()) {
            var range =
                    Loss.Range.whole(
                            id.partition(), appended.firstOffset(), appended.lastOffset() + 1);
            ledger.add(ExpiredRange.of(loss(Loss.Kind.LATE_WRITE, range)));
        }
    }

    /** A consumer's offset was out of range. Thread-safe. */
    public void onMissed(long offset) {
        ledger.onMissed(id.topicId(), id.partition(), offset, clock.nowMs());
    }

    /** A queue has dropped that many unfinished offsets, because the log starts after them. */
    public void onDropped(String group, long startOffset, long endOffset, long count) {
        // The backlog of a redrive also has the dead letters of other queues.
        if (count > 0 && !DeadLetter.isRedriveGroup(group)) {
            ledger.onDropped(
                    id.topicId(),
                    group,
                    new Loss.Range(id.partition(), startOffset, endOffset, count),
                    clock.nowMs());
        }
    }

    private Loss loss(Loss.Kind kind, Loss.Range range) {
        return new Loss(new Loss.Key(id.topicId(), "", kind), clock.nowMs(), range);
    }
}
