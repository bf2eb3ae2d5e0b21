package io.taffrail.gateway.coordinator.group;

import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalances.Cause;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The latest rebalances of a group, with their causes. They are kept only in memory, so they are
 * lost when another gateway takes over the group.
 */
public final class RecentRebalances {

    static final long WINDOW_MS = 20 * 60_000;
    static final int KEPT_MAX = 50;

    private final Deque<Rebalance> newestLast = new ArrayDeque<>();

    private record Rebalance(Moment at, Cause cause, String client, long timeoutMs) {}

    public void add(Moment now, Cause cause, String client, long timeoutMs) {
        newestLast.addLast(new Rebalance(now, cause, client, timeoutMs));
        if (newestLast.size() > KEPT_MAX) {
            newestLast.removeFirst();
        }
    }

    /**
     * Replaces the cause of the rebalance in progress with the loss of a member, which is more
     * informative.
     */
    public void onMemberLost(Moment now, Cause cause, String client, long timeoutMs) {
        Rebalance inProgress = newestLast.pollLast();
        add(inProgress == null ? now : inProgress.at, cause, client, timeoutMs);
    }

    /** When the latest began, in Unix milliseconds; 0 if none is known. */
    public long lastMs() {
        return newestLast.isEmpty() ? 0 : newestLast.getLast().at.wallMs();
    }

    /** Null without a rebalance in the last 20 minutes. */
    public @Nullable GroupRebalances of(String group, Moment now) {
        newestLast.removeIf(each -> now.msSince(each.at) > WINDOW_MS);
        if (newestLast.isEmpty()) {
            return null;
        }
        int timeouts = (int) newestLast.stream().filter(each -> each.cause.isTimeout()).count();
        Rebalance last = newestLast.getLast();
        Rebalance significant =
                newestLast.stream()
                        .reduce(
                                last,
                                (most, each) ->
                                        weight(each.cause) >= weight(most.cause) ? each : most);
        return new GroupRebalances(
                group,
                newestLast.size(),
                timeouts,
                // Readers compare these with the current time, also after a step of the clock.
                now.wallMs() - now.msSince(newestLast.getFirst().at),
                now.wallMs() - now.msSince(last.at),
                significant.cause,
                significant.client,
                significant.timeoutMs);
    }

    /**
     * Ranks causes by how much they explain: a timeout, then a member that left, then one that
     * rejoined.
     */
    private static int weight(Cause cause) {
        if (cause.isTimeout()) {
            return 2;
        }
        return cause == Cause.LEFT ? 1 : 0;
    }
}
