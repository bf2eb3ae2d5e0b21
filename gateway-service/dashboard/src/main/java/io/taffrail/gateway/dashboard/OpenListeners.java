package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterViews.Controller;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.AccessConfigs;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.protocol.server.NetworkWarning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Lists the listeners that other machines can reach and that accept unauthenticated clients, as far
 * as this gateway knows. Its own are checked by their bound address, and those of other nodes by
 * their advertised address. Another node's listener that is bound to every address but advertises
 * localhost is therefore missed; that node logs it. Deterministic, without I/O.
 */
public final class OpenListeners {

    private OpenListeners() {}

    /**
     * The addresses that the listeners of this process are bound to. They may differ from the
     * advertised ones.
     *
     * @param nodeId this gateway's id
     * @param anonymousAccess which listeners accept unauthenticated clients
     */
    public record Bound(
            int nodeId, String httpHost, String kafkaHost, AnonymousAccess anonymousAccess) {

        private String hostOf(Endpoint endpoint) {
            return switch (endpoint.listener()) {
                case ClusterViewBuilder.HTTP -> httpHost;
                case Endpoint.KAFKA -> kafkaHost;
                default -> endpoint.host();
            };
        }
    }

    /** Describes each open listener, such as {@code gateway 1000: HTTP at 0.0.0.0:8080}. */
    static List<String> of(MetadataImage image, Map<Integer, Controller> controllers, Bound own) {
        List<String> open = new ArrayList<>();
        if (own.anonymousAccess().isAllowedOnQuorum()) {
            controllers.forEach((id, controller) -> {
                String host = controller.host();
                if (host != null && NetworkWarning.isOpen(host)) {
                    open.add("controller " + id + " at " + host + ":" + controller.port());
                }
            });
        }
        AccessRules ofOthers = AccessConfigs.rules(image, Map.of());
        AccessRules ofGateway = AccessConfigs.rules(image, own.anonymousAccess().settings());
        List<NodeImage> nodes = new ArrayList<>(image.nodes());
        nodes.sort(Comparator.comparingInt(NodeImage::id));
        for (NodeImage node : nodes) {
            String name = (node.role() == NodeRole.GATEWAY ? "gateway " : "broker ") + node.id();
            boolean isOwn = node.id() == own.nodeId();
            for (Endpoint endpoint : node.endpoints()) {
                String host = isOwn ? own.hostOf(endpoint) : endpoint.host();
                boolean isOpen =
                        NetworkWarning.isOpen(host)
                                && own.anonymousAccess()
                                        .isAllowedOn(
                                                endpoint.listener(), isOwn ? ofGateway : ofOthers);
                if (isOpen) {
                    open.add(
                            name
                                    + ": "
                                    + endpoint.listener()
                                    + " at "
                                    + host
                                    + ":"
                                    + endpoint.port());
                }
            }
        }
        return List.copyOf(open);
    }
}
