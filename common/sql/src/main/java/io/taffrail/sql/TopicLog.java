package io.taffrail.sql;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The records of a topic between two offsets of each partition. */
public interface TopicLog {

    /** Some of the newest records of the topic, which show what columns it has. */
    List<TopicRecord> newest();

    /** The description of the newest schema of the topic's values, or null if it has none. */
    @Nullable String valueType();

    /** How many records there are about. */
    long records();

    /**
     * Reads all of them once. Several threads do so together, and each takes a reader of its own.
     */
    Supplier<RecordReader> scan(RecordParts parts);
}
