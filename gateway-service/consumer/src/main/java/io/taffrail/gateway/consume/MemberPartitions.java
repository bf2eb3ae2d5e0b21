package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Phase;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one consumer, on any transport: its leases, its positions, and what may be
 * committed. A commit never passes the acknowledged offset, and moves back only after a seek. It
 * uses no clock and no I/O; each method is atomic under one lock.
 */
final class MemberPartitions {
    private final Map<TopicPartition, Lease> leases =
            new TreeMap<>(
                    Comparator.comparing(TopicPartition::topic)
                            .thenComparingInt(TopicPartition::partition));

    /** The topic id of each partition's last lease that has ended. */
    private final Map<TopicPartition, UUID> released = new HashMap<>();

    private final boolean commitsAcknowledged;

    /**
     * @param commitsAcknowledged false when only explicit commits change the group's offsets
     */
    MemberPartitions(boolean commitsAcknowledged) {
        this.commitsAcknowledged = commitsAcknowledged;
    }

    synchronized void assign(TopicPartition partition, UUID topicId) {
        Lease before = leases.get(partition);
        if (before != null) {
            release(before);
        }
        leases.put(partition, new Lease(partition, topicId));
    }

    synchronized boolean hasHeld(TopicPartition partition) {
        return released.containsKey(partition);
    }

    /** Whether the client may still have records of a deleted topic of the same name. */
    synchronized boolean replacesDeleted(TopicPartition partition, UUID topicId) {
        return !released.getOrDefault(partition, topicId).equals(topicId);
    }

    /** Whether the offset must belong to the deleted topic that this one replaces. */
    synchronized boolean isOfDeleted(Mark next) {
        Lease lease = next.lease();
        return replacesDeleted(lease.partition, lease.topicId) && next.offset() > lease.position;
    }

    synchronized @Nullable Lease find(TopicPartition partition) {
        return leases.get(partition);
    }

    /** The position of a partition that the client has been assigned, or null. */
    synchronized @Nullable Mark position(TopicPartition partition) {
        Lease lease = leases.get(partition);
        return lease == null || lease.phase == Phase.STARTING || lease.position == Lease.UNKNOWN
                ? null
                : lease.mark();
    }

    /** The leases that match, ordered by partition. The predicate runs under the lock. */
    synchronized List<Lease> where(Predicate<Lease> wanted) {
        return leases.values().stream().filter(wanted).toList();
    }

    /** The positions of the leases that match. */
    synchronized List<Mark> positions(Predicate<Lease> wanted) {
        return leases.values().stream().filter(wanted).map(Lease::mark).toList();
    }

    synchronized boolean isReading(Lease lease) {
        return lease.phase == Phase.READING;
    }

    /**
     * Sets the position that was looked up, unless the lease already has one.
     *
     * @param committed the group's offset, or {@link Lease#UNKNOWN} if it has none
     * @param commitsFirst whether reading waits until the position is committed
     */
    synchronized void locate(Lease lease, long position, long committed, boolean commitsFirst) {
        if (lease.phase != Phase.LOCATING) {
            return;
        }
        if (lease.isOutOfRange) {
            // After a seek out of range, an offset that the client committed is still valid.
            boolean isCommitOutOfRange =
                    position > lease.position
                            ? lease.committed <= lease.position
                            : lease.committed >= lease.position;
            seek(lease, position);
            if (commitsAcknowledged || isCommitOutOfRange) {
                restart(lease, commitsFirst && position != lease.committed);
            }
            return;
        }
        startAt(lease, position);
        lease.committed = committed;
        lease.target = commitsAcknowledged ? committed : Lease.UNKNOWN;
        lease.phase = Phase.READING;
        if (position != committed) {
            commitStart(lease, commitsFirst);
        }
    }

    /**
     * Moves a start past the records that a released lease delivered but could not commit. A client
     * that stalls in every write would otherwise receive the same records forever.
     */
    synchronized long continueAfter(Lease before, long start) {
        boolean isRewound = before.committed == Lease.UNKNOWN || start < before.committed;
        return isRewound ? start : Math.max(start, before.position);
    }

    /** Commits the position after a reset, like a start position. */
    synchronized void restart(Lease lease, boolean waits) {
        if (!lease.isRevoked()) {
            startAt(lease, lease.position);
            commitStart(lease, waits);
        }
    }

    private void commitStart(Lease lease, boolean waits) {
        if (waits || commitsAcknowledged) {
            lease.target = lease.position;
        }
        if (waits) {
            lease.phase = Phase.STARTING;
        }
    }

    private static void startAt(Lease lease, long position) {
        lease.position = position;
        lease.recordsEnd = position;
        lease.acknowledged = position;
    }

    /** The position is out of range, so another one must be looked up. */
    synchronized void relocate(Mark at) {
        if (isCurrent(at) && at.lease().phase == Phase.READING) {
            at.lease().phase = Phase.LOCATING;
            at.lease().isOutOfRange = true;
        }
    }

    /** Records at and after the offset are delivered again, and must be acknowledged again. */
    synchronized void seek(Lease lease, long offset) {
        if (lease.isRevoked()) {
            return;
        }
        lease.phase = Phase.READING;
        lease.isUsed = true;
        lease.seeks++;
        lease.failed = Lease.UNKNOWN;
        lease.position = offset;
        lease.recordsEnd = offset;
        lease.acknowledged = Math.min(lease.acknowledged, offset);
        if (commitsAcknowledged) {
            lease.target = Math.min(lease.target, offset);
        }
    }

    /**
     * Records that everything before the position was passed to the transport.
     *
     * @param recordsEnd the offset after the last record, or {@link Lease#UNKNOWN} if there was
     *     none
     */
    synchronized Mark delivered(Lease lease, long recordsEnd, long position) {
        lease.isUsed |= position != lease.position;
        lease.recordsEnd = Math.max(lease.recordsEnd, recordsEnd);
        lease.position = position;
        passGap(lease);
        return lease.mark();
    }

    /** As {@link #delivered}, if the lease is still being read at that mark. */
    synchronized boolean deliver(Mark from, long recordsEnd, long position) {
        Lease lease = from.lease();
        boolean isNext =
                isCurrent(from) && lease.phase == Phase.READING && lease.position == from.offset();
        if (isNext) {
            delivered(lease, recordsEnd, position);
        }
        return isNext;
    }

    /**
     * Moves the position back, because the records delivered since the mark have not reached the
     * client.
     */
    synchronized void rewind(Mark to) {
        Lease lease = to.lease();
        if (isCurrent(to) && lease.acknowledged < lease.recordsEnd) {
            lease.position = Math.max(lease.acknowledged, Math.min(lease.position, to.offset()));
            lease.recordsEnd = Math.min(lease.recordsEnd, lease.position);
        }
    }

    /** Whether the lease is held, and has had no seek since the mark. */
    synchronized boolean isCurrent(Mark mark) {
        return mark.lease().phase != Phase.RELEASED && mark.lease().seeks == mark.seeks();
    }

    /** Everything before the marks has reached the client. */
    synchronized void acknowledge(List<Mark> marks) {
        for (Mark mark : marks) {
            if (isCurrent(mark)) {
                acknowledge(mark.lease(), mark.offset());
            }
        }
    }

    /** The client has processed everything before the offset. */
    synchronized void acknowledge(Lease lease, long nextOffset) {
        raise(lease, nextOffset);
        passGap(lease);
    }

    /** Markers, and records that a filter skips, need no acknowledgement. */
    private void passGap(Lease lease) {
        if (lease.acknowledged >= lease.recordsEnd && !lease.isTransactional) {
            raise(lease, lease.position);
        }
    }

    private void raise(Lease lease, long nextOffset) {
        if (nextOffset > lease.acknowledged) {
            lease.acknowledged = nextOffset;
            if (commitsAcknowledged) {
                lease.target = Math.max(lease.target, nextOffset);
            }
        }
    }

    /** The target offsets that are not known to be committed. */
    synchronized List<Mark> uncommitted() {
        return leases.values().stream()
                .filter(MemberPartitions::isUncommitted)
                .map(lease -> new Mark(lease, lease.seeks, lease.target))
                .toList();
    }

    private static boolean isUncommitted(Lease lease) {
        return lease.target != Lease.UNKNOWN && lease.target != lease.committed;
    }

    /** A commit is being sent; until it succeeds, the group may have either offset. */
    synchronized void committing(Lease lease) {
        lease.committed = Lease.UNKNOWN;
    }

    synchronized void committed(Lease lease, long offset) {
        lease.committed = offset;
        if (!commitsAcknowledged) {
            lease.target = Lease.UNKNOWN;
        }
        if (lease.phase == Phase.STARTING) {
            lease.phase = Phase.READING;
        }
    }

    /**
     * The client has committed an explicit offset. If it has not received a record yet, it starts
     * there.
     */
    synchronized void committedByClient(Lease lease, long offset) {
        lease.target = commitsAcknowledged ? offset : Lease.UNKNOWN;
        lease.committed = offset;
        if (!lease.isUsed && !lease.isRevoked()) {
            startAt(lease, offset);
            lease.phase = Phase.READING;
        } else if (lease.phase == Phase.STARTING) {
            lease.phase = Phase.READING;
        }
    }

    /**
     * A transaction is about to commit an offset. From then on nothing is committed without an
     * acknowledgement, since such a commit could overwrite the later offset of a transaction.
     */
    synchronized void joinTransaction(Lease lease) {
        lease.isTransactional = true;
    }

    /**
     * Whether a transaction with this offset would repeat work. Several transactions of one lease
     * may have the same offset, unless one of them could be a late one from an earlier assignment.
     */
    synchronized boolean isProcessed(Mark next) {
        Lease lease = next.lease();
        return lease.phase == Phase.LOCATING
                || next.offset() < lease.target
                || next.offset() == lease.target
                        && (next.offset() != lease.transacted || hasHeld(lease.partition));
    }

    /**
     * No later offset is committed until the transaction is retried, its offset is acknowledged, or
     * the client seeks.
     */
    synchronized void transactionFailed(Mark next) {
        Lease lease = next.lease();
        lease.failed =
                lease.failed > lease.acknowledged
                        ? Math.min(lease.failed, next.offset())
                        : next.offset();
    }

    /**
     * Returns a rejection if committing the offset would skip a failed transaction, or else null.
     */
    synchronized @Nullable Rejection rejectionAfterFailure(Mark next) {
        Lease lease = next.lease();
        return lease.failed > lease.acknowledged && next.offset() > lease.failed
                ? new Rejection(
                        ErrorCode.INVALID_TXN_STATE,
                        "the transaction for offset "
                                + (lease.failed - 1)
                                + " of "
                                + lease.partition
                                + " failed, so no later offset is committed: retry it, or acknowledge that offset to skip it")
                : null;
    }

    synchronized void committedByTransaction(Lease lease, long offset) {
        lease.transacted = offset;
        lease.acknowledged = Math.max(lease.acknowledged, offset);
        lease.target = Math.max(lease.target, offset);
        lease.committed = offset;
    }

    /** No more records may be delivered. */
    synchronized void revoke(Lease lease) {
        if (!lease.isRevoked()) {
            lease.phase = lease.phase == Phase.READING ? Phase.STOPPING : Phase.STOPPED;
        }
    }

    /** The transport has sent its last record. */
    synchronized void stopped(Lease lease) {
        if (lease.phase == Phase.STOPPING) {
            lease.phase = Phase.STOPPED;
        }
    }

    /** Whether a revoked lease expects no more acknowledgements. */
    synchronized boolean isSettled(Lease lease) {
        return lease.phase == Phase.RELEASED
                || lease.phase == Phase.STOPPED && lease.acknowledged >= lease.recordsEnd;
    }

    /** Whether the lease was released before that offset was committed. */
    synchronized boolean isLostBefore(Mark mark) {
        return mark.lease().phase == Phase.RELEASED && mark.lease().committed < mark.offset();
    }

    synchronized boolean isCommitted(Lease lease) {
        return lease.phase == Phase.RELEASED || !isUncommitted(lease);
    }

    /** The partition may belong to another member from now on. */
    synchronized void release(Lease lease) {
        lease.phase = Phase.RELEASED;
        if (leases.remove(lease.partition, lease)) {
            released.put(lease.partition, lease.topicId);
        }
    }

    /**
     * A member's ownership of one partition, from assignment until release. A later assignment of
     * the same partition is a new lease, so a late event for an earlier one changes nothing. Only
     * {@link MemberPartitions} modifies it.
     */
    static final class Lease {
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

        /**
         * The offset after everything passed to the transport, including offsets without a record.
         */
        long position = UNKNOWN;

        /** The offset after the last record passed to the transport. */
        long recordsEnd = UNKNOWN;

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
}
