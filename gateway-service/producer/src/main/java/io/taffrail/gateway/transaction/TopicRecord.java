package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;

/** A record and the topic that it is for. */
public record TopicRecord(String topic, NewRecord record) {

    /** Where it goes, once the record names its partition. */
    TopicPartition partition() {
        return new TopicPartition(topic, record.partition());
    }
}
