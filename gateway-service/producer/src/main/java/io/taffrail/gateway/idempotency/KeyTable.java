package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.protocol.records.KeyHash;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Maps the keys of one partition to the offsets of their entries. Retries are rare, so the rest of
 * an entry is read from the log when needed. Deterministic, without I/O.
 */
final class KeyTable {

    private final KeyMemory memory;
    private final List<KeyIndex> indexes;
    private long oldest = Long.MAX_VALUE;
    private long newest = -1;

    /**
     * @param indexCount an index needs its old and new memory while it grows, and blocks the loop,
     *     so the only partition of a topic has several
     */
    KeyTable(KeyMemory memory, int indexCount) {
        this.memory = memory;
        this.indexes =
                Stream.generate(() -> new KeyIndex(memory.space())).limit(indexCount).toList();
        indexes.forEach(index -> memory.add(index.memoryBytes(), 0));
    }

    private KeyIndex indexOf(KeyHash key) {
        return indexes.get(Math.floorMod(key.low(), indexes.size()));
    }

    /** The offset of the key's entry, or {@link KeyIndex#NONE}. */
    long offset(KeyHash key) {
        return indexOf(key).get(key);
    }

    /** Makes room for that many more keys, if the limit allows it. */
    boolean reserve(int keys) {
        return indexes.stream().allMatch(index -> reserve(index, keys));
    }

    private boolean reserve(KeyIndex index, int keys) {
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
        change(indexOf(key), index -> index.put(key, offset));
    }

    void remove(KeyHash key) {
        change(indexOf(key), index -> index.remove(key));
    }

    /** Removes the keys whose entries are before the offset. */
    void removeBefore(long offset) {
        oldest = Math.max(oldest, offset);
        indexes.forEach(each -> change(each, index -> index.removeBefore(offset)));
    }

    /** Evicts the older half of the keys, but none at or after the given offset. */
    void evictOldest(long keptFrom) {
        long before = Math.min(keptFrom, oldest + (newest - oldest) / 2 + 1);
        if (newest >= oldest && before > oldest) {
            removeBefore(before);
        }
    }

    private void change(KeyIndex index, Consumer<KeyIndex> what) {
        long bytes = index.memoryBytes();
        int keys = index.size();
        what.accept(index);
        memory.add(index.memoryBytes() - bytes, index.size() - keys);
    }

    /** Releases its memory. */
    void close() {
        for (KeyIndex index : indexes) {
            memory.add(-index.memoryBytes(), -index.size());
            index.clear();
        }
    }
}
