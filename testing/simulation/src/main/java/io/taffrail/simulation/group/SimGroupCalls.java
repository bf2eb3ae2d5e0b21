package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerHeartbeatResult;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a member's requests to the gateway that its metadata lists as the group's coordinator. */
final class SimGroupCalls implements GroupCalls {

    private static final long MS = 1_000_000;
    private static final long TIMEOUT_MS = 1_500;

    private final int address;
    private final String clientId;
    private final SimProcess process;
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final Supplier<MetadataImage> image;
    private final Function<Integer, @Nullable SimGroupGateway> gateways;
    private @Nullable SimConnection last;

    SimGroupCalls(
            int address,
            String clientId,
            SimProcess process,
            SimScheduler scheduler,
            SimNetwork network,
            Supplier<MetadataImage> image,
            Function<Integer, @Nullable SimGroupGateway> gateways) {
        this.address = address;
        this.clientId = clientId;
        this.process = process;
        this.scheduler = scheduler;
        this.network = network;
        this.image = image;
        this.gateways = gateways;
    }

    @Override
    public CompletableFuture<CallResult<HeartbeatResponse>> heartbeat(Heartbeat heartbeat) {
        boolean isFull = heartbeat.owned() != null;
        var request =
                new io.taffrail.gateway.coordinator.group.consumer.Heartbeat(
                        heartbeat.group(),
                        heartbeat.memberId(),
                        heartbeat.memberEpoch(),
                        null,
                        null,
                        isFull ? heartbeat.rebalanceTimeoutMs() : -1,
                        isFull ? heartbeat.topics() : null,
                        null,
                        null,
                        set(heartbeat.owned()),
                        clientId,
                        "/host",
                        true);
        return send(request).thenApply(response -> response.map(this::beat));
    }

    private HeartbeatResponse beat(ConsumerHeartbeatResult response) {
        PartitionSet assignment = response.assignment();
        Set<TopicPartition> assigned = null;
        if (assignment != null) {
            var partitions = new HashSet<TopicPartition>();
            assignment.forEach(
                    (_, p) -> partitions.add(new TopicPartition(SimOwnership.ORDERS, p)));
            assigned = partitions;
        }
        return new HeartbeatResponse(
                response.memberEpoch(), response.heartbeatIntervalMs(), assigned);
    }

    private static @Nullable PartitionSet set(@Nullable Set<TopicPartition> owned) {
        if (owned == null) {
            return null;
        }
        List<Integer> partitions = owned.stream().map(TopicPartition::partition).toList();
        return PartitionSet.of(Map.of(SimOwnership.ORDERS_ID, partitions));
    }

    @Override
    public CompletableFuture<CallResult<Committed>> commit(
            String group,
            String memberId,
            int memberEpoch,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> notes) {
        var offsets = new ArrayList<Offset>();
        nextOffsets.forEach((partition, next) ->
                offsets.add(
                        new Offset(
                                partition,
                                SimOwnership.ORDERS_ID,
                                next,
                                -1,
                                notes.get(partition))));
        var commit =
                new Commit(
                        group,
                        memberId,
                        null,
                        memberEpoch,
                        -1,
                        ErrorCode.GROUP_ID_NOT_FOUND,
                        offsets);
        return send(TIMEOUT_MS, (gateway, connection) -> commit(commit, gateway, connection))
                .thenApply(SimGroupCalls::committed);
    }

    /** As in the commit handler, a NOT_COORDINATOR error closes the connection. */
    private static CompletableFuture<CallResult<Results>> commit(
            Commit commit, SimGroupGateway gateway, SimConnection connection) {
        return gateway.submitInOrder(commit, connection.acceptedNs())
                .whenComplete((response, _) -> {
                    if (isNotCoordinator(response)) {
                        connection.closeByGateway();
                    }
                });
    }

    private static boolean isNotCoordinator(CallResult<?> response) {
        return response instanceof CallResult.Failure<?> rejected
                && rejected.rejected().reason() == ErrorCode.NOT_COORDINATOR;
    }

    private static CallResult<Committed> committed(CallResult<Results> response) {
        return switch (response) {
            case CallResult.Failure<Results> rejected -> CallResult.failure(rejected.rejected());
            case CallResult.Success<Results> given -> {
                Rejection first = given.value().rejections().getFirst();
                yield first == null ? CallResult.of(Committed.DONE) : CallResult.failure(first);
            }
        };
    }

    @Override
    public CompletableFuture<CallResult<Map<TopicPartition, Position>>> positions(
            String group, List<TopicPartition> partitions) {
        return send(new Fetch(group, null, -1, partitions))
                .thenApply(response -> response.map(SimGroupCalls::known));
    }

    private static Map<TopicPartition, Position> known(List<Found> found) {
        var known = new HashMap<TopicPartition, Position>();
        for (Found each : found) {
            if (each.offset() != null) {
                known.put(
                        each.partition(),
                        new Position(each.offset().offset(), each.offset().metadata()));
            }
        }
        return known;
    }

    <R> CompletableFuture<CallResult<R>> send(GroupRequest<R> request) {
        return send(request, TIMEOUT_MS);
    }

    /**
     * @param timeoutMs the time after which the member abandons the request and the connection
     */
    <R> CompletableFuture<CallResult<R>> send(GroupRequest<R> request, long timeoutMs) {
        return send(timeoutMs, (gateway, _) -> gateway.submit(request));
    }

    private <R> CompletableFuture<CallResult<R>> send(
            long timeoutMs,
            BiFunction<SimGroupGateway, SimConnection, CompletableFuture<CallResult<R>>> request) {
        var response = new CompletableFuture<CallResult<R>>();
        MetadataImage known = image.get();
        int owner =
                known == MetadataImage.EMPTY
                        ? -1
                        : SimOwnership.coordinatorPartition(known).coordinator();
        SimGroupGateway gateway = gateways.apply(owner);
        if (gateway == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE, "the group has no coordinator"));
        }
        SimConnection connection = connect(gateway);
        connection.send(() ->
                request.apply(gateway, connection)
                        .thenAccept(given ->
                                connection.respond(() -> {
                                    if (isNotCoordinator(given)) {
                                        connection.abandon();
                                    }
                                    response.complete(given);
                                })));
        process.after(
                timeoutMs * MS,
                () -> {
                    if (!response.isDone()) {
                        connection.abandon();
                        response.complete(
                                CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "no answer"));
                    }
                });
        return response;
    }

    /** Closes the connection to the previous coordinator if the coordinator has changed. */
    private SimConnection connect(SimGroupGateway gateway) {
        SimConnection known = last;
        if (known != null) {
            if (known.isOpenTo(gateway)) {
                return known;
            }
            known.abandon();
        }
        var made = new SimConnection(address, process, gateway, network, scheduler);
        last = made;
        return made;
    }
}
