package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.segment.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Syncs many segments in parallel. Done sequentially, a thousand syncs on a slow disk take longer
 * than the journal takes to fill.
 */
final class SegmentSyncs {
    static final int THREADS = 16;
    private static final int SEGMENTS_PER_THREAD = 8;

    /**
     * Progress is recorded after each step, so that a commit that has to wait repeats at most one.
     */
    static final int STEP_SEGMENTS = THREADS * SEGMENTS_PER_THREAD;

    private SegmentSyncs() {}

    static void sync(List<Segment> step, Executor threads) throws IOException {
        List<List<Segment>> parts = split(step, Math.ceilDiv(step.size(), THREADS));
        Executor executor = parts.size() == 1 ? Runnable::run : threads;
        try {
            CompletableFuture.allOf(
                            parts.stream()
                                    .map(part ->
                                            CompletableFuture.runAsync(() -> sync(part), executor))
                                    .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
    }

    private static void sync(List<Segment> part) {
        try {
            for (Segment segment : part) {
                segment.syncJournaled();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<List<Segment>> split(List<Segment> all, int size) {
        var parts = new ArrayList<List<Segment>>();
        for (int from = 0; from < all.size(); from += size) {
            parts.add(all.subList(from, Math.min(all.size(), from + size)));
        }
        return parts;
    }
}
