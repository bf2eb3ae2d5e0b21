package io.taffrail.broker.partition;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** The bytes that a leader has written above its high watermark, to within a megabyte. */
final class ReplicationBacklog {

    private static final long LARGE_BYTES = 32 << 20;
    private static final long STEP_BYTES = 1 << 20;

    /**
     * The backlog is checked between loop iterations, so one iteration must add only a fraction of
     * the limit.
     */
    private static final long ITERATION_BYTES = LARGE_BYTES / 4;

    /** The stored size of a batch that the broker recompresses is unknown in advance. */
    private static final int ITERATION_RECOMPRESSED_MAX = 4;

    private final Queue<Step> steps = new ArrayDeque<>(0);
    private long bytesInSteps;
    private long bytesSinceStep;

    private record Step(long endOffset, long bytes) {}

    /** How many of the waiting appends to write in one loop iteration; at least one. */
    static int appendsPerIteration(List<PendingAppend> waiting, boolean recompresses) {
        int limit =
                recompresses
                        ? Math.min(waiting.size(), ITERATION_RECOMPRESSED_MAX)
                        : waiting.size();
        int count = 0;
        for (long bytes = 0; count < limit && bytes < ITERATION_BYTES; count++) {
            bytes += waiting.get(count).sizeInBytes();
        }
        return count;
    }

    void onWritten(long endOffset, long bytes) {
        bytesSinceStep += bytes;
        if (bytesSinceStep >= STEP_BYTES) {
            steps.add(new Step(endOffset, bytesSinceStep));
            bytesInSteps += bytesSinceStep;
            bytesSinceStep = 0;
        }
    }

    void onReplicated(long highWatermark) {
        while (!steps.isEmpty() && steps.peek().endOffset() <= highWatermark) {
            bytesInSteps -= steps.remove().bytes();
        }
    }

    boolean isLarge() {
        return bytesInSteps > LARGE_BYTES;
    }
}
