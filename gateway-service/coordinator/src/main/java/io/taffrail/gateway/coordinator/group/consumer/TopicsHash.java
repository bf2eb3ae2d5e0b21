package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;

/**
 * A fingerprint of a group's subscribed topics: which of them exist, their ids and their partition
 * counts. It is stored in the log, so that a change is detected even if it happened while the
 * coordinator partition moved. The sum is independent of order, and never changes between versions.
 */
public final class TopicsHash {

    private TopicsHash() {}

    public static long of(Iterable<String> topics, MetadataImage image) {
        long sum = 0;
        for (String name : topics) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                long id =
                        mixed(topic.id().getMostSignificantBits())
                                ^ topic.id().getLeastSignificantBits();
                sum += mixed(mixed(id) ^ topic.partitions().size());
            }
        }
        return sum;
    }

    /** The finalizer of SplitMix64. */
    private static long mixed(long bits) {
        long mixed = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
