package io.taffrail.gateway.table;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.protocol.records.KeyHash;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One record or tombstone for each key, with memory accounting. Not thread-safe. */
final class LatestRecords {
    private final LongPredicate hasRoom;
    private final KeyIndex records;

    /** Separate, so that removing them does not scan all keys. */
    private final KeyIndex tombstones;

    private long heldBytes;

    record Entry(long offset, long timestampMs, boolean isTombstone) {}

    /**
     * @param hasRoom tries to reserve that many additional bytes; a negative number releases memory
     */
    LatestRecords(LongPredicate hasRoom, IndexSpace space) {
        this.hasRoom = hasRoom;
        this.records = KeyIndex.withTimestamps(space);
        this.tombstones = KeyIndex.withTimestamps(space);
        var _ = holdIndexes();
    }

    @Nullable Entry get(KeyHash key) {
        long offset = records.get(key);
        if (offset != KeyIndex.NONE) {
            return new Entry(offset, records.timestampMs(key), false);
        }
        offset = tombstones.get(key);
        return offset == KeyIndex.NONE
                ? null
                : new Entry(offset, tombstones.timestampMs(key), true);
    }

    /** Returns false when there is no memory for it. */
    boolean put(KeyHash key, Entry entry) {
        KeyIndex index = entry.isTombstone() ? tombstones : records;
        if (index.isFull() && !grow(index)) {
            return false;
        }
        (entry.isTombstone() ? records : tombstones).remove(key);
        index.put(key, entry.offset(), entry.timestampMs());
        return true;
    }

    private boolean grow(KeyIndex index) {
        return hold(heldBytes + index.grownBytes()) && index.grow() && holdIndexes();
    }

    void removeRecord(KeyHash key) {
        records.remove(key);
    }

    void removeTombstones(long beforeOffset, Predicate<KeyHash> isRemovable) {
        tombstones.removeBefore(beforeOffset, isRemovable);
        if (tombstones.size() == 0) {
            tombstones.clear();
            var _ = holdIndexes();
        }
    }

    /** Removes everything and releases its memory. */
    void clear() {
        records.clear();
        tombstones.clear();
        var _ = hold(0);
    }

    /** See {@link KeyIndex#retire}. */
    void retire() {
        records.retire();
        tombstones.retire();
    }

    LongStream recordOffsets() {
        return records.offsets();
    }

    int size() {
        return records.size() + tombstones.size();
    }

    private boolean holdIndexes() {
        return hold(records.memoryBytes() + tombstones.memoryBytes());
    }

    private boolean hold(long bytes) {
        boolean isHeld = hasRoom.test(bytes - heldBytes);
        heldBytes = isHeld ? bytes : heldBytes;
        return isHeld;
    }
}
