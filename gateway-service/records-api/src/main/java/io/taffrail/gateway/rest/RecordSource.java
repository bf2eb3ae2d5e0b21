package io.taffrail.gateway.rest;

import io.taffrail.gateway.produce.NewRecord;
import java.util.List;

/**
 * The records of one body in their order, a portion at a time, so that a body of a million short
 * records need not be a million objects at once.
 */
interface RecordSource {

    /** How many records a portion has at most. */
    int PORTION_RECORDS = 4096;

    boolean hasNext();

    /** What the next portion takes of the heap until it is written. */
    long nextHeapBytes();

    /**
     * @throws ProblemException when a record cannot be read
     */
    List<NewRecord> next();
}
