package io.taffrail.broker.storage;

import io.taffrail.protocol.records.BatchReader;

/**
 * What a topic asks of the records of its producers beyond what all topics ask. Apart from {@link
 * BatchValidator} since it knows more than the batch. The loops of all partitions of the topic ask.
 */
public interface RecordCheck {

    /** What a look at a record says. */
    enum Verdict {
        FITS,
        /** It refers to what is not known here, though it may exist by now. */
        UNKNOWN,
        MISFIT
    }

    /** Judges the record that the reader is at. Called for each record. */
    Verdict judge(BatchReader record);

    /** Why that record does not fit, as the end of a sentence about it. */
    String objection(BatchReader record);
}
