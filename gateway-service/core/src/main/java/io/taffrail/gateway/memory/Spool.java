package io.taffrail.gateway.memory;

import io.taffrail.gateway.keys.IndexSpace;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Stores the output that clients have not read yet, on the heap up to a limit and then in temporary
 * files, so that a stalled client takes no memory from the others. When the spool is full, the
 * client that has been stalled the longest loses its output. Thread-safe.
 */
public final class Spool {

    private static final int PAGE_BYTES = 16 * 1024;
    private static final int SLAB_BYTES = Long.SIZE * PAGE_BYTES;

    /** Most attempts to write to a stalled client fail, so the first part is small. */
    private static final int FIRST_PART_BYTES = 1024;

    private final IndexSpace space;
    private final SequencedSet<Slab> slabsWithRoom = new LinkedHashSet<>();

    /** The queues that have pages, least recently read first. */
    private final SequencedSet<Queue> queues = new LinkedHashSet<>();

    private long slabBytes;

    /** Accepts bytes for a client. */
    @FunctionalInterface
    public interface Target {
        /**
         * @return the number of bytes accepted
         */
        int offer(byte[] bytes, int from, int length) throws IOException;
    }

    /** The output of a queue was discarded, so its connection cannot continue. */
    public static final class Overflow extends IOException {
        private static final long serialVersionUID = 1L;

        Overflow() {
            super("the space for unsent output is full, and this client has stalled the longest");
        }
    }

    private static final class Slab {
        final IndexSpace.Block block;

        /** One bit for each page. */
        long used;

        Slab(IndexSpace.Block block) {
            this.block = block;
        }
    }

    private record Page(Slab slab, int index) {
        MemorySegment memory() {
            return slab.block.memory().asSlice((long) index * PAGE_BYTES, PAGE_BYTES);
        }
    }

    public Spool(IndexSpace space) {
        this.space = space;
    }

    /** The unsent bytes of all clients. */
    public synchronized long size() {
        return queues.stream().mapToLong(Queue::size).sum();
    }

    public Queue newQueue() {
        return new Queue();
    }

    private Page takePage(Queue taker) throws Overflow {
        queues.add(taker);
        while (slabsWithRoom.isEmpty()) {
            // A single client may exceed the limit: otherwise a larger record could never be sent.
            boolean mayGrow = slabBytes + SLAB_BYTES <= space.bytesMax() || queues.size() == 1;
            IndexSpace.Block block = mayGrow ? space.allocate(SLAB_BYTES) : null;
            if (block == null) {
                queues.getFirst().discard();
                taker.requireIntact();
            } else {
                slabBytes += SLAB_BYTES;
                slabsWithRoom.add(new Slab(block));
            }
        }
        Slab slab = slabsWithRoom.getFirst();
        int index = Long.numberOfTrailingZeros(~slab.used);
        slab.used |= 1L << index;
        if (slab.used == -1) {
            slabsWithRoom.remove(slab);
        }
        return new Page(slab, index);
    }

    private void free(Page page) {
        Slab slab = page.slab();
        slab.used &= ~(1L << page.index());
        slabsWithRoom.add(slab);
        // The last slab with free pages is kept for the next client.
        if (slab.used == 0 && slabsWithRoom.size() > 1) {
            slabsWithRoom.remove(slab);
            slabBytes -= SLAB_BYTES;
            slab.block.free().run();
        }
    }

    /** The unsent bytes of one client, in order. Not thread-safe. */
    public final class Queue {

        // Guarded by the spool.
        private final Deque<Page> pages = new ArrayDeque<>(1);
        private int start;
        private boolean isDiscarded;
        private volatile long size;

        private Queue() {}

        /** Stays above 0 when the bytes were discarded, so that the next write reports it. */
        public long size() {
            return size;
        }

        public void append(byte[] bytes, int from, int length) throws Overflow {
            for (int done = 0; done < length; ) {
                done += appendToPage(bytes, from + done, length - done);
            }
        }

        public OutputStream asOutput() {
            return new OutputStream() {
                @Override
                public void write(int oneByte) throws Overflow {
                    append(new byte[] {(byte) oneByte}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws Overflow {
                    append(bytes, from, length);
                }
            };
        }

        private int appendToPage(byte[] bytes, int from, int length) throws Overflow {
            synchronized (Spool.this) {
                requireIntact();
                int at = (int) ((start + size) % PAGE_BYTES);
                if (at == 0) {
                    pages.add(takePage(this));
                }
                int count = Math.min(length, PAGE_BYTES - at);
                MemorySegment page = pages.getLast().memory();
                MemorySegment.copy(bytes, from, page, ValueLayout.JAVA_BYTE, at, count);
                size += count;
                return count;
            }
        }

        /**
         * Writes until the queue is empty or the target accepts no more.
         *
         * @param partBytes the heap memory that is held while the target blocks
         */
        public void writeTo(Target target, int partBytes) throws IOException {
            byte[] part = null;
            while (size > 0) {
                part = nextPart(part, partBytes);
                int length = copyTo(part);
                int taken = target.offer(part, 0, length);
                remove(taken);
                if (taken < length) {
                    return;
                }
            }
        }

        private byte[] nextPart(byte @Nullable [] last, int partBytes) {
            int length = (int) Math.min(size, last == null ? FIRST_PART_BYTES : partBytes);
            return last != null && last.length >= length ? last : new byte[length];
        }

        private int copyTo(byte[] part) throws Overflow {
            synchronized (Spool.this) {
                requireIntact();
                int length = (int) Math.min(size, part.length);
                var each = pages.iterator();
                for (int done = 0, at = start; done < length; at = 0) {
                    int count = Math.min(length - done, PAGE_BYTES - at);
                    MemorySegment page = each.next().memory();
                    MemorySegment.copy(page, ValueLayout.JAVA_BYTE, at, part, done, count);
                    done += count;
                }
                return length;
            }
        }

        private void remove(int count) throws Overflow {
            synchronized (Spool.this) {
                requireIntact();
                size -= count;
                for (start += count; start >= PAGE_BYTES; start -= PAGE_BYTES) {
                    free(pages.remove());
                }
                if (size == 0) {
                    release();
                } else if (count > 0) {
                    queues.addLast(this);
                }
            }
        }

        /** Discards the bytes permanently. Every later write fails. */
        public void discard() {
            synchronized (Spool.this) {
                isDiscarded = true;
                release();
            }
        }

        private void release() {
            pages.forEach(Spool.this::free);
            pages.clear();
            start = 0;
            queues.remove(this);
        }

        private void requireIntact() throws Overflow {
            if (isDiscarded) {
                throw new Overflow();
            }
        }
    }
}
