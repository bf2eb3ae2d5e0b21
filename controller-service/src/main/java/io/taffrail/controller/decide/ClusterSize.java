package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Refused;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Optional;

/**
 * How many partitions a cluster may have. Every node keeps the metadata of all of them, so what is
 * too much for one is too much for all. It is refused before it is logged: controllers may have
 * heaps of different sizes, and must decide alike.
 *
 * @param partitionsMax of all topics together
 */
public record ClusterSize(int partitionsMax) {

    /** A node of all services in one keeps a third of it for an unused partition. */
    private static final int PARTITION_BYTES = 8 * 1024;

    /**
     * @param heapBytes the most that this controller's heap may grow to; that of brokers and
     *     gateways is taken to be as large
     */
    public static ClusterSize of(long heapBytes) {
        return new ClusterSize(
                (int) Math.clamp(heapBytes / PARTITION_BYTES, 1_000, Integer.MAX_VALUE));
    }

    /**
     * Why the command must not be logged, or nothing when it may.
     *
     * @param underWay partitions that were asked for and are not in the image yet
     */
    public Optional<Refused> objection(
            MetadataImage image, ControllerCommand command, long underWay) {
        long added = added(image, command);
        if (added <= 0) {
            return Optional.empty();
        }
        long present =
                underWay
                        + image.topics().stream()
                                .mapToLong(topic -> topic.partitions().size())
                                .sum();
        return present + added <= partitionsMax
                ? Optional.empty()
                : Optional.of(
                        Refused.because(
                                Rejection.POLICY_VIOLATION,
                                "the cluster has %d partitions, and %d more would exceed the limit of %d for its nodes'"
                                        + " heaps: delete topics, request fewer partitions, or increase the heap on all nodes"
                                        + " (TAFFRAIL_HEAP)",
                                present,
                                added,
                                partitionsMax));
    }

    /** How many partitions there are more when the command is done. */
    public static long added(MetadataImage image, ControllerCommand command) {
        return switch (command) {
            case CreateTopic topic ->
                    topic.assignment().isEmpty() ? topic.partitions() : topic.assignment().size();
            case CreatePartitions more -> {
                TopicImage topic = image.topic(more.topic());
                yield topic == null ? 0 : more.total() - topic.partitions().size();
            }
            default -> 0;
        };
    }
}
