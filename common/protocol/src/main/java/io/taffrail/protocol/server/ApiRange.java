package io.taffrail.protocol.server;

import io.taffrail.protocol.wire.ApiCatalog;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The versions of an API that a handler supports, as advertised to clients.
 *
 * @param min inclusive
 * @param max inclusive
 */
public record ApiRange(short key, short min, short max) {

    public static ApiRange of(ApiKeys key, int min, int max) {
        return new ApiRange(key.id, (short) min, (short) max);
    }

    public static ApiRange followMetadata() {
        return ofExtension(ApiCatalog.FOLLOW_METADATA);
    }

    /** The range of a Taffrail API, which has a single version. */
    public static ApiRange ofExtension(short key) {
        return new ApiRange(key, (short) 0, (short) 0);
    }

    public boolean includes(short version) {
        return version >= min && version <= max;
    }
}
