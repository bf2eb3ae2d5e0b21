package io.taffrail.gateway.clusterclient;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Deletes the oldest records of partitions, through the partitions' leaders. */
public interface RecordDeletion {

    /**
     * @param firstKept for each partition, the offset before which all records are deleted
     * @return the new log start offset of each partition, or an error
     */
    CompletableFuture<Map<TopicPartition, CallResult<Long>>> deleteBefore(
            Map<TopicPartition, Long> firstKept);
}
