package io.taffrail.broker.storage.segment;

import io.taffrail.kernel.disk.DiskFullException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A file of fixed-size entries, which one thread appends and any thread searches. The newest
 * entries are on the heap, where consumers at the end of a log find them without a system call.
 * Older ones are read in pages. Nothing is memory-mapped: on a full disk, a write to a mapping ends
 * the process.
 *
 * <p>The file is complete and synced only when its segment is sealed. After a crash, recovery
 * rebuilds the missing entries from the log.
 */
public final class IndexFile {
    private static final int TAIL_ENTRIES_MIN = 4;
    private static final int TAIL_ENTRIES_MAX = 128;
    private static final int KEPT_ENTRIES = 64;
    private static final int PAGE_ENTRIES = 512;
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    /** Recently read pages of all indexes. A page replaces the one that has the same hash. */
    private static final AtomicReferenceArray<@Nullable Page> PAGES =
            new AtomicReferenceArray<>(512);

    private record Page(Object version, int number, ByteBuffer bytes) {}

    /**
     * The entries from a slot up to the count. Counted entries never change in the buffer.
     *
     * @param version identifies the entries before that slot, for their cached pages
     */
    private record Tail(int fromSlot, int count, ByteBuffer bytes, Object version) {
        Tail(int fromSlot, int count, ByteBuffer bytes) {
            this(fromSlot, count, bytes, new Object());
        }
    }

    private final SegmentFile file;
    private final int entryBytes;

    /** Null until the size of the file has been read. */
    private volatile @Nullable Tail tail;

    private int writtenCount;
    private long fileBytes;

    IndexFile(SegmentFile file, int entryBytes) {
        this.file = file;
        this.entryBytes = entryBytes;
    }

    SegmentFile segmentFile() {
        return file;
    }

    private Tail tail() throws IOException {
        Tail known = tail;
        return known == null ? load() : known;
    }

    private synchronized Tail load() throws IOException {
        Tail known = tail;
        if (known == null) {
            fileBytes = file.size();
            writtenCount = (int) (fileBytes / entryBytes);
            known = new Tail(writtenCount, writtenCount, EMPTY);
            tail = known;
        }
        return known;
    }

    int entryCount() throws IOException {
        return tail().count;
    }

    /** A snapshot of the entries, for use by one thread. */
    Entries entries() throws IOException {
        return new Entries(tail());
    }

    /** On a full disk the entry stays on the heap until a later write succeeds. */
    void append(ByteBuffer entry) throws IOException {
        Tail now = tail();
        int held = now.count - now.fromSlot;
        if ((held + 1) * entryBytes > now.bytes.capacity()) {
            held = held >= TAIL_ENTRIES_MAX && tryWrite() ? KEPT_ENTRIES : held;
            now = copy(now, now.count - held, now.count, Math.max(TAIL_ENTRIES_MIN, 2 * held));
        }
        now.bytes.put(held * entryBytes, entry.array());
        tail = new Tail(now.fromSlot, now.count + 1, now.bytes, now.version);
    }

    private Tail copy(Tail source, int fromSlot, int count, int capacity) {
        var bytes = ByteBuffer.allocate(capacity * entryBytes);
        bytes.put(
                0,
                source.bytes,
                (fromSlot - source.fromSlot) * entryBytes,
                (count - fromSlot) * entryBytes);
        return new Tail(fromSlot, count, bytes);
    }

    private boolean tryWrite() throws IOException {
        try {
            write();
            return true;
        } catch (DiskFullException e) {
            return false;
        }
    }

    private void write() throws IOException {
        Tail now = tail();
        if (!file.exists() && now.count > 0) {
            file.create();
            // A crash may have undone the deletion of an earlier file with this name.
            fileBytes = file.size();
        }
        dropUncounted();
        if (writtenCount < now.count) {
            // Set first, so that the next attempt removes a partial write.
            fileBytes = (long) now.count * entryBytes;
            file.append(
                    now.bytes.slice(
                            (writtenCount - now.fromSlot) * entryBytes,
                            (now.count - writtenCount) * entryBytes));
            writtenCount = now.count;
        }
    }

    /**
     * Synced, because after a crash old entries could be mistaken for those of the records that
     * replaced them.
     */
    private void dropUncounted() throws IOException {
        long usedBytes = (long) writtenCount * entryBytes;
        if (usedBytes < fileBytes) {
            file.truncate(usedBytes);
            file.sync();
            fileBytes = usedBytes;
        }
    }

    /** Writes all entries to the file, and frees their memory. */
    public void complete() throws IOException {
        write();
        tail = new Tail(writtenCount, writtenCount, EMPTY);
    }

    /**
     * Durably removes the entries from that slot on. Repeat it after a {@link DiskFullException}.
     */
    void truncateTo(int count) throws IOException {
        uncountFrom(count);
        dropUncounted();
    }

    /** Removes entries from the file only when it is next written or truncated. */
    void uncountFrom(int count) throws IOException {
        Tail now = tail();
        if (count < now.count) {
            tail =
                    count <= now.fromSlot
                            ? new Tail(count, count, EMPTY)
                            : copy(now, now.fromSlot, count, count - now.fromSlot);
            writtenCount = Math.min(writtenCount, count);
        }
    }

    public boolean isAbsent() {
        return !file.exists();
    }

    /** Whether the file does not end with an entry. */
    public boolean isMalformed() throws IOException {
        load();
        return fileBytes % entryBytes != 0;
    }

    /** A power loss can leave zeros at the end, as did the preallocation of earlier versions. */
    public void dropZeroTail() throws IOException {
        Entries entries = entries();
        int count = entries.count();
        while (count > 0 && entries.isZero(count - 1)) {
            count--;
        }
        uncountFrom(count);
    }

    interface SlotTest {
        boolean holds(int slot) throws IOException;
    }

    /** Reads fields by slot and by their position in the entry. */
    final class Entries {
        private final Tail newest;
        private ByteBuffer page = EMPTY;
        private int pageNumber = -1;

        private Entries(Tail newest) {
            this.newest = newest;
        }

        int count() {
            return newest.count;
        }

        short shortAt(int slot, int field) throws IOException {
            return bytesOf(slot).getShort(startOf(slot) + field);
        }

        int intAt(int slot, int field) throws IOException {
            return bytesOf(slot).getInt(startOf(slot) + field);
        }

        long longAt(int slot, int field) throws IOException {
            return bytesOf(slot).getLong(startOf(slot) + field);
        }

        private boolean isZero(int slot) throws IOException {
            return bytesOf(slot)
                    .slice(startOf(slot), entryBytes)
                    .equals(ByteBuffer.allocate(entryBytes));
        }

        /** The last slot that passes a test which holds for a prefix of the entries, or -1. */
        int last(SlotTest test) throws IOException {
            boolean isInTail = newest.fromSlot < newest.count && test.holds(newest.fromSlot);
            int low = isInTail ? newest.fromSlot : 0;
            int high = (isInTail ? newest.count : newest.fromSlot) - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                if (test.holds(middle)) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return high;
        }

        private int startOf(int slot) {
            return (slot >= newest.fromSlot ? slot - newest.fromSlot : slot % PAGE_ENTRIES)
                    * entryBytes;
        }

        private ByteBuffer bytesOf(int slot) throws IOException {
            if (slot >= newest.fromSlot) {
                return newest.bytes;
            }
            if (slot / PAGE_ENTRIES != pageNumber) {
                page = pageAt(slot / PAGE_ENTRIES);
                pageNumber = slot / PAGE_ENTRIES;
            }
            return page;
        }

        private ByteBuffer pageAt(int number) throws IOException {
            int place = Math.floorMod(file.nameHash() + number, PAGES.length());
            Page cached = PAGES.get(place);
            if (cached != null
                    && cached.version.equals(newest.version)
                    && cached.number == number) {
                return cached.bytes;
            }
            int firstSlot = number * PAGE_ENTRIES;
            var bytes =
                    ByteBuffer.allocate(
                            Math.min(PAGE_ENTRIES, newest.fromSlot - firstSlot) * entryBytes);
            file.read(bytes, (long) firstSlot * entryBytes);
            if (bytes.hasRemaining()) {
                throw new EOFException(file.path() + " is missing or truncated");
            }
            PAGES.set(place, new Page(newest.version, number, bytes));
            return bytes;
        }
    }
}
