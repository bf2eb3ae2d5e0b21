package io.taffrail.gateway.produce;

import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.random.RandomGenerator;

/**
 * Chooses the partition for records without a key: one partition until it has received a full
 * batch, then another at random (KIP-480, KIP-794). Choosing per record would make all batches
 * small. Partitions without a leader are skipped if any partition has one.
 */
final class StickyPartition {

    private static final int STICK_BYTES = 16 * 1024;

    private final RandomGenerator random;
    private int partition = -1;
    private int partitionBytes;

    StickyPartition(RandomGenerator random) {
        this.random = random;
    }

    synchronized int choose(TopicImage topic, int weightBytes) {
        boolean stays = partition >= 0 && partition < topic.partitions().size();
        if (!stays
                || partitionBytes >= STICK_BYTES
                || !topic.partitions().get(partition).hasLeader()) {
            partition = chooseRandom(topic);
            partitionBytes = 0;
        }
        partitionBytes += weightBytes;
        return partition;
    }

    private int chooseRandom(TopicImage topic) {
        int[] candidates =
                topic.partitions().stream()
                        .filter(PartitionImage::hasLeader)
                        .mapToInt(PartitionImage::partition)
                        .toArray();
        return candidates.length == 0
                ? random.nextInt(topic.partitions().size())
                : candidates[random.nextInt(candidates.length)];
    }
}
