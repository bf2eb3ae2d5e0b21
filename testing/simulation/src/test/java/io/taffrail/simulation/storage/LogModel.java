package io.taffrail.simulation.storage;

import static io.taffrail.simulation.cluster.Violation.require;

import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The expected log: an ordered list of all batches that were appended and neither lost nor
 * truncated. It is independent of disks, segments and indexes, so it can verify them.
 */
final class LogModel {

    private final ArrayList<Stored> batches = new ArrayList<>();

    /** Rejected batches whose bytes may already be on disk, and may reappear after a crash. */
    private final ArrayList<Stored> takenBack = new ArrayList<>();

    private long synced;

    /** The log start offset when the log was last emptied. */
    private long base;

    /** No record before it may ever be visible again. */
    private long durableStart;

    List<Stored> batches() {
        return batches;
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Exclusive. */
    long end() {
        return batches.isEmpty() ? base : batches.getLast().lastOffset() + 1;
    }

    long synced() {
        return synced;
    }

    void synced(long endOffset) {
        synced = endOffset;
    }

    long durableStart() {
        return durableStart;
    }

    void durableStart(long offset) {
        durableStart = offset;
    }

    /** Appends as a leader does, and requires the producer's next sequence. */
    void append(ByteBuffer batch, long logStartOffset) {
        Stored added = Stored.of(batch);
        boolean hasSequence = added.producerId() >= 0 && added.marker() == null;
        for (int i = batches.size() - 1; i >= 0 && hasSequence; i--) {
            Stored before = batches.get(i);
            if (before.isOf(added.producerId())) {
                // A log that has deleted all of a producer's records may have forgotten it.
                boolean isRemembered = before.firstOffset() >= logStartOffset;
                require(
                        !isRemembered || added.firstSequence() == before.lastSequence() + 1,
                        "sequence "
                                + added.firstSequence()
                                + " was taken after "
                                + before.lastSequence());
                break;
            }
        }
        batches.add(added);
    }

    /** Adds a batch that a follower appended or recovery found; it is verified elsewhere. */
    void add(Stored batch) {
        batches.add(batch);
    }

    /** The client got an error, which guarantees nothing: a crash may restore the batch. */
    void takeBack(Stored batch) {
        takenBack.add(batch);
    }

    /** A crash before a truncation is synced restores the old tail, which replication expects. */
    void takeBackAll() {
        takenBack.addAll(batches);
    }

    /** After a crash, restored batches are in the model, and the rest are gone from the disk. */
    void forgetTakenBack() {
        takenBack.clear();
    }

    boolean wasTakenBack(byte[] bytes) {
        return takenBack.stream().anyMatch(each -> each.hasBytes(bytes));
    }

    void cutTo(long endOffset) {
        batches.removeIf(each -> each.lastOffset() >= endOffset);
        synced = Math.min(synced, end());
    }

    void startAnewAt(long offset) {
        batches.clear();
        base = offset;
        synced = offset;
    }

    /**
     * Removes the batches beyond an offset, so that they can be reloaded from the log.
     *
     * @return all batches from before the call
     */
    List<Stored> forgetFrom(long offset) {
        var before = List.copyOf(batches);
        batches.removeIf(each -> each.firstOffset() >= offset);
        return before;
    }

    /** Recovered data is durable. */
    void recoveredTo(long endOffset) {
        if (batches.isEmpty()) {
            // A log reset whose sync failed may or may not have taken effect.
            base = endOffset;
        }
        synced = endOffset;
    }

    Stored at(long firstOffset) {
        for (Stored batch : batches) {
            if (batch.firstOffset() == firstOffset) {
                return batch;
            }
        }
        throw new Violation("the log has a batch at offset " + firstOffset + " that nobody wrote");
    }

    /** The first batch from an offset on that has a record with at least that timestamp. */
    @Nullable Stored firstSince(long timestamp, long fromOffset) {
        for (Stored batch : batches) {
            if (batch.maxTimestamp() >= timestamp && batch.firstOffset() >= fromOffset) {
                return batch;
            }
        }
        return null;
    }
}
