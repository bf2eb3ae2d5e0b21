package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.ClusterOperations.Move;
import io.taffrail.gateway.clusterclient.ClusterOperations.Outcome;
import io.taffrail.gateway.clusterclient.ClusterOperations.Quorum;
import io.taffrail.gateway.clusterclient.ClusterOperations.Voter;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ChangeErasuresRequest;
import io.taffrail.protocol.wire.ChangeLossesRequest;
import io.taffrail.protocol.wire.ValidateOnly;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.jspecify.annotations.Nullable;

/** Sends operator requests to the active controller. */
public final class WireOperations implements ClusterOperations {

    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final ControllerCalls controller;

    WireOperations(NodeRequests requests) {
        this.controller = new ControllerCalls(requests);
    }

    @Override
    public CompletableFuture<CallResult<List<Outcome>>> reassign(
            List<Move> moves, boolean mayResize, boolean validateOnly) {
        Map<String, ReassignableTopic> topics = new LinkedHashMap<>();
        for (Move move : moves) {
            TopicPartition partition = move.partition();
            topics.computeIfAbsent(partition.topic(), name -> new ReassignableTopic().setName(name))
                    .partitions()
                    .add(
                            new ReassignablePartition()
                                    .setPartitionIndex(partition.partition())
                                    .setReplicas(move.replicas()));
        }
        var request =
                new AlterPartitionReassignmentsRequestData()
                        .setTimeoutMs(ControllerCalls.TIMEOUT_MS)
                        .setAllowReplicationFactorChange(mayResize)
                        .setTopics(List.copyOf(topics.values()));
        return controller.send(
                ValidateOnly.in(request, validateOnly),
                AlterPartitionReassignmentsResponseData.class,
                response ->
                        CallErrors.isError(response.errorCode())
                                ? CallErrors.of(
                                        response.errorCode(),
                                        response.errorMessage(),
                                        "reassigning partitions")
                                : CallResult.of(outcomes(response)));
    }

    private static List<Outcome> outcomes(AlterPartitionReassignmentsResponseData response) {
        List<Outcome> outcomes = new ArrayList<>();
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                outcomes.add(
                        outcome(
                                topic.name(),
                                partition.partitionIndex(),
                                partition.errorCode(),
                                partition.errorMessage()));
            }
        }
        return outcomes;
    }

    @Override
    public CompletableFuture<CallResult<List<Outcome>>> electLeaders(
            boolean unclean, @Nullable List<TopicPartition> partitions, boolean validateOnly) {
        var request =
                new ElectLeadersRequestData()
                        .setElectionType(unclean ? UNCLEAN : PREFERRED)
                        .setTimeoutMs(ControllerCalls.TIMEOUT_MS);
        if (partitions == null) {
            request.setTopicPartitions(null);
        } else {
            for (TopicPartition partition : partitions) {
                TopicPartitions topic = request.topicPartitions().find(partition.topic());
                if (topic == null) {
                    topic = new TopicPartitions().setTopic(partition.topic());
                    request.topicPartitions().add(topic);
                }
                topic.partitions().add(partition.partition());
            }
        }
        return controller.send(
                ValidateOnly.in(request, validateOnly),
                ElectLeadersResponseData.class,
                response ->
                        CallErrors.isError(response.errorCode())
                                ? CallErrors.of(response.errorCode(), null, "electing leaders")
                                : CallResult.of(outcomes(response)));
    }

    private static List<Outcome> outcomes(ElectLeadersResponseData response) {
        List<Outcome> outcomes = new ArrayList<>();
        for (var topic : response.replicaElectionResults()) {
            for (var partition : topic.partitionResult()) {
                outcomes.add(
                        outcome(
                                topic.topic(),
                                partition.partitionId(),
                                partition.errorCode(),
                                partition.errorMessage()));
            }
        }
        return outcomes;
    }

    @Override
    public CompletableFuture<CallResult<Done>> unregister(int nodeId) {
        return controller.send(
                new UnregisterBrokerRequestData().setBrokerId(nodeId),
                UnregisterBrokerResponseData.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(), response.errorMessage(), "node " + nodeId));
    }

    @Override
    public CompletableFuture<CallResult<Quorum>> describeQuorum() {
        var log =
                new DescribeQuorumRequestData.TopicData()
                        .setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME)
                        .setPartitions(
                                List.of(
                                        new DescribeQuorumRequestData.PartitionData()
                                                .setPartitionIndex(0)));
        return controller.send(
                new DescribeQuorumRequestData().setTopics(List.of(log)),
                DescribeQuorumResponseData.class,
                response ->
                        CallErrors.isError(response.errorCode())
                                ? CallErrors.of(
                                        response.errorCode(), response.errorMessage(), "the quorum")
                                : CallResult.of(quorum(response)));
    }

    @Override
    public CompletableFuture<CallResult<Done>> addVoter(int id, String host, int port) {
        var request =
                new AddRaftVoterRequestData()
                        .setClusterId(null)
                        .setTimeoutMs(ControllerCalls.TIMEOUT_MS)
                        .setVoterId(id);
        request.listeners()
                .add(
                        new AddRaftVoterRequestData.Listener()
                                .setName("CONTROLLER")
                                .setHost(host)
                                .setPort(port));
        return controller.send(
                request,
                AddRaftVoterResponseData.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(), response.errorMessage(), "controller " + id));
    }

    @Override
    public CompletableFuture<CallResult<Done>> removeVoter(int id) {
        return controller.send(
                new RemoveRaftVoterRequestData().setClusterId(null).setVoterId(id),
                RemoveRaftVoterResponseData.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(), response.errorMessage(), "controller " + id));
    }

    private static Quorum quorum(DescribeQuorumResponseData response) {
        var log = response.topics().getFirst().partitions().getFirst();
        List<Voter> voters = new ArrayList<>();
        for (var voter : log.currentVoters()) {
            var node = response.nodes().find(voter.replicaId());
            var listener =
                    node == null || node.listeners().isEmpty()
                            ? null
                            : node.listeners().iterator().next();
            voters.add(
                    new Voter(
                            voter.replicaId(),
                            listener == null ? null : listener.host(),
                            listener == null ? null : listener.port(),
                            voter.logEndOffset(),
                            voter.lastFetchTimestamp(),
                            voter.lastCaughtUpTimestamp()));
        }
        return new Quorum(log.leaderId(), log.leaderEpoch(), log.highWatermark(), voters);
    }

    private static Outcome outcome(
            String topic, int partition, short code, @Nullable String message) {
        var name = new TopicPartition(topic, partition);
        if (!CallErrors.isError(code)) {
            return new Outcome(name, null);
        }
        CallResult<Done> rejected = CallErrors.of(code, message, topic + "-" + partition);
        Rejection why =
                rejected instanceof CallResult.Failure<Done> failure
                        ? failure.rejected()
                        : new Rejection(ErrorCode.UNKNOWN_SERVER_ERROR, "error " + code);
        return new Outcome(name, why);
    }

    @Override
    public CompletableFuture<CallResult<Done>> changeLosses(
            List<Loss> added, List<Loss.Key> dismissed) {
        return controller.send(
                new ChangeLossesRequest(added, dismissed),
                ChangeApiKeyResponse.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(),
                                response.errorMessage(),
                                "the reports of losses"));
    }

    @Override
    public CompletableFuture<CallResult<Done>> startErasure(ErasureRequest request) {
        return controller.send(
                new ChangeErasuresRequest(List.of(request), List.of()),
                ChangeApiKeyResponse.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(), response.errorMessage(), "the erasure"));
    }
}
