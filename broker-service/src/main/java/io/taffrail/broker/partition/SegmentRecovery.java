package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.Compactions;
import io.taffrail.broker.storage.log.Inspection;
import io.taffrail.broker.storage.log.RewritePlan;
import io.taffrail.broker.storage.log.SegmentRewrite;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the segments of a {@link RewritePlan} with another replica's copy, a little per
 * iteration of the partition's loop. All segments come from one replica; if it fails, the next one
 * supplies all of them. They are swapped in when all are complete.
 */
final class SegmentRecovery {

    private static final int TURN_BYTES = 1 << 20;
    private static final int TURN_BATCHES = 1_000;

    private final Loop loop;
    private final Supplier<@Nullable Compactions> log;
    private final RewritePlan plan;
    private final Deque<Integer> peers;
    private final PeerReader peerReader;
    private final LongSupplier nowMs;
    private final Consumer<@Nullable String> done;
    private final Deque<SegmentRewrite> complete = new ArrayDeque<>();
    private final Deque<Inspection> left = new ArrayDeque<>();
    private List<Inspection> parts = List.of();
    private @Nullable SegmentRewrite current;

    /** Fetches a replica's batches from an offset. */
    interface PeerReader {
        CompletableFuture<ByteBuffer> read(int peer, long offset);
    }

    /**
     * @param log supplies null if the log is gone or may have been truncated
     * @param peers the replicas to try, best first; at least one
     * @param done receives the reason for a failure, or null
     */
    SegmentRecovery(
            Loop loop,
            Supplier<@Nullable Compactions> log,
            RewritePlan plan,
            Collection<Integer> peers,
            PeerReader peerReader,
            LongSupplier nowMs,
            Consumer<@Nullable String> done) {
        this.loop = loop;
        this.log = log;
        this.plan = plan;
        this.peers = new ArrayDeque<>(peers);
        this.peerReader = peerReader;
        this.nowMs = nowMs;
        this.done = done;
    }

    /** Call on the loop. */
    void advance() {
        Compactions compactions = log.get();
        if (compactions == null || plan.isCancelled()) {
            fail("the log changed in the meantime");
            return;
        }
        try {
            SegmentRewrite now = current;
            if (parts.isEmpty()) {
                plan(compactions);
            } else if (now != null) {
                advance(now);
            } else if (left.isEmpty()) {
                swapIn(compactions);
            } else {
                current = compactions.rewrite(left.remove());
                if (current == null) {
                    fail("a segment was deleted in the meantime");
                } else {
                    loop.execute(this::advance);
                }
            }
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void plan(Compactions compactions) throws IOException {
        if (plan.search(TURN_BATCHES)) {
            parts = compactions.toRewrite(plan);
            if (parts.isEmpty()) {
                fail("a segment that must be replaced is not closed yet");
                return;
            }
            left.addAll(parts);
        }
        loop.execute(this::advance);
    }

    private void advance(SegmentRewrite now) throws IOException {
        if (now.copyOwn(TURN_BYTES)) {
            loop.execute(this::advance);
        } else if (now.isComplete()) {
            now.finish();
            complete.push(now);
            current = null;
            loop.execute(this::advance);
        } else {
            fetch(now);
        }
    }

    private void swapIn(Compactions compactions) throws IOException {
        if (compactions.swapIn(plan, complete, nowMs.getAsLong())) {
            done.accept(null);
        } else {
            fail("the log changed in the meantime");
        }
    }

    private void fetch(SegmentRewrite now) {
        peerReader
                .read(peers.element(), now.nextOffset())
                .whenComplete((batches, failure) ->
                        loop.execute(() -> {
                            if (batches != null && take(now, batches)) {
                                advance();
                            } else {
                                tryNextPeer(now.nextOffset());
                            }
                        }));
    }

    private void tryNextPeer(long missingOffset) {
        peers.remove();
        if (peers.isEmpty()) {
            fail("no other reachable replica has offset " + missingOffset);
            return;
        }
        drop();
        left.clear();
        left.addAll(parts);
        advance();
    }

    private static boolean take(SegmentRewrite now, ByteBuffer batches) {
        try {
            return now.add(batches);
        } catch (IOException e) {
            return false;
        }
    }

    private void fail(String why) {
        drop();
        done.accept(why);
    }

    private void drop() {
        SegmentRewrite unfinished = current;
        if (unfinished != null) {
            complete.push(unfinished);
        }
        try {
            for (SegmentRewrite each : complete) {
                each.drop();
            }
        } catch (IOException e) {
            // The next start removes the remaining files.
        }
        complete.clear();
        current = null;
    }
}
