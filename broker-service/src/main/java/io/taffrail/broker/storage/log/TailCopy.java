package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.segment.Segment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the bytes last appended to a segment, if they are few. Reading them back for the
 * journal would cost one system call per log. Confined to the loop that owns the log.
 */
final class TailCopy {
    /** Small, because every log can have two copies and their memory is not reserved. */
    private static final int BYTES_MAX = 1024;

    private static final byte[] NOTHING = {};

    private @Nullable Segment segment;
    private long position;
    private byte[] bytes = NOTHING;

    /** Call before these buffers are appended to the segment. */
    void add(Segment to, ByteBuffer[] buffers, int count, long addedBytes) {
        if (to != segment || position + bytes.length != to.sizeBytes()) {
            bytes = NOTHING;
            segment = to;
            position = to.sizeBytes();
        }
        if (bytes.length + addedBytes > BYTES_MAX) {
            clear();
            return;
        }
        int at = bytes.length;
        bytes = Arrays.copyOf(bytes, at + (int) addedBytes);
        copy(buffers, count, at);
    }

    private void copy(ByteBuffer[] buffers, int count, int from) {
        int at = from;
        for (int i = 0; i < count; i++) {
            buffers[i].get(buffers[i].position(), bytes, at, buffers[i].remaining());
            at += buffers[i].remaining();
        }
    }

    /** The segment's bytes from that position to its end, or null if they are not all here. */
    byte @Nullable [] from(Segment of, long wanted) {
        boolean isWhole =
                of == segment && wanted == position && position + bytes.length == of.sizeBytes();
        return isWhole ? bytes : null;
    }

    void clear() {
        segment = null;
        bytes = NOTHING;
    }
}
