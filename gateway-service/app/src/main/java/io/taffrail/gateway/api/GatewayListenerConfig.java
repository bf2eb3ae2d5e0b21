package io.taffrail.gateway.api;

import io.taffrail.protocol.server.AdditionalListener;
import java.util.List;
import java.util.Map;

/**
 * The addresses of the gateway's own Kafka listener.
 *
 * @param host the address to listen on
 * @param port the port to listen on; 0 for a free port, {@link #NONE} for no listener
 * @param advertisedHost the host that clients connect to
 * @param advertisedPort the port that clients connect to; 0 for the bound port
 * @param additionalListeners additional listeners, for clients that reach the gateway by another
 *     name
 * @param brokerProperties settings with Kafka's names, which apply unless the cluster overrides
 *     them
 */
public record GatewayListenerConfig(
        int nodeId,
        String host,
        int port,
        String advertisedHost,
        int advertisedPort,
        List<AdditionalListener> additionalListeners,
        Map<String, String> brokerProperties) {

    public static final int NONE = -1;

    public GatewayListenerConfig {
        if (port != NONE) {
            AdditionalListener.requireReachable("gateway " + nodeId, advertisedHost);
        }
        additionalListeners = List.copyOf(additionalListeners);
    }

    boolean isEnabled() {
        return port != NONE;
    }
}
