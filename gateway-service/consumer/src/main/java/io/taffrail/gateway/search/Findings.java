package io.taffrail.gateway.search;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.Map;

/** Takes what a search finds. It must not wait for a client, since others wait for the thread. */
public interface Findings {

    /**
     * The next matches are of this partition. Called before the first match of a chunk.
     *
     * @param positions where the search is in every partition
     */
    void begin(TopicPartition partition, Map<TopicPartition, Long> positions);

    /**
     * The reader stands on a record that matches.
     *
     * @return false when there is no room for another one before these are sent
     */
    boolean add(BatchReader record) throws CorruptBatchException;
}
