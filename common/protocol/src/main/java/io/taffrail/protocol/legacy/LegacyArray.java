package io.taffrail.protocol.legacy;

import org.apache.kafka.common.protocol.Readable;

/** Reads array lengths in requests that Kafka's generated classes cannot read. */
final class LegacyArray {

    private LegacyArray() {}

    /** Reads the element count. Each element takes at least one byte, which limits the count. */
    static int length(Readable in, String what) {
        int length = in.readInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException(
                    what + " count " + length + " is outside the range 0 to " + in.remaining());
        }
        return length;
    }
}
