package io.taffrail.simulation.cluster;

import io.taffrail.broker.link.LeaderSource;
import io.taffrail.broker.partition.LeaderResponse;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Fetches from a leader over the simulated network. */
final class SimLeaderSource implements LeaderSource {

    private static final long RESPONSE_TIMEOUT_NS = 1_000_000_000;

    private final SimWorld world;
    private final SimBrokerIncarnation follower;
    private final int leaderId;
    private final int localId;

    SimLeaderSource(SimWorld world, SimBrokerIncarnation follower, int localId, NodeImage leader) {
        this.world = world;
        this.follower = follower;
        this.localId = localId;
        this.leaderId = leader.id();
    }

    @Override
    public CompletableFuture<Map<PartitionId, LeaderResponse>> fetch(Round round) {
        var response = new CompletableFuture<Map<PartitionId, LeaderResponse>>();
        SimBrokerIncarnation leader = world.broker(leaderId).incarnation();
        follower.process()
                .after(
                        leader == null ? 1 : RESPONSE_TIMEOUT_NS,
                        () ->
                                response.completeExceptionally(
                                        new IllegalStateException("no answer")));
        if (leader != null) {
            var requested = new HashMap<>(round.all());
            long nodeEpoch = follower.link().nodeEpoch();
            world.network()
                    .send(
                            localId,
                            leaderId,
                            leader.process(),
                            () ->
                                    new ReplicaFetch(world, leader, localId, nodeEpoch, requested)
                                            .begin(data -> reply(response, data)));
        }
        return response;
    }

    private void reply(
            CompletableFuture<Map<PartitionId, LeaderResponse>> response,
            @Nullable Map<PartitionId, LeaderResponse> data) {
        world.network()
                .send(
                        leaderId,
                        localId,
                        follower.process(),
                        () -> response.complete(data == null ? Map.of() : data));
    }
}
