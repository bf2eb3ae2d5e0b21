package io.taffrail.gateway.search;

import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.TablePart;
import java.util.Map;

/**
 * What to search.
 *
 * @param from the first offset of each partition
 * @param ends the offset behind the last one of each partition
 * @param filter what the records must meet
 * @param limit after how many matches it ends
 * @param bytesMax after about how many bytes of the log it ends
 * @param isolation what it sees of transactions
 * @param tables of one topic, to find only the latest record of each key. They replace the ends
 */
public record SearchPlan(
        ResumeToken from,
        Map<TopicPartition, Long> ends,
        RecordFilter filter,
        long limit,
        long bytesMax,
        Isolation isolation,
        Map<TopicPartition, TablePart> tables) {

    /** A search in which all committed records count. */
    public SearchPlan(
            Map<TopicPartition, Long> positions,
            Map<TopicPartition, Long> ends,
            RecordFilter filter,
            long limit,
            long bytesMax) {
        this(
                new ResumeToken(positions),
                ends,
                filter,
                limit,
                bytesMax,
                Isolation.COMMITTED,
                Map.of());
    }
}
