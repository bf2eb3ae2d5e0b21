package io.taffrail.sql;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The records of a topic between two offsets of each partition. */
public interface TopicLog {

    /** A sample of the topic's newest records, from which its columns are inferred. */
    List<ScannedRecord> newest();

    /** The description of the newest schema of the topic's values, or null if it has none. */
    @Nullable String valueType();

    /** The approximate number of records. */
    long records();

    /** Reads all records once. Several threads share the scan, each with its own reader. */
    Supplier<RecordReader> scan(RecordParts parts);
}
