package io.taffrail.gateway.stream;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.Map;

/** Has the tables of compacted topics. */
@FunctionalInterface
public interface TableSource {

    /** Of a gateway without tables. */
    TableSource NONE =
            (partitions, isolation) ->
                    Answer.refused(Rejection.INVALID_REQUEST, "tables are not available here");

    /** The tables with everything that was written before the call. Waits for it. */
    Answer<Map<TopicPartition, TablePart>> open(
            List<TopicPartition> partitions, Isolation isolation);

    /** By the topic's own cleanup policy, or else by the default. */
    default boolean isCompacted(String topic) {
        return false;
    }
}
