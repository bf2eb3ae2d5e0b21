package io.taffrail.simulation.transaction;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.EndTransaction;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.TransactionMarkers;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.simulation.cluster.SimWorld;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Writes transaction markers to partitions over the simulated network. */
final class SimMarkers implements TransactionMarkers {

    private static final long MARKER_MS = 1_700_000_000_000L;
    private static final int LATE_MS_MAX = 3_000;

    private final SimWorld world;
    private final SimCalls calls;
    private final SimCoordinators gateways;
    private final Supplier<MetadataImage> image;
    private final SimLeaders leaders;

    SimMarkers(
            SimWorld world,
            SimCalls calls,
            SimCoordinators gateways,
            Supplier<MetadataImage> image) {
        this.world = world;
        this.calls = calls;
        this.gateways = gateways;
        this.image = image;
        this.leaders = new SimLeaders(world, calls, image);
    }

    @Override
    public CompletableFuture<CallResult<List<Map<TopicPartition, ErrorCode>>>> write(
            int nodeId, int slot, List<Marker> markers) {
        List<Map<TopicPartition, ErrorCode>> rejections = new ArrayList<>();
        List<CompletableFuture<?>> written = new ArrayList<>();
        for (Marker marker : markers) {
            var rejected = new HashMap<TopicPartition, ErrorCode>();
            rejections.add(rejected);
            for (TopicPartition partition : marker.partitions()) {
                written.add(
                        write(partition, marker)
                                .thenAccept(response -> {
                                    if (response instanceof CallResult.Failure<?> no) {
                                        rejected.put(partition, no.rejected().reason());
                                    }
                                }));
            }
        }
        return CompletableFuture.allOf(written.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> CallResult.of(rejections));
    }

    private CompletableFuture<? extends CallResult<?>> write(
            TopicPartition partition, Marker marker) {
        boolean isOfGroups = partition.topic().equals(CoordinatedTopics.CONSUMER_OFFSETS);
        if (isOfGroups
                ? world.random().nextBoolean()
                : marker.isEpochBumped() && world.random().nextInt(20) == 0) {
            // An abandoned connection may still deliver the request. With transaction version 1, a
            // late marker on a broker could end the next transaction, as it can in Kafka.
            long lateNs = world.random().nextInt(LATE_MS_MAX) * 1_000_000L;
            calls.process().after(lateNs, () -> send(partition, marker, isOfGroups));
        }
        return send(partition, marker, isOfGroups);
    }

    private CompletableFuture<? extends CallResult<?>> send(
            TopicPartition partition, Marker marker, boolean isOfGroups) {
        return isOfGroups ? endOffsets(partition, marker) : append(partition, marker);
    }

    private CompletableFuture<CallResult<Boolean>> endOffsets(
            TopicPartition coordinatorPartition, Marker marker) {
        var end =
                new EndTransaction(
                        marker.producer().id(),
                        marker.producer().epoch(),
                        marker.isEpochBumped(),
                        marker.isCommitted(),
                        marker.startMs());
        return gateways.call(
                calls,
                image.get()
                        .partition(coordinatorPartition.topic(), coordinatorPartition.partition()),
                (gateway, response) ->
                        gateway.groups()
                                .submitToPartition(coordinatorPartition.partition(), end)
                                .thenAccept(ended -> response.accept(ended.map(_ -> true))));
    }

    private CompletableFuture<? extends CallResult<?>> append(
            TopicPartition partition, Marker marker) {
        ByteBuffer batch =
                new TransactionMarker(marker.isCommitted(), marker.coordinatorEpoch())
                        .batch(marker.producer().id(), marker.producer().epoch(), MARKER_MS);
        return leaders.append(
                partition,
                batch,
                marker.isEpochBumped() ? AppendOrigin.NEXT_EPOCH_MARKER : AppendOrigin.MARKER,
                null);
    }
}
