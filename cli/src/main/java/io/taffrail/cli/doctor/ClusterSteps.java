package io.taffrail.cli.doctor;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.MetadataResponse;

/** The steps that check the state of the cluster, once a connection works. */
final class ClusterSteps {

    private static final int NO_LEADER = -1;
    private static final int NAMED_MAX = 5;

    /** Far more than the skew between synchronized clocks. */
    private static final long SKEW_MS_MAX = 5_000;

    private ClusterSteps() {}

    static StepResult controller(ListenerProbe peer) {
        if (!peer.supports(ApiKeys.DESCRIBE_QUORUM)) {
            return StepResult.skipped("controller", "this broker does not support DescribeQuorum");
        }
        String remedy =
                "Start the controllers. A majority must be running and able to reach"
                        + " each other. See `taffrail cluster info` and the controller logs.";
        try {
            var partition =
                    new TopicPartition(
                            Topic.CLUSTER_METADATA_TOPIC_NAME,
                            Topic.CLUSTER_METADATA_TOPIC_PARTITION.partition());
            var request =
                    new DescribeQuorumRequest.Builder(
                            DescribeQuorumRequest.singletonRequest(partition));
            DescribeQuorumResponseData response =
                    ((DescribeQuorumResponse) peer.send(request, ApiKeys.DESCRIBE_QUORUM)).data();
            Errors error = Errors.forCode(response.errorCode());
            int leader =
                    response.topics().isEmpty()
                            ? NO_LEADER
                            : response.topics().getFirst().partitions().getFirst().leaderId();
            return error == Errors.NONE && leader != NO_LEADER
                    ? StepResult.ok("controller", "controller " + leader + " is active")
                    : StepResult.failed(
                            "controller", "no controller is active: " + error.message(), remedy);
        } catch (IOException | RuntimeException e) {
            return StepResult.failed(
                    "controller", "no controller responded: " + e.getMessage(), remedy);
        }
    }

    static StepResult brokers(ListenerProbe peer) {
        boolean reportsFenced =
                peer.supports(ApiKeys.DESCRIBE_CLUSTER)
                        && peer.version(ApiKeys.DESCRIBE_CLUSTER) >= 2;
        if (!reportsFenced) {
            return StepResult.skipped("brokers", "this broker does not report fenced brokers");
        }
        try {
            var data = new DescribeClusterRequestData().setIncludeFencedBrokers(true);
            var response =
                    (DescribeClusterResponse)
                            peer.send(
                                    new DescribeClusterRequest.Builder(data),
                                    ApiKeys.DESCRIBE_CLUSTER);
            List<Integer> fenced =
                    response.data().brokers().stream()
                            .filter(DescribeClusterBroker::isFenced)
                            .map(DescribeClusterBroker::brokerId)
                            .toList();
            return fenced.isEmpty()
                    ? StepResult.ok("brokers", "all are up")
                    : StepResult.failed(
                            "brokers",
                            "down (fenced): " + fenced,
                            "Restart them, or check their logs for errors connecting"
                                    + " to a controller.");
        } catch (IOException | RuntimeException e) {
            return StepResult.failed(
                    "brokers",
                    "the DescribeCluster request failed: " + e.getMessage(),
                    "Check that broker's log.");
        }
    }

    static StepResult partitions(MetadataResponse metadata) {
        List<String> offline =
                metadata.data().topics().stream()
                        .flatMap(topic ->
                                topic.partitions().stream()
                                        .filter(partition -> partition.leaderId() == NO_LEADER)
                                        .map(partition ->
                                                topic.name() + "-" + partition.partitionIndex()))
                        .toList();
        return offline.isEmpty()
                ? StepResult.ok("partitions", "all have a leader")
                : StepResult.failed(
                        "partitions",
                        "%d have no leader and are unavailable: %s%s"
                                .formatted(
                                        offline.size(),
                                        String.join(
                                                ", ", offline.stream().limit(NAMED_MAX).toList()),
                                        offline.size() > NAMED_MAX ? " …" : ""),
                        "Start the brokers that hold their replicas. `taffrail topic"
                                + " describe TOPIC` lists them.");
    }

    static StepResult http(GatewayClient gateway) throws InterruptedException {
        try {
            String cluster = gateway.get("/ui/v1/overview").path("clusterId").asString("");
            return StepResult.ok("http", gateway.url() + " is a gateway of cluster " + cluster);
        } catch (CommandFailure e) {
            return StepResult.failed(
                    "http",
                    String.valueOf(e.getMessage()),
                    "Kafka clients do not need HTTP, but REST, WebSocket and the dashboard do.");
        }
    }

    /**
     * @param nowMs this machine's time, read before the request to the gateway
     */
    static StepResult clock(GatewayClient gateway, long nowMs) throws InterruptedException {
        try {
            long theirsMs = gateway.get("/ui/v1/overview").path("timeMs").asLong(0);
            long skewMs = theirsMs - nowMs;
            boolean isFar = Math.abs(skewMs) > SKEW_MS_MAX;
            return isFar
                    ? StepResult.failed(
                            "clock",
                            "the cluster's clock is %d s %s this machine's"
                                    .formatted(
                                            Math.abs(skewMs) / 1_000,
                                            skewMs > 0 ? "ahead of" : "behind"),
                            "Synchronize the clocks with NTP. Retention, time lag and"
                                    + " offset lookups by timestamp depend on them.")
                    : StepResult.ok("clock", "the clock skew is less than 5 s");
        } catch (CommandFailure e) {
            return StepResult.skipped("clock", "skipped because the gateway is unreachable");
        }
    }
}
