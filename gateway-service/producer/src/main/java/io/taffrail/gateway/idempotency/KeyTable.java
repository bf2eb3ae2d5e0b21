package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.protocol.records.KeyHash;

/**
 * The keys of one partition and the offsets of their entries, which have the rest. A repeated
 * request is rare, so that its entry is read from the log. Pure.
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

    /** Into room that was reserved. */
    void put(KeyHash key, long offset) {
        oldest = Math.min(oldest, offset);
        newest = Math.max(newest, offset);
        change(() -> index.put(key, offset));
    }

    void remove(KeyHash key) {
        change(() -> index.remove(key));
    }

    /** Forgets the keys whose entries are before that offset. */
    void removeBefore(long offset) {
        oldest = Math.max(oldest, offset);
        change(() -> index.removeBefore(offset));
    }

    /** Makes room: the older half goes, but no entry from that offset on. */
    void forgetOldest(long keptFrom) {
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

    /** Gives its memory back. */
    void close() {
        memory.add(-index.memoryBytes(), -index.size());
        index.clear();
    }
}
