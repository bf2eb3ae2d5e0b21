package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.CoordinatorPorts;
import io.taffrail.gateway.coordinator.CoordinatorRuntime;
import io.taffrail.gateway.coordinator.api.GroupRecords;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.machine.GroupMachine;
import io.taffrail.gateway.coordinator.group.streams.StreamsSettings;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A gateway that may own the coordinator partition. Each incarnation runs the production runtime.
 */
final class SimGroupGateway {

    /** Sessions are short enough to expire within a run. */
    private static final GroupSettings SETTINGS = withShortTimeouts(GroupSettings.DEFAULT);

    private static final StreamsSettings STREAMS_SETTINGS =
            new StreamsSettings(4_000, 1_000, 500, 1, Integer.MAX_VALUE, List.of());

    private final int id;
    private final SimScheduler scheduler;
    private final SimCoordinatorLog log;
    private final LongSupplier producerIds;
    private final Random random;
    private MetadataImage newest = MetadataImage.EMPTY;
    private MetadataImage image = MetadataImage.EMPTY;
    private long nodeEpoch = -1;
    private boolean isIsolated;
    private SimProcess process;
    private CoordinatorRuntime<GroupRequest<?>, GroupEntry> runtime;

    SimGroupGateway(
            int id,
            SimScheduler scheduler,
            SimCoordinatorLog log,
            LongSupplier producerIds,
            Random random) {
        this.id = id;
        this.scheduler = scheduler;
        this.log = log;
        this.producerIds = producerIds;
        this.random = random;
        this.process = new SimProcess(scheduler);
        this.runtime = newRuntime();
    }

    private static GroupSettings withShortTimeouts(GroupSettings usual) {
        return new GroupSettings(
                1_000,
                usual.maxSessionTimeoutMs(),
                500,
                usual.maxSize(),
                4_000,
                1_000,
                usual.consumerMaxSize(),
                usual.migrationPolicy(),
                usual.offsetMetadataBytesMax(),
                usual.offsetsRetentionMs(),
                usual.offsetsCheckIntervalMs());
    }

    private CoordinatorRuntime<GroupRequest<?>, GroupEntry> newRuntime() {
        var view =
                log.viewOf(
                        id,
                        process,
                        () ->
                                image == MetadataImage.EMPTY
                                        ? 0
                                        : SimOwnership.coordinatorPartition(image).leaderEpoch());
        return new CoordinatorRuntime<>(
                new CoordinatorPorts(
                        id,
                        () -> nodeEpoch,
                        () -> image,
                        view,
                        view,
                        () ->
                                CompletableFuture.completedFuture(
                                        CallResult.of(
                                                new ProducerIdentity(
                                                        producerIds.getAsLong(), (short) 0))),
                        new SimClock(scheduler),
                        new SimLoop(process, 10_000),
                        random),
                CoordinatedTopics.CONSUMER_OFFSETS,
                () -> new GroupMachine(() -> SETTINGS, _ -> STREAMS_SETTINGS),
                new GroupRecords());
    }

    int id() {
        return id;
    }

    SimProcess process() {
        return process;
    }

    /** A paused gateway receives only the latest image, so it may miss intermediate owners. */
    void onMetadata(MetadataImage next) {
        newest = next;
        process.run(() -> {
            if (!isIsolated) {
                image = newest;
                runtime.follow(image);
            }
        });
    }

    /** Whether the gateway receives no metadata. */
    boolean isIsolated() {
        return isIsolated;
    }

    void isolate(boolean isolates) {
        isIsolated = isolates;
        onMetadata(newest);
    }

    /** Records that the controllers have registered this incarnation. */
    void registered(GatewayIncarnation incarnation) {
        nodeEpoch = incarnation.epoch();
    }

    /** Restarts without any state, and receives the cluster metadata immediately. */
    void crash() {
        process.kill();
        nodeEpoch = -1;
        process = new SimProcess(scheduler);
        runtime = newRuntime();
        runtime.follow(image);
    }

    <R> CompletableFuture<CallResult<R>> submit(GroupRequest<R> request) {
        var response = new CompletableFuture<CallResult<R>>();
        runtime.submit(0, Call.of(request, response));
        return response;
    }

    <R> CompletableFuture<CallResult<R>> submitInOrder(GroupRequest<R> request, long sentAfterNs) {
        var response = new CompletableFuture<CallResult<R>>();
        runtime.submit(0, Call.inOrder(request, response, sentAfterNs));
        return response;
    }
}
