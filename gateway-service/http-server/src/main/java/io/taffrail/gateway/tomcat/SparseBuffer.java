package io.taffrail.gateway.tomcat;

import java.nio.ByteBuffer;

/**
 * The buffer for one direction of a connection, which is alternately filled and drained. Its memory
 * is allocated on first use and held until it is released. Not thread-safe.
 */
final class SparseBuffer {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final int bytes;
    private volatile ByteBuffer buffer = NOTHING;
    private volatile boolean isFilling = true;

    SparseBuffer(int bytes) {
        this.bytes = bytes;
    }

    /** The underlying buffer, positioned for the current mode: filling or draining. */
    ByteBuffer memory() {
        if (buffer == NOTHING) {
            buffer = ByteBuffer.allocate(bytes);
            if (!isFilling) {
                buffer.flip();
            }
        }
        return buffer;
    }

    void fill() {
        if (!isFilling) {
            isFilling = true;
            if (buffer != NOTHING) {
                buffer.compact();
            }
        }
    }

    void drain() {
        if (isFilling) {
            isFilling = false;
            if (buffer != NOTHING) {
                buffer.flip();
            }
        }
    }

    boolean isFilling() {
        return isFilling;
    }

    boolean isEmpty() {
        return buffer == NOTHING || (isFilling ? buffer.position() : buffer.remaining()) == 0;
    }

    /** Pushes bytes back to the front, as if they had not been read. */
    void putBack(ByteBuffer returned) {
        if (!returned.hasRemaining()) {
            return;
        }
        drain();
        ByteBuffer others = ByteBuffer.allocate(memory().remaining()).put(memory()).flip();
        grow(returned.remaining() + others.remaining());
        memory().put(returned).put(others);
    }

    void grow(int newBytes) {
        fill();
        if (memory().capacity() < newBytes) {
            buffer = ByteBuffer.allocate(newBytes).put(buffer.flip());
        }
    }

    void clear() {
        isFilling = true;
        if (buffer != NOTHING) {
            buffer.clear();
        }
    }

    /** Releases the memory if it is empty. */
    void release() {
        if (isEmpty()) {
            buffer = NOTHING;
        }
    }
}
