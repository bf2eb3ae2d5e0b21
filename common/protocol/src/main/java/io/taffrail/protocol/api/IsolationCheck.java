package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a node that has lost the controllers from an outage of the controllers, during
 * which all nodes keep serving.
 */
public record IsolationCheck(NodeClient client, ControllerLink link, int nodeId) {

    private static final int TIMEOUT_MS = 1_500;

    boolean hasLostControllers() {
        return link.ready().isDone() && !link.isServing();
    }

    /**
     * Whether no controller responds, and the brokers have dropped this node or do not respond
     * either.
     */
    public CompletableFuture<Boolean> isIsolated() {
        if (link.isServing()) {
            return CompletableFuture.completedFuture(false);
        }
        NodeImage self = link.image().node(nodeId);
        Endpoint own = self == null ? null : Listeners.kafkaEndpoint(self);
        List<CompletableFuture<List<Boolean>>> responses = new ArrayList<>();
        for (NodeImage broker : link.image().brokers()) {
            if (Listeners.kafkaEndpoint(broker) instanceof Endpoint endpoint) {
                responses.add(
                        client.send(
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
        return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ ->
                        isIsolated(
                                own,
                                responses.stream().flatMap(each -> each.join().stream()).toList()));
    }

    private boolean isIsolated(@Nullable Endpoint own, List<Boolean> listed) {
        // A broker in this process is isolated with it.
        boolean hasOthers = link.image().brokers().size() > 1;
        long local =
                link.image().brokers().stream()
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
