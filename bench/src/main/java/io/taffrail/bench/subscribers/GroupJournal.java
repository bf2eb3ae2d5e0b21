package io.taffrail.bench.subscribers;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Tracks the records that the group's members received, and through which gateway. A duplicate is
 * expected only if the earlier delivery came from a gateway that was killed before it could commit
 * to the coordinator; other duplicates are counted separately.
 */
final class GroupJournal {

    private static final byte NONE = -1;

    /** The gateway that last delivered each record, by partition and offset. */
    private final byte[][] from;

    private final boolean[] isDead;
    private final BitSet members = new BitSet();
    private final long[] firstSinceNs;
    private long distinct;
    private long repeatedAfterKill;
    private long repeatedOtherwise;
    private long sinceId = Long.MAX_VALUE;

    GroupJournal(int partitions, int gateways) {
        from = new byte[partitions][0];
        isDead = new boolean[gateways];
        firstSinceNs = new long[partitions];
    }

    void died(int gateway, long firstIdAfter) {
        isDead[gateway] = true;
        sinceId = firstIdAfter;
    }

    void received(int member, int gateway, int partition, long offset, long id, long nowNs) {
        members.set(member);
        byte[] known = from[partition];
        int at = Math.toIntExact(offset);
        if (known.length <= at) {
            int before = known.length;
            known = Arrays.copyOf(known, Math.max(at + 1, before * 2));
            Arrays.fill(known, before, known.length, NONE);
            from[partition] = known;
        }
        if (known[at] == NONE) {
            distinct++;
        } else if (isDead[known[at]]) {
            repeatedAfterKill++;
        } else {
            repeatedOtherwise++;
        }
        known[at] = (byte) gateway;
        // Records that the killed gateway had sent may still arrive; they do not show that another
        // gateway serves the partition.
        if (id >= sinceId && !isDead[gateway] && firstSinceNs[partition] == 0) {
            firstSinceNs[partition] = nowNs;
        }
    }

    /** The number of records that at least one member received. */
    long distinct() {
        return distinct;
    }

    long repeatedAfterKill() {
        return repeatedAfterKill;
    }

    long repeatedOtherwise() {
        return repeatedOtherwise;
    }

    /** The number of members that received records. */
    int readers() {
        return members.cardinality();
    }

    /** When the last partition resumed, or 0 if one has not resumed yet. */
    long allResumedNs() {
        long last = 0;
        for (long each : firstSinceNs) {
            if (each == 0) {
                return 0;
            }
            last = Math.max(last, each);
        }
        return last;
    }

    /** The number of partitions that have delivered no record produced after the kill. */
    int stillWaiting() {
        return (int) Arrays.stream(firstSinceNs).filter(each -> each == 0).count();
    }
}
