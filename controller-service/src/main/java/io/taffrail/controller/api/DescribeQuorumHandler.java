package io.taffrail.controller.api;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.QuorumStatus;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ListenerCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * DescribeQuorum 0–2 (KIP-595, KIP-836, KIP-853): the status of the metadata log. It is a Raft log
 * and not a topic, but has the name of Kafka's metadata topic. Brokers and gateways follow it
 * through another API, which does not track their progress, so they are not listed as observers.
 */
final class DescribeQuorumHandler implements ApiHandler {

    private static final short FIRST_WITH_NODES = 2;
    private static final String LISTENER = "CONTROLLER";

    private final MetadataLog log;

    private final Clock clock;

    DescribeQuorumHandler(MetadataLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DESCRIBE_QUORUM, 0, 2);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeQuorumRequestData.class);
        if (!log.isLeader()) {
            ResponseError error =
                    ResponseError.of(
                            ErrorCode.NOT_CONTROLLER,
                            "this is not the active controller and cannot describe the quorum: query the active controller");
            exchange.respond(
                    new DescribeQuorumResponseData()
                            .setErrorCode(error.code())
                            .setErrorMessage(error.message()));
            return;
        }
        QuorumStatus status = log.quorum();
        var response = new DescribeQuorumResponseData();
        for (var topic : request.topics()) {
            var described = new TopicData().setTopicName(topic.topicName());
            for (var each : topic.partitions()) {
                described
                        .partitions()
                        .add(partition(topic.topicName(), each.partitionIndex(), status));
            }
            response.topics().add(described);
        }
        if (exchange.version() >= FIRST_WITH_NODES) {
            response.setNodes(nodes(status));
        }
        exchange.respond(response);
    }

    private PartitionData partition(String topic, int partition, QuorumStatus status) {
        var response = new PartitionData().setPartitionIndex(partition);
        boolean isTheLog = topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME) && partition == 0;
        if (!isTheLog) {
            ResponseError error =
                    ResponseError.of(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                            "partition %s-%d is not the metadata partition: request %s-0"
                                    .formatted(
                                            topic, partition, Topic.CLUSTER_METADATA_TOPIC_NAME));
            return response.setErrorCode(error.code()).setErrorMessage(error.message());
        }
        return response.setLeaderId(status.leaderId())
                .setLeaderEpoch(Math.toIntExact(status.term()))
                .setHighWatermark(status.appliedIndex())
                .setCurrentVoters(
                        status.voters().stream().map(voter -> voter(voter, status)).toList());
    }

    /** A voter that has all entries counts as caught up as of its last response. */
    private ReplicaState voter(QuorumStatus.Voter voter, QuorumStatus status) {
        long lastFetchMs = voter.silentMs() < 0 ? -1 : clock.nowMs() - voter.silentMs();
        boolean isCaughtUp = voter.lastIndex() >= status.appliedIndex();
        return new ReplicaState()
                .setReplicaId(voter.id())
                .setLogEndOffset(voter.lastIndex())
                .setLastFetchTimestamp(lastFetchMs)
                .setLastCaughtUpTimestamp(isCaughtUp ? lastFetchMs : -1);
    }

    private static NodeCollection nodes(QuorumStatus status) {
        var nodes = new NodeCollection();
        for (QuorumStatus.Voter voter : status.voters()) {
            var listeners = new ListenerCollection();
            if (voter.port() > 0) {
                listeners.add(
                        new Listener()
                                .setName(LISTENER)
                                .setHost(voter.host())
                                .setPort(voter.port()));
            }
            nodes.add(new Node().setNodeId(voter.id()).setListeners(listeners));
        }
        return nodes;
    }
}
