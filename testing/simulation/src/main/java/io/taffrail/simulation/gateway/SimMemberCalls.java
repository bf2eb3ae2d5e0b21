package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Committer;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.GroupMember;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.transaction.SimCoordinator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** One member's requests to its coordinator, which show whether it has kept its session. */
final class SimMemberCalls implements GroupCalls {

    private final GroupCalls groups;
    private final SimScheduler scheduler;
    private final BooleanSupplier isGatewayFenced;
    private long aliveAtNs = -1;
    private boolean wasSilent;

    SimMemberCalls(SimDeployment cluster, SimGateway gateway) {
        this.groups = gateway.cluster.groups();
        this.scheduler = cluster.scheduler;
        this.isGatewayFenced =
                () ->
                        cluster.world.controllers().image().node(gateway.id)
                                        instanceof NodeImage node
                                && node.fenced();
    }

    /** Whether the member's session is certain not to have expired so far. */
    boolean hasKeptSession() {
        wasSilent |=
                aliveAtNs >= 0
                        && scheduler.nowNs() - aliveAtNs
                                >= SimCoordinator.SESSION_MS * SimDeployment.MS;
        // That removes the gateway's members, and takes less time than their sessions.
        wasSilent |= aliveAtNs >= 0 && isGatewayFenced.getAsBoolean();
        return !wasSilent;
    }

    @Override
    public CompletableFuture<CallResult<HeartbeatResponse>> heartbeat(Heartbeat heartbeat) {
        long sentNs = scheduler.nowNs();
        return groups.heartbeat(heartbeat)
                .thenApply(response -> {
                    response.accept(
                            _ -> {
                                var _ = hasKeptSession();
                                aliveAtNs = sentNs;
                            },
                            why -> wasSilent |= !GroupMember.isRetriable(why));
                    return response;
                });
    }

    @Override
    public CompletableFuture<CallResult<Committed>> commit(
            String group,
            String memberId,
            int memberEpoch,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> metadata) {
        return groups.commit(group, memberId, memberEpoch, nextOffsets, metadata);
    }

    @Override
    public CompletableFuture<CallResult<Committed>> commit(
            Committer by,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> metadata,
            Map<String, UUID> topicIds) {
        return groups.commit(by, nextOffsets, metadata, topicIds);
    }

    @Override
    public CompletableFuture<CallResult<Map<TopicPartition, Position>>> positions(
            String group, List<TopicPartition> partitions) {
        return groups.positions(group, partitions);
    }
}
