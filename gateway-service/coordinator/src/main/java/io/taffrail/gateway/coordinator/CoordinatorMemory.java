package io.taffrail.gateway.coordinator;

import io.taffrail.kernel.memory.SharedPool;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap usage of a coordinator partition from its log: the state is the newest entry
 * of each key. Owned by the partition's loop.
 */
final class CoordinatorMemory {

    /** The object overhead of an entry, including its entry in this class's map. */
    private static final int ENTRY_BYTES = 200;

    /** This fraction of the pool is kept for the members of existing groups. */
    private static final int MEMBERS_DIVISOR = 8;

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final SharedPool pool;
    private long unwrittenBytes;
    private Map<Long, Integer> bytesByKey = new HashMap<>();
    private long takenBytes;

    CoordinatorMemory(SharedPool pool) {
        this.pool = pool;
    }

    /** An entry was read from the log or written to it; a null value deletes its key. */
    void count(ByteBuffer key, @Nullable ByteBuffer value) {
        long hash = FNV_OFFSET;
        for (int i = key.position(); i < key.limit(); i++) {
            hash = (hash ^ Byte.toUnsignedInt(key.get(i))) * FNV_PRIME;
        }
        int bytes = value == null ? 0 : ENTRY_BYTES + (key.remaining() + value.remaining()) * 3 / 2;
        Integer before = value == null ? bytesByKey.remove(hash) : bytesByKey.put(hash, bytes);
        add(bytes - (before == null ? 0 : before));
    }

    /** Whether there is memory for a request. Null means that the request adds nothing. */
    boolean admits(@Nullable Growth growth) {
        return growth == null
                || pool.freeBytes() - growth.bytes()
                        > (growth.isOfExisting() ? 0 : pool.bytesMax() / MEMBERS_DIVISOR);
    }

    /** See {@link CoordinatorStateMachine#unwrittenBytes}. */
    void countUnwritten(long bytes) {
        add(bytes - unwrittenBytes);
        unwrittenBytes = bytes;
    }

    /** The state was dropped. */
    void clear() {
        bytesByKey = new HashMap<>();
        unwrittenBytes = 0;
        add(-takenBytes);
    }

    private void add(long bytes) {
        takenBytes += bytes;
        pool.add(bytes);
    }
}
