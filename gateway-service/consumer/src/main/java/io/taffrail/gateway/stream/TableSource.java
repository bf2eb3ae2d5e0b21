package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Map;

/** Provides the tables of compacted topics. */
@FunctionalInterface
public interface TableSource {

    /** For a gateway without tables. */
    TableSource NONE =
            (partitions, isolation) ->
                    CallResult.failure(ErrorCode.INVALID_REQUEST, "tables are not available here");

    /**
     * Waits until the tables include everything that was written before the call, and returns them.
     */
    CallResult<Map<TopicPartition, TablePart>> open(
            List<TopicPartition> partitions, Isolation isolation);

    /** Uses the topic's own cleanup policy, or else the default. */
    default boolean isCompacted(String topic) {
        return false;
    }
}
