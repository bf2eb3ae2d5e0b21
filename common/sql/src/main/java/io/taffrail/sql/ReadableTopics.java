package io.taffrail.sql;

import java.util.OptionalLong;
import java.util.Set;

/** The topics of a cluster that the caller may read. */
public interface ReadableTopics {

    Set<String> names();

    /**
     * Called for an unknown name, before the statement fails.
     *
     * @throws RuntimeException if the topic may exist, but cannot be read for another reason
     */
    default void onUnknown(String name) {}

    /**
     * The topic's current records.
     *
     * @param topic one of {@link #names}
     * @param sinceMs records before this time may be omitted, because the statement filters them
     *     out
     */
    TopicLog open(String topic, OptionalLong sinceMs);
}
