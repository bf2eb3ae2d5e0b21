package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.records.BatchReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a compacted topic as a table, which identifies the latest record of each key.
 * Thread-safe.
 */
public interface TablePart {

    /** No record has the key, or a tombstone has deleted it. */
    long NONE = -1;

    /** Every record before that offset is in the table; newer ones may be. */
    long endOffset();

    /** The offset of the key's latest record in this partition, or {@link #NONE}. */
    long latestOffset(@Nullable ByteBuffer key);

    /** Whether the record is its key's latest in all partitions that were opened together. */
    boolean isCurrent(BatchReader record);

    /** Whether the record has that key, possibly with another version of the key's schema. */
    boolean hasKey(BatchReader record, ByteBuffer key);

    /**
     * The latest record of one encoding of a key.
     *
     * @param key the stored key, or null if it must be read from the record
     * @param rowTimestampMs the timestamp of the row's record in this partition; -1 if the row is
     *     deleted there
     */
    record StoredEncoding(long offset, byte @Nullable [] key, long rowTimestampMs) {}

    /** The key's encodings without a tombstone; empty unless its schema has several versions. */
    List<StoredEncoding> encodings(byte[] key);

    /** The current state of all partitions that were opened together. */
    Snapshot snapshot();

    /**
     * A view of the partitions that ignores later records. It holds memory for the keys that
     * change.
     */
    interface Snapshot extends AutoCloseable {
        Map<TopicPartition, TablePart> parts();

        /** False when keys may be missing: memory has run out, or a log was truncated. */
        boolean isIntact();

        /**
         * The ascending offsets of its records in a range whose keys have changed since. Only those
         * can have been compacted away. Waits until the table has read up to {@code logEnd}.
         *
         * @return null if that is unknown
         */
        long @Nullable [] replaced(
                TopicPartition partition, long from, long to, long logEnd, Sleeper sleeper);

        @Override
        void close();
    }
}
