package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.Compactions;
import io.taffrail.broker.storage.log.Inspection;
import io.taffrail.broker.storage.log.SegmentRewrite;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes damaged segments of a compacted log anew with what other replicas have, a little in each
 * turn of the partition's loop. They take their places when all are complete, the oldest first: a
 * crash before the last leaves damage, which begins this again.
 */
final class SegmentRecovery {

    private static final int TURN_BYTES = 1 << 20;

    private final Loop loop;
    private final Supplier<@Nullable Compactions> log;
    private final Deque<Inspection> left;
    private final Collection<Integer> peers;
    private final Reading reading;
    private final LongSupplier nowMs;
    private final Consumer<@Nullable String> done;
    private final Deque<SegmentRewrite> complete = new ArrayDeque<>();
    private @Nullable SegmentRewrite current;

    /** Asks a replica for what it has from an offset on. */
    interface Reading {
        CompletableFuture<ByteBuffer> read(int peer, long offset);
    }

    /**
     * @param log null when it is gone, or may have been cut
     * @param parts what to write anew, in that order
     * @param peers whom to ask, the best first
     * @param done told why it was in vain, or null
     */
    SegmentRecovery(
            Loop loop,
            Supplier<@Nullable Compactions> log,
            Collection<Inspection> parts,
            Collection<Integer> peers,
            Reading reading,
            LongSupplier nowMs,
            Consumer<@Nullable String> done) {
        this.loop = loop;
        this.log = log;
        this.left = new ArrayDeque<>(parts);
        this.peers = peers;
        this.reading = reading;
        this.nowMs = nowMs;
        this.done = done;
    }

    /** On the loop. */
    void goOn() {
        Compactions compactions = log.get();
        if (compactions == null) {
            fail("the log has changed meanwhile");
            return;
        }
        try {
            SegmentRewrite now = current;
            if (now != null) {
                goOn(now);
            } else if (left.isEmpty()) {
                place(compactions);
            } else {
                current = compactions.rewrite(left.remove());
                if (current == null) {
                    fail("a segment has gone meanwhile");
                } else {
                    loop.execute(this::goOn);
                }
            }
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void goOn(SegmentRewrite now) throws IOException {
        if (now.copyOwn(TURN_BYTES)) {
            loop.execute(this::goOn);
        } else if (now.isComplete()) {
            now.finish();
            complete.push(now);
            current = null;
            loop.execute(this::goOn);
        } else {
            ask(now, new ArrayDeque<>(peers));
        }
    }

    private void place(Compactions compactions) throws IOException {
        while (!complete.isEmpty()) {
            if (!compactions.place(complete.element(), nowMs.getAsLong())) {
                fail("the log has changed meanwhile");
                return;
            }
            complete.remove();
        }
        done.accept(null);
    }

    private void ask(SegmentRewrite now, Deque<Integer> others) {
        Integer peer = others.poll();
        if (peer == null) {
            fail("no other replica that answers has offset " + now.nextOffset());
            return;
        }
        reading.read(peer, now.nextOffset())
                .whenComplete((batches, failure) ->
                        loop.execute(() -> {
                            if (batches != null && take(now, batches)) {
                                goOn();
                            } else {
                                ask(now, others);
                            }
                        }));
    }

    private static boolean take(SegmentRewrite now, ByteBuffer batches) {
        try {
            return now.add(batches);
        } catch (IOException e) {
            return false;
        }
    }

    private void fail(String why) {
        SegmentRewrite unfinished = current;
        if (unfinished != null) {
            complete.push(unfinished);
        }
        try {
            for (SegmentRewrite each : complete) {
                each.drop();
            }
        } catch (IOException e) {
            // The next start removes what is left.
        }
        done.accept(why);
    }
}
