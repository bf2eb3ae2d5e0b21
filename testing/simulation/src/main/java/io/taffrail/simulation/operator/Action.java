package io.taffrail.simulation.operator;

/** The operator's actions. As with faults, a seed enables a random half. */
public enum Action {
    /** Deletes a topic and creates another of the same name. */
    RECREATE_TOPIC,
    DELETE_RECORDS,
    CLEANUP_POLICY,
    FLUSH_MESSAGES,
    MIN_INSYNC_REPLICAS,
    FILE_DELETE_DELAY,
    SEGMENT_MS,
    /** Starts a reassignment, and sometimes cancels it. */
    REASSIGN,
    /** Moves a replica off a stopped broker, and usually back. */
    MOVE_OFF_STOPPED_BROKER,
    ELECT_PREFERRED_LEADERS,
    FOREIGN_DIRECTORY,
    DELETED_INDEXES,
    MISSING_PARTITION,
    TRUNCATED_SEGMENT,
    DAMAGED_RECORD,
    OLDER_COPY,
    /** Starts a broker without its disk, and mounts the disk again if the start is rejected. */
    EMPTY_DIRECTORY,
    /** Starts a broker a second time, from a copy of its disk. */
    CLONE
}
