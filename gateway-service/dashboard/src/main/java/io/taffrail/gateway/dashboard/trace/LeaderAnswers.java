package io.taffrail.gateway.dashboard.trace;

import io.taffrail.protocol.wire.PartitionStanding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A leader's responses to repeated requests for its partition's state. A change that first appears
 * in a response happened after the previous request and before that response. Not thread-safe.
 */
final class LeaderAnswers {

    private final List<TimedStanding> all = new ArrayList<>();
    private int count;

    private record TimedStanding(long askedNs, long heardNs, PartitionStanding standing) {}

    /** A time span on the monotonic clock. */
    record Span(long afterNs, long byNs) {

        Span notBefore(long ns) {
            return afterNs >= ns ? this : new Span(ns, Math.max(ns, byNs));
        }

        Span notAfter(long ns) {
            return byNs <= ns ? this : new Span(Math.min(afterNs, ns), ns);
        }
    }

    void add(long askedNs, long heardNs, PartitionStanding standing) {
        count++;
        PartitionStanding newest = newest();
        if (standing.equals(newest)) {
            // No change: only the start of the span moves.
            TimedStanding last = all.removeLast();
            all.add(new TimedStanding(askedNs, last.heardNs, standing));
        } else {
            all.add(new TimedStanding(askedNs, heardNs, standing));
        }
    }

    @Nullable PartitionStanding newest() {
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
    @Nullable Span passed(long offset, ToLongFunction<PartitionStanding> end) {
        long afterNs = Long.MIN_VALUE;
        for (TimedStanding each : all) {
            if (end.applyAsLong(each.standing) > offset) {
                return new Span(Math.min(afterNs, each.heardNs), each.heardNs);
            }
            afterNs = each.askedNs;
        }
        return null;
    }

    /** The end offset of a follower; -1 when the leader does not know it. */
    static long endOf(PartitionStanding standing, int follower) {
        for (PartitionStanding.Follower each : standing.followers()) {
            if (each.id() == follower) {
                return each.endOffset();
            }
        }
        return -1;
    }
}
