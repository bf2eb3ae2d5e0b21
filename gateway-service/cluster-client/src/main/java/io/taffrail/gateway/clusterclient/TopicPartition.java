package io.taffrail.gateway.clusterclient;

/** A partition, identified by topic name and index. */
public record TopicPartition(String topic, int partition) {

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
