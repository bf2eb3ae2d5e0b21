package io.taffrail.simulation.group;

/** Code paths that the runs of a swarm test must cover between them. */
public enum CoveredGroupPath {
    COMMITTED,
    FETCHED,
    ASSIGNED,
    REVOKED,
    /** A member was removed from the group and lost its partitions. */
    LOST,
    /** A commit was rejected because its member was stale. */
    COMMIT_REJECTED,
    MOVED,
    LEADER_CHANGED,
    GATEWAY_CRASHED,
    GATEWAY_PAUSED,
    /** A live gateway was fenced, which removed its streams from the group. */
    GATEWAY_FENCED,
    /** A gateway crashed while it had streams. */
    STREAMS_CRASHED,
    MEMBER_CRASHED,
    MEMBER_PAUSED,
    MEMBER_LEFT,
    /** A classic member joined a generation. */
    JOINED_CLASSIC,
    /** A non-empty classic group was upgraded to the KIP-848 protocol. */
    UPGRADED,
    /** A group with only classic members left was downgraded to the classic protocol. */
    DOWNGRADED
}
