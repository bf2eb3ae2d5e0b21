package io.taffrail.broker.replication;

import java.util.List;
import java.util.function.IntToLongFunction;

/**
 * Decides when an isolated leader must assume that it has been replaced (decision 29). Losing
 * contact with the controllers is not enough: they may all be down, and every leader then
 * continues. Followers keep fetching as long as they know no other leader, so if they stop too,
 * they either follow another leader or cannot reach this broker.
 *
 * @param controllerSilenceMaxMs the time without contact after which the controllers move a
 *     broker's leaderships
 * @param followerSilenceMaxMs several times the longest pause between two fetches of a follower
 */
public record DeposedLeaderRule(long controllerSilenceMaxMs, long followerSilenceMaxMs) {

    /**
     * Whether contact with the controllers has been lost for long enough that they may have elected
     * another leader.
     */
    public boolean isPossible(long controllerSilenceMs) {
        return controllerSilenceMs >= controllerSilenceMaxMs;
    }

    /**
     * @param isr the electable replicas, including the leader
     * @param silenceMs the time since a broker last fetched from this one
     */
    public boolean isLikely(
            long controllerSilenceMs, int leader, List<Integer> isr, IntToLongFunction silenceMs) {
        boolean isAlone = true;
        for (int member : isr) {
            if (member != leader) {
                isAlone = false;
                if (silenceMs.applyAsLong(member) < followerSilenceMaxMs) {
                    return false;
                }
            }
        }
        // Without another member of the ISR there is no other leader to elect.
        return !isAlone && isPossible(controllerSilenceMs);
    }
}
