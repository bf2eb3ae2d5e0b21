package io.taffrail.simulation.tier;

/** What can happen to a tiered topic, besides the cluster's faults. A seed enables some. */
public enum TierAction {
    PURGE,
    PAUSE,
    DISABLE,
    RECREATE_TOPIC,
    REASSIGN,
    ELECT_PREFERRED_LEADERS,
    UNCLEAN_ELECTION,
    STORE_OUTAGE,
    /** Holds a broker's requests to the controllers, such as its commits. */
    STALL_COMMITS,
    EXPIRE_BY_TIME,
    EXPIRE_BY_SIZE,
    /** A queue delivers the uploaded records. */
    QUEUE,
    /** Another cluster and a copy of this one use the same bucket. */
    NEIGHBOURS,
    /** The only replica restarts with the URL of a copy of the store. */
    OTHER_STORE,
    /** A former leader returns with other records, which end where the local log now begins. */
    SAME_END
}
