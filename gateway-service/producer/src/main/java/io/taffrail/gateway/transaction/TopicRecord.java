package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;

/** A record and its destination topic. */
public record TopicRecord(String topic, NewRecord record) {

    /** The destination. Valid once the record's partition is set. */
    public TopicPartition partition() {
        return new TopicPartition(topic, record.partition());
    }
}
