package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.stream.StartPosition;
import org.jspecify.annotations.Nullable;

/**
 * The options of a pull consumer.
 *
 * @param format how keys and values are encoded
 * @param reset where to start in a partition without a committed offset
 * @param isAutoCommit whether delivered records are committed when the next poll arrives
 * @param bytesMin the size that a poll waits for until its timeout; 1 for any record
 * @param timeoutMs the default timeout of a poll
 * @param offsets how the client's committed offsets are interpreted
 * @param isolation its isolation level
 */
public record PullOptions(
        DataFormat format,
        Reset reset,
        boolean isAutoCommit,
        int bytesMin,
        int timeoutMs,
        Offsets offsets,
        Isolation isolation) {

    /**
     * How an offset that the client commits is interpreted. The stored offset is always that of the
     * next record.
     */
    public enum Offsets {
        /** The last processed record, as in Confluent's REST Proxy. */
        OF_LAST_PROCESSED,
        /** The next record to process, as in Strimzi's bridge and Kafka itself. */
        OF_NEXT
    }

    /** Kafka's {@code auto.offset.reset}. */
    public enum Reset {
        EARLIEST,
        LATEST,
        /** No reset: the client chooses the position. */
        NONE;

        @Nullable StartPosition position() {
            return switch (this) {
                case EARLIEST -> new StartPosition.Earliest();
                case LATEST -> new StartPosition.Latest();
                case NONE -> null;
            };
        }
    }
}
