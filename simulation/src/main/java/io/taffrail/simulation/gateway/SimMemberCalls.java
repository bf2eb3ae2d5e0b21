package io.taffrail.simulation.gateway;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerHeartbeatResult;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.Committer;
import io.taffrail.gateway.link.GroupCalls;
import io.taffrail.gateway.link.GroupMember;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimCoordinator;
import io.taffrail.simulation.transaction.SimCoordinators;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends one member's requests to its coordinator, and reports every commit to the ledger. */
final class SimMemberCalls implements GroupCalls {
    private final SimCoordinators coordinators;
    private final SimGateway gateway;
    private final SimCalls calls;
    private final ReadLedger ledger;
    private long sent;
    private long arrived;
    private long aliveAtNs = -1;
    private boolean wasSilent;

    SimMemberCalls(SimDeployment cluster, SimGateway gateway, ReadLedger ledger) {
        this.coordinators = cluster.coordinators;
        this.gateway = gateway;
        this.calls = new SimCalls(cluster.world, gateway.id, gateway.process);
        this.ledger = ledger;
    }

    /** Whether the member's session is certain not to have expired so far. */
    boolean hasKeptSession() {
        wasSilent |=
                aliveAtNs >= 0
                        && nowNs() - aliveAtNs >= SimCoordinator.SESSION_MS * SimDeployment.MS;
        return !wasSilent;
    }

    private long nowNs() {
        return calls.world().scheduler().nowNs();
    }

    @Override
    public CompletableFuture<CallResult<HeartbeatResponse>> heartbeat(Heartbeat beat) {
        Set<TopicPartition> owned = beat.owned();
        var request =
                new io.taffrail.gateway.coordinator.group.consumer.Heartbeat(
                        beat.group(),
                        beat.memberId(),
                        beat.memberEpoch(),
                        null,
                        null,
                        owned == null ? -1 : beat.rebalanceTimeoutMs(),
                        owned == null ? null : beat.topics(),
                        null,
                        null,
                        owned == null ? null : byTopicId(owned),
                        "member",
                        "/host",
                        true);
        long sentNs = nowNs();
        return this.<ConsumerHeartbeatResult>send(
                        beat.group(), node -> node.groups().route(request))
                .thenApply(response -> {
                    response.accept(
                            _ -> {
                                var _ = hasKeptSession();
                                aliveAtNs = sentNs;
                            },
                            why -> wasSilent |= !GroupMember.isRetriable(why));
                    return response.flatMap(this::byName);
                });
    }

    private PartitionSet byTopicId(Set<TopicPartition> owned) {
        Map<UUID, List<Integer>> topics = new HashMap<>();
        for (TopicPartition partition : owned) {
            TopicImage topic = gateway.image().topic(partition.topic());
            if (topic != null) {
                topics.computeIfAbsent(topic.id(), _ -> new ArrayList<>())
                        .add(partition.partition());
            }
        }
        return PartitionSet.of(topics);
    }

    private CallResult<HeartbeatResponse> byName(ConsumerHeartbeatResult response) {
        PartitionSet assignment = response.assignment();
        Set<TopicPartition> assigned = new HashSet<>();
        Map<String, UUID> topicIds = new HashMap<>();
        Set<UUID> unknown = new HashSet<>();
        if (assignment != null) {
            assignment.forEach((topicId, partition) -> {
                TopicImage topic = gateway.image().topic(topicId);
                if (topic == null) {
                    unknown.add(topicId);
                } else {
                    topicIds.put(topic.name(), topicId);
                    assigned.add(new TopicPartition(topic.name(), partition));
                }
            });
        }
        return unknown.isEmpty()
                ? CallResult.of(
                        new HeartbeatResponse(
                                response.memberEpoch(),
                                response.heartbeatIntervalMs(),
                                assignment == null ? null : assigned,
                                topicIds))
                : CallResult.failure(ErrorCode.UNKNOWN_TOPIC_ID, unknown + " is not known here");
    }

    @Override
    public CompletableFuture<CallResult<Committed>> commit(
            String group,
            String memberId,
            int memberEpoch,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> notes) {
        return commit(new Committer(group, memberId, memberEpoch), nextOffsets, notes, Map.of());
    }

    @Override
    public CompletableFuture<CallResult<Committed>> commit(
            Committer by,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> notes,
            Map<String, UUID> topicIds) {
        Commit commit = request(by, nextOffsets, topicIds, gateway.image());
        long sentNs = nowNs();
        return send(
                by.group(),
                node -> {
                    for (Offset offset : commit.offsets()) {
                        UUID topicId = offset.topicId();
                        if (topicId == null || node.link().image().topic(topicId) == null) {
                            return CompletableFuture.completedFuture(
                                    CallResult.failure(ErrorCode.UNKNOWN_TOPIC_ID, "deleted"));
                        }
                    }
                    return node.groups()
                            .submitInOrder(commit, sentNs)
                            .thenApply(SimMemberCalls::committed)
                            .thenApply(response -> {
                                if (response instanceof CallResult.Success<Committed>) {
                                    commit.offsets()
                                            .forEach(offset -> ledger.committed(offset, sentNs));
                                }
                                return response;
                            });
                });
    }

    static Commit request(
            Committer by,
            Map<TopicPartition, Long> nextOffsets,
            Map<String, UUID> topicIds,
            MetadataImage image) {
        List<Offset> offsets = new ArrayList<>();
        nextOffsets.forEach((partition, next) -> {
            TopicImage topic = image.topic(partition.topic());
            UUID topicId =
                    topicIds.getOrDefault(partition.topic(), topic == null ? null : topic.id());
            offsets.add(new Offset(partition, topicId, next, -1, null));
        });
        return new Commit(
                by.group(),
                by.memberId(),
                null,
                by.memberEpoch(),
                -1,
                ErrorCode.GROUP_ID_NOT_FOUND,
                offsets);
    }

    static CallResult<Committed> committed(CallResult<Results> response) {
        return response.flatMap(results ->
                results.rejections().stream()
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(CallResult::<Committed>failure)
                        .orElse(CallResult.of(Committed.DONE)));
    }

    @Override
    public CompletableFuture<CallResult<Map<TopicPartition, Position>>> positions(
            String group, List<TopicPartition> partitions) {
        TopicImage topic = gateway.image().topic(MemberSimulation.TOPIC);
        return this.<List<Found>>send(
                        group,
                        node ->
                                topic == null || node.link().image().topic(topic.id()) == null
                                        ? CompletableFuture.completedFuture(
                                                CallResult.failure(
                                                        ErrorCode.UNKNOWN_TOPIC_ID, "deleted"))
                                        : node.groups()
                                                .route(new Fetch(group, null, -1, partitions)))
                .thenApply(response -> response.flatMap(SimMemberCalls::stable));
    }

    private static CallResult<Map<TopicPartition, Position>> stable(List<Found> all) {
        Map<TopicPartition, Position> positions = new HashMap<>();
        for (Found found : all) {
            if (found.isOpen()) {
                return CallResult.failure(
                        ErrorCode.UNSTABLE_OFFSET_COMMIT, "a transaction is open");
            }
            if (found.offset() != null) {
                positions.put(found.partition(), new Position(found.offset().offset(), ""));
            }
        }
        return CallResult.of(positions);
    }

    /** Requests share a connection, so a request that is overtaken by a later one is lost. */
    private <T> CompletableFuture<CallResult<T>> send(
            String group,
            Function<SimCoordinator.Incarnation, CompletableFuture<CallResult<T>>> request) {
        long number = ++sent;
        return coordinators.call(
                calls,
                CoordinatorPartitioner.partitionOf(group, gateway.image()),
                (node, respond) -> {
                    if (number < arrived) {
                        respond.accept(
                                CallResult.failure(
                                        ErrorCode.NETWORK_EXCEPTION, "the connection was closed"));
                    } else {
                        arrived = number;
                        request.apply(node).thenAccept(respond);
                    }
                });
    }
}
