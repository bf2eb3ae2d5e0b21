package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record of the idempotency key topic. Its key is the 16-byte hash of the idempotency key. Its
 * value is a version (0), the request's 16-byte fingerprint, and the positions of its records.
 */
record KeyEntry(KeyHash key, KeyHash fingerprint, byte[] places) {

    private static final int HASH_BYTES = 2 * Long.BYTES;
    private static final byte VERSION = 0;

    NewRecord record(int partition, long nowMs) {
        ByteBuffer value = ByteBuffer.allocate(1 + HASH_BYTES + places.length);
        value.put(VERSION).putLong(fingerprint.high()).putLong(fingerprint.low()).put(places);
        byte[] name =
                ByteBuffer.allocate(HASH_BYTES).putLong(key.high()).putLong(key.low()).array();
        return new NewRecord(name, value.array(), List.of(), partition, nowMs);
    }

    /** The hash in a record's key, or null for a record of another kind. */
    static @Nullable KeyHash key(@Nullable ByteBuffer name) {
        return name != null && name.remaining() == HASH_BYTES
                ? new KeyHash(name.getLong(0), name.getLong(Long.BYTES))
                : null;
    }

    /** Returns null for an unknown version. */
    static @Nullable KeyEntry read(KeyHash key, @Nullable ByteBuffer value) {
        if (value == null || value.remaining() < 1 + HASH_BYTES || value.get(0) != VERSION) {
            return null;
        }
        var fingerprint = new KeyHash(value.getLong(1), value.getLong(1 + Long.BYTES));
        byte[] places = new byte[value.remaining() - 1 - HASH_BYTES];
        value.get(1 + HASH_BYTES, places);
        return new KeyEntry(key, fingerprint, places);
    }
}
