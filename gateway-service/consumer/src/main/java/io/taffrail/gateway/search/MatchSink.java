package io.taffrail.gateway.search;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.Map;

/**
 * Receives the matches of a search. It must not wait for a client, since other searches wait for
 * the thread.
 */
public interface MatchSink {

    /**
     * Called before the first match of a chunk, with the partition of the following matches.
     *
     * @param positions the search's position in every partition
     */
    void begin(TopicPartition partition, Map<TopicPartition, Long> positions);

    /**
     * Adds the matching record that the reader is positioned on.
     *
     * @return false if there is no room for another until these are sent
     */
    boolean add(BatchReader record) throws CorruptBatchException;
}
