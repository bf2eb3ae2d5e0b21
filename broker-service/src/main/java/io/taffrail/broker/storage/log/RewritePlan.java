package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.compact.ClosedSegment;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines which segments of a compacted log must be copied from another replica to repair one of
 * them. Replicas compact independently, so a mix of their segments can contain a value without its
 * tombstone:
 *
 * <ul>
 *   <li>The other replica may have a value whose tombstone has been removed locally. The range
 *       therefore ends with the last local segment that has lost records.
 *   <li>It may have dropped a tombstone whose value still exists locally. The range therefore
 *       begins at the start of the log, unless the whole range is compacted locally.
 * </ul>
 *
 * <p>Confined to the loop that owns the log.
 */
public final class RewritePlan {

    private final LogState state;
    private final Inspection damage;
    private final BooleanSupplier isCancelled;
    private final boolean isForCompactedLog;

    /** Searched from newest to oldest. */
    private final List<Segment> segments;

    private @Nullable BatchScanner scanner;
    private long fromOffset;

    RewritePlan(LogState state, Inspection damage, BooleanSupplier isCancelled) {
        this.state = state;
        this.damage = damage;
        this.isCancelled = isCancelled;
        this.isForCompactedLog = state.mayBeCompacted();
        this.segments = new ArrayList<>(state.segments);
        if (!state.mayBeCompacted()) {
            segments.removeIf(each ->
                    each.baseOffset()
                            > Math.max(
                                    damage.segmentBaseOffset(),
                                    state.segments.getFirst().baseOffset()));
        }
    }

    /**
     * Searches for the end of the range.
     *
     * @param batchesMax the number of headers to read in this call
     * @return whether the plan is complete
     */
    public boolean search(int batchesMax) throws IOException {
        for (int i = 0; i < batchesMax; i++) {
            Segment segment = last();
            if (segments.size() == 1 || segment.baseOffset() <= damage.segmentBaseOffset()) {
                return true;
            }
            BatchScanner at = scanner;
            if (at == null) {
                at = segment.scanFrom(segment.baseOffset(), segment.sizeBytes());
                scanner = at;
            }
            if (at.next()) {
                if (hasLostRecords(at.header())) {
                    return true;
                }
            } else if (at.fault() != null) {
                return true;
            } else {
                segments.removeLast();
                scanner = null;
            }
        }
        return false;
    }

    static boolean hasLostRecords(BatchHeader batch) {
        return batch.recordCount() <= batch.lastOffsetDelta();
    }

    Segment last() {
        return segments.getLast();
    }

    /** The segments to rewrite, newest first; empty unless all of them are closed. */
    List<Inspection> parts(List<ClosedSegment> closed) {
        int count = state.segments.indexOf(last()) + 1;
        if (count == 0 || count > closed.size()) {
            return List.of();
        }
        boolean isClean =
                !state.mayBeCompacted()
                        || closed.get(count - 1).endOffset() <= state.compacted().cleanOffset();
        fromOffset = isClean ? damage.offset() : 0;
        var parts = new ArrayList<Inspection>();
        for (ClosedSegment each : closed.subList(0, count)) {
            if (each.endOffset() > Math.max(fromOffset, state.logStartOffset())) {
                boolean keepsOwnStart = isClean && each.baseOffset() == damage.segmentBaseOffset();
                parts.addFirst(keepsOwnStart ? damage : Inspection.of(each.baseOffset()));
            }
        }
        return parts;
    }

    /** The start of the range, once {@link #parts} has determined it. */
    long fromOffset() {
        return fromOffset;
    }

    Inspection damage() {
        return damage;
    }

    /** Whether the log may have dropped the markers of records that another replica still has. */
    public boolean isForCompactedLog() {
        return isForCompactedLog;
    }

    public boolean isCancelled() {
        return isCancelled.getAsBoolean();
    }
}
