package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;

/**
 * Distinguishes a gateway that has lost the controllers from an outage of the controllers, during
 * which all gateways keep serving.
 */
record IsolationCheck(NodeRequests requests, int nodeId) {

    private static final int TIMEOUT_MS = 1_500;

    /**
     * Whether no controller responds, and the brokers have dropped this gateway or do not respond
     * either. Blocks.
     */
    boolean isIsolated() {
        if (requests.link().isServing()) {
            return false;
        }
        NodeImage self = requests.image().node(nodeId);
        Endpoint own = self == null ? null : Listeners.kafkaEndpoint(self);
        List<CompletableFuture<List<Boolean>>> responses = new ArrayList<>();
        for (NodeImage broker : requests.image().brokers()) {
            if (Listeners.kafkaEndpoint(broker) instanceof Endpoint endpoint) {
                responses.add(
                        requests.send(
                                        new NodeAddress(endpoint.host(), endpoint.port()),
                                        LanePurpose.ISOLATION_CHECK.lane(),
                                        new MetadataRequestData().setTopics(List.of()),
                                        TIMEOUT_MS,
                                        MetadataResponseData.class)
                                .handle((response, failure) ->
                                        failure == null
                                                ? List.of(own == null || lists(response, own))
                                                : List.of()));
            }
        }
        List<Boolean> listed = responses.stream().flatMap(each -> each.join().stream()).toList();
        // A broker in this process is isolated with it.
        boolean hasOthers = requests.image().brokers().size() > 1;
        long local =
                requests.image().brokers().stream()
                        .filter(each -> own != null && own.equals(Listeners.kafkaEndpoint(each)))
                        .count();
        return listed.contains(false) || listed.size() <= (hasOthers ? local : 0);
    }

    private static boolean lists(MetadataResponseData response, Endpoint endpoint) {
        return response.brokers().stream()
                .anyMatch(node ->
                        node.host().equals(endpoint.host()) && node.port() == endpoint.port());
    }
}
