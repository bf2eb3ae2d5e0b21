package io.taffrail.simulation.cluster;

/** Code paths that the runs of a swarm test must cover between them. */
enum CoveredPath {
    /** A machine lost power. */
    CRASHED,
    /** A process was killed while its machine kept running. */
    KILLED,
    PAUSED,
    NETWORK_PARTITION,
    LOSSY,
    SLOW_DISK,
    DISK_FAILED,
    /** A record was damaged on the disk of a stopped broker. */
    ROTTED,
    /** A read detected the damaged record. */
    ROT_FOUND,
    CLOCK_SET,
    STOPPED_CLEANLY,
    WIPED,
    CONTROLLER_LOST,
    LEADER_CHANGED,
    NOBODY_LED,
    ELIGIBLE_REPLICA_ELECTED,
    ISR_SHRUNK,
    ISR_EXPANDED,
    /** A replica truncated records that the new leader does not have. */
    TRUNCATED,
    /** A crash lost unsynced records. */
    UNSYNCED_LOST,
    /** A retried batch was acknowledged with its original offset. */
    DUPLICATE_ACKNOWLEDGED,
    /** A batch was sent to a deposed leader. */
    STALE_LEADER_REJECTED,
    TOO_FEW_IN_SYNC,
    /** A broker that had been paused refreshed its metadata before it continued. */
    BROKER_DOUBTED_ITSELF,
    /** An isolated leader rejected clients. */
    LEADER_ISOLATED,
    /** Compaction rewrote a segment without its superseded records. */
    COMPACTED
}
