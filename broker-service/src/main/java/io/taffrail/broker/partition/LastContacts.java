package io.taffrail.broker.partition;

import io.taffrail.broker.replication.DeposedLeaderRule;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this broker's last contact with the nodes that know the current leaders: the controllers
 * and its followers. It keeps one timestamp per broker, not per partition: a fenced broker leads
 * nothing, so a follower that knows of the fencing stops fetching from it entirely.
 *
 * <p>Time is counted in ticks, so it stops while the process is paused: a paused broker was not
 * listening, and must not mistake the pause for lost contact. {@link #tick} is called by one
 * thread; the other methods are thread-safe.
 */
public final class LastContacts {

    private static final Logger LOG = LoggerFactory.getLogger(LastContacts.class);

    /** The interval between checks of all leader partitions, of which there may be ten thousand. */
    private static final long CHECK_INTERVAL_MS = 500;

    private final long tickMs;
    private final Map<Integer, Long> fetchedMs = new ConcurrentHashMap<>();
    private volatile DeposedLeaderRule rule;
    private volatile long nowMs;
    private volatile long confirmedMs;

    // Owned by the ticking thread.
    private boolean wasPossible;
    private long checkedMs;

    /**
     * @param tickMs the tick interval
     */
    public LastContacts(DeposedLeaderRule rule, long tickMs) {
        this.rule = rule;
        this.tickMs = tickMs;
    }

    /** Applies a change of the controllers' session timeout. */
    public void follow(DeposedLeaderRule newRule) {
        rule = newRule;
    }

    /** Records a controller's confirmation that this broker may serve. */
    public void onConfirmed() {
        confirmedMs = nowMs;
    }

    /** Records a fetch from that follower. */
    public void fetchedBy(int replicaId) {
        fetchedMs.put(replicaId, nowMs);
    }

    /**
     * @return whether each leader partition should check whether it has been deposed: periodically
     *     while the controllers are unreachable, and once when contact is restored
     */
    public boolean tick() {
        long now = nowMs + tickMs;
        nowMs = now;
        long silenceMs = now - confirmedMs;
        boolean isPossible = rule.isPossible(silenceMs);
        boolean isTransition = isPossible != wasPossible;
        if (isTransition && confirmedMs > 0) {
            logTransition(isPossible, silenceMs);
        }
        wasPossible = isPossible;
        boolean isDue = isTransition || isPossible && now - checkedMs >= CHECK_INTERVAL_MS;
        if (isDue) {
            checkedMs = now;
        }
        return isDue;
    }

    private static void logTransition(boolean isPossible, long silenceMs) {
        if (isPossible) {
            LOG.warn(
                    "no controller has confirmed this broker for {} ms: rejecting clients of the partitions it"
                            + " leads whose followers are also unreachable",
                    silenceMs);
        } else {
            LOG.info("a controller has confirmed this broker again");
        }
    }

    /** Whether any in-sync follower is silent, and the controllers have been for half a session. */
    boolean mayBeDeposedSoon(int leader, List<Integer> isr) {
        long now = nowMs;
        return rule.isPossible(2 * (now - confirmedMs))
                && isr.stream()
                        .anyMatch(id ->
                                id != leader
                                        && now - fetchedMs.getOrDefault(id, 0L)
                                                >= rule.followerSilenceMaxMs());
    }

    /** Whether a leader with that ISR has probably been replaced. */
    public boolean isLikelyDeposed(int leader, List<Integer> isr) {
        long now = nowMs;
        return rule.isLikely(
                now - confirmedMs, leader, isr, id -> now - fetchedMs.getOrDefault(id, 0L));
    }
}
