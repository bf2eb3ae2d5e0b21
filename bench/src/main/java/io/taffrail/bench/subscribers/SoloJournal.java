package io.taffrail.bench.subscribers;

import java.util.Arrays;

/**
 * Tracks the records that a subscriber without a group received: per partition, its position and a
 * digest of all earlier records. It must receive every record once and in order, even after
 * switching gateways, because its resume token excludes the records already received.
 */
final class SoloJournal {

    private final long[] next;
    private final long[] digests;
    private long received;
    private long missed;
    private long repeated;

    SoloJournal(int partitions) {
        next = new long[partitions];
        digests = new long[partitions];
    }

    void received(int partition, long offset, long id) {
        received++;
        if (offset < next[partition]) {
            repeated++;
            return;
        }
        missed += offset - next[partition];
        next[partition] = offset + 1;
        digests[partition] = Produced.digestWith(digests[partition], id);
    }

    long received() {
        return received;
    }

    long missed() {
        return missed;
    }

    long repeated() {
        return repeated;
    }

    /** Whether the subscriber received exactly the produced records. */
    boolean isComplete(Produced.Totals totals) {
        return missed == 0
                && Arrays.equals(next, totals.ends())
                && Arrays.equals(digests, totals.digests());
    }
}
