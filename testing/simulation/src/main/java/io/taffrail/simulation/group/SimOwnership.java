package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.simulation.cluster.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The controller's assignment of coordinator partitions. It assigns the only one to a gateway in a
 * new epoch. Each node receives the changes in order, but at different times.
 */
final class SimOwnership {

    static final String ORDERS = "orders";
    static final UUID ORDERS_ID = new UUID(5, 2);
    private static final UUID OFFSETS_TOPIC_ID = new UUID(5, 1);
    private static final String OFFSETS_TOPIC = CoordinatedTopics.CONSUMER_OFFSETS;
    private static final long MS = 1_000_000;

    private final SimScheduler scheduler;
    private final Random random;
    private final List<Follower> followers = new ArrayList<>();
    private MetadataImage image = MetadataImage.EMPTY;

    private final class Follower {
        private final Consumer<MetadataImage> listener;
        private long lastArrivalNs;

        private Follower(Consumer<MetadataImage> listener) {
            this.listener = listener;
        }

        private void publish(MetadataImage next) {
            long atNs = scheduler.nowNs() + random.nextLong(delayMsMax * MS);
            lastArrivalNs = Math.max(lastArrivalNs + 1, atNs);
            scheduler.after(lastArrivalNs - scheduler.nowNs(), () -> listener.accept(next));
        }
    }

    private long delayMsMax = 20;

    SimOwnership(SimScheduler scheduler, Random random, int partitions) {
        this.scheduler = scheduler;
        this.random = random;
        apply(new TopicCreated(topic(OFFSETS_TOPIC_ID, OFFSETS_TOPIC, 1)));
        apply(new TopicCreated(topic(ORDERS_ID, ORDERS, partitions)));
    }

    void createChangelog(int partitions) {
        apply(new TopicCreated(topic(new UUID(5, 3), SimStreamThread.CHANGELOG, partitions)));
    }

    private static TopicImage topic(UUID id, String name, int partitions) {
        return new TopicImage(
                id,
                name,
                false,
                IntStream.range(0, partitions)
                        .mapToObj(p -> PartitionImage.created(p, List.of(1), List.of(1)))
                        .toList());
    }

    void follow(Consumer<MetadataImage> listener) {
        var follower = new Follower(listener);
        followers.add(follower);
        follower.publish(image);
    }

    /** Sets the maximum delay with which nodes receive subsequent changes. */
    void delay(long ms) {
        delayMsMax = ms;
    }

    static PartitionImage coordinatorPartition(MetadataImage image) {
        return Objects.requireNonNull(image.partition(OFFSETS_TOPIC, 0));
    }

    /**
     * Assigns the coordinator partition. Assigning it to its current owner simulates a leader
     * change.
     */
    int assign(int gateway) {
        PartitionImage now = coordinatorPartition(image).withCoordinator(gateway);
        apply(
                new PartitionChanged(
                        Objects.requireNonNull(image.topic(OFFSETS_TOPIC)).id(),
                        now,
                        ChangeReason.COORDINATOR_CHANGED));
        return now.leaderEpoch();
    }

    /** Registers a new incarnation of a gateway, which replaces the previous one. */
    GatewayIncarnation register(int gateway) {
        long epoch = image.appliedIndex() + 1;
        apply(
                new NodeRegistered(
                        new NodeImage(
                                gateway,
                                NodeRole.GATEWAY,
                                epoch,
                                new UUID(6, epoch),
                                List.of(),
                                null,
                                true,
                                false,
                                List.of())));
        apply(new NodeUnfenced(gateway, epoch));
        return new GatewayIncarnation(gateway, epoch);
    }

    void fence(GatewayIncarnation incarnation) {
        apply(new NodeFenced(incarnation.nodeId(), incarnation.epoch()));
    }

    void unfence(GatewayIncarnation incarnation) {
        apply(new NodeUnfenced(incarnation.nodeId(), incarnation.epoch()));
    }

    private void apply(MetadataEvent event) {
        image = image.evolve(event, image.appliedIndex() + 1);
        followers.forEach(each -> each.publish(image));
    }
}
