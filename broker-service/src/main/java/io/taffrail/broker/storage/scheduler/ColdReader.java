package io.taffrail.broker.storage.scheduler;

/** Someone whose loads take turns with those of others. Equal readers share their turns. */
public interface ColdReader {

    /** Whether it will not return for its loads. */
    default boolean isGone() {
        return false;
    }

    /** The reads of one topic by nodes, whose connections serve many clients. */
    record OfTopic(String topic) implements ColdReader {}
}
