package io.taffrail.gateway.stream;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a compacted topic as a table: which record of each key is the latest. Any
 * thread.
 */
public interface TablePart {

    /** No record has the key, or its latest one is a tombstone. */
    long NONE = -1;

    /** Every record before that offset is in the table; newer ones may be. */
    long endOffset();

    /** The offset of the key's latest record, or {@link #NONE}. */
    long latestOffset(@Nullable ByteBuffer key);
}
