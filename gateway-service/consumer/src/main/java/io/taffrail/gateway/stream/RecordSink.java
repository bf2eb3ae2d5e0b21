package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;

/**
 * The receiving end of a subscription. Every method except {@link #records} may block while the
 * receiver is slow, which provides back-pressure. An {@link IOException} means that the receiver
 * has disconnected.
 */
public interface RecordSink {

    /**
     * Waits until the receiver has taken the records that it was given. While this blocks, no
     * additional records are held for the subscription.
     *
     * @return false if the receiver cannot take them now; the subscription is signalled when it
     *     does
     */
    boolean hasRoom() throws IOException;

    /**
     * Sends a run of records of one partition, as far as there is room for them.
     *
     * @param resume the position of the whole subscription after all of these records
     * @return the first record that was not accepted, or {@code to}
     */
    int records(FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume)
            throws IOException;

    /** How many records the next call of {@link #records} should have at most. */
    default int recordsMax() {
        return Integer.MAX_VALUE;
    }

    /** The positions have advanced past records that the filter omitted. */
    void moved(Subscription resume) throws IOException;

    /** Every partition is at its end for the first time. */
    void caughtUp() throws IOException;

    /** The subscriber was too slow, and continues at the log end. */
    void skipped(TopicPartition partition, long count) throws IOException;

    /** The position is out of range, so reading continues at another offset. */
    void reset(TopicPartition partition, long fromOffset, long toOffset) throws IOException;

    /**
     * A reset has moved the partition to the end of the log. Records the position, because a second
     * reset would skip what is written in between.
     */
    default void restarted(TopicPartition partition, Subscription resume) throws IOException {}

    /** The position was in a topic that has been deleted and recreated. */
    default void recreated(TopicPartition partition, long fromOffset, long toOffset)
            throws IOException {
        reset(partition, fromOffset, toOffset);
    }

    /** The subscription ends with this error. */
    void rejected(Rejection rejection) throws IOException;

    /** The subscription ends because its receiver fell too far behind. */
    void tooSlow() throws IOException;

    /** There is nothing more to send now: flushes the buffered records. */
    void flush() throws IOException;

    /**
     * Runs the task once the client has read everything that was flushed so far, and never if the
     * connection is lost before. The task must not block. The default is for sinks that only know
     * what they have written, and whose {@link #flush} blocks until then.
     */
    default void whenRead(Runnable task) {
        task.run();
    }

    /**
     * Whether accepted records are sent only by {@link #flush}, so that {@link #whenRead} omits
     * them.
     */
    default boolean needsFlush() {
        return true;
    }

    /** Called about once a second while nothing is sent, to send heartbeats. */
    void idle() throws IOException;

    /**
     * Whether {@link #idle} has anything to do. If not, an idle subscription is not woken for it.
     */
    boolean sendsHeartbeats();
}
