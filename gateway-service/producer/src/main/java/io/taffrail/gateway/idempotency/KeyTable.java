package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.protocol.records.KeyHash;

/**
 * Maps the keys of one partition to the offsets of their entries. Retries are rare, so the rest of
 * an entry is read from the log when needed. Deterministic, without I/O.
 */
final class KeyTable {

    private final KeyMemory memory;
    private final KeyIndex index;
    private long oldest = Long.MAX_VALUE;
    private long newest = -1;

    KeyTable(KeyMemory memory) {
        this.memory = memory;
        this.index = new KeyIndex(memory.space());
        memory.add(index.memoryBytes(), 0);
    }

    /** The offset of the key's entry, or {@link KeyIndex#NONE}. */
    long offset(KeyHash key) {
        return index.get(key);
    }

    /** Makes room for that many more keys, if the limit allows it. */
    boolean reserve(int keys) {
        while (!index.hasRoomFor(keys)) {
            long bytes = index.memoryBytes();
            if (!memory.has(index.grownBytes()) || !index.grow()) {
                return false;
            }
            memory.add(index.memoryBytes() - bytes, 0);
        }
        return true;
    }

    /** The space must have been reserved. */
    void put(KeyHash key, long offset) {
        oldest = Math.min(oldest, offset);
        newest = Math.max(newest, offset);
        change(() -> index.put(key, offset));
    }

    void remove(KeyHash key) {
        change(() -> index.remove(key));
    }

    /** Removes the keys whose entries are before the offset. */
    void removeBefore(long offset) {
        oldest = Math.max(oldest, offset);
        change(() -> index.removeBefore(offset));
    }

    /** Evicts the older half of the keys, but none at or after the given offset. */
    void evictOldest(long keptFrom) {
        long before = Math.min(keptFrom, oldest + (newest - oldest) / 2 + 1);
        if (newest >= oldest && before > oldest) {
            removeBefore(before);
        }
    }

    private void change(Runnable what) {
        long bytes = index.memoryBytes();
        int keys = index.size();
        what.run();
        memory.add(index.memoryBytes() - bytes, index.size() - keys);
    }

    /** Releases its memory. */
    void close() {
        memory.add(-index.memoryBytes(), -index.size());
        index.clear();
    }
}
