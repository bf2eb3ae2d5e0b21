package io.taffrail.protocol.link;

import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Builds a node's registration and heartbeat requests, and explains rejections. */
final class RegistrationMessages {

    private RegistrationMessages() {}

    /**
     * @param clusterId the cluster that the node's data belongs to; empty if it has none yet
     * @param previousEpoch the epoch of this process's previous registration, or -1
     */
    static BrokerRegistrationRequestData request(
            LinkConfig config, String clusterId, List<UUID> logDirectories, long previousEpoch) {
        var request =
                new BrokerRegistrationRequestData()
                        .setBrokerId(config.nodeId())
                        .setClusterId(clusterId)
                        .setIncarnationId(kafkaId(config.incarnationId()))
                        .setRack(config.rack())
                        .setPreviousBrokerEpoch(previousEpoch)
                        .setLogDirs(
                                logDirectories.stream()
                                        .map(RegistrationMessages::kafkaId)
                                        .toList());
        for (Endpoint endpoint : config.endpoints().get()) {
            request.listeners()
                    .add(
                            new BrokerRegistrationRequestData.Listener()
                                    .setName(endpoint.listener())
                                    .setHost(endpoint.host())
                                    .setPort(endpoint.port())
                                    .setSecurityProtocol((short) 0));
        }
        request.features()
                .add(
                        new BrokerRegistrationRequestData.Feature()
                                .setName(RulesLevels.FEATURE)
                                .setMinSupportedVersion(RulesLevels.SUPPORTED.min())
                                .setMaxSupportedVersion(RulesLevels.SUPPORTED.max()));
        return request;
    }

    static BrokerHeartbeatRequestData heartbeat(
            LinkConfig config,
            long nodeEpoch,
            MetadataImage image,
            boolean wantsFence,
            boolean isLeaving) {
        return new BrokerHeartbeatRequestData()
                .setBrokerId(config.nodeId())
                .setBrokerEpoch(nodeEpoch)
                .setCurrentMetadataOffset(image.appliedIndex())
                .setWantFence(image.appliedIndex() == 0 || wantsFence)
                .setWantShutDown(isLeaving);
    }

    /** The response has no error message field, so this explanation goes into the node's log. */
    static String describeRejection(short code) {
        Errors error = Errors.forCode(code);
        return switch (error) {
            case UNSUPPORTED_VERSION ->
                    ("%s: the cluster's %s level is not supported by this version, which supports %s; start the"
                                    + " version that the cluster runs")
                            .formatted(error, RulesLevels.FEATURE, RulesLevels.SUPPORTED);
            case CLUSTER_AUTHORIZATION_FAILED ->
                    ("%s: this cluster requires a node secret; set taffrail.security.node-secret-file to a file"
                                    + " containing it")
                            .formatted(error);
            case VOTER_NOT_FOUND ->
                    "this id is reserved for a node of `taffrail up --join` whose controller is not a voter yet; a separate service needs another id";
            default -> error.toString();
        };
    }

    static String decommissioned(int nodeId) {
        return "Broker %d was decommissioned. To add this machine to the cluster again, start it with an empty data directory."
                .formatted(nodeId);
    }

    static String duplicate(int nodeId, MetadataImage image) {
        NodeImage other = image.node(nodeId);
        return "Another process is registered as broker %d%s. Stop it, or give this broker its own taffrail.broker.node-id and empty log directories."
                .formatted(
                        nodeId, other == null ? "" : " (last known at " + other.endpoints() + ")");
    }

    /**
     * Why a controller did not return its cluster id, worded to follow its address in a log line.
     */
    static String whyUnknown(
            @Nullable FollowMetadataResponse response, @Nullable Throwable failure) {
        if (failure != null) {
            return "did not return its cluster id: " + failure.getMessage();
        }
        return response == null || response.errorCode() == Errors.NONE.code()
                ? "does not have a cluster id yet"
                : "rejected this node: " + describeRejection(response.errorCode());
    }

    private static Uuid kafkaId(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
