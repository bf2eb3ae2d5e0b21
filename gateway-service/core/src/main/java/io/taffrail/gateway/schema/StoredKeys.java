package io.taffrail.gateway.schema;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds how keys are stored in a compacted topic whose key schema has several versions. */
public interface StoredKeys {

    /**
     * One encoding of a key whose latest record in that partition is not a tombstone.
     *
     * @param header the value of the header with the key's schema id, or null
     */
    record StoredKey(int partition, long offset, byte[] key, byte @Nullable [] header) {}

    /** The keys of one topic. */
    interface Rows {
        /** All encodings of the key, the one with the newest record first. May block. */
        CallResult<List<StoredKey>> find(byte[] key);
    }

    /** Blocks until every record that was committed before the call is known. */
    CallResult<Rows> open(TopicImage topic);
}
