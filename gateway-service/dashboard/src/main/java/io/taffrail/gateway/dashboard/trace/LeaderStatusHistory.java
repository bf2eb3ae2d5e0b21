package io.taffrail.gateway.dashboard.trace;

import io.taffrail.protocol.wire.PartitionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A leader's responses to repeated requests for its partition's state. A change that first appears
 * in a response happened after the previous request and before that response. Not thread-safe.
 */
final class LeaderStatusHistory {

    private final List<TimedStatus> all = new ArrayList<>();
    private int count;

    private record TimedStatus(long askedNs, long heardNs, PartitionStatus standing) {}

    /** A time span on the monotonic clock. */
    record Span(long afterNs, long byNs) {

        Span notBefore(long ns) {
            return afterNs >= ns ? this : new Span(ns, Math.max(ns, byNs));
        }

        Span notAfter(long ns) {
            return byNs <= ns ? this : new Span(Math.min(afterNs, ns), ns);
        }
    }

    void add(long requestedNs, long receivedNs, PartitionStatus status) {
        count++;
        PartitionStatus newest = newest();
        if (status.equals(newest)) {
            // No change: only the start of the span moves.
            TimedStatus last = all.removeLast();
            all.add(new TimedStatus(requestedNs, last.heardNs, status));
        } else {
            all.add(new TimedStatus(requestedNs, receivedNs, status));
        }
    }

    @Nullable PartitionStatus newest() {
        return all.isEmpty() ? null : all.getLast().standing();
    }

    int count() {
        return count;
    }

    /**
     * When an end offset passed the offset of a record.
     *
     * @param end selects the end offset
     * @return null when not observed
     */
    @Nullable Span passed(long offset, ToLongFunction<PartitionStatus> end) {
        long afterNs = Long.MIN_VALUE;
        for (TimedStatus each : all) {
            if (end.applyAsLong(each.standing) > offset) {
                return new Span(Math.min(afterNs, each.heardNs), each.heardNs);
            }
            afterNs = each.askedNs;
        }
        return null;
    }

    /** The end offset of a follower; -1 when the leader does not know it. */
    static long endOf(PartitionStatus status, int follower) {
        for (PartitionStatus.Follower each : status.followers()) {
            if (each.id() == follower) {
                return each.endOffset();
            }
        }
        return -1;
    }
}
