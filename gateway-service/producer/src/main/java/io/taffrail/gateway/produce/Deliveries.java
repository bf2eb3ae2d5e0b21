package io.taffrail.gateway.produce;

import io.taffrail.kernel.fault.Rejection;

/**
 * Receives the outcome of records. Tags are numbers chosen by the sender. Consecutive records of
 * one batch are reported in one call. Calls come from any thread and must not block.
 */
public interface Deliveries {

    /**
     * Reports that the records from {@code firstTag} were written at consecutive offsets from
     * {@code baseOffset}.
     *
     * @param baseOffset -1 with acks=0
     * @param logAppendTimeMs the log append time, or -1 if the records kept their own timestamps
     */
    void delivered(int firstTag, int count, int partition, long baseOffset, long logAppendTimeMs);

    void rejected(int firstTag, int count, Rejection rejection);
}
