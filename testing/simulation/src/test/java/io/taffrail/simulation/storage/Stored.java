package io.taffrail.simulation.storage;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A batch as the log stored it.
 *
 * @param marker its transaction marker, if it has one
 */
record Stored(
        long firstOffset,
        long lastOffset,
        byte[] bytes,
        long producerId,
        int firstSequence,
        int lastSequence,
        int leaderEpoch,
        long maxTimestamp,
        boolean isTransactional,
        @Nullable TransactionMarker marker) {

    static Stored of(byte[] bytes) {
        var header = new BatchHeader().wrap(ByteBuffer.wrap(bytes), 0);
        return new Stored(
                header.baseOffset(),
                header.lastOffset(),
                bytes,
                header.producerId(),
                header.baseSequence(),
                header.lastSequence(),
                header.partitionLeaderEpoch(),
                header.maxTimestamp(),
                header.isTransactional(),
                header.isControl() ? TransactionMarker.in(ByteBuffer.wrap(bytes), 0) : null);
    }

    /** Call after the append, because the log assigns offsets in place. */
    static Stored of(ByteBuffer batch) {
        return of(Arrays.copyOf(batch.array(), batch.limit()));
    }

    /** Whether it has records, and therefore sequences, of that producer. */
    boolean isOf(long producer) {
        return producerId == producer && marker == null;
    }

    boolean hasBytes(byte[] others) {
        return Arrays.equals(bytes, others);
    }
}
