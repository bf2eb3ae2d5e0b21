package io.taffrail.gateway.consume;

import io.taffrail.gateway.link.TopicPartition;
import java.util.UUID;

/**
 * A member's ownership of one partition, from assignment until release. A later assignment of the
 * same partition is a new lease, so a late event for an earlier one changes nothing. Only {@link
 * MemberPartitions} modifies it.
 */
final class Lease {
    static final long UNKNOWN = -1;

    final TopicPartition partition;
    final UUID topicId;

    Phase phase = Phase.LOCATING;

    /** Whether the position was out of range, so that the committed offset cannot be used. */
    boolean isOutOfRange;

    /** Whether the client has been given records, or has chosen a position. */
    boolean isUsed;

    /** Whether the client commits its offsets in transactions. */
    boolean isTransactional;

    /** Counts the seeks, so that what was sent before one is not acknowledged after it. */
    int seeks;

    /** The offset after everything passed to the transport, including offsets without a record. */
    long position = UNKNOWN;

    /** The offset after the last record passed to the transport. */
    long recordsEnd = UNKNOWN;

    /** Where reading started, or the offset of the last seek. */
    long start = UNKNOWN;

    long acknowledged = UNKNOWN;

    /** The offset of the last committed transaction, and the lowest offset of a failed one. */
    long transacted = UNKNOWN;

    long failed = UNKNOWN;

    /** The offset to commit. */
    long target = UNKNOWN;

    /** The offset that is known to be committed. */
    long committed = UNKNOWN;

    enum Phase {
        /** The position is not known yet. */
        LOCATING,
        /** The start position is being committed. */
        STARTING,
        READING,
        /** Revoked; the transport may still be sending records. */
        STOPPING,
        /** Revoked; only acknowledgements are outstanding. */
        STOPPED,
        RELEASED
    }

    Lease(TopicPartition partition, UUID topicId) {
        this.partition = partition;
        this.topicId = topicId;
    }

    boolean isRevoked() {
        return phase.compareTo(Phase.STOPPING) >= 0;
    }

    /** A position in a lease. A seek invalidates it. */
    record Mark(Lease lease, int seeks, long offset) {
        Mark at(long otherOffset) {
            return new Mark(lease, seeks, otherOffset);
        }
    }

    Mark mark() {
        return new Mark(this, seeks, position);
    }
}
