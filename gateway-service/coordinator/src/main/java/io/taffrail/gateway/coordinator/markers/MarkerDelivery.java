package io.taffrail.gateway.coordinator.markers;

import io.taffrail.gateway.coordinator.ShardOutbox;
import io.taffrail.gateway.coordinator.ShardPorts;
import io.taffrail.gateway.coordinator.markers.NodeQueue.Part;
import io.taffrail.gateway.coordinator.transaction.MarkersDue;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.TransactionMarkers;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a marker to each partition of a decided transaction, however long that takes, and then
 * notifies the transaction's coordinator partition. It retries as long as this gateway owns that
 * partition. A partition may get the same marker twice, and detects the duplicate.
 */
public final class MarkerDelivery implements ShardOutbox {

    private static final Logger LOG = LoggerFactory.getLogger(MarkerDelivery.class);
    private static final long RETRY_MS = 20;

    /** For this long, an unknown topic may be one that this gateway has not learned of yet. */
    private static final long UNKNOWN_NS = 5_000_000_000L;

    /** Longer than a leader election. */
    private static final long OVERDUE_NS = 10_000_000_000L;

    private final ShardPorts ports;
    private final TransactionMarkers markers;
    private final Completion completion;
    private final Map<Integer, NodeQueue> queues = new HashMap<>();

    /**
     * By transactional id. A coordinator partition that has reloaded its log requests the same
     * markers again. It does not wait for the earlier ones, so those could end the next
     * transaction.
     */
    private final Map<String, Delivery> latest = new HashMap<>();

    /** Notifies a coordinator partition that every partition has its marker. */
    @FunctionalInterface
    public interface Completion {

        /**
         * @return false if the notification must be retried
         */
        CompletableFuture<Boolean> tell(int shard, MarkersDue done);
    }

    public MarkerDelivery(ShardPorts ports, TransactionMarkers markers, Completion completion) {
        this.ports = ports;
        this.markers = markers;
        this.completion = completion;
    }

    @Override
    public void send(int shard, int leaderEpoch, Object message) {
        var delivery =
                new Delivery(shard, leaderEpoch, (MarkersDue) message, ports.clock().nanoTime());
        latest.put(delivery.due().transactionalId(), delivery);
        if (delivery.isDone()) {
            complete(delivery);
        } else {
            route(delivery, delivery.missing());
        }
    }

    /** Queues the partitions for their current leaders or coordinators. */
    private void route(Delivery delivery, List<TopicPartition> partitions) {
        if (!isWanted(delivery)) {
            forget(delivery);
            return;
        }
        Map<Integer, List<TopicPartition>> byNode = new TreeMap<>();
        List<TopicPartition> later = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            PartitionImage now =
                    ports.image().get().partition(partition.topic(), partition.partition());
            int node = now == null ? -1 : writerOf(partition, now);
            if (node >= 0) {
                byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(partition);
            } else if (now == null && isGone(delivery)) {
                delivery.arrived(partition);
            } else {
                later.add(partition);
            }
        }
        byNode.forEach((node, its) -> {
            NodeQueue queue = queues.computeIfAbsent(node, _ -> new NodeQueue());
            queue.add(new Part(delivery, its));
            sendNext(node, queue);
        });
        if (delivery.isDone()) {
            complete(delivery);
        } else {
            routeLater(delivery, later);
        }
    }

    /**
     * If another gateway now owns the coordinator partition, it finds the transaction in the log.
     */
    private boolean isWanted(Delivery delivery) {
        MetadataImage image = ports.image().get();
        PartitionImage shard =
                image.partition(CoordinatedTopics.TRANSACTION_STATE, delivery.shard());
        return shard != null
                && shard.coordinator() == ports.nodeId()
                && latest.get(delivery.due().transactionalId()) == delivery;
    }

    private void forget(Delivery delivery) {
        latest.remove(delivery.due().transactionalId(), delivery);
    }

    private static int writerOf(TopicPartition partition, PartitionImage now) {
        return partition.topic().equals(CoordinatedTopics.CONSUMER_OFFSETS)
                ? now.coordinator()
                : now.leader();
    }

    private boolean isGone(Delivery delivery) {
        return ports.clock().nanoTime() - delivery.sinceNs() > UNKNOWN_NS;
    }

    private void routeLater(Delivery delivery, List<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            if (ports.clock().nanoTime() - delivery.sinceNs() > OVERDUE_NS && delivery.report()) {
                LOG.warn(
                        "the transaction of {} cannot end, because its marker cannot be written to {}: restore the leaders and in-sync replicas of those partitions",
                        delivery.due().transactionalId(),
                        delivery.missing());
            }
            ports.loop().schedule(RETRY_MS, () -> route(delivery, partitions));
        }
    }

    private void sendNext(int node, NodeQueue queue) {
        int slot = queue.takeSlot();
        if (slot < 0) {
            return;
        }
        List<Part> parts =
                queue.takeParts().stream().filter(part -> isWanted(part.delivery())).toList();
        if (parts.isEmpty()) {
            queue.freeSlot(slot);
            sendNext(node, queue);
            return;
        }
        markers.write(
                        node,
                        slot,
                        parts.stream()
                                .map(part -> part.delivery().markerFor(part.partitions()))
                                .toList())
                .thenAccept(answer ->
                        ports.loop()
                                .execute(() -> {
                                    queue.freeSlot(slot);
                                    take(parts, answer);
                                    sendNext(node, queue);
                                }));
    }

    private void take(List<Part> parts, Answer<List<Map<TopicPartition, ErrorCode>>> answer) {
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            Map<TopicPartition, ErrorCode> refused =
                    answer instanceof Answer.Given<List<Map<TopicPartition, ErrorCode>>> given
                            ? given.value().get(i)
                            : null;
            List<TopicPartition> again = new ArrayList<>();
            for (TopicPartition partition : part.partitions()) {
                if (refused == null || !isSettled(partition, refused.get(partition), part)) {
                    again.add(partition);
                } else {
                    part.delivery().arrived(partition);
                }
            }
            routeLater(part.delivery(), again);
            if (part.delivery().isDone()) {
                complete(part.delivery());
            }
        }
    }

    /**
     * A partition that has seen a later producer or coordinator epoch has already received this
     * transaction's marker.
     */
    private static boolean isSettled(
            TopicPartition partition, @Nullable ErrorCode refused, Part part) {
        boolean isOvertaken =
                refused == ErrorCode.INVALID_PRODUCER_EPOCH
                        || refused == ErrorCode.TRANSACTION_COORDINATOR_FENCED;
        if (isOvertaken) {
            LOG.info(
                    "{} already has a later marker than that of {}: {}",
                    partition,
                    part.delivery().due(),
                    refused);
        }
        return refused == null || isOvertaken;
    }

    private void complete(Delivery delivery) {
        completion
                .tell(delivery.shard(), delivery.due())
                .thenAccept(isTold ->
                        ports.loop()
                                .execute(() -> {
                                    if (!isTold && isWanted(delivery)) {
                                        ports.loop().schedule(RETRY_MS, () -> complete(delivery));
                                    } else {
                                        forget(delivery);
                                    }
                                }));
    }
}
