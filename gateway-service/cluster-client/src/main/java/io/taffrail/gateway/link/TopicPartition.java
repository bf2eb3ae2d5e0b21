package io.taffrail.gateway.link;

/** A partition, identified by topic name and index. */
public record TopicPartition(String topic, int partition) {

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
