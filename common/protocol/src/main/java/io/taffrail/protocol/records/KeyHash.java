package io.taffrail.protocol.records;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.nio.ByteBuffer;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;

/**
 * A 128-bit hash of a key, so that key tables have fixed-size entries. It consists of two hashes
 * with different seeds. The probability of a collision among a billion keys is below one in 10^20.
 * Constructing a collision gains nothing, because a producer can overwrite any key of the topic
 * anyway.
 */
public record KeyHash(long high, long low) {

    private static final XXHash64 HASH = XXHashFactory.safeInstance().hash64();
    private static final long HIGH_SEED = 0x7461666672616976L;
    private static final long LOW_SEED = 0x6c2d7461626c6573L;

    /** Hashes the remaining bytes of the key without changing the buffer. */
    public static KeyHash of(ByteBuffer key) {
        return of(key, key.position(), key.remaining());
    }

    /** Hashes the record's key, which must not be null. */
    public static KeyHash of(BatchReader record) {
        return of(record.window(), record.keyPosition(), record.keyLength());
    }

    private static KeyHash of(ByteBuffer bytes, int from, int length) {
        return new KeyHash(
                HASH.hash(bytes, from, length, HIGH_SEED),
                HASH.hash(bytes, from, length, LOW_SEED));
    }

    void write(FieldWriter out) {
        out.fixed64(high);
        out.fixed64(low);
    }

    static KeyHash read(FieldReader in) {
        return new KeyHash(in.fixed64(), in.fixed64());
    }
}
