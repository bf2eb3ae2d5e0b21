package io.taffrail.simulation.compaction;

import org.jspecify.annotations.Nullable;

/**
 * A record as it was appended.
 *
 * @param value null for a tombstone
 * @param rest its headers
 */
record Row(long offset, String key, @Nullable String value, long timestampMs, String rest) {

    boolean isTombstone() {
        return value == null;
    }
}
