package io.taffrail.gateway.coordinator.markers;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionMarkers;
import io.taffrail.gateway.coordinator.CoordinatorOutbox;
import io.taffrail.gateway.coordinator.CoordinatorPorts;
import io.taffrail.gateway.coordinator.markers.NodeQueue.Part;
import io.taffrail.gateway.coordinator.transaction.MarkersDue;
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
public final class MarkerDelivery implements CoordinatorOutbox {

    private static final Logger LOG = LoggerFactory.getLogger(MarkerDelivery.class);
    private static final long RETRY_MS = 20;

    /** For this long, an unknown topic may be one that this gateway has not learned of yet. */
    private static final long UNKNOWN_NS = 5_000_000_000L;

    /** Longer than a leader election. */
    private static final long OVERDUE_NS = 10_000_000_000L;

    private final CoordinatorPorts ports;
    private final TransactionMarkers markers;
    private final Completion completion;
    private final Map<Integer, NodeQueue> queues = new HashMap<>();

    /**
     * By transactional id. A coordinator partition that has reloaded its log requests the same
     * markers again. It does not wait for the earlier ones, so those could end the next
     * transaction.
     */
    private final Map<String, PendingMarkers> latest = new HashMap<>();

    /** Notifies a coordinator partition that every partition has its marker. */
    @FunctionalInterface
    public interface Completion {

        /**
         * @return false if the notification must be retried
         */
        CompletableFuture<Boolean> notifyCompleted(int coordinatorPartition, MarkersDue done);
    }

    public MarkerDelivery(
            CoordinatorPorts ports, TransactionMarkers markers, Completion completion) {
        this.ports = ports;
        this.markers = markers;
        this.completion = completion;
    }

    @Override
    public void send(int coordinatorPartition, int leaderEpoch, Object message) {
        var delivery =
                new PendingMarkers(
                        coordinatorPartition,
                        leaderEpoch,
                        (MarkersDue) message,
                        ports.clock().nanoTime());
        latest.put(delivery.due().transactionalId(), delivery);
        if (delivery.isDone()) {
            complete(delivery);
        } else {
            route(delivery, delivery.missing());
        }
    }

    /** Queues the partitions for their current leaders or coordinators. */
    private void route(PendingMarkers delivery, List<TopicPartition> partitions) {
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
    private boolean isWanted(PendingMarkers delivery) {
        MetadataImage image = ports.image().get();
        PartitionImage coordinatorPartition =
                image.partition(
                        CoordinatedTopics.TRANSACTION_STATE, delivery.coordinatorPartition());
        return coordinatorPartition != null
                && coordinatorPartition.coordinator() == ports.nodeId()
                && latest.get(delivery.due().transactionalId()) == delivery;
    }

    private void forget(PendingMarkers delivery) {
        latest.remove(delivery.due().transactionalId(), delivery);
    }

    private static int writerOf(TopicPartition partition, PartitionImage now) {
        return partition.topic().equals(CoordinatedTopics.CONSUMER_OFFSETS)
                ? now.coordinator()
                : now.leader();
    }

    private boolean isGone(PendingMarkers delivery) {
        return ports.clock().nanoTime() - delivery.sinceNs() > UNKNOWN_NS;
    }

    private void routeLater(PendingMarkers delivery, List<TopicPartition> partitions) {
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
                .thenAccept(response ->
                        ports.loop()
                                .execute(() -> {
                                    queue.freeSlot(slot);
                                    onResponse(parts, response);
                                    sendNext(node, queue);
                                }));
    }

    private void onResponse(
            List<Part> parts, CallResult<List<Map<TopicPartition, ErrorCode>>> response) {
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            Map<TopicPartition, ErrorCode> rejected =
                    response
                                    instanceof
                                    CallResult.Success<List<Map<TopicPartition, ErrorCode>>> given
                            ? given.value().get(i)
                            : null;
            List<TopicPartition> again = new ArrayList<>();
            for (TopicPartition partition : part.partitions()) {
                if (rejected == null || !isSettled(partition, rejected.get(partition), part)) {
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
            TopicPartition partition, @Nullable ErrorCode rejected, Part part) {
        boolean isOvertaken =
                rejected == ErrorCode.INVALID_PRODUCER_EPOCH
                        || rejected == ErrorCode.TRANSACTION_COORDINATOR_FENCED;
        if (isOvertaken) {
            LOG.info(
                    "{} already has a later marker than that of {}: {}",
                    partition,
                    part.delivery().due(),
                    rejected);
        }
        return rejected == null || isOvertaken;
    }

    private void complete(PendingMarkers delivery) {
        completion
                .notifyCompleted(delivery.coordinatorPartition(), delivery.due())
                .thenAccept(isNotified ->
                        ports.loop()
                                .execute(() -> {
                                    if (!isNotified && isWanted(delivery)) {
                                        ports.loop().schedule(RETRY_MS, () -> complete(delivery));
                                    } else {
                                        forget(delivery);
                                    }
                                }));
    }
}
