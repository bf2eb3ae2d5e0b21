package io.taffrail.copy.mirror;

import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.protocol.records.BatchReader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The claims without a tombstone in one partition of idempotency keys. Their requests may have been
 * acknowledged, although their keys have no entries yet.
 */
final class OpenClaims {

    private record Claim(long offset, long timeMs) {}

    private final Map<ByteBuffer, Claim> byId = new LinkedHashMap<>();

    /** Ignores the records that are neither claims nor their tombstones. */
    void follow(BatchReader record) {
        ByteBuffer key = record.key();
        if (key == null || key.remaining() != IdempotencyTopic.CLAIM_KEY_BYTES) {
            return;
        }
        if (record.value() == null) {
            byId.remove(key);
        } else {
            byId.putIfAbsent(
                    ByteBuffer.allocate(key.remaining()).put(key).flip(),
                    new Claim(record.offset(), record.timestamp()));
        }
    }

    void removeBefore(long offset) {
        byId.values().removeIf(claim -> claim.offset() < offset);
    }

    /** An owner does not read expired claims, and so never ends them. */
    void removeOlderThan(long timeMs) {
        byId.values().removeIf(claim -> claim.timeMs() < timeMs);
    }

    /** The offset of the oldest claim, or the largest number if there is none. */
    long firstOffset() {
        return byId.values().stream().mapToLong(Claim::offset).min().orElse(Long.MAX_VALUE);
    }

    /** The time of the oldest claim, or the largest number if there is none. */
    long firstTimeMs() {
        return byId.values().stream().mapToLong(Claim::timeMs).min().orElse(Long.MAX_VALUE);
    }
}
