package io.taffrail.plan;

/** A partition of a topic, ordered by topic name and then by number. */
public record PlannedPartition(String topic, int number) implements Comparable<PlannedPartition> {

    @Override
    public int compareTo(PlannedPartition other) {
        int byTopic = topic.compareTo(other.topic);
        return byTopic != 0 ? byTopic : Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return topic + "-" + number;
    }
}
