package io.taffrail.gateway.stream;

import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.stream.Subscription.Cursor;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a subscription's records to its sink: those that match the filter, as many as the credit
 * allows, until the receiver accepts no more. Runs on the subscription's thread.
 */
final class SubscriptionSender {

    /** How many bytes are passed at a time. The sink may have to buffer them. */
    private static final int RUN_BYTES_MAX = 64 * 1024;

    private final SubscribeOptions options;
    private final Subscription subscription;
    private final RecordSink sink;
    private final EncodingMemory memory;
    private final LongSupplier nanoTime;
    private final BooleanSupplier isStopped;
    private long lastSentNs;
    private boolean hasUnreportedProgress;
    private boolean isBlocked;

    SubscriptionSender(
            SubscribeOptions options,
            Subscription subscription,
            RecordSink sink,
            EncodingMemory memory,
            LongSupplier nanoTime,
            BooleanSupplier isStopped) {
        this.options = options;
        this.subscription = subscription;
        this.sink = sink;
        this.memory = memory;
        this.nanoTime = nanoTime;
        this.isStopped = isStopped;
        this.lastSentNs = nanoTime.getAsLong();
    }

    /**
     * Sends the chunk's records, starting at the cursor. Any remainder waits for the next round.
     */
    void send(Cursor cursor, FetchedChunk fetched) throws IOException, CorruptBatchException {
        if (isStopped.getAsBoolean()) {
            return;
        }
        Encoding encoding = options.encoding();
        boolean isStored = encoding.framing() == Framing.BATCHES;
        FetchedChunk chunk = isStored ? fetched.toBatchEnd() : fetched;
        EncodedRecords cached = chunk.cached(encoding);
        if (cached != null || isStored) {
            send(cursor, chunk, cached == null ? chunk.encoded(encoding) : cached);
            return;
        }
        try (ReservedMemory _ = memory.reserve(chunk)) {
            send(cursor, chunk, chunk.encoded(encoding));
        }
    }

    private void send(Cursor cursor, FetchedChunk chunk, EncodedRecords records)
            throws IOException, CorruptBatchException {
        BitSet wanted = wanted(cursor, chunk);
        int at = chunk.recordAt(cursor.position());
        while (at < records.count() && subscription.maySend() && !isStopped.getAsBoolean()) {
            int from = wanted == null ? at : nextSet(wanted, at, records.count());
            int to = wanted == null ? records.count() : nextClear(wanted, from, records.count());
            if (from == to) {
                at = records.count();
                break;
            }
            to =
                    records.within(
                            from,
                            Math.min(to, from + Math.min(options.batchMax(), sink.recordsMax())),
                            RUN_BYTES_MAX);
            to = records.wholeUpTo(from, from + subscription.allowed(records, from, to));
            at = send(cursor, chunk, records, from, to);
            if (at < to) {
                isBlocked = true;
                return;
            }
        }
        isBlocked = at < records.count();
        if (!isBlocked) {
            hasUnreportedProgress |= cursor.position() < chunk.nextOffset();
            subscription.moveTo(cursor, chunk.nextOffset());
        }
    }

    /** The records that the subscriber selected, or null for all. */
    private @Nullable BitSet wanted(Cursor cursor, FetchedChunk chunk)
            throws CorruptBatchException {
        RecordFilter filter = options.filter();
        BitSet matching = filter == null ? null : chunk.matching(filter);
        LatestOnly latestOnly = cursor.latestOnly();
        if (latestOnly == null) {
            return matching;
        }
        BitSet latest = latestOnly.of(chunk);
        if (matching != null) {
            latest.and(matching);
        }
        return latest;
    }

    /**
     * @return the first record that the sink did not accept
     */
    private int send(Cursor cursor, FetchedChunk chunk, EncodedRecords records, int from, int to)
            throws IOException {
        // The sink reads the resume token from the cursor. `sent` moves it back to what was
        // accepted.
        subscription.moveTo(cursor, chunk.offsetOrEnd(to));
        int end = sink.records(chunk, records, from, to, subscription);
        int bytes = records.length(from, end);
        subscription.sent(cursor, chunk.offsetOrEnd(end), end - from, bytes);
        options.permission().recordRead(bytes);
        if (end > from) {
            lastSentNs = nanoTime.getAsLong();
            hasUnreportedProgress = false;
        }
        return end;
    }

    /**
     * Sends the new position to the receiver when the filter has skipped all records for that long.
     */
    void reportProgress(long idleNs) throws IOException {
        if (nanoTime.getAsLong() - lastSentNs >= idleNs) {
            lastSentNs = nanoTime.getAsLong();
            if (hasUnreportedProgress) {
                hasUnreportedProgress = false;
                sink.moved(subscription);
            }
            sink.idle();
        }
    }

    /** Whether room or credit ran out within a chunk since the last call. */
    boolean wasBlocked() {
        boolean wasIt = isBlocked;
        isBlocked = false;
        return wasIt;
    }

    /** Whether the position has advanced without the receiver being notified. */
    boolean hasUnreportedProgress() {
        return hasUnreportedProgress;
    }

    private static int nextSet(BitSet bits, int from, int limit) {
        int found = bits.nextSetBit(from);
        return found < 0 ? limit : found;
    }

    private static int nextClear(BitSet bits, int from, int limit) {
        return Math.min(bits.nextClearBit(from), limit);
    }
}
