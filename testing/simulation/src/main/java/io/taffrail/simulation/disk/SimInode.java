package io.taffrail.simulation.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The content of one file, both as the process sees it and as last synced. A crash keeps a random
 * part of the changes since the last sync.
 */
final class SimInode {

    private static final int SECTOR_BYTES = 512;

    byte[] content = new byte[256];
    int size;

    /** The end of the space that was taken in advance. */
    long allocatedBytes;

    private long lastModifiedMs;

    private byte[] durable = new byte[0];
    private final List<Change> unsynced = new ArrayList<>();

    /**
     * A write at a position, or a truncation, which has no bytes and the new size as its position.
     */
    private record Change(int position, byte[] bytes, boolean isTruncation) {}

    void write(byte[] bytes, int count) {
        if (size + count > content.length) {
            content = Arrays.copyOf(content, Math.max(size + count, 2 * content.length));
        }
        System.arraycopy(bytes, 0, content, size, count);
        unsynced.add(new Change(size, Arrays.copyOf(bytes, count), false));
        size += count;
    }

    void overwrite(byte[] bytes, int position) {
        System.arraycopy(bytes, 0, content, position, bytes.length);
        unsynced.add(new Change(position, bytes, false));
    }

    void truncate(int newSize) {
        if (newSize < size) {
            allocatedBytes = 0;
            Arrays.fill(content, newSize, size, (byte) 0);
            size = newSize;
            unsynced.add(new Change(newSize, new byte[0], true));
        }
    }

    void touch(long nowMs) {
        lastModifiedMs = nowMs;
    }

    long lastModifiedMs() {
        return lastModifiedMs;
    }

    SimInode copy() {
        var copy = new SimInode();
        copy.write(content, size);
        copy.lastModifiedMs = lastModifiedMs;
        copy.sync();
        return copy;
    }

    void sync() {
        durable = Arrays.copyOf(content, size);
        unsynced.clear();
    }

    /** Fails a sync as Linux does: the dirty pages are marked clean, and their content is lost. */
    void failSync() {
        unsynced.clear();
        unsynced.add(new Change(size, new byte[0], true));
    }

    void crash(RandomGenerator random) {
        byte[] found = replay(random);
        content = Arrays.copyOf(found, Math.max(found.length, 256));
        size = found.length;
        allocatedBytes = 0;
        durable = found;
        unsynced.clear();
    }

    /** Applies a prefix of the changes. The last one may be torn, with unwritten sectors. */
    private byte[] replay(RandomGenerator random) {
        byte[] found = durable;
        int kept = random.nextInt(unsynced.size() + 1);
        for (int i = 0; i < kept; i++) {
            Change change = unsynced.get(i);
            boolean isTorn = i == kept - 1 && random.nextInt(2) == 0;
            found = isTorn ? torn(found, change, random) : applied(found, change);
        }
        return found;
    }

    private static byte[] applied(byte[] before, Change change) {
        if (change.isTruncation) {
            return Arrays.copyOf(before, Math.min(before.length, change.position));
        }
        int end = change.position + change.bytes.length;
        byte[] after = Arrays.copyOf(before, Math.max(before.length, end));
        System.arraycopy(change.bytes, 0, after, change.position, change.bytes.length);
        return after;
    }

    private static byte[] torn(byte[] before, Change change, RandomGenerator random) {
        if (change.isTruncation) {
            return before;
        }
        int count = random.nextInt(change.bytes.length + 1);
        if (change.position < before.length) {
            byte[] mixed = before.clone();
            System.arraycopy(change.bytes, 0, mixed, change.position, count);
            return mixed;
        }
        byte[] after = applied(before, change);
        if (random.nextInt(2) == 0) {
            // The file size was updated, but the data was not written.
            Arrays.fill(after, change.position + count, after.length, (byte) 0);
            return after;
        }
        after = Arrays.copyOf(after, change.position + count);
        for (int at = change.position; at < after.length; at += SECTOR_BYTES) {
            if (random.nextInt(8) == 0) {
                Arrays.fill(after, at, Math.min(at + SECTOR_BYTES, after.length), (byte) 0);
            }
        }
        return after;
    }
}
