package io.taffrail.broker.storage;

import io.taffrail.protocol.records.BatchReader;

/**
 * Topic-specific validation of produced records. It is separate from {@link BatchValidator} because
 * it depends on state outside the batch. Called from the loops of all the topic's partitions.
 */
public interface RecordCheck {

    /** The result of validating a record. */
    enum Verdict {
        VALID,
        /** The record refers to something that is unknown on this broker but may exist. */
        UNKNOWN,
        VIOLATION
    }

    /** Validates the reader's current record. Called for each record. */
    Verdict validate(BatchReader record);

    /** The record's violation, worded as the end of a sentence about it. */
    String violation(BatchReader record);
}
