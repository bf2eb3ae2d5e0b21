package io.taffrail.simulation.compaction;

import static io.taffrail.simulation.compaction.Rows.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The transactions written to a log, and their outcomes. */
final class TransactionModel {

    private final List<Step> steps = new ArrayList<>();

    /** A batch of a producer's transaction, or the marker that ends it. */
    private record Step(int producer, long firstOffset, long lastOffset, Kind kind) {}

    private enum Kind {
        BATCH,
        COMMIT,
        ABORT
    }

    /**
     * What read_committed consumers may see.
     *
     * @param stableOffset the earliest offset at which they stop
     * @param stableOffsetMax the latest offset at which they stop; it is later only if the first
     *     records of an open transaction were deleted
     * @param abortedOffsets the offsets of records that they never see
     */
    record Standing(long stableOffset, long stableOffsetMax, Set<Long> abortedOffsets) {

        void checkStop(long offset) {
            require(
                    stableOffset <= offset && offset <= stableOffsetMax,
                    "readers stop at %d, and not at %d".formatted(offset, stableOffset));
        }

        boolean shows(long offset, long stopOffset) {
            return offset < stopOffset && !abortedOffsets.contains(offset);
        }
    }

    void addBatch(int producer, long firstOffset, long lastOffset) {
        steps.add(new Step(producer, firstOffset, lastOffset, Kind.BATCH));
    }

    void addMarker(int producer, long offset, boolean isCommit) {
        steps.add(new Step(producer, offset, offset, isCommit ? Kind.COMMIT : Kind.ABORT));
    }

    void cutTo(long endOffset) {
        steps.removeIf(step -> step.lastOffset() >= endOffset);
    }

    boolean isOpen(int producer) {
        boolean isOpen = false;
        for (Step step : steps) {
            isOpen = step.producer() == producer ? step.kind() == Kind.BATCH : isOpen;
        }
        return isOpen;
    }

    /**
     * @param startOffset the log start offset
     * @param endOffset the log end offset
     * @param replicatedOffset markers from this offset on do not count
     */
    Standing standing(long startOffset, long endOffset, long replicatedOffset) {
        Map<Integer, List<Step>> open = new HashMap<>();
        Set<Long> aborted = new HashSet<>();
        for (Step step : steps) {
            if (step.kind() == Kind.BATCH) {
                open.computeIfAbsent(step.producer(), _ -> new ArrayList<>()).add(step);
            } else if (step.lastOffset() < replicatedOffset) {
                List<Step> ended = open.remove(step.producer());
                if (ended != null && step.kind() == Kind.ABORT) {
                    ended.forEach(batch -> {
                        for (long at = batch.firstOffset(); at <= batch.lastOffset(); at++) {
                            aborted.add(at);
                        }
                    });
                }
            }
        }
        long stable = endOffset;
        long stableMax = endOffset;
        for (List<Step> batches : open.values()) {
            stable = Math.min(stable, Math.max(startOffset, batches.getFirst().firstOffset()));
            for (Step batch : batches) {
                if (batch.lastOffset() >= startOffset) {
                    stableMax = Math.min(stableMax, Math.max(startOffset, batch.firstOffset()));
                }
            }
        }
        return new Standing(stable, stableMax, aborted);
    }
}
