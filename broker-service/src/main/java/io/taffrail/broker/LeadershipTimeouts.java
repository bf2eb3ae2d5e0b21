package io.taffrail.broker;

import io.taffrail.broker.replication.DeposedLeaderRule;
import io.taffrail.kernel.config.SessionTimeout;
import io.taffrail.kernel.metadata.MetadataImage;

/** The timeouts after which a broker without contact must confirm that it is still the leader. */
final class LeadershipTimeouts {

    /** Several times the longest pause between two fetches of a follower. */
    private static final long FOLLOWER_MAX_MS = 1_000;

    private LeadershipTimeouts() {}

    /** A broker must detect its own pause before its partitions can get a new leader. */
    static long pauseLimitMs(MetadataImage image) {
        return SessionTimeout.ms(image) / 2;
    }

    static DeposedLeaderRule deposedLeader(MetadataImage image) {
        return new DeposedLeaderRule(SessionTimeout.ms(image), FOLLOWER_MAX_MS);
    }
}
